package topology

import (
	"iter"
	"strings"

	"github.com/zeebo/xxh3"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile"
	"meshsim/scenarios/schema"
)

// tooManyPairs refuses a plan that brings more pairs of nodes together than a mesh may have,
// before anything is made of it: that would take seconds.
func (p *planner) tooManyPairs(text string, pairs iter.Seq2[int, [2]string]) bool {
	const shortest = len("0 1 2\n")
	if len(text) < maxPlanLinks*shortest {
		return false
	}
	seen := make(map[[2]uint64]struct{}, maxPlanLinks)
	for line, pair := range pairs {
		a, b := xxh3.HashString(pair[0]), xxh3.HashString(pair[1])
		if a == b {
			continue
		}
		if seen[[2]uint64{min(a, b), max(a, b)}] = struct{}{}; len(seen) > maxPlanLinks {
			p.Report.Put(diagnostic.Diagnostic{File: p.file, Line: line, Message: atMost(maxPlanLinks, "links")})
			return true
		}
	}
	return false
}

// pairsOfWords are the nodes that lines of words bring together: those that begin with the
// given words have one at the place at, and one behind it.
func pairsOfWords(text string, at int, begin ...string) iter.Seq2[int, [2]string] {
	return func(yield func(int, [2]string) bool) {
		line := 0
		for raw := range strings.Lines(text) {
			line++
			i, pair := 0, [2]string{}
			for word := range strings.FieldsSeq(raw) {
				if i == 0 && word[0] == '#' || i < len(begin) && begin[i] != "" && begin[i] != word {
					break
				}
				if i >= at {
					pair[i-at] = word
				}
				if i++; i == at+2 {
					break
				}
			}
			if i == at+2 && !yield(line, pair) {
				return
			}
		}
	}
}

// pairsOfRows are those of a table.
func pairsOfRows(text string, assume *netfile.Assumptions) iter.Seq2[int, [2]string] {
	return func(yield func(int, [2]string) bool) {
		t := netfile.ReadTable(text, contactColumns, assume, schema.Suggest)
		if t.Problem != nil || len(t.Places) < 2 || min(t.Places[0], t.Places[1]) < 0 {
			return
		}
		for row := range t.Rows() {
			if last := max(t.Places[0], t.Places[1]); last < len(row.Cells) && !yield(row.Line, [2]string{row.Cells[t.Places[0]], row.Cells[t.Places[1]]}) {
				return
			}
		}
	}
}
