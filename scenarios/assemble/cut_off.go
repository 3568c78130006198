package assemble

import (
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// cutOff returns observe.MetricsConfig.CutOff. It ignores the adversaries that pass every message
// on, because excusing the pairs behind them would hide other losses.
func (b *Builder) cutOff() func(from, to sim.NodeID) bool {
	var harmful []sim.NodeID
	for id, entries := range b.behaviour {
		if slices.ContainsFunc(entries, b.losesMessages) {
			harmful = append(harmful, sim.NodeID(id))
		}
	}
	if len(harmful) == 0 {
		return nil
	}
	g := topology.Forwarding(b.Scenario, b.Mesh)
	whole, safe := g.Reach(nil), g.Reach(harmful)
	return func(from, to sim.NodeID) bool { return !safe.Connects(from, to) && whole.Connects(from, to) }
}

// losesMessages reports whether an adversary may drop or alter a measured message.
func (b *Builder) losesMessages(a *schema.Adversary) bool {
	if s := b.Scenario; a.Begins() >= s.Duration || a.Every == 0 && a.Ends() != 0 && a.Ends() <= s.Measure.Warmup {
		return false
	}
	switch k := a.Behaviour.(type) {
	case schema.Blackhole, schema.Sinkhole:
		return true
	case schema.Grayhole:
		return k.Share > 0
	case schema.Tamper:
		return k.Share > 0
	}
	return false
}
