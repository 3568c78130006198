package netfile

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/width"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel"
)

// text is the scalar of an attribute.
func (a attribute) text() (text string, ok bool) {
	switch v := a.value.(type) {
	case string:
		return v, true
	case Bare:
		return string(v), true
	}
	return "", false
}

// describe gives a node what the attributes say of it.
func (b *builder) describe(node int, attributes []attribute) {
	if b.full || len(attributes) == 0 {
		return
	}
	n := &b.network.Nodes[node]
	var found [descriptive + 1]*attribute
	for i := range attributes {
		a := &attributes[i]
		m := b.meanings.find(ofNode, a.name)
		text, scalar := a.text()
		switch {
		case m.key == unknown:
			b.strange(ofNode, *a)
		case m.key == descriptive || scalar && IsNothing(text):
		case m.key == uplink:
			b.access(*a, m, &n.Uplink)
		case m.key == downlink:
			b.access(*a, m, &n.Downlink)
		case m.key == position && found[position] != nil && scalar: // GML repeats a key for each element of a list
			before, _ := found[position].text()
			found[position] = &attribute{a.name, before + "," + text, a.line}
		case found[m.key] == nil || b.before(ofNode, a.name, found[m.key].name):
			found[m.key] = a
		}
	}
	if a := found[label]; a != nil {
		if text, ok := a.text(); ok {
			n.Label = b.label(*a, text)
		}
	}
	b.degrees(node, found[latitude], found[longitude])
	y, down := found[planeY], false
	if y == nil {
		y, down = found[planeDown], true
	}
	b.planePlace(node, found[planeX], y, found[position], down)
}

// before reports whether a name of an attribute is chosen over another with the same
// meaning: the one that comes first in the table of words.
func (b *builder) before(of owner, name, other string) bool {
	return b.rank(of, name) < b.rank(of, other)
}

// rank is rankOf with a cache, because every entry of a file compares the same names.
func (b *builder) rank(of owner, name string) int {
	rank, known := b.meanings.ranks[of][name]
	if !known {
		rank = rankOf(of, name)
		b.meanings.ranks[of][strings.Clone(name)] = rank
	}
	return rank
}

// rankOf returns the position of a name among those with the same meaning in the table of words.
func rankOf(of owner, name string) int {
	words := nodeWords
	if of == ofLink {
		words = linkWords
	}
	name = spelled(name)
	if k := dictionary[of][name]; k != unknown {
		return slices.Index(strings.Fields(words[k]), name)
	}
	return len(words)
}

// label is a label as the rules have it.
func (b *builder) label(a attribute, text string) string {
	if b.rules.Label == nil {
		return strings.Clone(text)
	}
	label, problem := b.rules.Label(text)
	if problem != "" {
		b.note(a.remark("bad_label", problem))
	}
	return strings.Clone(label)
}

// access reads what a node sends or receives at most.
func (b *builder) access(a attribute, m meaning, rate *int64) {
	n, bare, ok := b.quantity(a, rateQuantity, m.unit)
	isGuessed := ok && bare && m.unit == 0
	if isGuessed && n < fast {
		unit := "bit/s"
		if n <= slow {
			n, _, _ = b.quantity(a, rateQuantity, mega)
			unit = "Mbit/s"
		}
		if n > 0 {
			b.note(diagnostic.Diagnostic{Mistake: "no_unit", Line: a.line, Key: a.name, RawValue: a.value,
				Message: "has no unit; assuming " + unit, Refusal: rateRefusal(m.key)})
		}
	}
	if n > 0 {
		*rate = min(n, b.rules.MaxBandwidth)
	}
}

// quantity reads a number with a unit. One that can't be read is left out, with a note.
func (b *builder) quantity(a attribute, q quantity, unit int64) (n int64, bare, ok bool) {
	text, scalar := a.text()
	if !scalar {
		b.leaveOut(a, "is not a number; allowed: "+q.want)
		return 0, false, false
	}
	text = width.Narrow.String(text) // people type ４ beside 本
	text = b.decimal.plain(text)
	n, bare, problem := q.scaled(text, max(unit, 1))
	if problem != "" {
		b.leaveOut(a, problem+"; allowed: "+q.want)
		return 0, false, false
	}
	return n, bare, true
}

