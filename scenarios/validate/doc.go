// Package validate checks scenarios before they run. Errors are about what can't run;
// warnings (lint) about what probably does not do what its author meant.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Begin with Validate and Check in validate.go, and with lint in lint.go.
//
//	validate.go                               order of all checks; times, nodes, traffic
//	faults*.go                                faults
//	actors.go                                 actions, adversaries, anchors
//	knowledge.go, session.go, trust.go        facts and sources, sessions, trust
//	expect.go                                 expectations, and what their expressions can name
//	conditions*.go, unread*.go                when a run reads a key, and what follows if none does
//	lint_pairs.go, lint_contacts.go           which pairs can communicate
//	lint_mtu.go, lint_radio.go                messages that are too large, timers that are too short
//	lint_learning.go                          links of routing protocols
package validate
