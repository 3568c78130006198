package trace

import (
	"strings"

	"meshsim/clock"
	"meshsim/sim"
)

// Checker checks one invariant, either as one of the Observers or as a separate sink.
type Checker interface {
	Result() Invariant
}

// CheckingSink is a checker that gets events as a sink.
type CheckingSink interface {
	Checker
	Sink
}

// ViolationLog is the result that every checker accumulates: a description of the first
// violation, and the number of all.
type ViolationLog struct {
	Invariant
	NodeNames []string // of the nodes
}

func NewViolationLog(name string, names []string) ViolationLog {
	return ViolationLog{Invariant{Name: name, Verdict: "passed"}, names}
}

// Result returns the result so far.
func (f *ViolationLog) Result() Invariant { return f.Invariant }

// Violated counts a violation. words describes it and is called for the first one only.
func (f *ViolationLog) Violated(t clock.Time, seq uint64, words func() string) {
	f.Violations++
	if f.Violations > 1 {
		return
	}
	f.FirstSeq, f.AtNS, f.Verdict, f.Detail = seq, int64(t), "failed", words()
}

// RouteText returns a path as text.
func (f *ViolationLog) RouteText(path []sim.NodeID) string {
	words := make([]string, len(path))
	for i, node := range path {
		words[i] = f.NodeNames[node]
	}
	return strings.Join(words, " → ")
}
