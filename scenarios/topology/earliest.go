package topology

import (
	"time"

	"meshsim/netmodel/earliest"
	"meshsim/sim"
)

// Plan indexes the links and their contacts for searches of paths in time.
func (m *Mesh) Plan(latency func(*MeshLink) time.Duration, ranking sim.Ranking) *earliest.Plan {
	links, contacts := make([]earliest.Link, len(m.Links)), m.Contacts
	for i := range m.Links {
		l := &m.Links[i]
		links[i] = earliest.Link{From: l.From, To: l.To, Latency: latency(l)}
		for ; len(contacts) > 0 && contacts[0].From == l.From && contacts[0].To == l.To; contacts = contacts[1:] {
			links[i].Contacts = append(links[i].Contacts, earliest.Contact{Start: contacts[0].Start, End: contacts[0].End})
		}
	}
	return earliest.NewPlan(len(m.Nodes), links, ranking)
}
