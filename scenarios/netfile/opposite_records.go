package netfile

import (
	"slices"
	"strings"
)

// This file decides whether opposite records in JSON or YAML are the two directions of one link.
// They are if both work, both state a value, and nothing marks them as parallel links.

// half is a record that may describe only one direction of its link.
type half struct {
	ends  [2]int32
	key   string    // as in a multigraph of networkx
	ports [2]string // at the ends
}

func (h half) opposite() half {
	return half{[2]int32{h.ends[1], h.ends[0]}, h.key, [2]string{h.ports[1], h.ports[0]}}
}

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
	h := half{e.ends, text("key"), [2]string{text("sourceport"), text("targetport")}}
	if b.halves == nil {
		b.halves = map[half][]int{}
	}
	b.halves[h] = append(b.halves[h], index)
}

// pairHalves marks the records that have an opposite. If all of them agree with it, the file needs no directions.
func (b *builder) pairHalves() {
	var paired []*edge
	differ := false
	for h, indexes := range b.halves {
		opposites := b.halves[h.opposite()]
		if len(opposites) == 0 {
			continue
		}
		other := &b.edges.at(opposites[0]).there
		for _, i := range indexes {
			e := b.edges.at(i)
			paired = append(paired, e)
			differ = differ || e.back != nil || e.there.known != other.known || !e.there.sameNumbers(other)
		}
	}
	b.halves = nil
	if !differ {
		return
	}
	for _, e := range paired {
		e.paired, e.skipped, e.back = true, false, nil
	}
}
