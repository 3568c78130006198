package netfile

import (
	"fmt"
	"strings"

	"meshsim/sim"
)

// Canonical is the value of a cell below a header as scenarios write it, such as 4ms for
// 0,004 below latency_s. ok is false for what is no quantity, or no number of it. note
// says which unit a bare number was taken to have, or is "".
func Canonical(header, text string, decimal Decimal, assume *Assumptions) (value, note string, ok bool) {
	m := assume.of(ofLink, header)
	q, measured := quantities[m.key]
	unit, name := m.unit, ""
	if isMoment, size := momentOf(header); isMoment {
		q, measured, unit = timeQuantity, true, size
		if withoutUnit(header) == "" {
			name = "seconds"
		}
	}
	if !measured {
		return "", "", false
	}
	text = decimal.plain(text)
	switch {
	case unit != 0:
	case m.key == latency || m.key == roundTrip:
		unit, name = 1e6, "milliseconds"
	case m.key == loss:
		unit = int64(sim.One)
	default:
		unit = 1
	}
	n, bare, problem := q.scaled(text, max(unit, 1))
	if problem != "" {
		return "", "", false
	}
	if !bare || m.unit != 0 {
		name = ""
	}
	switch m.key {
	case roundTrip:
		n, name = (n+1)/2, "round trips, of which a link takes half,"
	case loss:
		if n >= int64(sim.One) && bare && m.unit == 0 {
			n, name = n/100, "percentages"
		}
		return fmt.Sprintf("%d.%07d%%", n/1e7, n%1e7), taken(name), true
	case bandwidth:
		if bare && m.unit == 0 && n <= slow && n > 0 {
			n, name = n*1e6, "Mbit/s"
		}
		return fmt.Sprintf("%dbit/s", n), taken(name), true
	}
	return fmt.Sprintf("%dns", n), taken(name), true
}

func taken(unit string) string {
	if unit == "" {
		return ""
	}
	return "has no unit; " + unit + " are taken"
}

// momentOf recognises the columns of plans and flows that are times of the run, which
// count in seconds unless they say otherwise.
func momentOf(header string) (ok bool, unit int64) {
	parts := spell(header)
	if len(parts) == 0 || !strings.Contains(" time start end stop interval begin ", " "+parts[0]+" ") {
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
