package record

import (
	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// FirstArrival returns when a node sends its first message of a periodic traffic entry.
func (r *Run) FirstArrival(t *schema.Traffic, node sim.NodeID) clock.Time {
	if t.Phase != "random" || t.Arrivals != "periodic" {
		return clock.Time(t.Start)
	}
	period := uint64(t.Interval)
	if period == 0 {
		ns, arrivals := t.Rate.Gap()
		period = max(ns/arrivals, 1)
	}
	source := sim.Key{Source: sim.Hash("message/" + r.Mesh.Nodes[node].Key + "/traffic/" + t.Name)}
	draw := schema.Draw(r.Scenario.Seed.Stream("traffic/"+t.Name+"/phase").Draw(source, 0))
	return clock.Time(t.Start) + clock.Time(draw.Below(period))
}
