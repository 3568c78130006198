package expect

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/expr-lang/expr/ast"

	"meshsim/internal/core/outage"
	"meshsim/internal/output/human"
)

var outageDoc = NameDoc{outage.Metric, "duration",
	"longest time in which none of a traffic entry's messages from one node to another arrived, although a path connected them; " +
		"only in `at_end`; `traffic.flows.NAME.outage_ns` selects one entry"}

// outageReader is implemented by a World that measures outages.
type outageReader interface {
	Outages(flow string) outage.Reading
}

// timing is the state of a name of the metric traffic.outage_ns.
type timing struct {
	flow    string // "" for all traffic
	reading *outage.Reading
	assumed any // replaces the value, unless it is nil
}

// outageMetric resolves traffic.outage_ns, and reports whether the selection is that metric.
func (r *resolver) outageMetric(node *ast.Node, s selection) bool {
	if len(s.rest) != 1 || s.rest[0] != outage.Key {
		return false
	}
	path := join(s.title, outage.Key)
	switch {
	case !outage.IsName(path):
		r.fail(*node, "unknown name %s; use %s, or %s for one traffic entry", path, outage.Metric, outage.NameFor("NAME"))
	case r.byPath[path] != nil:
		ast.Patch(node, callOf(path))
	default:
		set, t := r.set, &timing{flow: s.Flow}
		r.reads.end = path
		r.add(node, &name{path: path, unit: duration, timing: t, get: func() any { return t.value(set) }}, new(func() float64))
	}
	return true
}

var notTimed = &doubt{"the run did not measure outages", missing}

// value returns the figure, with the longest outage that the traffic could have missed as its upper bound.
func (t *timing) value(s *Set) any {
	if t.assumed != nil {
		return t.assumed
	}
	reader, ok := s.world.(outageReader)
	if !ok || !s.metrics.ended {
		return notTimed
	}
	if t.reading == nil {
		t.reading = new(reader.Outages(t.flow))
	}
	v := t.bounded(func(outage.Bound) bool { return true })
	if s.numeric { // a formula needs one number, unless the doubt is more than the pause between two messages
		if s.censored = s.censored || v.hi > v.lo+float64(3*t.reading.Step); t.reading.Step == 0 {
			return v.cause
		}
		return v.lo
	}
	return v
}

// bounded returns the range that some of the bounds leave.
func (t *timing) bounded(counts func(outage.Bound) bool) interval {
	v := interval{lo: float64(t.reading.Length())}
	v.hi = v.lo + 1 // an interval needs room
	v.cause = &doubt{"the outage may have been longer", unfinished}
	for _, b := range t.reading.Bounds {
		upper := float64(b.Max)
		if b.Max == outage.Unbounded {
			upper = infinity
		}
		if counts(b) && upper > v.hi {
			v.hi, v.cause.why = upper, b.Why
		}
	}
	return v
}

// timedNames returns the names of the metric that the last evaluation read.
func (c *condition) timedNames() []*name {
	return slices.DeleteFunc(slices.Clone(c.names), func(n *name) bool { return n.timing == nil || !n.read || n.timing.reading == nil })
}

// outageLimit returns the longest outage that doesn't make the condition false. Trying values works for any
// expression, such as a multiple of a timer. It reports false if the condition sets no upper limit.
func (c *condition) outageLimit(s *Set, n *name) (limit time.Duration, found bool) {
	probe := *c
	defer func() { n.timing.assumed = nil }()
	fails := func(length time.Duration) bool {
		n.timing.assumed = float64(length)
		v, _ := probe.peek(s, false)
		return v == false
	}
	tooLong := time.Duration(1 << 53) // 104 days, up to which a float64 is exact
	if fails(0) || !fails(tooLong) {
		return 0, false
	}
	for tooLong-limit > 1 {
		if middle := (limit + tooLong) / 2; fails(middle) {
			tooLong = middle
		} else {
			limit = middle
		}
	}
	return limit, true
}

