package usercode

import (
	"fmt"
	"slices"
	"strings"
)

// Kind is a part of a node that users' code can supply. It precedes each Go type in record.code.
type Kind string

// The kinds of code.
const (
	Node       Kind = "node"
	Policy     Kind = "policy"
	Protocol   Kind = "protocol"
	TrustModel Kind = "trust model"
)

// Missing says which kind of recorded code a run lacks, or returns "". It ignores types, because a fix may rename them.
func Missing(recorded, now string) string {
	for _, kind := range []Kind{Node, Policy, Protocol, TrustModel} {
		if kind.isIn(recorded) && !kind.isIn(now) {
			return fmt.Sprintf("the recorded run had a custom %s, but this run has none", kind)
		}
	}
	return ""
}

func (k Kind) isIn(code string) bool {
	return slices.ContainsFunc(strings.Split(code, ", "), func(item string) bool { return strings.HasPrefix(item, string(k)+" ") })
}
