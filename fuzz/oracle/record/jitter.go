package record

import (
	"time"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// RetryWait returns how long a node waits for a time-out that it sets when its clock shows now.
func (r *Run) RetryWait(node sim.NodeID, now clock.Time, timeout time.Duration) time.Duration {
	return timeout + r.TimerJitter(node, uint64(now), timeout/2)
}

// TimerJitter repeats a node's draw of 0 … most for a timer. It is 0 for a node without a radio.
// Package world documents the stream.
func (r *Run) TimerJitter(node sim.NodeID, serial uint64, most time.Duration) time.Duration {
	n := &r.Mesh.Nodes[node]
	if !n.Radio {
		return 0
	}
	stream := r.Scenario.Seed.Stream("radio/" + n.Key + "/jitter")
	return time.Duration(schema.Draw(stream.Draw(sim.Key{Source: uint64(most), N: serial}, 1)).Below(uint64(most) + 1))
}
