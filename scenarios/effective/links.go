package effective

import (
	"iter"
	"slices"
	"strings"

	"meshsim/scenarios/schema"
)

// Directions yields the directions of links that an entry of [[links]] covers, each once, by the ids of their ends.
// An end is a range unless lookup knows it as a node.
func Directions[N any](entry *schema.Links, lookup func(id string) (N, bool)) iter.Seq2[string, string] {
	ends, isTwoWay := [2]string{entry.From, entry.To}, len(entry.Between) == 2
	if isTwoWay {
		ends = [2]string(entry.Between)
	}
	var ids [2][]string
	sides := map[string]int{} // the number of ends that have an id
	for k, text := range ends {
		ids[k] = []string{text}
		if _, isNode := lookup(text); !isNode {
			ids[k], _ = schema.ExpandRange(text) // validation reports the error
		}
		for _, id := range ids[k] {
			sides[id]++
		}
	}
	return func(yield func(from, to string) bool) {
		for _, from := range ids[0] {
			for _, to := range ids[1] {
				if from == to {
					continue
				}
				needsReverse := isTwoWay && sides[from]+sides[to] < 4 // otherwise the loops reach it
				if !yield(from, to) || needsReverse && !yield(to, from) {
					return
				}
			}
		}
	}
}

// HasRange reports whether an end of a valid entry of [[links]] is a range.
func HasRange[N any](entry *schema.Links, lookup func(id string) (N, bool)) bool {
	return slices.ContainsFunc(append([]string{entry.From, entry.To}, entry.Between...), func(text string) bool {
		_, isNode := lookup(text)
		return !isNode && strings.Contains(text, "..")
	})
}
