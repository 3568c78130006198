package netfile

import (
	"fmt"
	"math"
	"strings"

	"golang.org/x/text/width"

	"meshsim/internal/diagnostic"
	"meshsim/sim"
)

// Cells is how the cells below a header are read.
type Cells struct {
	meaning
	quantity quantity // none: they are no quantities
	decimal  Decimal
	note     bareUnit // zero if bare numbers need none
	guessed  scale    // of bare losses that fit two scales; otherwise 0
}

// CellsOf finds out how the cells of one of the Columns are read. Bare losses and rates are
// read as in a network: by all of the column.
func (t *Table) CellsOf(column int, assume *Assumptions) Cells {
	place := t.Places[column]
	if place < 0 {
		return Cells{}
	}
	if q, measured := measures[t.Columns[column].Name]; measured {
		c := Cells{meaning: meaning{unit: t.unitOf(column, assume)}, quantity: q, decimal: t.Decimal}
		if c.unit == 0 && q.want == timeQuantity.want {
			c.unit, c.note = second, bareUnit{message: "has no unit; assuming seconds"}
		}
		return c
	}
	m := assume.of(ofLink, t.HeaderOf(column, assume))
	c := Cells{meaning: m, quantity: quantities[m.key], decimal: t.Decimal}
	switch {
	case c.unit != 0:
	case m.key == latency || m.key == roundTrip:
		c.unit, c.note = 1e6, bareUnit{message: bareTime(m.key)}
	case m.key == loss:
		c.unit = int64(sim.One)
		_, largest := t.bareRange(place, c)
		s := fraction
		if largest >= fraction.whole() {
			s = percent
		}
		c.unit /= int64(s)
		if largest <= fraction.whole() {
			c.guessed = s
		}
	case m.key == bandwidth:
		c.unit = mega
		switch least, _ := t.bareRange(place, c); {
		case least <= slow*mega:
			c.note = bareMega
		case least < fast*mega:
			c.unit, c.note = 1, bareBits
		default:
			c.unit = 1
		}
	}
	return c
}

// bareRange are the least and the largest of the bare numbers above 0 at a place of the rows.
func (t *Table) bareRange(place int, c Cells) (least, largest int64) {
	least = math.MaxInt64
	for row := range t.Rows() {
		text := c.decimal.plain(width.Narrow.String(cellAt(row, place)))
		n, bare, problem := c.quantity.scaled(text, c.unit)
		if bare && problem == "" && n > 0 && (c.key != loss || n <= 100*c.unit) { // a greater loss is none in any reading
			least, largest = min(least, n), max(largest, n)
		}
	}
	return least, largest
}

// HasUnit reports whether the header or the user gives bare numbers a unit.
func (c Cells) HasUnit() bool { return c.unit != 0 }

// RoundTrips reports whether a link takes half of each value.
func (c Cells) RoundTrips() bool { return c.key == roundTrip }

// Canonical is the value of a cell as scenarios write it, such as 4ms for 0,004 below
// latency_s. ok is false for what is no quantity, or no number of it. note says which unit
// a bare number was taken to have, or is nil.
func (c Cells) Canonical(text string) (value string, note *diagnostic.Diagnostic, ok bool) {
	if c.quantity.unit == nil {
		return "", nil, false
	}
	text = c.decimal.plain(text)
	if c.note == bareMega {
		if n, bare, problem := c.quantity.scaled(text, 1); bare && problem == "" && n > fast {
			return fmt.Sprintf("%dbit/s", n), nil, true
		}
	}
	n, bare, problem := c.quantity.scaled(text, max(c.unit, 1))
	if problem != "" {
		return "", nil, false
	}
	unit := c.note
	if c.guessed != 0 {
		unit = bareLoss(c.guessed, n*int64(c.guessed))
	}
	dependsOnUnit := n > 0 || c.quantity.want == timeQuantity.want
	if bare && dependsOnUnit && unit.message != "" {
		note = &diagnostic.Diagnostic{Mistake: "no_unit", Guess: unit.guess, Message: unit.message, Refusal: unit.refusal}
	}
	switch c.key {
	case roundTrip:
		n = (n + 1) / 2
	case loss:
		return fmt.Sprintf("%d.%07d%%", n/1e7, n%1e7), note, true
	case bandwidth:
		return fmt.Sprintf("%dbit/s", n), note, true
	}
	if c.quantity.want == sizeQuantity.want {
		return fmt.Sprint(n), note, true
	}
	return fmt.Sprintf("%dns", n), note, true
}

// placeOfValue finds a column of latencies, losses or bandwidths by any of their words; −1
// if there is none.
func placeOfValue(name string, header []string, assume *Assumptions) int {
	wanted := map[string][]key{"latency": {latency, roundTrip}, "loss": {loss}, "bandwidth": {bandwidth}}
	for _, k := range wanted[name] {
		for i, cell := range header {
			if m := assume.of(ofLink, cell); m.key == k && m.side == bothSides {
				return i
			}
		}
	}
	return -1
}

// EndNames are the headers that name the first (0) or second (1) end of a link, but for
// those that may be a node or a time.
func EndNames(end int) (names []string) {
	for _, pair := range endWords {
		if len(pair[0]) > 1 && pair[0] != "start" {
			names = append(names, pair[end])
		}
	}
	return names
}

// momentOf recognises the columns of plans and flows that are times of the run, which
// count in seconds unless they say otherwise.
func momentOf(header string) (ok bool, unit int64) {
	parts := spell(header)
	if len(parts) == 0 || !strings.Contains(" time start end stop interval begin duration ", " "+parts[0]+" ") {
		return false, 0
	}
	if len(parts) > 1 {
		if size, known := timeUnit(parts[len(parts)-1]); known {
			return true, size
		}
	}
	return true, 1e9
}

// withoutUnit is the spelled name of a header that ends in the unit of its values, such
// as start_ms or "Loss (%)"; "" for any other. Canonical reads the values in that unit.
func withoutUnit(header string) string {
	parts := spell(header)
	unit := quantities[meaningOf(ofLink, header).key].unit
	if moment, _ := momentOf(header); moment {
		unit = timeUnit
	}
	if unit == nil {
		return ""
	}
	for last := len(parts) - 1; last > 0; last-- {
		if _, known := unit(strings.Join(parts[last:], "")); known {
			return strings.Join(parts[:last], "")
		}
	}
	return ""
}
