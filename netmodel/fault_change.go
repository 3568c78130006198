package netmodel

import (
	"slices"

	"meshsim/sim"
)

// linkChanger is a Fault that changes properties of links. A copy is judged by the link
// as it was when the copy was handed over, even if that happens later. Only the rate
// applies to everything that is not yet sent.
type linkChanger interface {
	Fault
	// apply changes a link, which earlier faults may have changed already.
	apply(*LinkSpec)
	// touches returns which properties the fault changes.
	touches() aspects
	// actsUnseen reports whether applying the fault to this link may affect a copy that it neither
	// drops, delays nor duplicates.
	actsUnseen(*LinkSpec) bool
}

// aspects are the properties of a link that a fault can change.
type aspects struct {
	delay     bool // when copies arrive
	rate      bool // how fast they are sent; implies delay
	room      bool // how much may wait
	size      bool // how large a copy may be
	loss      bool // how many are lost or corrupted
	duplicate bool // how many are duplicated
}

// change is the effect of the active faults on a link. It is immutable, because copies
// that wait at the link point to it.
type change struct {
	base   LinkSpec // without faults
	spec   LinkSpec
	causes FaultCauses
	rate   []FaultID // faults that may have changed the rate
}

// faultCauses returns the faults of a change; nil if there is no change.
func (c *change) faultCauses() *FaultCauses {
	if c == nil {
		return nil
	}
	return &c.causes
}

// causesAt returns the faults of a copy that was handed over under c and is sent under
// current, whose rate it gets. Either may be nil.
func (c *change) causesAt(current *change) *FaultCauses {
	if current == nil || current == c || len(current.rate) == 0 {
		return c.faultCauses()
	}
	causes := new(FaultCauses)
	if c != nil {
		*causes = c.causes
	}
	for _, id := range current.rate {
		if !slices.Contains(causes.Delay, id) {
			causes.Delay = append(slices.Clip(causes.Delay), id)
		}
	}
	return causes
}

// specOf returns the link under a change; nil means without faults.
func (l *link) specOf(c *change) *LinkSpec {
	switch {
	case c != nil:
		return &c.spec
	case l.change != nil:
		return &l.change.base
	default:
		return &l.spec
	}
}

// Bandwidth returns a link's LinkSpec.Bandwidth under the active faults.
func (n *Network) Bandwidth(from, to sim.NodeID) int64 { return n.link(from, to).spec.Bandwidth }

// updateChanges recomputes what the active faults make of links, and tells routing which
// costs changed.
func (n *Network) updateChanges(links []int32) {
	n.disturb(links...)
	for _, i := range links {
		n.setChange(&n.links[i], n.changeOf(i))
	}
	n.updateCosts(links)
	n.avoidStalls()
}

// changeOf returns the effect of the active faults on a link; nil if there is none.
func (n *Network) changeOf(link int32) *change {
	var c *change
	for k := range n.active { // in order of begin
		a := &n.active[k]
		if a.changer == nil || !a.affects(link) {
			continue
		}
		if c == nil {
			plain := *n.links[link].specOf(nil)
			c = &change{base: plain, spec: plain}
		}
		if a.changer.actsUnseen(&c.spec) {
			c.causes.Unseen = append(c.causes.Unseen, a.id)
		}
		a.changer.apply(&c.spec)
		c.causes.add(a.id, a.changer.touches())
		if a.changer.touches().rate {
			c.rate = append(c.rate, a.id)
		}
	}
	return c
}

// setChange applies a change to a link. Copies handed over before keep their places, and
// their times until Revise is called.
func (n *Network) setChange(l *link, c *change) {
	spec := l.specOf(nil)
	if c != nil {
		spec = &c.spec
	}
	l.spec, l.change = *spec, c
	if l.optional == nil && l.spec.needsOptional() {
		l.optional = newOptionalState(n.seed, linkPath(n.keys, l.spec.ends()))
	}
	if l.spec.limited() && l.line == nil && l.queue == nil {
		if l.spec.Policy == DropTail {
			l.line = &transmitter{}
		} else {
			l.queue = n.newQueue(&l.spec)
		}
	}
	if l.line != nil {
		l.line.rate, l.line.queue = l.spec.rate(), l.spec.Queue
	}
	if l.queue != nil {
		l.queue.rate, l.queue.bound = l.spec.rate(), l.spec.Queue
	}
	n.ensureBacklog(l)
	l.updateSimple()
}

// add records a fault under the effects that it can cause.
func (b *FaultCauses) add(id FaultID, a aspects) {
	if a.delay {
		b.Delay = append(b.Delay, id)
	}
	if a.delay || a.room {
		b.Refuse = append(b.Refuse, id)
	}
	if a.size {
		b.TooLarge = append(b.TooLarge, id)
	}
	if a.loss && !a.delay {
		b.Lose = append(b.Lose, id)
	}
	if a.duplicate && !a.delay {
		b.Duplicate = append(b.Duplicate, id)
	}
}
