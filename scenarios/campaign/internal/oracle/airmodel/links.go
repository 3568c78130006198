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

// links follows the state of the radio links through contacts and faults.
type links struct {
	byRadio   [][]link // by sender
	lateWires []bool   // by node: one of its wires may record a packet some time after taking it
}

// link is one direction of a radio link.
type link struct {
	*topology.MeshLink
	outages [faultmodel.Cut + 1]int // active ones, by effect
	sets    []linkSet               // in order of start time, for the whole run
	burst   linkmodel.BurstChain
}

// linkSet is a link_set fault on one link.
type linkSet struct {
	outage   *faultmodel.Outage
	from, to clock.Time
}

func newLinks(r Run) links {
	n := len(r.Mesh.Nodes)
	k := links{byRadio: make([][]link, n), lateWires: make([]bool, n)}
	for i := range r.Mesh.Links {
		if l := &r.Mesh.Links[i]; l.Radio {
			k.byRadio[l.From] = append(k.byRadio[l.From], link{MeshLink: l})
		} else if l.QueuePolicy != "drop_tail" {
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

// change applies a change of the scenario, and marks the frames that it interrupts.
func (m *model) change(c *faultmodel.Change) {
	for _, o := range c.Outages {
		for _, ends := range o.Links {
			switch l := m.link(ends.From, ends.To); {
			case l == nil:
				m.lateWires[ends.From] = m.lateWires[ends.From] || o.Effect == faultmodel.Held
			case o.Effect == faultmodel.Set && c.Begins:
				l.sets = append(l.sets, linkSet{o, c.At, clock.Never})
			case o.Effect == faultmodel.Set:
				l.sets[slices.IndexFunc(l.sets, func(s linkSet) bool { return s.outage == o })].to = c.At
			case c.Begins:
				l.outages[o.Effect]++
				m.interrupt(l, c)
			default:
				l.outages[o.Effect]--
			}
		}
	}
}

func (m *model) interrupt(l *link, c *faultmodel.Change) {
	for s := range m.around(l.To, c.At, c.At) {
		if s.link == l && c.At < s.frame.Arrive && s.cut == nil {
			s.cut, s.cutAs = c, l.blocked()
		}
	}
}

// blocked returns why a link carries no frames, or NoReason.
func (l *link) blocked() trace.Reason {
	switch {
	case l.outages[faultmodel.OutOfContact]+l.outages[faultmodel.Down] > 0:
		return trace.LinkIsDown
	case l.outages[faultmodel.Cut] > 0:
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
	for _, s := range l.sets {
		if s.from <= t && t < s.to {
			set := s.outage.Fault.Kind.(schema.LinkChange).Set
			v = impairments{valueOr(set.Loss, v.loss), valueOr(set.Corrupt, v.corrupt), valueOr(set.BurstLoss, v.burst), valueOr(set.MTU, v.mtu)}
		}
	}
	return v
}

// changesAt reports whether a node that sends in an instant may see other impairments than at returns.
func (l *link) changesAt(t clock.Time) bool {
	return slices.ContainsFunc(l.sets, func(s linkSet) bool { return s.from == t || s.to == t })
}

func (v impairments) fits(size int64) bool { return v.mtu == 0 || size <= v.mtu }

// hasSmallMTU reports whether the radio link to the peer of a drop, or any if that is sim.Everyone,
// may refuse the envelope.
func (k *links) hasSmallMTU(e *trace.Event) bool {
	return slices.ContainsFunc(k.byRadio[e.Node], func(l link) bool {
		return (e.Peer == sim.Everyone || e.Peer == l.To) && (l.changesAt(e.T) || !l.at(e.T).fits(e.Size))
	})
}
