package airmodel

import (
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/faultmodel"
	"meshsim/scenarios/campaign/internal/oracle/linkmodel"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// links are the radio links, with their contacts and faults.
type links struct {
	byRadio   [][]link // by sender
	lateWires []bool   // by node: one of its wires may record a packet some time after taking it
}

// link is one direction of a radio link.
type link struct {
	*topology.MeshLink
	schedule *faultmodel.Link
	burst    linkmodel.BurstChain
}

func newLinks(r linkmodel.Run) links {
	n := len(r.Mesh.Nodes)
	k := links{byRadio: make([][]link, n), lateWires: make([]bool, n)}
	for i := range r.Mesh.Links {
		l := &r.Mesh.Links[i]
		if schedule := r.Schedule.Link(topology.Ends{From: l.From, To: l.To}); l.Radio {
			k.byRadio[l.From] = append(k.byRadio[l.From], link{MeshLink: l, schedule: schedule})
		} else if l.QueuePolicy != "drop_tail" || len(schedule.Held) > 0 {
			k.lateWires[l.From] = true
		}
	}
	return k
}

// link returns the radio link from one node to another, or nil if there is none.
func (k *links) link(from, to sim.NodeID) *link {
	if i := slices.IndexFunc(k.byRadio[from], func(l link) bool { return l.To == to }); i >= 0 {
		return &k.byRadio[from][i]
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
func (k *links) hasSmallMTU(e *trace.Event) bool {
	return slices.ContainsFunc(k.byRadio[e.Node], func(l link) bool {
		return (e.Peer == sim.Everyone || e.Peer == l.To) && (l.changesAt(e.T) || !l.at(e.T).fits(e.Size))
	})
}