// reportOutages adds the outages that an expectation has read to its result. It needs the verdict.
func (x *expectation) reportOutages(s *Set) {
	names := x.cond.timedNames()
	if len(names) == 0 {
		return
	}
	if x.verdict == Failed { // evaluation stops at the operand that decides it
		names = names[len(names)-1:]
	}
	report := &outage.Report{TimedFailover: true}
	var shown *outage.Reading
	var doubts []string
	for _, n := range names {
		reading := n.timing.reading
		limit, isLimited := x.cond.outageLimit(s, n)
		if shown == nil || reading.Length() > shown.Length() {
			shown, report.Longest, report.Limit = reading, reading.Longest, limit
		}
		report.TimedFailover = report.TimedFailover && reading.SilentFor > limit
		if i := slices.IndexFunc(reading.Bounds, func(b outage.Bound) bool { return b.Max > limit }); isLimited && i >= 0 {
			doubts = append(doubts, reading.Bounds[i].Why+probeAdvice(reading.Bounds[i].Probe, limit))
		}
	}
	x.outages = report
	switch {
	case x.verdict != Vacuous:
		x.note = strings.TrimPrefix(x.note+"; "+outageNote(shown), "; ")
	case doubts != nil:
		x.note = doubts[0]
		report.OnlyFaultsInDoubt = x.cond.holdsWithoutDoubtsOfFaults(s, names)
	}
}

func (c *condition) holdsWithoutDoubtsOfFaults(s *Set, names []*name) bool {
	for _, n := range names {
		n.timing.assumed = n.timing.bounded(func(b outage.Bound) bool { return !b.OfFaults })
	}
	probe := *c
	v, _ := probe.peek(s, true)
	for _, n := range names {
		n.timing.assumed = nil
	}
	return v == true
}

func outageNote(r *outage.Reading) string {
	note := "no outage was long enough to time"
	if most := slices.MaxFunc(r.Bounds, func(a, b outage.Bound) int { return cmp.Compare(a.Max, b.Max) }).Max; most != outage.Unbounded {
		note = fmt.Sprintf("no outage longer than %v", outage.Round(most))
	}
	if r.Longest != nil {
		note = "longest outage: " + r.Longest.String()
		if r.Longest.Unnoticed {
			note += "; " + outage.UnnoticedAdvice
		}
	}
	if r.Pathless > 0 {
		note += "; " + human.Plural(int64(r.Pathless), "pair", "pairs") + " of nodes never had a path"
	}
	return note
}

// probeAdvice suggests a flow with about ten messages within the limit. p may be nil.
func probeAdvice(p *outage.Probe, limit time.Duration) string {
	if p == nil {
		return ""
	}
	most := min(limit/10, p.Sparse/2)
	if most < time.Microsecond {
		return "; no traffic can prove so short a limit, so raise it"
	}
	var interval time.Duration
	for decade := time.Microsecond; decade <= min(most, 10*time.Second); decade *= 10 {
		for _, factor := range []time.Duration{1, 2, 5} {
			if factor*decade <= most {
				interval = factor * decade
			}
		}
	}
	advice := fmt.Sprintf(`; add the traffic { name = "%s", %s, arrivals = "periodic", interval = "%v" }, and check %s instead`,
		p.Name, p.Ends, interval, outage.NameFor(p.Name))
	if p.Radio {
		advice += "; if the radios can't carry that, raise the limit"
	}
	return advice
}

// outageText shows the figure, and its upper bound if that left the condition unknown.
func outageText(v any, isUnknown bool) string {
	bounds, ok := v.(interval)
	switch {
	case !ok:
		return duration.text(v)
	case !isUnknown:
		return duration.text(bounds.lo)
	}
	if bounds.lo = float64(outage.Round(time.Duration(bounds.lo))); bounds.hi != infinity {
		bounds.hi = float64(outage.Round(time.Duration(bounds.hi)))
	}
	return duration.text(bounds)
}
