package campaign

import (
	"slices"

	"meshsim/fuzz/oracle"
	"meshsim/scenarios/schema"
)

// oraclesFor returns the oracles for one run with generated faults. repeats allows those that run it again.
func (h *faultSearch) oraclesFor(how *schedule, repeats bool) []Oracle {
	switch {
	case how.bare || h.skipsOracles:
		return h.Oracles // the user's
	case repeats:
		return h.oracles()
	}
	return slices.DeleteFunc(h.oracles(), func(o Oracle) bool {
		cost := oracle.CostOf(o)
		return cost.Repeats || cost.IgnoresFaults
	})
}

// optionsFor records a run only if oracles check its events. A thorough run is one that sampling spares.
func (h *faultSearch) optionsFor(how *schedule, isThorough bool) oracle.Options {
	o := oracle.Options{NoDigest: !isThorough || h.skipsOracles} // compareElsewhere reads the digest
	if h.plan.HasExtraTime() {
		o.First = h.runWithSequel
	}
	hasBuiltInOracles := !how.bare && !h.skipsOracles
	hasOracles := hasBuiltInOracles || len(h.Oracles) > 0
	o.OnlyCounts = !hasOracles || !isThorough && h.samplesEventOracles()
	if h.control != nil {
		o.ExpectedEvents = int(h.control.Events)
	}
	return o
}

// withCause repeats a run with a record if it got stuck or violated an invariant, so that an oracle can name the faulty event.
func (h *faultSearch) withCause(s *schema.Scenario, oracles []Oracle, found oracle.Failure) oracle.Failure {
	if !found.IsSymptom() {
		return found
	}
	h.usage.recording.Lock()
	defer h.usage.recording.Unlock()
	ran, explained, err := h.examine(s, oracles, oracle.Options{NoDigest: true})
	oracle.Release(ran)
	if err != nil || explained.Signature != found.Signature { // it was stopped, or custom code is nondeterministic
		return found
	}
	return explained
}
