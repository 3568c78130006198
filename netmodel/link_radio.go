package netmodel

import "meshsim/sim"

// RadioLink is a link that frames of a shared channel use instead of Carry. The channel decides
// times and collisions; the link contributes its faults, its MTU, its losses and its counters.
type RadioLink struct {
	core *linkCore // also in link, which a link without faults and losses need not load
	link *link
}

// RadioLink returns the link between two nodes. It panics if there is none.
func (n *Network) RadioLink(from, to sim.NodeID) RadioLink {
	l := n.link(from, to)
	return RadioLink{l.linkCore, l}
}

// Cut returns LinkDown or Partitioned, with the fault if there is one, or else Arrives.
func (r RadioLink) Cut() (Outcome, FaultID) {
	if r.core.simple {
		return Arrives, NoFault
	}
	return r.link.cutBy()
}

// Fits reports whether the link's MTU allows a copy of this size.
func (r RadioLink) Fits(size int64) bool {
	return r.core.simple || r.link.spec.MTU == 0 || size <= r.link.spec.MTU
}

// Faults returns the faults that change the link now.
func (r RadioLink) Faults() FaultCauses {
	if r.link.change == nil {
		return FaultCauses{}
	}
	return r.link.change.causes
}

// Changes is like Faults, but nil if no fault changes the link, which it finds out faster.
func (r RadioLink) Changes() *FaultCauses {
	if r.core.simple {
		return nil
	}
	return r.link.change.faultCauses()
}

// Impair returns Lost, BurstLost, Corrupted or Arrives for a frame that no other frame destroyed.
// try is the number of earlier tries or repeats, so that each has its own draws.
func (r RadioLink) Impair(key sim.Key, try uint32, ack bool) Outcome {
	if r.core.simple {
		return Arrives
	}
	l, s, block := r.link, &r.link.spec, uint32(0)
	if ack { // the message itself may cross this link too
		block = 1
	}
	burst := s.BurstLoss.loses() && l.optional.burst.loses(&s.BurstLoss)
	switch {
	case s.Loss != 0 && s.Loss.Hit(l.lossDraws.Block(key, try, block)[0]):
		return Lost
	case burst:
		return BurstLost
	case s.Corrupt != 0 && s.Corrupt.Hit(l.optional.corruptDraws.Block(key, try, block)[0]):
		return Corrupted
	}
	return Arrives
}

// CountTransmission counts a copy that the link takes, with its bytes on the air.
func (r RadioLink) CountTransmission(bytes int64) {
	r.core.transmissions++
	r.core.bytes += bytes
}

// CountLoss counts a copy that the link took and lost.
func (r RadioLink) CountLoss() { r.core.drops++ }

// CountRefusal counts a copy that was meant for the link and ends without being transmitted.
func (r RadioLink) CountRefusal() { r.core.refuse() }
