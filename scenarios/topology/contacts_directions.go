package topology

import (
	"slices"

	"meshsim/internal/diagnostic"
)

// preferOwnRows removes the mirrored contacts that overlap a row of this direction, if the link's
// rows turn out to describe one direction each. spans are sorted by start.
func (p *planner) preferOwnRows(spans []span) []span {
	line := contradiction(spans)
	if line == 0 {
		return spans
	}
	const message = "differs from the opposite row, so each describes one direction; " +
		"rows without an opposite still go both ways, unless a column direction says forward"
	p.notes.Add("directions", 0, diagnostic.Diagnostic{Mistake: "directions", Line: line, Message: message})
	own := slices.DeleteFunc(slices.Clone(spans), func(s span) bool { return s.mirrored })
	return slices.DeleteFunc(spans, func(s span) bool {
		for len(own) > 0 && own[0].end <= s.start {
			own = own[1:]
		}
		return s.mirrored && len(own) > 0 && own[0].start < s.end
	})
}

// contradiction returns the line of a contact that begins during an opposite one with other values, or 0.
func contradiction(spans []span) (line int) {
	var own, mirrored span // of each sort, the one that ends last so far
	for _, s := range spans {
		same, opposite := &own, &mirrored
		if s.mirrored {
			same, opposite = opposite, same
		}
		if s.start < opposite.end && s.values.contradict(opposite.values) {
			return s.line
		}
		if s.end > same.end {
			*same = s
		}
	}
	return 0
}