// leaveOut notes a value that can't be read.
func (b *builder) leaveOut(a attribute, why string) { b.note(a.unreadable("bad_value", why)) }

// leaveOutOfRange notes a number that its quantity can't have.
func (b *builder) leaveOutOfRange(a attribute, why string) { b.note(a.unreadable("out_of_range", why)) }

// noteAbsent notes a text that stands for no value, such as n/a.
func (b *builder) noteAbsent(mistake string, a attribute, why string) {
	b.note(a.remark(mistake, why+"; ignored"))
}

// remark returns a note on the value of an attribute.
func (a attribute) remark(mistake, message string) diagnostic.Diagnostic {
	return diagnostic.Diagnostic{Mistake: mistake, Line: a.line, Key: a.name, RawValue: a.value, Message: message}
}

// unreadable returns the note on a stated value that is dropped.
func (a attribute) unreadable(mistake, why string) diagnostic.Diagnostic {
	p := a.remark(mistake, why+"; ignored")
	p.Refusal = why
	return p
}

// degrees reads a place on earth.
func (b *builder) degrees(node int, lat, lon *attribute) {
	if lat == nil && lon == nil {
		return
	}
	if lat == nil || lon == nil {
		half, other := lat, "longitude"
		if lat == nil {
			half, other = lon, "latitude"
		}
		b.noteAbsent("half_position", *half, "has no matching "+other)
		return
	}
	y, okY := b.degree(*lat, "NS")
	x, okX := b.degree(*lon, "EW")
	if !okX || !okY {
		return
	}
	b.located++
	if math.Abs(y) > 90 || math.Abs(x) > 180 {
		wrong := lat
		if math.Abs(y) <= 90 {
			wrong = lon
		}
		b.impossible++
		b.leaveOutOfRange(*wrong, "is out of range; allowed: a latitude within ±90, a longitude within ±180")
		return
	}
	b.network.Nodes[node].Place = netmodel.Place{Kind: netmodel.OnEarth, X: inDegrees(x), Y: inDegrees(y)}
}

// parseAngle reads degrees, perhaps with minutes and seconds. hemispheres are the letters, of which one
// may stand before or after the number: first the positive one.
func parseAngle(text, hemispheres string) (degrees float64, ok bool) {
	text, sign := strings.TrimSpace(text), 1.0
	if bare := strings.TrimSpace(strings.Trim(text, hemispheres)); bare != text {
		if strings.HasPrefix(bare, "-") {
			return 0, false
		} else if strings.Contains(text, hemispheres[1:]) {
			sign = -1
		}
		text = bare
	} else if rest, negative := strings.CutPrefix(text, "-"); negative {
		text, sign = rest, -1
	}
	parts := strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(`°º'"′″’” `, r) })
	for i, part := range parts {
		part = DecimalPoint(part) // degrees have no thousands
		v, err := strconv.ParseFloat(part, 64)
		if err != nil || !isNumber(part) || v < 0 || i > 0 && v >= 60 || i > 2 || i < len(parts)-1 && v != math.Trunc(v) {
			return 0, false
		}
		degrees += v / [...]float64{1, 60, 3600}[i]
	}
	return sign * degrees, len(parts) > 0
}

// inDegrees are units of 10⁻⁷ degrees, rounded half up.
func inDegrees(v float64) int64 { return int64(math.Floor(float64(v*1e7) + 0.5)) }

// degree reads a latitude or longitude.
func (b *builder) degree(a attribute, hemispheres string) (v float64, ok bool) {
	if v, ok = parseAngle(ascii(a), hemispheres); ok {
		return v, true
	}
	return b.coordinate(a)
}

// coordinate reads a number.
func (b *builder) coordinate(a attribute) (v float64, ok bool) {
	text, _ := a.text()
	if b.decimal.allowsComma() { // coordinates have no thousands
		text = DecimalPoint(text)
	}
	text = strings.TrimSuffix(strings.TrimSpace(text), "°")
	if !isNumber(text) {
		b.leaveOut(a, "is not a coordinate; allowed: a number")
		return 0, false
	}
	v, err := strconv.ParseFloat(text, 64)
	const farthest = 1e15 // beyond any drawing, and exact in a float
	if err != nil || math.Abs(v) > farthest {
		b.leaveOutOfRange(a, "is too large for a coordinate")
		return 0, false
	}
	return v, true
}
