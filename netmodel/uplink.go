package netmodel

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
)

// uplink is the transmitter that all links of a sender share.
type uplink struct {
	*transmitter
	backlog *backlog // nil unless its links are tracked
}

// trackUplink tracks all links of a node, since an outage of one moves the copies of the others.
func (n *Network) trackUplink(node sim.NodeID) {
	if u := n.access[node].uplink; u.backlog == nil {
		u.backlog = &backlog{rate: u.rate, ids: new(tickets)}
		for i := n.first[node]; i < n.first[node+1]; i++ {
			n.track(&n.links[i])
		}
	}
}

// FreeUplinks takes the copies for links that were just cut out of their senders' uplinks, and reports
// the new times of the other copies there. Revise does that too; call it earlier if nodes may send
// before Revise. yield must not call the network.
func (n *Network) FreeUplinks(now clock.Time, yield func(Revision)) {
	var senders []sim.NodeID
	for _, i := range n.disturbed {
		if l := &n.links[i]; l.uplink != nil && l.isCut() && len(l.copiesInUplink(now)) > 0 {
			senders = append(senders, l.spec.From)
		}
	}
	slices.Sort(senders)
	for _, node := range slices.Compact(senders) {
		freeUplink(now, n.links[n.first[node]:n.first[node+1]], yield)
	}
}

// freeUplink is FreeUplinks for the links of one node.
func freeUplink(now clock.Time, links []link, yield func(Revision)) {
	dropped, kept := map[Transmission]bool{}, map[Transmission]*unsent{}
	for i := range links {
		for _, c := range links[i].copiesInUplink(now) {
			if links[i].isCut() {
				dropped[c.inUplink], c.inUplink = true, 0
			} else {
				kept[c.inUplink] = c
			}
		}
	}
	for _, moved := range links[0].uplink.remove(now, func(id Transmission) bool { return dropped[id] }) {
		if c := kept[moved.id]; c != nil { // otherwise its link has refused it
			c.first, c.ready, c.uplinkWait = moved.start, moved.end, moved.start.Sub(moved.ready)
		}
	}
	for i := range links {
		if !links[i].isCut() {
			links[i].reschedule(now, yield)
		}
	}
}

// copiesInUplink returns the copies of a tracked link that have not left its sender's uplink.
func (l *link) copiesInUplink(now clock.Time) (all []*unsent) {
	copies := l.backlog.retire(now)
	for i := range copies {
		if c := &copies[i]; c.inUplink != 0 && c.ready > now {
			all = append(all, c)
		}
	}
	return all
}

// remove drops some of the unsent copies, and returns the others with their new times.
func (u *uplink) remove(now clock.Time, drops func(Transmission) bool) []unsent {
	u.clear(now)
	b := u.backlog
	if b == nil {
		return nil
	}
	kept := slices.DeleteFunc(b.retire(now), func(c unsent) bool {
		if !drops(c.id) {
			return false
		}
		c.abandon(now)
		b.finish(&c)
		return true
	})
	b.copies, b.spare = b.copies[:b.head+len(kept)], 0
	return b.replan(now, u.rate, u.transmitter)
}

// stats returns the uplink's counters, or nil for a nil uplink.
func (u *uplink) stats() *Stats {
	if u == nil {
		return nil
	}
	s := u.transmitter.stats()
	if u.backlog != nil {
		u.backlog.all.report(s)
	}
	return s
}

func (u *uplink) resetStats() {
	if u != nil {
		u.transmitter.resetStats()
		u.backlog.resetStats()
	}
}
