// Package storemodel is the reference model of docs/spec/protocols.md, "Stores". It follows each node from
// step to step in the order of the input log, predicts the actions of each step, and reports the first
// action that differs.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Begin with Check in model.go. steps.go follows the log, inputs.go computes when timers are due, and
// actions.go compares the predictions with the trace. links.go has the planned times of packets.
// rules.go names the rules, which the other files apply.
package storemodel
