package airmodel

import (
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// links follows the state of the radio links through contacts and faults.
type links struct {
	byRadio   [][]*topology.MeshLink // by sender
	lateWires []bool                 // by node: one of its wires may record a packet some time after taking it
	down      map[topology.Ends]bool
	cuts      map[topology.Ends]int // active partitions
	walls     map[string][]topology.Ends
	changes   map[string]*linkChange // by fault name
	active    []*linkChange          // in order of start time
}

// linkChange is a link_set fault.
type linkChange struct {
	links []topology.Ends
	set   schema.LinkValues
}

func newLinks(r Run) links {
	n := len(r.Mesh.Nodes)
	k := links{
		byRadio: make([][]*topology.MeshLink, n), lateWires: make([]bool, n), walls: r.Partitions,
		down: map[topology.Ends]bool{}, cuts: map[topology.Ends]int{}, changes: map[string]*linkChange{},
	}
	holds := slices.ContainsFunc(r.Faults, func(f schema.Fault) bool { return schema.ImpactOf(f.Kind) == schema.LinksHeld })
	for i := range r.Mesh.Links {
		if l := &r.Mesh.Links[i]; l.Radio {
			k.byRadio[l.From] = append(k.byRadio[l.From], l)
		} else if holds || l.QueuePolicy != "drop_tail" {
			k.lateWires[l.From] = true
		}
	}
	for _, c := range slices.Backward(r.Mesh.Contacts) { // the first contact decides
		k.down[topology.Ends{From: c.From, To: c.To}] = c.Start > 0
	}
	for _, f := range r.Faults {
		if change, is := f.Kind.(schema.LinkChange); is {
			targets, err := r.Mesh.Targets(change)
			if err != nil {
				panic("airmodel: a fault of a finished run is invalid: " + err.Error())
			}
			k.changes[f.Name] = &linkChange{targets.Links, change.Set}
		}
	}
	return k
}

// change applies the event of a link or a fault, and returns the links that it interrupts.
func (k *links) change(e *trace.Event) []topology.Ends {
	switch link := (topology.Ends{From: e.Node, To: e.Peer}); e.Kind {
	case trace.LinkUp:
		k.down[link] = false
	case trace.LinkDown:
		k.down[link] = true
		return []topology.Ends{link}
	case trace.FaultBegin:
		for _, l := range k.walls[e.Name] {
			k.cuts[l]++
		}
		if c := k.changes[e.Name]; c != nil {
			k.active = append(k.active, c)
		}
		return k.walls[e.Name]
	case trace.FaultEnd:
		for _, l := range k.walls[e.Name] {
			k.cuts[l]--
		}
		k.active = slices.DeleteFunc(k.active, func(c *linkChange) bool { return c == k.changes[e.Name] })
	}
	return nil
}

func endsOf(l *topology.MeshLink) topology.Ends { return topology.Ends{From: l.From, To: l.To} }

func (k *links) isUp(l *topology.MeshLink) bool { return !k.down[endsOf(l)] && k.cuts[endsOf(l)] == 0 }

// impairments are the keys of [link] that apply to radios.
type impairments struct {
	loss, corrupt schema.Ratio
	burst         schema.BurstLoss
	mtu           int64
}

func (v impairments) fits(size int64) bool { return v.mtu == 0 || size <= v.mtu }

// hasSmallMTU reports whether any radio link of a node may refuse an envelope of a size.
func (k *links) hasSmallMTU(node sim.NodeID, size int64) bool {
	return slices.ContainsFunc(k.byRadio[node], func(l *topology.MeshLink) bool {
		return l.MTU > 0 && size > l.MTU || k.isChanged(endsOf(l))
	})
}

// values returns the current impairments of a link. The fault that started last wins.
func (k *links) values(l *topology.MeshLink) impairments {
	v := impairments{l.Loss, l.Corrupt, l.BurstLoss, l.MTU}
	for _, c := range k.active {
		if set := &c.set; slices.Contains(c.links, endsOf(l)) {
			v = impairments{valueOr(set.Loss, v.loss), valueOr(set.Corrupt, v.corrupt), valueOr(set.BurstLoss, v.burst), valueOr(set.MTU, v.mtu)}
		}
	}
	return v
}

// isChanged reports whether any fault sets values of a link.
func (k *links) isChanged(link topology.Ends) bool {
	for _, c := range k.changes {
		if slices.Contains(c.links, link) {
			return true
		}
	}
	return false
}
