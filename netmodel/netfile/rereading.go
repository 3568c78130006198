package netfile

import (
	"maps"

	"meshsim/internal/diagnostic"
)

// The scale of a column decides which of its values count, but only the whole column reveals it. This file therefore
// reads a file again if it has found a better guess.

// guesses are the scales and units that earlier readings found for numbers without a unit.
type guesses struct {
	scales map[string]scale // by shareColumn.name
	units  map[string]int64 // of latencies and bandwidths, by the names of attributes
}

// syntax keeps the costly work on JSON and YAML that no guess affects, for the next reading.
type syntax struct {
	documents      []jsonValue
	yamlAsJSON     string
	secondYAMLLine int // where a further document starts, or 0
}

// previewEdges is the number of edges that nearly always reveal the scales of a long file.
const previewEdges = 200

// readSettled returns a reading of the text whose guesses fit the whole file. b must have read nothing yet.
func (b *builder) readSettled(as Format, text string) *builder {
	b.previews = true
	as.read(b, text)
	if b.restarts {
		b = b.restarted(b.likelyGuesses())
		as.read(b, text)
	}
	for _, guess := range []func(*builder) guesses{(*builder).likelyGuesses, (*builder).agreedGuesses} {
		found := guess(b)
		if !b.full && !found.equal(b.guesses) {
			b = b.readAgain(as, text, found)
		}
	}
	b.syntax = syntax{} // The links need its memory.
	return b
}

// endPreview stops the first reading early if it would have to be repeated anyway. It continues after a problem,
// which the next reading would report again.
func (b *builder) endPreview() {
	if b.previews && !b.wrong && !b.likelyGuesses().equal(b.guesses) {
		b.restarts = true
		b.full = true
	}
}

// readAgain repeats a complete reading with other guesses. It doesn't report the same problems again.
func (b *builder) readAgain(as Format, text string, found guesses) *builder {
	again := b.restarted(found)
	again.rules.Report = func(diagnostic.Diagnostic) bool { return true }
	as.read(again, text)
	again.rules.Report = b.rules.Report
	again.noteUnconfirmedUnits(b.evidence)
	return again
}

// restarted returns an empty builder for another reading of the same text.
func (b *builder) restarted(found guesses) *builder {
	rules := b.rules
	rules.summary = nil
	next := newBuilder(rules)
	next.guesses = found
	next.syntax = b.syntax
	return next
}

func (g guesses) equal(other guesses) bool {
	return maps.Equal(g.scales, other.scales) && maps.Equal(g.units, other.units)
}

// likelyGuesses depend only on the numbers in the file, and not on the guesses of this reading.
func (b *builder) likelyGuesses() guesses { return guesses{scales: b.scalesBy(b.likelyScale)} }

// agreedGuesses follow from comparing the columns of a reading that has used the likely guesses.
func (b *builder) agreedGuesses() guesses {
	return guesses{scales: b.scalesBy(b.agreedScale), units: b.agreedUnits()}
}

// scalesBy returns the scales that a rule gives the columns, except for plain fractions.
func (b *builder) scalesBy(rule func(*shareColumn) scale) map[string]scale {
	scales := map[string]scale{}
	for _, c := range b.shares {
		if s := rule(c); s != 0 {
			scales[c.name] = s
		}
	}
	return scales
}
