package outage

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"meshsim/internal/text/human"
)

// LeftOut is a stream with a gap that counts only in part, because it had no path or lacked an end.
type LeftOut struct {
	From, To string
	Length   time.Duration // of the whole gap; Unbounded if it lasts
}

// maxNamed limits the streams or nodes that a note lists.
const maxNamed = 6

// Exceeding returns the streams that would exceed a limit if all their time counted.
func (r *Reading) Exceeding(limit time.Duration) []LeftOut {
	return slices.DeleteFunc(slices.Clone(r.LeftOut), func(s LeftOut) bool { return s.Length <= limit })
}

// DescribeLeftOut names the pairs of some streams, which it reorders. It returns "" unless there are several pairs,
// since a Bound describes the longest.
func DescribeLeftOut(streams []LeftOut) string {
	byEnds := func(a, b LeftOut) int { return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To)) }
	slices.SortFunc(streams, byEnds)
	streams = slices.CompactFunc(streams, func(a, b LeftOut) bool { return byEnds(a, b) == 0 })
	if len(streams) < 2 {
		return ""
	}
	text := fmt.Sprintf("the limit left out %s pairs", human.Count(int64(len(streams))))
	if len(streams) <= maxNamed {
		var pairs []string
		for _, s := range streams {
			pairs = append(pairs, s.From+" to "+s.To)
		}
		return text + ": " + human.And(pairs)
	}
	nodes := commonEnds(streams)
	if len(nodes) == 1 {
		return text + ", each from or to " + nodes[0]
	}
	return text + ", each from or to one of " + human.List(nodes, maxNamed)
}

// commonEnds returns few nodes among which each stream has an end, those with the most streams first.
func commonEnds(streams []LeftOut) (nodes []string) {
	count := map[string]int{}
	for _, s := range streams {
		count[s.From]++
		count[s.To]++
	}
	isChosen := map[string]bool{}
	for _, s := range streams {
		node := s.From
		if count[s.To] > count[s.From] {
			node = s.To
		}
		if !isChosen[s.From] && !isChosen[s.To] {
			isChosen[node] = true
			nodes = append(nodes, node)
		}
	}
	slices.SortStableFunc(nodes, func(a, b string) int { return count[b] - count[a] })
	return nodes
}
