package metricdef

import "strings"

// Unit says how the values of a metric are shown.
type Unit uint8

// The units.
const (
	Number Unit = iota
	Time        // in nanoseconds
	Ratio       // shown as a percentage
)

// UnitOf returns the unit of a metric. A name without a row, such as a formula's, has the unit of its suffix.
func UnitOf(name string) Unit {
	row := OfName(name)
	dot := strings.LastIndexByte(name, '.')
	group, last := name[:max(dot, 0)], name[dot+1:]
	countsSamples := last == "count" || last == "censored"
	hasRatioSuffix := strings.HasSuffix(name, "_ratio") && !strings.HasSuffix(name, "overhead_ratio")
	switch {
	case strings.HasSuffix(last, "_ns"), strings.HasSuffix(group, "_ns") && !countsSamples:
		return Time
	case row.Range == Fraction, row.Metrics == "" && hasRatioSuffix:
		return Ratio
	}
	return Number
}
