package netfile

import (
	"maps"
	"slices"
	"strings"
)

// This file finds the unit of a bare latency or bandwidth from another attribute that repeats its values.

// unitEvidence is what the other attributes of the entries say about the unit of one attribute.
type unitEvidence struct {
	key          key
	unit         int64       // in which it has equalled another attribute
	contradicted bool        // in some entry it doesn't, or only in another unit
	all, equal   int         // its bare numbers, and those that equal another attribute
	unconfirmed  bareNumbers // the others
	nextEdge     int         // the index after that of the latest edge that was compared
}

// defaultUnit is the size of a millisecond, and of a Mbit/s.
const defaultUnit = 1e6

// usualUnits are those that people leave out: from ns to s, or from bit/s to Gbit/s. The most common come first.
var usualUnits = []int64{defaultUnit, 1, 1e3, 1e9}

// measuredAs returns latency for a round trip, and any other key as it is.
func (k key) measuredAs() key {
	if k == roundTrip {
		return latency
	}
	return k
}

// oneWayValue reads a latency or bandwidth without any note. It returns 0 if the attribute has no such value.
func (b *builder) oneWayValue(a attribute, m meaning) (n int64, isBare bool) {
	n, hasNoSuffix, problem := quantities[m.key].scaled(b.decimal.plain(ascii(a)), max(m.unit, 1))
	if problem != "" {
		return 0, false
	}
	if m.key == roundTrip {
		n = (n + 1) / 2
	}
	return n, hasNoSuffix && m.unit == 0
}

// compareUnits lets the rest of an entry bear on the unit of a latency or bandwidth.
func (b *builder) compareUnits(a attribute, m meaning, attributes []attribute, units *entryUnits) {
	measure := m.key.measuredAs()
	if m.unit != 0 || b.meanings.sources[measure] < 2 || measure != latency && measure != bandwidth {
		return
	}
	e := b.evidence[a.name]
	if e == nil {
		e = &unitEvidence{key: measure}
		b.evidence[strings.Clone(a.name)] = e
	}
	if e.contradicted || e.key == latency && e.unit == defaultUnit { // No further entry can change the guess.
		return
	}
	if _, isBare := b.oneWayValue(a, m); !isBare || e.nextEdge > b.edges.count { // An entry may repeat an attribute.
		return
	}
	e.nextEdge = b.edges.count + 1
	var unit int64
	isCompared := false
	for _, other := range attributes {
		otherMeaning := b.meaningIn(units, other)
		if other.name == a.name || otherMeaning.key.measuredAs() != measure || otherMeaning.side != m.side {
			continue
		}
		value, isBare := b.oneWayValue(other, otherMeaning)
		switch {
		case isBare && measure == bandwidth:
			unit = max(unit, b.unitBesideBareRate(a, other))
			isCompared = true
		case !isBare && value > 0:
			unit = max(unit, b.unitThatGives(value, a, m))
			isCompared = true
		}
	}
	e.add(unit, isCompared)
	if unit == 0 {
		b.countBare(&e.unconfirmed, a)
	}
}

// add counts an entry. unit is 0 if no unit makes its attributes equal.
func (e *unitEvidence) add(unit int64, isCompared bool) {
	e.all++
	if unit == 0 {
		e.contradicted = isCompared
		return
	}
	e.contradicted = e.unit != 0 && e.unit != unit
	e.unit = unit
	e.equal++
}

// unitThatGives returns the unit in which a bare number has a positive value, or 0.
func (b *builder) unitThatGives(value int64, a attribute, m meaning) int64 {
	for _, unit := range usualUnits {
		n, _ := b.oneWayValue(a, meaning{key: m.key, unit: unit})
		if n == value {
			return unit
		}
	}
	return 0
}

// unitBesideBareRate returns the unit of a if one of two bare rates gives in bit/s what the other gives in Mbit/s.
// Otherwise it returns 0.
func (b *builder) unitBesideBareRate(a, other attribute) int64 {
	for _, units := range [][2]int64{{1, mega}, {mega, 1}} {
		n, _ := b.oneWayValue(a, meaning{key: bandwidth, unit: units[0]})
		otherN, _ := b.oneWayValue(other, meaning{key: bandwidth, unit: units[1]})
		if n > 0 && n == otherN {
			return units[0]
		}
	}
	return 0
}

// agreedUnits returns the units that other attributes reveal, or nil if this reading has guessed them all correctly.
// A few equal values may be a coincidence, so most entries must show a unit, and none may contradict it.
func (b *builder) agreedUnits() map[string]int64 {
	units := map[string]int64{}
	isMisread := false
	for name, e := range b.evidence {
		if e.contradicted || 2*e.equal <= e.all {
			continue
		}
		guessed := int64(defaultUnit)
		if e.key == bandwidth && b.rates.inBits() {
			guessed = 1
		}
		units[name] = e.unit
		isMisread = isMisread || e.unit != guessed
	}
	if !isMisread {
		return nil
	}
	return units
}

// noteUnconfirmedUnits warns of the numbers that have got a corrected unit, although no other attribute repeats them.
// The evidence is that of the reading which found the unit.
func (b *builder) noteUnconfirmedUnits(evidence map[string]*unitEvidence) {
	for _, name := range slices.Sorted(maps.Keys(b.guesses.units)) {
		message := "has no unit; assuming the one in which another column repeats its other values (add the unit to its name)"
		refusal := "has no unit, and another column suggests an unusual one; add the unit to the name"
		b.assumed(evidence[name].unconfirmed, bareUnit{message: message, refusal: refusal})
	}
}

// confirmedRates counts the bare bandwidths that another attribute repeats.
func (b *builder) confirmedRates() (count int) {
	for _, e := range b.evidence {
		if e.key == bandwidth && !e.contradicted {
			count += e.equal
		}
	}
	return count
}
