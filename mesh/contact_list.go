package mesh

import (
	"slices"

	"meshsim/sim"
)

// ContactList has the peers that a node is in contact with, as far as it can know. The world updates it
// between steps, also while the node is down. Faults don't change it. A nil List means that every
// link counts at all times.
type ContactList struct {
	current []sim.NodeID // ascending
	changed []sim.NodeID // ascending: those with which a contact has begun or ended during the run
}

// NewContactList returns the list at time 0. It keeps peers, which must be in ascending order.
func NewContactList(peers []sim.NodeID) ContactList { return ContactList{current: peers} }

// Current returns the peers in ascending order. The slice is read-only, and valid until the next Set.
func (l *ContactList) Current() []sim.NodeID { return l.current }

// Has reports whether the link to a peer is in contact.
func (l *ContactList) Has(peer sim.NodeID) bool { return l == nil || containsPeer(l.current, peer) }

// Changed reports whether a contact with a peer has begun or ended since time 0.
func (l *ContactList) Changed(peer sim.NodeID) bool { return l != nil && containsPeer(l.changed, peer) }

// Set records that a contact begins or ends.
func (l *ContactList) Set(peer sim.NodeID, inContact bool) {
	if l != nil {
		l.current = setMember(l.current, peer, inContact)
		l.changed = setMember(l.changed, peer, true)
	}
}

func containsPeer(peers []sim.NodeID, peer sim.NodeID) bool {
	_, found := slices.BinarySearch(peers, peer)
	return found
}

func setMember(peers []sim.NodeID, peer sim.NodeID, member bool) []sim.NodeID {
	switch i, found := slices.BinarySearch(peers, peer); {
	case member && !found:
		return slices.Insert(peers, i, peer)
	case !member && found:
		return slices.Delete(peers, i, i+1)
	}
	return peers
}
