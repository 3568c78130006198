package campaign

import (
	"slices"
	"time"

	"meshsim/scenarios/schema"
)

// learningTime is what shrinking must leave a custom protocol. Built-in nodes may know their routes
// at once, so their pass doesn't show that a correct protocol would have had the time to learn them.
type learningTime struct {
	original *schema.Scenario // nil if there is no such protocol
	failedAt time.Duration
	modelled bool // a fault model already guards the time after the faults
}

// remainsIn reports whether a candidate measures nothing earlier than the original, and keeps the times of its faults.
func (l learningTime) remainsIn(candidate *schema.Scenario) bool {
	if l.original == nil {
		return true
	}
	for _, flow := range candidate.Traffic {
		start := max(flow.Start, candidate.Measure.Warmup)
		startsNoEarlier := func(old schema.Traffic) bool {
			return old.Name == flow.Name && start >= max(old.Start, l.original.Measure.Warmup)
		}
		if !slices.ContainsFunc(l.original.Traffic, startsNoEarlier) {
			return false
		}
	}
	if l.modelled {
		return true
	}
	for _, fault := range candidate.Faults {
		sameTimes := func(old schema.Fault) bool { return old.At == fault.At && old.Until == fault.Until }
		if !slices.ContainsFunc(l.original.Faults, sameTimes) {
			return false
		}
	}
	return candidate.Duration >= l.failedAt
}
