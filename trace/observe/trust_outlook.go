package observe

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/forecast"
)

// Outlook predicts whether trust between honest nodes would still change if the run went on after now.
func (p *Peers) Outlook(now clock.Time) forecast.Outlook {
	if p.cfg.Forecast == nil {
		return forecast.Outlook{Doubt: "unknown traffic"}
	}
	if len(p.holders) == 0 { // expectations on trust are vacuous then
		return forecast.Outlook{}
	}
	state := forecast.State{Now: now, Up: p.up, Dishonest: p.dishonest, Holders: p.holders, WasUp: p.wasUp}
	state.Opinion = func(node, peer sim.NodeID) forecast.Opinion {
		o := p.opinion(node, peer)
		return forecast.Opinion{
			Probing: o.level == trace.TrustProbing, Trusted: o.level == trace.TrustTrusted, Blocked: o.level == trace.TrustBlocked,
			Met: o.met, Fell: o.fell, Accused: o.accused,
		}
	}
	for node, started := range p.handshakes.started {
		for _, start := range started {
			if p.isHonest(start.peer) {
				state.Handshakes = append(state.Handshakes, [2]sim.NodeID{sim.NodeID(node), start.peer})
			}
		}
	}
	return p.cfg.Forecast(state)
}

// wasUp reports whether a node was running at the end of an instant.
func (c *convergence) wasUp(node sim.NodeID, t clock.Time) bool {
	switches, _ := slices.BinarySearch(c.switched[node], t+1)
	return switches%2 == 1
}
