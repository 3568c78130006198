package outage

import (
	"strings"

	"meshsim/verdict/exprsyntax"
)

// Key is the last part of the metric's names, and Metric is its name for all traffic.
const (
	Key    = "outage_ns"
	Metric = "traffic." + Key
)

const flowPrefix = "traffic.flows."

// NameFor returns the name of the metric for one traffic entry.
func NameFor(flow string) string { return flowPrefix + flow + "." + Key }

// IsName reports whether a name is that of the metric, for all traffic or for one entry.
func IsName(name string) bool {
	_, isOfFlow := FlowOf(name)
	return name == Metric || isOfFlow
}

// FlowOf is the inverse of NameFor.
func FlowOf(name string) (flow string, found bool) {
	rest, hasPrefix := strings.CutPrefix(name, flowPrefix)
	flow, hasSuffix := strings.CutSuffix(rest, "."+Key)
	return flow, hasPrefix && hasSuffix
}

// UsesIn returns the uses of the metric in some expressions.
func UsesIn(expressions ...string) (uses []exprsyntax.Use) {
	for _, text := range expressions {
		for _, use := range exprsyntax.UsesIn(text) {
			if IsName(use.Name) {
				uses = append(uses, use)
			}
		}
	}
	return uses
}

// Covers reports whether any of the uses times a traffic entry.
func Covers(uses []exprsyntax.Use, flow string) bool {
	for _, use := range uses {
		if use.Name == Metric || use.Name == NameFor(flow) {
			return true
		}
	}
	return false
}
