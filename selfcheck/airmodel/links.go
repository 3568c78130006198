package airmodel

import (
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/selfcheck/faultmodel"
	"meshsim/selfcheck/linkmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// link is one direction of a radio link.
type link struct {
	*topology.MeshLink
	schedule *faultmodel.Link
	burst    linkmodel.BurstChain
}

func (m *model) addLinks() {
	m.byRadio, m.lateWires = make([][]link, len(m.Mesh.Nodes)), make([]bool, len(m.Mesh.Nodes))
	for i := range m.Mesh.Links {
		l := &m.Mesh.Links[i]
		if schedule := m.Schedule.Link(topology.Ends{From: l.From, To: l.To}); l.Radio {
			m.byRadio[l.From] = append(m.byRadio[l.From], link{MeshLink: l, schedule: schedule})
		} else if l.QueuePolicy != "drop_tail" || len(schedule.Held) > 0 {
			m.lateWires[l.From] = true
		}
	}
}

// link returns the radio link from one node to another, or nil if there is none.
func (m *model) link(from, to sim.NodeID) *link {
	if i := slices.IndexFunc(m.byRadio[from], func(l link) bool { return l.To == to }); i >= 0 {
		return &m.byRadio[from][i]
	}
	return nil
}

// blocked returns why a link carries no frames once the changes of an instant are made, or NoReason.
func (l *link) blocked(t clock.Time) trace.Reason {
	switch {
	case l.schedule.Down.At(t) != nil:
		return trace.LinkIsDown
	case l.schedule.Blocked.At(t) != nil:
		return trace.Partition
	}
	return trace.NoReason
}

// impairments are the keys of [link] that apply to radios.
type impairments struct {
	loss, corrupt schema.Ratio
	burst         schema.BurstLoss
	mtu           int64
}

// at returns the impairments of a link once the changes of an instant are made. The fault that
// started last wins.
func (l *link) at(t clock.Time) impairments {
	v := impairments{l.Loss, l.Corrupt, l.BurstLoss, l.MTU}
	for _, s := range l.schedule.Changed {
		if s.From <= t && t < s.To {
			set := s.By.Outages[0].Fault.Kind.(schema.LinkChange).Set
			v = impairments{valueOr(set.Loss, v.loss), valueOr(set.Corrupt, v.corrupt), valueOr(set.BurstLoss, v.burst), valueOr(set.MTU, v.mtu)}
		}
	}
	return v
}

// changesAt reports whether a node that sends in an instant may see other impairments than at returns.
func (l *link) changesAt(t clock.Time) bool {
	return slices.ContainsFunc(l.schedule.Changed, func(s faultmodel.Span) bool { return s.From == t || s.To == t })
}

func (v impairments) fits(size int64) bool { return v.mtu == 0 || size <= v.mtu }

// hasSmallMTU reports whether the radio link to the peer of a drop, or any if that is sim.Everyone,
// may refuse the envelope.
func (m *model) hasSmallMTU(e *trace.Event) bool {
	return slices.ContainsFunc(m.byRadio[e.Node], func(l link) bool {
		return (e.Peer == sim.Everyone || e.Peer == l.To) && (l.changesAt(e.T) || !l.at(e.T).fits(e.Size))
	})
}
