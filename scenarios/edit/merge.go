package edit

import (
	"slices"
	"strings"

	"meshsim/scenarios/effective/mention"
	"meshsim/scenarios/schema"
)

// MergeNode is like RemoveNode, but another node inherits the two-way links, the faults and the traffic.
// Callers have to validate the result.
func MergeNode(s *schema.Scenario, id, heir string) {
	for _, link := range s.Links {
		if end := slices.Index(link.Between, id); end >= 0 {
			if other := link.Between[1-end]; other != heir && !areLinked(s, heir, other) {
				link.Between[end] = heir
			}
		}
	}
	mention.Edit(inherited(id, heir), &s.Faults, &s.Traffic)
	s.Traffic = slices.DeleteFunc(s.Traffic, func(t schema.Traffic) bool {
		return slices.Equal(t.From.IDs, []string{heir}) && slices.Equal(t.To.IDs, t.From.IDs)
	})
	RemoveNode(s, id)
}

func areLinked(s *schema.Scenario, a, b string) bool {
	return slices.ContainsFunc(s.Links, func(l schema.Links) bool {
		return slices.Contains(l.Between, a) && slices.Contains(l.Between, b)
	})
}

// inherited is the rule that replaces a node by its heir. It leaves to RemoveNode the link between the two, and
// names that would occur twice.
func inherited(id, heir string) mention.Rule {
	return func(names []string, key mention.Key) []string {
		names = slices.Clone(names)
		for i, name := range names {
			if name == id {
				name = heir
			} else if key.OfLinks && !endsAt(name, heir) {
				name = withEnd(name, id, heir)
			}
			if !slices.Contains(names, name) {
				names[i] = name
			}
		}
		return names
	}
}

// withEnd returns an entry of a LinkSet with the heir in place of the node.
func withEnd(link, id, heir string) string {
	for _, mark := range linkMarks {
		switch a, b, ok := strings.Cut(link, mark); {
		case ok && strings.TrimSpace(a) == id:
			return heir + mark + b
		case ok && strings.TrimSpace(b) == id:
			return a + mark + heir
		}
	}
	return link
}
