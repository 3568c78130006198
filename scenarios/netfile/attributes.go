package netfile

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/width"

	"meshsim/netmodel"
	"meshsim/sim"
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
	words := nodeWords
	if of == ofLink {
		words = linkWords
	}
	rank := func(name string) int {
		spelled := strings.Join(spell(name), "")
		for _, w := range words {
			if w.key == dictionary[of][spelled] {
				return slices.Index(strings.Fields(w.names), spelled)
			}
		}
		return len(words)
	}
	return rank(name) < rank(other)
}

// label is a label as the rules have it.
func (b *builder) label(a attribute, text string) string {
	if b.rules.Label == nil {
		return strings.Clone(text)
	}
	label, problem := b.rules.Label(text)
	if problem != "" {
		b.note(Problem{Line: a.line, Key: a.name, Value: a.value, Message: problem})
	}
	return strings.Clone(label)
}

// access reads what a node sends or receives at most.
func (b *builder) access(a attribute, m meaning, rate *int64) {
	n, bare, ok := b.quantity(a, rateQuantity, m.unit)
	if !ok || n == 0 {
		return
	}
	if bare && m.unit == 0 && n <= slow {
		n *= 1e6
		b.note(Problem{Line: a.line, Key: a.name, Value: a.value, Message: "has no unit; Mbit/s are taken"})
	}
	*rate = min(n, b.rules.MaxBandwidth)
}

