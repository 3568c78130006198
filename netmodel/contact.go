package netmodel

import "slices"

// SetContact puts directed links into contact, or out of it, and returns those that came
// up or went down, ordered by (from, to). Links that a fault holds down are not among
// them. Links that already are in that state stay as they are. A link that does not exist
// is a bug of the caller, and panics.
//
// A link out of contact is down, with no fault as the cause, whatever faults affect it.
// It comes up when it is in contact and no fault holds it down. In a new network, all
// links are in contact. A contact is a period of transmission: a copy that was completely
// sent during it arrives even after its end.
func (n *Network) SetContact(ends []Ends, in bool) []Ends {
	changed := make([]int32, 0, len(ends))
	n.beginChange()
	for _, e := range ends {
		i := n.number(e.From, e.To)
		l := &n.links[i]
		if l.outOfContact != in {
			continue
		}
		l.outOfContact = !in
		l.updateSimple()
		n.disturb(i)
		if l.downBy == NoFault {
			changed = append(changed, i)
		}
	}
	slices.Sort(changed)
	return n.updateRoutes(LinkDown, changed)
}
