package linkmodel

import "meshsim/trace"

// countTries returns, by number of the envelope_forwarded event, how often a node had sent the same
// stored envelope before. Each try has its own random values.
func countTries(events []trace.Event) map[uint64]uint64 {
	tries, byPut := map[uint64]uint64{}, map[uint64]uint64{}
	for i := range events {
		if e := &events[i]; e.Kind == trace.EnvelopeForwarded && e.Cause > 0 && events[e.Cause-1].Kind == trace.StorePut {
			tries[e.Seq] = byPut[e.Cause]
			byPut[e.Cause]++
		}
	}
	return tries
}

// tryStep is what each earlier try adds to the source of a message's key.
const tryStep = 0x9E3779B97F4A7C15
