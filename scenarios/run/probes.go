package run

import "meshsim/internal/core/usercode"

type probes = usercode.Probes

// A run probes heavily if that has taken about a second, and longer than its events.
const (
	heavyProbes         = 1_000_000
	heavyProbesPerEvent = 10
)

// reportProbes updates the sinks that count probes, and tells the user once if probes slow the run down.
func (r *execution) reportProbes() {
	n := *usercode.ProbesOf(r.world)
	for _, sink := range r.Options.Sinks {
		if counter := usercode.ProbesOf(sink); counter != nil {
			*counter = n
		}
	}
	if !r.probesNoted && uint64(n) > max(heavyProbes, heavyProbesPerEvent*r.world.Events()) {
		r.probesNoted = true
		r.tellNotes([]string{"route checks make this run slow: custom routes can change at any time, " +
			"so they are probed again at every instant; check routing.converged and the like with at_end, " +
			"or watch a few pairs with route(a, b).up"})
	}
}