// quantity reads a number with a unit. One that can't be read is left out, with a note.
func (b *builder) quantity(a attribute, q quantity, unit int64) (n int64, bare, ok bool) {
	text, scalar := a.text()
	if !scalar {
		b.leaveOut(a, "is no number; allowed: "+q.want)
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

// leaveOut notes a value that can't be used: it costs itself, and no more.
func (b *builder) leaveOut(a attribute, why string) {
	b.note(Problem{Line: a.line, Key: a.name, Value: a.value, Message: why + "; it is left out"})
}

// weigh reads what the attributes of an edge say of its two directions.
func (b *builder) weigh(attributes []attribute) (there, back values) {
	var seen [descriptive + 1][3]string // names that gave a value, by key and side
	units := b.unitsOf(attributes)
	for _, a := range attributes {
		m := b.meanings.find(ofLink, a.name)
		if m.unit == 0 {
			m.unit = units[m.key]
		}
		text, scalar := a.text()
		switch {
		case m.key == unitOf:
			continue
		case m.key == unknown:
			if !isEnd(a.name) {
				b.strange(ofLink, a)
			}
			continue
		case m.key == descriptive:
			if scalar && strings.EqualFold(a.name, "label") {
				b.labelled(a, text, &there, &back)
			}
			continue
		case scalar && IsNothing(text):
			if !strings.EqualFold(text, "") {
				b.leaveOut(a, "is no value")
			}
			continue
		}
		if old := seen[m.key][m.side]; old != "" && !b.before(ofLink, a.name, old) {
			continue
		}
		seen[m.key][m.side] = a.name
		v, ok := b.value(a, m)
		if !ok {
			continue
		}
		if m.side != fromTarget {
			there.set(v)
		}
		if m.side != fromSource {
			back.set(v)
		}
	}
	return there, back
}

// unitsOf are the units that attributes such as bandwidth_unit give to bare numbers.
func (b *builder) unitsOf(attributes []attribute) (units [descriptive + 1]int64) {
	for _, a := range attributes {
		m := b.meanings.find(ofLink, a.name)
		if m.key != unitOf {
			continue
		}
		text, _ := a.text()
		if size, known := quantities[m.of].unit(strings.TrimSpace(text)); known {
			units[m.of] = size
		} else if !IsNothing(text) {
			b.leaveOut(a, "is no unit of a "+m.of.String())
		}
	}
	return units
}

// set takes over what another set of values knows.
func (v *values) set(from values) {
	if from.known&HasLatency != 0 {
		v.latency = from.latency
	}
	if from.known&HasLoss != 0 {
		v.loss = from.loss
	}
	if from.known&HasBandwidth != 0 {
		v.bandwidth = from.bandwidth
	}
	if from.words != nil {
		words := *from.words
		if v.words != nil && words.Queue == "" {
			words.Queue = v.words.Queue
		}
		if v.words != nil && words.Latency == "" {
			words.Latency = v.words.Latency
		}
		v.words = &words
	}
	v.known |= from.known
	v.bare = v.bare&^from.known | from.bare
}

// labelled reads the label of a drawn link as a value if it has a unit: people write
// "10 ms" beside a line.
func (b *builder) labelled(a attribute, text string, there, back *values) {
	for _, k := range []key{latency, loss, bandwidth} {
		n, bare, problem := quantities[k].scaled(text, 1)
		if problem != "" || bare || n == 0 {
			continue
		}
		if v, ok := b.value(a, meaning{key: k}); ok && there.known&v.known == 0 {
			b.note(Problem{Line: a.line, Key: a.name, Value: a.value, Message: "is the label of a link, and taken as its " + k.String()})
			there.set(v)
			back.set(v)
		}
		return
	}
	if isNumber(strings.TrimSpace(text)) {
		b.note(Problem{Line: a.line, Key: a.name, Value: a.value, Message: "is the label of a link, a number without unit; it is passed over (--assume label=etx or label=latency_ms reads it)"})
	}
}

func (k key) String() string {
	for _, w := range slices.Concat(linkWords, nodeWords) {
		if w.key == k {
			return strings.Fields(w.names)[0]
		}
	}
	return "value"
}

// value reads one attribute of a link.
func (b *builder) value(a attribute, m meaning) (v values, ok bool) {
	switch m.key {
	case latency, roundTrip:
		return b.latency(a, m)
	case loss:
		return b.loss(a, m)
	case quality, etx:
		return b.quality(a, m)
	case bandwidth:
		return b.bandwidth(a, m)
	case queue:
		text, _ := a.text()
		if problem := b.rules.checkQueue(text); problem != "" {
			b.leaveOut(a, problem)
			return v, false
		}
		return values{words: &OwnWords{Queue: strings.Clone(text)}}, true
	case netem:
		return b.netem(a), true
	}
	return v, false
}

func (b *builder) latency(a attribute, m meaning) (v values, ok bool) {
	if text, _ := a.text(); strings.HasPrefix(text, "{") && b.rules.Distribution != nil {
		mean, problem := b.rules.Distribution(text)
		if problem != "" {
			b.problem(a.line, a.name, a.value, "%s", problem)
			return v, false
		}
		return values{known: HasLatency, latency: mean, words: &OwnWords{Latency: strings.Clone(text)}}, true
	}
	unit := m.unit
	if unit == 0 {
		unit = 1e6
	}
	n, bare, ok := b.quantity(a, timeQuantity, unit)
	if !ok {
		return v, false
	}
	if m.key == roundTrip {
		n = (n + 1) / 2
		b.note(Problem{Line: a.line, Key: a.name, Value: a.value, Message: "is a round trip; each direction takes half of it"})
	}
	switch {
	case n > b.rules.MaxLatency:
		b.leaveOut(a, fmt.Sprintf("is too large; allowed: at most %ds", b.rules.MaxLatency/1e9))
		return v, false
	case n == 0 && !b.rules.ZeroLatency:
		b.leaveOut(a, "is no latency of a link; allowed: above 0, or zero_latency = true in [link]")
		return v, false
	case bare && m.unit == 0:
		b.note(Problem{Line: a.line, Key: a.name, Value: a.value, Message: "has no unit; milliseconds are taken (--assume latency=s changes it)"})
	}
	return values{known: HasLatency, latency: n}, true
}

func (b *builder) loss(a attribute, m meaning) (v values, ok bool) {
	unit := m.unit
	if unit == 0 {
		unit = int64(sim.One)
	}
	n, bare, ok := b.quantity(a, shareQuantity, unit)
	if !ok {
		return v, false
	}
	v = values{known: HasLoss, loss: n}
	bare = bare && m.unit == 0
	switch {
	case n > int64(sim.One) && (!bare || n > 100*int64(sim.One)):
		b.leaveOut(a, "is out of range; allowed: "+shareQuantity.want)
		return v, false
	case bare && n > 0:
		v.bare = HasLoss
		b.readings.largestLoss = max(b.readings.largestLoss, v.loss)
		b.readings.loss.add(b.keyed(Problem{Line: a.line, Key: a.name, Value: a.value}))
	}
	return v, true
}

// quality reads the share that arrives: 0.9, 90 or 90%; or the expected transmissions.
func (b *builder) quality(a attribute, m meaning) (v values, ok bool) {
	unit := m.unit
	if unit == 0 {
		unit = int64(sim.One)
	}
	n, bare, ok := b.quantity(a, shareQuantity, unit)
	if !ok {
		return v, false
	}
	one := int64(sim.One)
	switch {
	case m.key == etx && n >= one:
		text, _ := a.text()
		times, err := strconv.ParseFloat(text, 64)
		if err != nil {
			return v, false
		}
		n = int64(math.Floor(float64(float64(one)/times) + 0.5))
	case n > one && bare && n <= 100*one:
		n /= 100
		b.note(Problem{Line: a.line, Key: a.name, Value: a.value, Message: "has no unit, and is above 1; a percentage is taken"})
	}
	if n > one || m.key == etx && n == 0 {
		b.leaveOut(a, "is out of range; allowed: "+shareQuantity.want)
		return v, false
	}
	return values{known: HasLoss, loss: one - n}, true
}

func (b *builder) bandwidth(a attribute, m meaning) (v values, ok bool) {
	n, bare, ok := b.quantity(a, rateQuantity, m.unit)
	switch {
	case !ok:
		return v, false
	case n == 0:
		b.note(Problem{Line: a.line, Key: a.name, Value: a.value, Message: "carries nothing; it is taken as not given"})
		return v, false
	case n > b.rules.MaxBandwidth:
		b.leaveOut(a, fmt.Sprintf("is too large; allowed: at most %d bit/s", b.rules.MaxBandwidth))
		return v, false
	}
	v = values{known: HasBandwidth, bandwidth: n}
	if bare && m.unit == 0 {
		v.bare = HasBandwidth
		if b.readings.rate.count == 0 || n < b.readings.slowest {
			b.readings.slowest = n
		}
		b.readings.rate.add(b.keyed(Problem{Line: a.line, Key: a.name, Value: a.value}))
	}
	return v, true
}

// netem reads the options of netem(8) that a link can have.
func (b *builder) netem(a attribute) (v values) {
	text, _ := a.text()
	words := strings.Fields(text)
	for i, word := range words[:max(len(words)-1, 0)] {
		k, known := map[string]key{"delay": latency, "loss": loss, "rate": bandwidth}[word]
		if !known {
			continue
		}
		m := meaning{key: k}
		if k == loss {
			m.unit = int64(sim.One) / 100
		}
		if part, ok := b.value(attribute{a.name, words[i+1], a.line}, m); ok {
			v.set(part)
		}
	}
	return v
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
		b.leaveOut(*half, "has no "+other+" beside it")
		return
	}
	y, okY := b.coordinate(*lat)
	x, okX := b.coordinate(*lon)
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
		b.leaveOut(*wrong, "is no place on earth; allowed: a latitude up to 90, a longitude up to 180")
		return
	}
	b.network.Nodes[node].Place = netmodel.Place{Kind: netmodel.OnEarth, X: inDegrees(x), Y: inDegrees(y)}
}

// inDegrees are units of 10⁻⁷ degrees, rounded half up.
func inDegrees(v float64) int64 { return int64(math.Floor(float64(v*1e7) + 0.5)) }

// coordinate reads a number.
func (b *builder) coordinate(a attribute) (v float64, ok bool) {
	text, _ := a.text()
	if b.decimal.allowsComma() { // coordinates have no thousands
		text = DecimalPoint(text)
	}
	text = strings.TrimSuffix(strings.TrimSpace(text), "°")
	if !isNumber(text) {
		b.leaveOut(a, "is no coordinate; allowed: a number")
		return 0, false
	}
	v, err := strconv.ParseFloat(text, 64)
	const farthest = 1e15 // beyond any drawing, and exact in a float
	if err != nil || math.Abs(v) > farthest {
		b.leaveOut(a, "is out of range of any drawing")
		return 0, false
	}
	return v, true
}
