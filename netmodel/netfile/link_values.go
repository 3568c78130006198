package netfile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/shell"
	"meshsim/netmodel/netfile/layout"
)

// weigh reads what the attributes of an edge say of its two directions.
func (b *builder) weigh(attributes []attribute) (there, back values) {
	var room [4]given
	var settings Settings
	all, wired := room[:0], false
	units := b.unitsOf(attributes)
	for _, a := range attributes {
		m := b.meaningIn(&units, a)
		text, scalar := a.text()
		b.noteUnknownMedium(a)
		switch {
		case b.marksWire(a):
			wired = true
			continue
		case b.meansDead(a, m.key):
			b.note(a.remark("dead", "means that nothing arrives, so this entry adds no working link"))
			there.dead = there.dead || m.side != fromTarget
			back.dead = back.dead || m.side != fromSource
			continue
		case m.key == unitOf, m.key == direction, b.stateOf(a) == layout.Up:
			continue
		case m.key == unknown && b.isStatus(a):
			if state := b.stateOf(a); state != layout.AssumedDown {
				b.noteStatus(a, state)
			}
			if b.isSwitchedOff(a) {
				there.dead, back.dead = true, true
				there.off, back.off = true, true
				there.dated = b.isDated(attributes)
				back.dated = there.dated
			}
			continue
		case m.key == unknown:
			b.setLinkKey(&settings, a)
			continue
		case m.key == descriptive:
			if b.isUnreadSpeed(a, attributes) {
				b.strange(ofLink, a)
			}
			if scalar && strings.EqualFold(b.rules.Assume.renamed(a.name), "label") {
				b.labelled(a, text, &there, &back)
			}
			continue
		case scalar && IsNothing(text):
			if text != "" {
				b.noteAbsent("placeholder", a, "is a placeholder for a missing value")
			}
			continue
		}
		b.compareUnits(a, m, attributes, &units)
		if better := b.better(all, a, m); better != "" {
			b.noteOutranked(a, attributes[indexOf(attributes, better)], m.key)
			continue
		}
		g, ok := b.value(a, m)
		if !ok {
			continue
		}
		all = append(all, g)
		b.hasThroughput = b.hasThroughput || m.key == bandwidth && strings.Contains(strings.ToLower(b.rules.Assume.renamed(a.name)), "throughput")
		b.noteReplaced(a.line, all)
		g.setOn(m.side, &there, &back)
	}
	for i := range all {
		b.noteOutOfRange(all, i)
	}
	b.chooseLoss(all, fromSource, &there)
	b.chooseLoss(all, fromTarget, &back)
	there.dropUnmeasuredLatency()
	back.dropUnmeasuredLatency()
	if wired && settings.Get("wired") == "" { // an explicit column takes precedence
		there.wired, back.wired = true, true
	}
	there.labels = b.labelsOf(attributes)
	back.labels = there.labels
	return there.with(settings), back.with(settings)
}

// setLinkKey reads an attribute that is no measurement, but may be a key of [[links]].
func (b *builder) setLinkKey(settings *Settings, a attribute) {
	_, scalar := a.text()
	if c := b.linkKey(a.name); c.key != "" && scalar {
		c.set(settings, a, b.decimal, b.note)
	} else if slices.Contains(b.timeTitles, a.name) {
		b.noteTimeColumn(a)
	} else if !isEnd(a.name) && !b.isText(a) {
		b.strange(ofLink, a)
		b.refusePossibleStatus(a)
	}
}

func (v values) with(settings Settings) values {
	if len(settings) > 0 {
		v.set(values{words: &OwnWords{Settings: settings}})
	}
	return v
}

// given is what an attribute said of a link.
type given struct {
	attribute
	meaning
	values
	column *shareColumn // of a loss or quality without a unit; otherwise nil
	number int64        // that stands in the column
}

// better is the name of an earlier attribute that is chosen over one of the same meaning,
// or "". It leaves losses and qualities of different names to chooseLoss.
func (b *builder) better(earlier []given, a attribute, m meaning) string {
	isShare := m.key == loss || m.key == quality
	for _, g := range slices.Backward(earlier) {
		if g.key != m.key || g.side != m.side {
			continue
		}
		if isShare && (b.rank(ofLink, g.name) != b.rank(ofLink, a.name) || spelled(g.name) != spelled(a.name)) {
			continue
		}
		if b.before(ofLink, a.name, g.name) {
			break
		}
		return g.name
	}
	return ""
}

