package contactmodel

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// Contact is an interval in which a packet can enter a link, and the time that it then takes.
type Contact struct {
	topology.Ends
	Start, End clock.Time // End is excluded
	Delay      time.Duration
}

// Contacts lists the contacts of a mesh. A link that is always up has one endless contact.
func Contacts(m *topology.Mesh, delay func(*topology.MeshLink) time.Duration) (all []Contact) {
	planned := map[topology.Ends]bool{}
	for _, c := range m.Contacts {
		ends := topology.Ends{From: c.From, To: c.To}
		planned[ends] = true
		all = append(all, Contact{ends, c.Start, c.End, delay(m.Link(c.From, c.To))})
	}
	for i, l := range m.Links {
		if ends := (topology.Ends{From: l.From, To: l.To}); !planned[ends] {
			all = append(all, Contact{ends, 0, clock.Never, delay(&m.Links[i])})
		}
	}
	return all
}

// Dialogues returns the contacts in which two nodes can complete an exchange of some length. Both
// directions must stay up until it ends. If the sender speaks only when its own link comes up, the
// reverse link must be up by then.
func Dialogues(contacts []Contact, length time.Duration, onLinkUp bool) (all []Contact) {
	byLink := map[topology.Ends][]Contact{}
	for _, c := range contacts {
		byLink[c.Ends] = append(byLink[c.Ends], c)
	}
	for _, c := range contacts {
		for _, back := range byLink[topology.Ends{From: c.To, To: c.From}] {
			if onLinkUp && back.Start > c.Start {
				continue
			}
			all = append(all, Contact{c.Ends, max(c.Start, back.Start), min(c.End, back.End).Add(-length), length})
		}
	}
	return all
}

// Arrivals returns, by node, the earliest arrival of a message that is at a source at some time, or
// clock.Never. It tries all contacts until nothing improves.
func Arrivals(nodes int, contacts []Contact, source sim.NodeID, at clock.Time) []clock.Time {
	arrival := slices.Repeat([]clock.Time{clock.Never}, nodes)
	arrival[source] = at
	for improved := true; improved; {
		improved = false
		for _, c := range contacts {
			if leaves := max(arrival[c.From], c.Start); leaves < c.End && leaves.Add(c.Delay) < arrival[c.To] {
				arrival[c.To], improved = leaves.Add(c.Delay), true
			}
		}
	}
	return arrival
}
