package sweep

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"meshsim/scenarios"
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
	Change   Summary // of the differences, seed by seed; its Runs are the seeds that both sides ran

	from, to  int // the indexes of the points
	metric    metric
	hasValues bool // some paired run has a value, on either side
	// A censored value may hide a rise or a fall: the true change may be that way.
	hidesRise, hidesFall bool
	// The faster side also loses more messages, and those have no latency.
	fasterLosesMore bool
}

// minEqualPairs is the least number of equal differences that are significant by the sign test.
const minEqualPairs = 6

// Clear reports whether the change is significant, and can't be due to survivor bias.
func (d *Difference) Clear() bool { return d.significant() && !d.SurvivorsOnly() }

func (d *Difference) significant() bool {
	if !d.Change.hasInterval() {
		return d.Change.N >= minEqualPairs && d.Change.Mean != 0
	}
	return d.Change.Low > 0 || d.Change.High < 0
}

// lacksSeeds reports whether the change isn't significant, but even one in every seed could have gone unnoticed.
func (d *Difference) lacksSeeds() bool {
	return d.hasValues && d.Change.Runs < minEqualPairs && !d.significant()
}

// SurvivorsOnly reports whether runs without a value, or unfinished cases, could reverse the
// change.
func (d *Difference) SurvivorsOnly() bool {
	return d.Change.N < d.Change.Runs || d.hidesRise && d.Change.Mean <= 0 || d.hidesFall && d.Change.Mean >= 0
}

// Compare compares the first value of a key with each other one, at every combination of
// the other keys and for every metric. Runs are paired by their seeds: what a seed makes
// easy or hard is the same on both sides, and cancels out.
func (r *Results) Compare(key string) []Difference {
	return r.compare(key, r.Plan.allMetrics())
}

// ComparePassRates is Compare for the fraction of runs that passed, under the name "passed". It
// returns nil if all runs passed.
func (r *Results) ComparePassRates(key string) []Difference {
	if _, failed := r.Count(); failed == 0 || r.isCombined {
		return nil
	}
	return r.compare(key, []metric{passRate})
}

func (r *Results) compare(key string, metrics []metric) []Difference {
	k := slices.Index(r.Plan.Keys, key)
	if k < 0 {
		return nil
	}
	var all []Difference
	for i, first := range r.twins(k) {
		if first == i {
			continue
		}
		from, to := &r.Points[first], &r.Points[i]
		pairs := pairRuns(from, to)
		for _, m := range metrics {
			d := Difference{
				Settings: r.otherSettings(i, k), Metric: m.name, Key: key, metric: m, from: first, to: i,
				From: plainText(from.Values[k]), To: plainText(to.Values[k]),
			}
			d.measure(pairs)
			d = d.countingCuts(from, to)
			if name, ok := lossesOmittedBy(m.name); ok {
				sign := 1.
				if part, ok := strings.CutSuffix(name, ".loss"); ok && r.Plan.column("store.held") >= 0 {
					name, sign = part+".delivery_ratio", -1 // loss omits the messages that wait in stores
				}
				losses := Difference{metric: r.Plan.metric(name)}
				losses.measure(pairs)
				d.fasterLosesMore = losses.significant() && sign*losses.Change.Mean*d.Change.Mean < 0
			}
			all = append(all, d)
		}
	}
	return all
}

// trafficTime matches the statistics of latency and round trips, in any part of the traffic.
var trafficTime = regexp.MustCompile(`^(traffic\b.*)\.(latency_ns|requests\.round_trip_ns)\.(mean|p\d+|max)$`)

// lossesOmittedBy returns the metric that counts the lost messages which a time leaves out.
func lossesOmittedBy(name string) (losses string, ok bool) {
	match := trafficTime.FindStringSubmatch(name)
	switch {
	case match == nil:
		return "", false
	case match[2] == "latency_ns":
		return match[1] + ".loss", true
	}
	return match[1] + ".requests.unanswered", true
}

// twins returns, for each point, the first one that differs from it at most in the value of a key.
func (r *Results) twins(key int) []int {
	twins := make([]int, len(r.Points))
	first := map[string]int{}
	for i, p := range r.Points {
		others := schema.FormatRaw(slices.Delete(slices.Clone(p.Values), key, key+1))
		if _, isKnown := first[others]; !isKnown {
			first[others] = i
		}
		twins[i] = first[others]
	}
	return twins
}

func (r *Results) otherSettings(point, key int) string {
	keys, values := slices.Clone(r.Plan.Keys), slices.Clone(r.Points[point].Values)
	return settingsText(slices.Delete(keys, key, key+1), slices.Delete(values, key, key+1))
}

// measure fills in the numbers of a difference from the runs of two points.
func (d *Difference) measure(pairs []runPair) {
	var before, after, meaningful moments
	var paired pairedChanges
	censored := 0
	for _, p := range pairs {
		a, b := p.before, p.after
		x, hasX := d.metric.value(a)
		y, hasY := d.metric.value(b)
		d.hasValues = d.hasValues || hasX || hasY
		if !hasX || !hasY {
			continue
		}
		before.add(x)
		after.add(y)
		change := paired.add(x, y)
		if a.Verdict != scenarios.Vacuous && b.Verdict != scenarios.Vacuous {
			meaningful.add(change)
		}
		if openA, openB := d.metric.isCensored(a), d.metric.isCensored(b); openA || openB {
			censored++
			d.hidesRise = d.hidesRise || openB || !d.metric.boundsBelow()
			d.hidesFall = d.hidesFall || openA || !d.metric.boundsBelow()
		}
	}
	changes := paired.values()
	d.Before, d.After, d.Change = before.mean, after.mean, Summarize(changes)
	d.Change.setCoverage(len(pairs), censored, &meaningful)
	if d.metric.boolean && len(changes) > 0 {
		d.Change.setInterval(pairedProportions(occurrences(changes, 1), occurrences(changes, -1), len(changes)))
	}
	d.Change.clip(-d.metric.limit(), d.metric.limit())
}

// result says in a few words what the difference shows.
func (d *Difference) result() string {
	switch {
	case d.lacksSeeds():
		return "too few seeds"
	case d.Change.N < 2:
		return "too few pairs"
	case d.SurvivorsOnly():
		return "unknown: " + markSurvivors
	case !d.significant():
		return "not significant"
	case d.fasterLosesMore && d.Change.Mean < 0:
		return "lower, but with more" + markLosses
	case d.fasterLosesMore:
		return "higher, but with fewer" + markLosses
	case d.metric.countsCuts && d.Change.Mean < 0:
		return "lower" + markCuts
	case d.metric.countsCuts:
		return "higher" + markCuts
	case d.Change.Mean < 0:
		return "lower"
	}
	return "higher"
}

// where names the two values, and the settings of the other keys.
func (d *Difference) where() string {
	return strings.TrimSuffix(fmt.Sprintf("%s = %s instead of %s, %s", d.Key, d.To, d.From, d.Settings), ", ")
}

// String says in words what the difference is, and how sure.
func (d *Difference) String() string {
	return fmt.Sprintf("%s, %s versus %s: %s, %s", d.Metric, d.To, d.From, withInterval(d.Change, d.metric.formatChange), d.result())
}