// noteReplaced notes the earlier attributes whose value the last one changes. That a value
// of one direction replaces that of both is what it is for.
func (b *builder) noteReplaced(line int, all []given) {
	last := all[len(all)-1]
	for _, g := range all[:len(all)-1] {
		if g.side != last.side && last.side != bothSides {
			continue
		}
		switch both := g.known & last.known; {
		case both&HasLatency != 0 && g.latency != last.latency:
			b.passedOver(line, g.name, last.name, "latency")
		case both&HasLoss != 0 && g.loss != last.loss:
			b.noteTwoLosses(line, &g, &last)
		case both&HasBandwidth != 0 && g.bandwidth != last.bandwidth:
			b.passedOver(line, g.name, last.name, "bandwidth")
		}
	}
}

// noteOutranked notes an attribute that isn't read, because an earlier one has the same meaning.
func (b *builder) noteOutranked(a, chosen attribute, k key) {
	if a.name == chosen.name && a.value != chosen.value {
		b.noteTwice("superseded", a)
	} else {
		b.passedOver(a.line, a.name, chosen.name, k.String())
	}
}

// noteTwice notes the second of two different values of an attribute.
func (b *builder) noteTwice(mistake string, a attribute) {
	p := a.remark(mistake, "is given twice; using the first")
	for _, of := range []owner{ofNode, ofLink} {
		if k := b.rules.Assume.of(of, a.name).key; k != unknown && k != descriptive {
			p.Refusal = "is given twice, with different values; remove or rename one"
		}
	}
	b.notes.Add("twice", 1, b.keyed(p))
}

// passedOver notes an attribute that gives way to another.
func (b *builder) passedOver(line int, name, chosen, what string) {
	message := "is given twice; using the first"
	if name != chosen {
		message = fmt.Sprintf("is ignored because %s also gives the %s (--assume %s overrides this)",
			chosen, what, shell.Quote(chosen+"=comment"))
	}
	b.note(diagnostic.Diagnostic{Mistake: "superseded", Line: line, Key: name, Message: message})
}

// namesUnit reports whether the name of an attribute has a unit, as opposed to one that the user assumes.
func (b *builder) namesUnit(name string) bool {
	return meaningOf(ofLink, b.rules.Assume.renamed(name)).unit != 0
}

// entryUnits are the units that attributes such as bandwidth_unit give to the bare numbers of their entry, by key.
type entryUnits [descriptive + 1]int64

// meaningIn returns the meaning of an attribute, with any unit that its entry or an earlier reading gives it.
func (b *builder) meaningIn(units *entryUnits, a attribute) meaning {
	m := b.meanings.find(ofLink, a.name)
	if units[m.key] != 0 && (m.unit == 0 || !b.namesUnit(a.name)) {
		m.unit = units[m.key]
	}
	if m.unit == 0 {
		m.unit = b.guesses.units[a.name]
	}
	return m
}

func (b *builder) unitsOf(attributes []attribute) (units entryUnits) {
	for _, a := range attributes {
		m := b.meanings.find(ofLink, a.name)
		if m.key != unitOf {
			continue
		}
		text, _ := a.text()
		if size, known := quantities[m.of].unit(strings.TrimSpace(text)); known {
			units[m.of] = size
		} else if !IsNothing(text) {
			b.leaveOut(a, "is not a unit of "+m.of.String())
		}
	}
	return units
}

// setOn gives the values to the directions that a side stands for.
func (v values) setOn(s side, there, back *values) {
	if s != fromTarget {
		there.set(v)
	}
	if s != fromSource {
		back.set(v)
	}
}

// set takes over what another set of values knows.
func (v *values) set(from values) {
	if from.known&HasLatency != 0 {
		v.latency = from.latency
		v.wasZero = from.wasZero
	}
	if from.known&HasLoss != 0 {
		v.loss = from.loss
	}
	if from.known&HasBandwidth != 0 {
		v.bandwidth = from.bandwidth
	}
	if from.known&hasLevel != 0 && v.known&HasPathLoss == 0 { // a path loss needs no assumption about the sender
		v.level, v.known = from.level, v.known&^hasLevel|from.known&hasLevel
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
	v.known |= from.known &^ hasLevel
	v.bare = v.bare&^from.known | from.bare
}

func (k key) String() string {
	return strings.Fields(cmp.Or(linkWords[k], nodeWords[k], "value"))[0]
}

// isUnreadSpeed reports whether an attribute is a Link Speed, which only the Topology Zoo repeats as a number.
func (b *builder) isUnreadSpeed(a attribute, all []attribute) bool {
	return spelled(b.rules.Assume.renamed(a.name)) == "linkspeed" && indexOf(all, "LinkSpeedRaw") < 0
}
