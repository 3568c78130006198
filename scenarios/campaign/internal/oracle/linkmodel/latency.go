package linkmodel

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"slices"
	"strconv"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/netmodel"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

// latency computes bounds on a packet's latency from the formula of its distribution. known is
// false if that needs a random value whose key is unknown.
func (l *referenceLink) latency(handed clock.Time, d copyDraws) (low, high time.Duration, known bool) {
	switch k := l.Latency.Kind.(type) {
	case schema.ConstantLatency:
		return k.Value, k.Value, true
	case schema.ProfileLatency:
		row, _ := l.rowAt(handed)
		return row.latency, row.latency, true
	}
	if !d.plain {
		return 0, 0, false
	}
	u := schema.Draw(d.from(l.streams.latency))
	if k, ok := l.Latency.Kind.(schema.Distribution); ok {
		low, high = k.Formula(u, l.limits)
		return low, high, true
	}
	exact := l.empirical(u)
	return exact, exact, true
}

// limits returns the bounds of a latency, given its min and max keys. 0 means that a key is not set.
func (l *referenceLink) limits(least, most time.Duration) netmodel.Bounds {
	if least == 0 && !l.ZeroLatency {
		least = 1
	}
	if most == 0 {
		most = 24 * time.Hour
	}
	return netmodel.Bounds{Min: least, Max: most}
}

// latencyRow is a row of a latency file: either a weighted value, or the settings that apply from a
// given time.
type latencyRow struct {
	latency, from time.Duration
	weight        uint64
	loss          *schema.Ratio // nil to use the link's
	rate          *schema.BitRate
}

// isProfile reports whether the latency is a recorded profile.
func (l *referenceLink) isProfile() bool {
	_, profile := l.Latency.Kind.(schema.ProfileLatency)
	return profile
}

// readLatencyFile reads the link's latency file, if it has one. It returns false for formats that
// the generator never writes.
func (l *referenceLink) readLatencyFile(s *scenarios.Scenario) bool {
	file := ""
	switch k := l.Latency.Kind.(type) {
	case schema.EmpiricalLatency:
		file = k.File
	case schema.ProfileLatency:
		file = k.File
	default:
		return true
	}
	data, err := s.ReadFile(file)
	if err != nil {
		return false
	}
	rows, err := csv.NewReader(bytes.NewReader(data)).ReadAll()
	if err != nil {
		return false
	}
	now := latencyRow{}
	for _, row := range rows[1:] {
		now.weight = 1
		for i, cell := range row {
			if cell != "" && !now.set(rows[0][i], cell) {
				return false
			}
		}
		l.rows = append(l.rows, now)
	}
	sends := func(row latencyRow) bool { return row.rate == nil || *row.rate != schema.ZeroBitRate }
	return slices.ContainsFunc(l.rows, sends) // integrating a looped profile that never sends would not terminate
}

// set parses one cell. The caller skips empty cells, which keep the previous row's value.
func (s *latencyRow) set(column, cell string) (ok bool) {
	var err error
	switch column {
	case "latency":
		s.latency, err = time.ParseDuration(cell)
	case "time":
		s.from, err = time.ParseDuration(cell)
	case "weight":
		s.weight, err = strconv.ParseUint(cell, 10, 32)
	case "loss":
		percent, bad := strconv.ParseUint(strings.TrimSuffix(cell, "%"), 10, 7)
		s.loss, err = new(schema.Ratio(percent*10_000_000)), bad
	case "bandwidth":
		megabits, bad := strconv.ParseInt(strings.TrimSuffix(cell, "Mbit/s"), 10, 32)
		s.rate, err = new(cmp.Or(schema.BitRate(megabits*1_000_000), schema.ZeroBitRate)), bad
	default:
		return false
	}
	return err == nil
}

// empirical returns the latency that a random value selects by weight.
func (l *referenceLink) empirical(draw schema.Draw) time.Duration {
	total := uint64(0)
	for _, s := range l.rows {
		total += s.weight
	}
	at := draw.Below(total)
	for _, s := range l.rows {
		if at < s.weight {
			return s.latency
		}
		at -= s.weight
	}
	return -1
}

// rowAt returns the profile row that applies at a time, and when it ends.
func (l *referenceLink) rowAt(at clock.Time) (row latencyRow, until clock.Time) {
	t, last := time.Duration(at), len(l.rows)-1
	until = clock.Never
	if k := l.Latency.Kind.(schema.ProfileLatency); k.Loop && last > 0 {
		period := 2*l.rows[last].from - l.rows[last-1].from
		t %= period
		until = at.Add(period - t)
	}
	for _, s := range l.rows {
		if s.from > t {
			return row, at.Add(s.from - t)
		}
		row = s
	}
	return row, until
}

// lossAt returns the loss probability for a packet enqueued at the given time.
func (l *referenceLink) lossAt(handed clock.Time) schema.Ratio {
	if l.isProfile() {
		if row, _ := l.rowAt(handed); row.loss != nil {
			return *row.loss
		}
	}
	return l.Loss
}
