package linkmodel

import (
	"bytes"
	"encoding/csv"
	"math"
	"reflect"
	"slices"
	"strconv"
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/netmodel"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// latencyKey is a link's latency and its zero_latency.
type latencyKey struct {
	kind schema.LatencyKind
	zero bool
}

// latency is a distribution or a profile.
type latency struct {
	latencyKey
	rows             []latencyRow // of its file; nil if it has none, or the model can't read it
	hasLoss, hasRate bool         // columns of a profile
}

// latencyRow is a row of a latency file: either a weighted value, or the settings that apply from a
// given time.
type latencyRow struct {
	latency, from time.Duration
	weight        uint64
	loss          schema.Ratio
	rate          schema.Throughput
}

func (m *model) latencyOf(of schema.Latency, zero bool) *latency {
	key := latencyKey{of.Kind, zero}
	if l := m.latencies[key]; l != nil {
		return l
	}
	l, file := &latency{latencyKey: key}, ""
	switch k := of.Kind.(type) {
	case schema.EmpiricalLatency:
		file = k.File
	case schema.ProfileLatency:
		file = k.File
	}
	if file != "" {
		if data, err := topology.ReadFile(m.Scenario, file); err != nil || !l.read(data) {
			*l = latency{latencyKey: key}
		}
	}
	m.latencies[key] = l
	return l
}

// RecordedStalls returns a function that tells whether a profile's rate is 0 at a time, and until when that
// is certain to hold. It returns nil if the model can't read the profile.
func RecordedStalls(r *record.Run, profile schema.Latency) func(clock.Time) (bool, clock.Time) {
	m := &model{Run: Run{Run: r}, latencies: map[latencyKey]*latency{}}
	l := m.latencyOf(profile, false)
	if l.isOpaque() {
		return nil
	}
	return func(t clock.Time) (bool, clock.Time) {
		row, until := l.rowAt(t)
		return row.rate <= 0, until
	}
}

// isOpaque reports whether the latency is a profile that the model can't read.
func (l *latency) isOpaque() bool {
	_, profile := l.kind.(schema.ProfileLatency)
	return profile && l.rows == nil
}

// read parses a latency file. It knows only plain CSV with a unit in each cell.
func (l *latency) read(data []byte) (ok bool) {
	table, err := csv.NewReader(bytes.NewReader(data)).ReadAll()
	if err != nil || len(table) < 2 || !slices.Contains(table[0], "latency") {
		return false
	}
	row := latencyRow{}
	for _, cells := range table[1:] {
		row.weight = 1
		for i, cell := range cells { // an empty cell keeps the value of the previous row
			if cell != "" && !row.set(table[0][i], cell) {
				return false
			}
		}
		l.rows = append(l.rows, row)
	}
	l.hasLoss, l.hasRate = slices.Contains(table[0], "loss"), slices.Contains(table[0], "bandwidth")
	sends := func(row latencyRow) bool { return row.rate > 0 }
	return !l.hasRate || slices.ContainsFunc(l.rows, sends) // integrating a loop that never sends would not end
}

func (r *latencyRow) set(column, cell string) (ok bool) {
	switch column {
	case "latency":
		return parse(cell, &r.latency)
	case "time":
		return parse(cell, &r.from)
	case "loss":
		return parse(cell, &r.loss)
	case "bandwidth":
		return parse(cell, &r.rate)
	case "weight":
		weight, err := strconv.ParseUint(cell, 10, 32)
		r.weight = weight
		return err == nil
	}
	return false
}

// parse reads a quantity as a scenario writes it.
func parse[T any](text string, into *T) (ok bool) {
	value, err := schema.Codecs[reflect.TypeFor[T]()].Parse(text)
	if err == nil {
		*into = value.(T)
	}
	return err == nil
}

// sample returns bounds on the latency of a packet that the link takes at a time. draw returns its
// random value, if its key is known.
func (l *latency) sample(taken clock.Time, draw func() (uint64, bool)) (low, high time.Duration) {
	switch k := l.kind.(type) {
	case schema.ConstantLatency:
		return k.Value, k.Value
	case schema.ProfileLatency:
		row, _ := l.rowAt(taken)
		return row.latency, row.latency
	}
	u, known := draw()
	if k, ok := l.kind.(schema.Distribution); ok && known {
		return k.Formula(schema.Draw(u), l.limits)
	} else if known && l.rows != nil {
		exact := l.empirical(schema.Draw(u))
		return exact, exact
	}
	return 0, math.MaxInt64 / 2
}

// limits returns the bounds of a latency, given its min and max keys. 0 means that a key is not set.
func (l *latency) limits(least, most time.Duration) netmodel.Bounds {
	if least == 0 && !l.zero {
		least = 1
	}
	if most == 0 {
		most = 24 * time.Hour
	}
	return netmodel.Bounds{Min: least, Max: most}
}

// empirical returns the latency that a random value selects by weight.
func (l *latency) empirical(draw schema.Draw) time.Duration {
	total := uint64(0)
	for _, row := range l.rows {
		total += row.weight
	}
	at := draw.Below(total)
	for _, row := range l.rows {
		if at < row.weight {
			return row.latency
		}
		at -= row.weight
	}
	return -1
}

// rowAt returns the profile row that applies at a time, and when it ends.
func (l *latency) rowAt(at clock.Time) (row latencyRow, until clock.Time) {
	t, last := time.Duration(at), len(l.rows)-1
	until = clock.Never
	if l.kind.(schema.ProfileLatency).Loop && last > 0 {
		period := 2*l.rows[last].from - l.rows[last-1].from
		t %= period
		until = at.Add(period - t)
	}
	for _, next := range l.rows {
		if next.from > t {
			return row, at.Add(next.from - t)
		}
		row = next
	}
	return row, until
}
