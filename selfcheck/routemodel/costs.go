package routemodel

import (
	"slices"
	"time"

	"meshsim/netmodel"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// costChange is a new cost of a link.
type costChange struct {
	topology.Ends
	cost time.Duration
}

// changedLinks holds the latest settings of the links that faults have changed.
type changedLinks map[topology.Ends]*linkSetting

// costChanges returns the changes that link_set faults make, by the event that begins or ends the fault.
func (r *replay) costChanges() map[uint64][]costChange {
	changes := map[uint64][]costChange{}
	costs := map[topology.Ends]time.Duration{}
	changed := changedLinks{}
	for settings := r.linkSettings(); len(settings) > 0; {
		event := settings[0].since
		var affected []topology.Ends
		for ; len(settings) > 0 && settings[0].since == event; settings = settings[1:] {
			s := &settings[0]
			ends := topology.Ends{From: s.From, To: s.To}
			changed[ends] = s
			affected = append(affected, ends)
			if r.Mesh.TwoWay(&s.MeshLink) {
				affected = append(affected, topology.Ends{From: s.To, To: s.From})
			}
		}
		slices.SortFunc(affected, topology.CompareEnds)
		for _, ends := range affected {
			before, known := costs[ends]
			if !known {
				before = r.linkCost(ends.From, ends.To, nil)
			}
			costs[ends] = r.linkCost(ends.From, ends.To, changed)
			if costs[ends] != before {
				changes[event.Seq] = append(changes[event.Seq], costChange{ends, costs[ends]})
			}
		}
	}
	return changes
}

// linkCost returns the cost of a link under routing.metric (N13).
func (r *replay) linkCost(from, to sim.NodeID, changed changedLinks) time.Duration {
	setting := func(from, to sim.NodeID) *linkSetting {
		if s := changed[topology.Ends{From: from, To: to}]; s != nil {
			return s
		}
		return &linkSetting{MeshLink: *r.Mesh.Link(from, to)}
	}
	link := setting(from, to)
	switch effective.Metric(r.Scenario) {
	case netmodel.ByLatency:
		return r.latencyOf(link).Mean()
	case netmodel.ByHops:
		return netmodel.HopCost
	}
	if !r.Mesh.TwoWay(&link.MeshLink) {
		return netmodel.ETX(r.lossesOf(link), nil)
	}
	return netmodel.ETX(r.lossesOf(link), r.lossesOf(setting(to, from)))
}

// lossesOf returns the settings that determine a link's ETX.
func (r *replay) lossesOf(l *linkSetting) *netmodel.LinkSpec {
	spec := &netmodel.LinkSpec{Loss: l.Loss, BurstLoss: netmodel.GilbertElliott(l.BurstLoss), Corrupt: l.Corrupt}
	if !l.ownLoss {
		spec.Latency = r.latencyOf(l) // a profile may include loss
	}
	return spec
}

func (r *replay) latencyOf(l *linkSetting) netmodel.Latency {
	model, err := r.Mesh.LatencyModel(&l.MeshLink)
	if err != nil {
		panic("routemodel: a latency of a finished run is invalid: " + err.Error())
	}
	return model
}
