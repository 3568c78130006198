package netfile

import (
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
)

// This file decides whether opposite records in JSON or YAML are the two directions of one link.
// They are if both work, both state a value, and nothing marks them as parallel links.

// half is a record that may describe only one direction of its link.
type half struct {
	ends   [2]int32
	key    string    // as in a multigraph of networkx
	ports  [2]string // at the ends
	medium string
}

func (h half) opposite() half {
	return half{reversed(h.ends), h.key, reversed(h.ports), h.medium}
}

func reversed[T any](ends [2]T) [2]T { return [2]T{ends[1], ends[0]} }

// mayBeHalf reports whether a record works, and has a value, but none for its reverse direction, such as target_tq.
func (r *jsonReader) mayBeHalf(attributes []attribute) bool {
	hasValue := false
	for _, a := range attributes {
		m := r.b.meanings.find(ofLink, a.name)
		isValue := quantities[m.key].unit != nil || m.key == etx || m.key == netem
		if isValue && m.side == fromTarget || r.b.meansDead(a, m.key) || r.b.isSwitchedOff(a) {
			return false
		}
		hasValue = hasValue || isValue
	}
	return hasValue
}

// record adds an edge, and remembers it if it may be half of a link. isRepeat says that it counts only as such a half.
func (r *jsonReader) record(ends [2]attribute, line int, attributes []attribute, isRepeat bool) {
	b, index := r.b, r.b.edges.count
	isHalf := r.pairsRecords && r.mayBeHalf(attributes)
	if isRepeat && !isHalf {
		return
	}
	b.edge(ends[0], ends[1], line, asGraph, attributes)
	if !isHalf || b.edges.count == index {
		return
	}
	e := b.edges.at(index)
	e.skipped = isRepeat
	if e.way != asGraph || e.there.known == 0 || e.ends[0] == e.ends[1] {
		return
	}
	text := func(name string) string {
		i := slices.IndexFunc(attributes, func(a attribute) bool { return spelled(a.name) == name })
		if i < 0 {
			return ""
		}
		value, _ := attributes[i].text()
		return strings.Clone(value)
	}
	h := half{e.ends, text("key"), [2]string{text("sourceport"), text("targetport")}, b.mediumOf(attributes)}
	b.hasIDs = b.hasIDs || slices.ContainsFunc(attributes, func(a attribute) bool { return a.name == "id" })
	b.hasMedia = b.hasMedia || h.medium != ""
	if b.halves == nil {
		b.halves = map[half][]int{}
	}
	b.halves[h] = append(b.halves[h], index)
}

// pairHalves marks the records that have an opposite. If they differ, that may be a guess, which gets a warning.
func (b *builder) pairHalves() {
	if b.hasMedia {
		b.completeMedia()
	}
	example, single := b.pair(b.halves)
	b.halves = nil
	mixed := 0 // links whose two records have different media
	for h := range single {
		if h.ends[0] < h.ends[1] && single[h.opposite()] != nil {
			mixed++
		}
	}
	switch {
	case example == nil && mixed == 0:
	case b.records || b.listsBothDirections(mixed):
		b.pair(single) // Each end of a link may have its own word for the medium.
	case example != nil:
		b.at = place{b.network.Edges, int(example.entry)}
		b.note(diagnostic.Diagnostic{Mistake: "opposite_records", Line: int(example.line),
			Message: "has an opposite record with other values; assuming that they are the two directions " +
				`of one link (if they are parallel links, add "directed": false; otherwise allow this warning)`})
	}
}

// completeMedia gives the records without a type the medium of their opposites, unless those have none either.
func (b *builder) completeMedia() {
	media := []string{unknownMedium}
	for _, words := range sameMedia {
		media = append(media, words[0])
	}
	completed := map[half]half{}
	for h := range b.halves {
		if h.medium != "" || b.halves[h.opposite()] != nil {
			continue
		}
		for _, medium := range media {
			typed := h
			typed.medium = medium
			if b.halves[typed.opposite()] != nil && b.halves[typed] == nil {
				completed[h] = typed
			}
		}
	}
	for h, typed := range completed {
		b.halves[typed] = b.halves[h]
		delete(b.halves, h)
	}
}

// pair marks the halves that have an opposite. It returns the first of them whose values differ from its opposite's,
// or nil. If the file names media, it also returns the remaining halves without them.
func (b *builder) pair(halves map[half][]int) (example *edge, single map[half][]int) {
	single = map[half][]int{}
	for h, indexes := range halves {
		opposites := halves[h.opposite()]
		if len(opposites) == 0 {
			if b.hasMedia {
				h.medium = ""
				single[h] = append(single[h], indexes...)
			}
			continue
		}
		opposite := b.edges.at(opposites[0])
		for _, i := range indexes {
			e := b.edges.at(i)
			e.paired = true
			e.skipped = false
			e.back = nil
			isFirst := example == nil || e.entry < example.entry
			if isFirst && !e.there.sameNumbers(&opposite.there) {
				example = e
			}
		}
	}
	return example, single
}

// listsBothDirections reports whether a file evidently has one entry per direction, because most of its links have
// two. mixed is the number of such links whose entries have different media. They are no evidence, since a backup
// looks the same, and neither is a lone pair of records with ids.
func (b *builder) listsBothDirections(mixed int) bool {
	listed := make(map[[2]int32]bool, b.edges.count)
	twice := 0
	for e := range b.edges.all() {
		if !listed[e.ends] && listed[reversed(e.ends)] {
			twice++
		}
		listed[e.ends] = true
	}
	once := len(listed) - 2*twice
	isLonePair := b.hasIDs && twice == 1
	return twice-mixed > once && !isLonePair
}
