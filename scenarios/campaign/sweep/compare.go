package sweep

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"meshsim/scenarios/schema"
)

// Difference compares two values of a key: how a metric changes if nothing else does.
type Difference struct {
	Settings string  // of the other keys, such as "topology.nodes = 20"; "" if there are none
	Metric   string  // name
	Key      string  // that is compared
	From, To string  // its values
	Before   float64 // mean with From, over the seeds that both have
	After    float64 // mean with To
	Change   Summary // of the differences, seed by seed
}

// Clear reports whether the interval of the difference leaves out 0.
func (d *Difference) Clear() bool {
	return d.Change.N > 1 && math.Abs(d.Change.Mean) > d.Change.HalfWidth
}

// Compare compares the first value of a key with each other one, at every combination of
// the other keys and for every metric. Runs are paired by their seeds: what a seed makes
// easy or hard is the same on both sides, and cancels out.
func (r *Results) Compare(key string) []Difference {
	k := slices.Index(r.Plan.Keys, key)
	var all []Difference
	for i := range r.Points {
		first := r.twin(i, k)
		if k < 0 || first == i {
			continue
		}
		for m, name := range r.Metrics() {
			d := Difference{
				Settings: r.otherSettings(i, k), Metric: name, Key: key,
				From: plainText(r.Points[first].Values[k]), To: plainText(r.Points[i].Values[k]),
			}
			r.pair(&d, first, i, m)
			all = append(all, d)
		}
	}
	return all
}

// twin returns the point that differs from another by having the first value of a key.
func (r *Results) twin(point, key int) int {
	return slices.IndexFunc(r.Points, func(p PointRuns) bool {
		for k, v := range p.Values {
			if k != key && schema.FormatRaw(v) != schema.FormatRaw(r.Points[point].Values[k]) {
				return false
			}
		}
		return true
	})
}

func (r *Results) otherSettings(point, key int) string {
	keys, values := slices.Clone(r.Plan.Keys), slices.Clone(r.Points[point].Values)
	return settingsText(slices.Delete(keys, key, key+1), slices.Delete(values, key, key+1))
}

// pair fills in the numbers of a difference.
func (r *Results) pair(d *Difference, from, to, metric int) {
	a, b := &r.Points[from], &r.Points[to]
	var before, after moments
	var changes []float64
	for i, j := 0, 0; i < len(a.Runs) && j < len(b.Runs); {
		switch {
		case a.Seeds[i] < b.Seeds[j]:
			i++
			continue
		case a.Seeds[i] > b.Seeds[j]:
			j++
			continue
		}
		x, known := number(a.Runs[i].Values[metric])
		y, known2 := number(b.Runs[j].Values[metric])
		if known && known2 {
			before.add(x)
			after.add(y)
			changes = append(changes, y-x)
		}
		i, j = i+1, j+1
	}
	d.Before, d.After, d.Change = before.mean, after.mean, Summarize(changes)
}

// String says in words what the difference is, and how sure.
func (d *Difference) String() string {
	if d.Change.N < 2 {
		return fmt.Sprintf("%s: too few runs to compare %s with %s", d.Metric, d.To, d.From)
	}
	change, unit := d.Metric, ""
	if isShare(d.Metric) { // 5 % less than 50 % could be 45 % or 47.5 %
		change, unit = "", " percentage points"
	}
	scale := map[bool]float64{true: 1, false: 100}[unit == ""]
	by := fmt.Sprintf("%s ± %s%s", FormatMetric(change, scale*math.Abs(d.Change.Mean)), FormatMetric(change, twoDigits(scale*d.Change.HalfWidth)), unit)
	sides := fmt.Sprintf("%s with %s, %s with %s", FormatMetric(d.Metric, d.Before), d.From, FormatMetric(d.Metric, d.After), d.To)
	word := "higher"
	if d.Change.Mean < 0 {
		word = "lower"
	}
	if !d.Clear() {
		return fmt.Sprintf("%s: no clear difference (%s; %s by %s)", d.Metric, sides, word, by)
	}
	return fmt.Sprintf("%s: %s by %s with %s than with %s (%s)", d.Metric, word, by, d.To, d.From, sides)
}

// twoDigits rounds the width of an interval, of which nobody needs more.
func twoDigits(v float64) float64 {
	short, _ := strconv.ParseFloat(strconv.FormatFloat(v, 'g', 2, 64), 64)
	return short
}

// FormatMetric formats a value of a metric for people, with the unit that its name
// implies.
func FormatMetric(name string, v float64) string {
	group, last := "", name
	if i := strings.LastIndexByte(name, '.'); i >= 0 {
		group, last = name[:i], name[i+1:]
	}
	switch isTime := strings.HasSuffix(last, "_ns") || strings.HasSuffix(group, "_ns") && last != "count"; {
	case math.IsNaN(v):
		return "–"
	case isTime && math.Abs(v) < math.MaxInt64:
		return significant(time.Duration(v)).String()
	case isShare(name):
		return fmt.Sprintf("%.4g %%", 100*v)
	case math.Abs(v) >= 1e4 && math.Abs(v) < 1e15:
		return fmt.Sprintf("%.0f", v)
	}
	return fmt.Sprintf("%.4g", v)
}

// isShare reports whether a metric is a share of messages. Among causes, loss is a count.
func isShare(name string) bool {
	group, isLoss := strings.CutSuffix(name, ".loss")
	return strings.HasSuffix(name, "_ratio") || isLoss && group != "drops" && !strings.HasSuffix(group, ".lost_by")
}

// significant rounds a time to about four digits.
func significant(d time.Duration) time.Duration {
	unit := time.Duration(1)
	for d.Abs() >= 10_000*unit {
		unit *= 10
	}
	return d.Round(unit)
}
