package netmodel

import (
	"slices"

	"meshsim/sim"
)

// HoldFault keeps copies handed to directed links until it ends. Nodes and routing do not
// notice.
type HoldFault struct {
	Links []Ends
}

func (HoldFault) outcome() Outcome { return Kept }

func (f HoldFault) affectedLinks(n *Network) ([]int32, error) { return n.findAll(f.Links) }

// heldCopy is a copy that a hold keeps.
type heldCopy struct {
	fault  FaultID
	ticket Ticket
	link   int32
}

// dropHeld drops the copies that holds keep for a sender that has crashed.
func (n *Network) dropHeld(sender sim.NodeID, yield func(Revision)) {
	n.held = slices.DeleteFunc(n.held, func(c heldCopy) bool {
		l := &n.links[c.link]
		if l.spec.From != sender {
			return false
		}
		n.tickets.give(c.ticket)
		l.refuse()
		yield(Revision{Ends: l.spec.ends(), Fate: SenderDown, Fault: NoFault, Ticket: c.ticket})
		return true
	})
}

// release marks the copies of an ended hold for Release.
func (n *Network) release(id FaultID) {
	n.held = slices.DeleteFunc(n.held, func(k heldCopy) bool {
		if k.fault == id {
			n.released = append(n.released, k.ticket)
		}
		return k.fault == id
	})
}

// Release calls yield for every copy of the holds that have ended, in order of hand-over.
// The caller has to hand each over again; if another hold affects its link, that one
// keeps it.
func (n *Network) Release(yield func(Ticket)) {
	for _, ticket := range n.released {
		n.tickets.give(ticket)
		yield(ticket)
	}
	n.released = n.released[:0]
}
