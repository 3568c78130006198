package netmodel

import (
	"fmt"
	"slices"
)

// Fault is a kind of fault on links, each in a file of its own. While a fault is active,
// copies that are handed to its links or arrive there are lost, or those handed over are
// kept. A linkChanger changes the links instead.
type Fault interface {
	// outcome returns what happens to copies: LinkDown, Partitioned or Kept; Arrives for
	// a linkChanger.
	outcome() Outcome
	// affectedLinks returns the numbers of the links, in any order. It fails if the fault
	// names something that the network does not have.
	affectedLinks(*Network) ([]int32, error)
}

// activeFault is a fault between its begin and its end.
type activeFault struct {
	id      FaultID
	outcome Outcome
	links   []int32     // ascending; may contain a link twice
	changer linkChanger // nil for other faults
}

func (a *activeFault) affects(link int32) bool {
	_, ok := slices.BinarySearch(a.links, link)
	return ok
}

// Check returns an error if a fault names a node or link that the network does not have,
// or a node twice, or has a value out of range.
func (n *Network) Check(f Fault) error {
	_, err := f.affectedLinks(n)
	return err
}

// Begin activates a fault, and returns the links that it took down, ordered by (from,
// to). Links that were down already are not among them, and other kinds of faults take
// none down. It panics if the id is active already, or Check fails.
//
// Faults may overlap. A link is up if it is in contact and no fault holds it down. If
// several faults of one kind affect a link, a verdict names the one that began first. If
// the link is out of contact, it names none.
func (n *Network) Begin(id FaultID, f Fault) []Ends {
	if id < 0 || n.activeIndex(id) >= 0 {
		panic(fmt.Sprintf("netmodel: fault %d can't begin: it is negative or active", id))
	}
	held, err := f.affectedLinks(n)
	if err != nil {
		panic(fmt.Sprintf("netmodel: fault %d can't begin: %v", id, err))
	}
	slices.Sort(held)
	a := activeFault{id: id, outcome: f.outcome(), links: held}
	a.changer, _ = f.(linkChanger)
	n.active = append(n.active, a)
	n.beginChange()
	if a.changer != nil {
		n.updateChanges(a.links)
		return nil
	}
	n.disturb(a.links...)
	var down []int32
	for _, i := range a.links {
		if first := n.links[i].faultSlot(a.outcome); *first == NoFault {
			*first = id
			n.links[i].updateSimple()
			if !n.links[i].outOfContact { // otherwise it was down already
				down = append(down, i)
			}
		}
	}
	return n.updateRoutes(a.outcome, down)
}

// End ends an active fault, and returns the links that came up, ordered by (from, to). It
// panics if the fault is not active.
func (n *Network) End(id FaultID) []Ends {
	k := n.activeIndex(id)
	if k < 0 {
		panic(fmt.Sprintf("netmodel: fault %d can't end: it is not active", id))
	}
	a := n.active[k]
	n.active = slices.Delete(n.active, k, k+1)
	n.beginChange()
	if a.changer != nil {
		n.updateChanges(a.links)
		return nil
	}
	if a.outcome == Kept {
		n.release(id)
	}
	var up []int32
	for _, i := range a.links {
		first := n.links[i].faultSlot(a.outcome)
		if *first != id {
			continue // an earlier fault still affects it
		}
		*first = n.firstFaultOn(i, a.outcome)
		n.links[i].updateSimple()
		if *first == NoFault && !n.links[i].outOfContact {
			up = append(up, i)
		}
	}
	return n.updateRoutes(a.outcome, up)
}

// updateRoutes tells routing which links went up or down, and returns their ends.
func (n *Network) updateRoutes(f Outcome, links []int32) []Ends {
	if f != LinkDown || len(links) == 0 {
		return nil
	}
	ends := make([]Ends, len(links))
	for k, i := range links {
		ends[k] = Ends{n.from[i], n.to[i]}
		if !n.off[n.from[i]] && !n.off[n.to[i]] && !n.excluded[i] {
			n.routes.change.toggled = append(n.routes.change.toggled, i)
		}
	}
	n.routes.apply()
	n.avoidStalls()
	return ends
}

// firstFaultOn returns the earliest active fault with this outcome on a link.
func (n *Network) firstFaultOn(link int32, f Outcome) FaultID {
	for k := range n.active { // in order of begin
		if a := &n.active[k]; a.outcome == f && a.affects(link) {
			return a.id
		}
	}
	return NoFault
}

func (n *Network) activeIndex(id FaultID) int {
	return slices.IndexFunc(n.active, func(a activeFault) bool { return a.id == id })
}
