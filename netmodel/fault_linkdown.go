package netmodel

import (
	"fmt"

	"meshsim/sim"
)

// LinkDownFault takes directed links down. Nodes notice.
type LinkDownFault struct {
	Links []Ends
}

func (LinkDownFault) outcome() Outcome { return LinkDown }

func (f LinkDownFault) affectedLinks(n *Network) ([]int32, error) { return n.findAll(f.Links) }

// DownBy returns the earliest fault that keeps a link down although it is in contact, or NoFault.
func (n *Network) DownBy(from, to sim.NodeID) FaultID {
	if l := n.link(from, to); !l.outOfContact {
		return l.downBy
	}
	return NoFault
}

// CountRefusal counts a copy that a node doesn't hand to a link because it knows the link to be down.
func (n *Network) CountRefusal(from, to sim.NodeID) { n.link(from, to).refuse() }

// findAll returns the numbers of links, given their ends.
func (n *Network) findAll(ends []Ends) ([]int32, error) {
	links := make([]int32, len(ends))
	for k, e := range ends {
		links[k] = noLink
		if n.has(e.From) && n.has(e.To) {
			links[k] = n.find(e.From, e.To)
		}
		if links[k] == noLink {
			return nil, fmt.Errorf("no link %s", n.name(e))
		}
	}
	return links, nil
}
