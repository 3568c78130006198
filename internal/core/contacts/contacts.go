// Package contacts holds a node's current neighbours in a mesh whose links come and go.
package contacts

import (
	"slices"

	"meshsim/sim"
)

// List has the peers that a node is in contact with, as far as it can know. The world updates it
// between steps, also while the node is down. Faults don't change it. A nil List means that every
// link counts at all times.
type List struct {
	current []sim.NodeID // ascending
	changed []sim.NodeID // ascending: those with which a contact has begun or ended during the run
}

// New returns the list at time 0. It keeps peers, which must be in ascending order.
func New(peers []sim.NodeID) List { return List{current: peers} }

// Current returns the peers in ascending order. The slice is read-only, and valid until the next Set.
func (l *List) Current() []sim.NodeID { return l.current }

// Has reports whether the link to a peer is in contact.
func (l *List) Has(peer sim.NodeID) bool { return l == nil || contains(l.current, peer) }

// Changed reports whether a contact with a peer has begun or ended since time 0.
func (l *List) Changed(peer sim.NodeID) bool { return l != nil && contains(l.changed, peer) }

// Set records that a contact begins or ends.
func (l *List) Set(peer sim.NodeID, inContact bool) {
	if l != nil {
		l.current = set(l.current, peer, inContact)
		l.changed = set(l.changed, peer, true)
	}
}

func contains(peers []sim.NodeID, peer sim.NodeID) bool {
	_, found := slices.BinarySearch(peers, peer)
	return found
}

func set(peers []sim.NodeID, peer sim.NodeID, member bool) []sim.NodeID {
	switch i, found := slices.BinarySearch(peers, peer); {
	case member && !found:
		return slices.Insert(peers, i, peer)
	case !member && found:
		return slices.Delete(peers, i, i+1)
	}
	return peers
}
