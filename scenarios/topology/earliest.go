package topology

import (
	"cmp"
	"slices"
	"time"

	"meshsim/netmodel/earliest"
	"meshsim/sim"
)

// Plan indexes the links and their contacts for searches of paths in time.
func (m *Mesh) Plan(latency func(*MeshLink) time.Duration, ranking sim.Ranking) *earliest.Plan {
	return earliest.NewPlan(len(m.Nodes), m.plannedLinks(latency), ranking)
}

// TwoWayPlan is Plan with radio links that are up only while their reverse links are up too.
func (m *Mesh) TwoWayPlan(latency func(*MeshLink) time.Duration, ranking sim.Ranking) *earliest.Plan {
	all := m.plannedLinks(latency)
	usable := make([]earliest.Link, 0, len(all))
	for i, l := range all {
		if m.Links[i].Radio {
			back, ok := slices.BinarySearchFunc(all, l, func(a, l earliest.Link) int {
				return cmp.Or(cmp.Compare(a.From, l.To), cmp.Compare(a.To, l.From))
			})
			if ok {
				l.Contacts, ok = earliest.Overlap(l.Contacts, all[back].Contacts)
			}
			if !ok {
				continue
			}
		}
		usable = append(usable, l)
	}
	return earliest.NewPlan(len(m.Nodes), usable, ranking)
}

// plannedLinks returns the links of the mesh, in the same order, with their contacts.
func (m *Mesh) plannedLinks(latency func(*MeshLink) time.Duration) []earliest.Link {
	links, contacts := make([]earliest.Link, len(m.Links)), m.Contacts
	for i := range m.Links {
		l := &m.Links[i]
		links[i] = earliest.Link{From: l.From, To: l.To, Latency: latency(l)}
		for ; len(contacts) > 0 && contacts[0].From == l.From && contacts[0].To == l.To; contacts = contacts[1:] {
			links[i].Contacts = append(links[i].Contacts, earliest.Contact{Start: contacts[0].Start, End: contacts[0].End})
		}
	}
	return links
}
