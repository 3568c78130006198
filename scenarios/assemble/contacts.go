package assemble

import (
	"cmp"
	"slices"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
)

// contacts returns the source of the mesh's contacts, whose plan may be empty.
func (b *Builder) contacts() *world.Contacts {
	s := b.Scenario
	source := &world.Contacts{Plan: b.Mesh.Contacts}
	if hasRejoins(s) { // which excludes other contacts
		source.Plan = contactsOfIDs(b.Mesh)
	}
	if s.Routing.SilentBreaks {
		source.Silence = effective.DeadInterval(s)
	}
	return source
}

// contactsOfIDs limits the links of an adversary that rejoins to the time in which each id is in use.
func contactsOfIDs(m *topology.Mesh) (plan []world.Contact) {
	for i := range m.Links {
		l := &m.Links[i]
		from, to := &m.Nodes[l.From], &m.Nodes[l.To]
		start := max(0, from.Joins-1, to.Joins-1) // within an instant, nodes start before contacts begin
		end := min(cmp.Or(from.Leaves, clock.Never), cmp.Or(to.Leaves, clock.Never))
		if start > 0 || end != clock.Never {
			plan = append(plan, world.Contact{From: l.From, To: l.To, Start: start, End: end})
		}
	}
	return plan
}

// amongContacts picks pairs, which are sorted by their draws, so that later contacts don't change the
// choice. A number takes the pairs that are in contact soonest from the start of the fault. A
// percentage takes its share of those in contact then, and is the probability of each other pair.
func (d *faultSampler) amongContacts(pairs []topology.LinkPair, draws map[topology.Ends]uint64, n schema.RandomNodes) []topology.LinkPair {
	wait := contactWaits(d.mesh, clock.Time(d.from))
	for _, p := range pairs {
		if d.mesh.Link(p.To, p.From) != nil {
			wait[p.Ends] = min(wait[p.Ends], wait[topology.Ends{From: p.To, To: p.From}])
		}
	}
	slices.SortStableFunc(pairs, func(a, b topology.LinkPair) int { return cmp.Compare(wait[a.Ends], wait[b.Ends]) })
	if n.N > 0 || n.Fraction == 0 || len(pairs) == 0 {
		return pairs[:min(int(n.N), len(pairs))]
	}
	current := 1 // the soonest pair counts, so that the fault has a link
	for current < len(pairs) && wait[pairs[current].Ends] == 0 {
		current++
	}
	later := slices.DeleteFunc(pairs[current:], func(p topology.LinkPair) bool { return !n.Fraction.Hit(draws[p.Ends]) })
	return slices.Concat(pairs[:n.Count(current)], later)
}

// contactWaits returns how long after a time each link is next in contact. Permanent links have no entry.
func contactWaits(m *topology.Mesh, from clock.Time) map[topology.Ends]clock.Time {
	waits := map[topology.Ends]clock.Time{}
	for _, c := range m.Contacts {
		ends, wait := topology.Ends{From: c.From, To: c.To}, clock.Never
		if c.End > from {
			wait = max(0, c.Start-from)
		}
		if shortest, ok := waits[ends]; !ok || wait < shortest {
			waits[ends] = wait
		}
	}
	return waits
}

// watchContacts starts to record ContactMistakes, before users' code gets its first NodeEnv.
func (b *Builder) watchContacts(env world.NodeEnv) {
	if env.Contacts != nil && b.ContactMistakes == nil {
		b.ContactMistakes = &mesh.ContactMistakes{}
		mesh.WatchContacts(env.Keyring, b.ContactMistakes)
	}
}
