package report

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"meshsim/internal/text/human"
	"meshsim/internal/text/scale"
	"meshsim/trace"
	"meshsim/trace/metricdef"
	"meshsim/trace/observe"
)

// comparison is how two runs differ. Of what is the same it says nothing.
type comparison struct {
	Said     string // how far they are the same
	Outcomes []difference
	Settings []difference
	Numbers  []difference
	Many     string // how many settings differ, if they are too many to come first
}

// difference is a thing that is not the same in both runs.
type difference struct {
	Name, A, B, Change string
}

const (
	none       = "–"
	fewChanged = 15 // settings that are worth to come first: of two different scenarios nearly all differ
)

func compare(a, b *Run) *comparison {
	c := &comparison{Said: alike(a, b)}
	c.Outcomes = outcomes(a, b)
	c.Settings = changedSettings(settings(a.Scenario), settings(b.Scenario))
	if n := len(c.Settings); n > fewChanged {
		c.Many = human.Plural(int64(n), "setting differs", "settings differ")
		c.Settings = c.Settings[:min(n, mostRows)]
	}
	c.Numbers = slices.Concat(recoveryMeasures(a, b), measures(a, b))
	return c
}

// alike says up to when both runs are the same, event by event, as their checkpoints
// prove.
func alike(a, b *Run) string {
	if a.Digest != "" && a.Digest == b.Digest {
		if a.Verdict != b.Verdict {
			return "The runs have the same events, but their checks or the values that nodes report differ."
		}
		return "The runs are identical, event for event."
	}
	if !slices.Equal(a.mesh.Names, b.mesh.Names) {
		return "The runs have different nodes."
	}
	known := map[trace.Checkpoint]bool{}
	for _, c := range a.Checkpoints {
		known[c] = true
	}
	until := time.Duration(0)
	for _, c := range b.Checkpoints {
		if known[c] { // a digest covers all events so far
			until = time.Duration(c.T)
		}
	}
	if until == 0 {
		return ""
	}
	return "The runs are identical up to " + scale.Moment(until) + "."
}

// outcomes are the expectations of which other things came, and those of one run only.
func outcomes(a, b *Run) []difference {
	var all []difference
	if a.Verdict != b.Verdict {
		all = append(all, difference{Name: "Verdict", A: cmp.Or(a.Verdict, none), B: cmp.Or(b.Verdict, none)})
	}
	said := func(checks []checkRow, name string) string {
		for _, c := range checks {
			if c.Name == name {
				if c.Failed {
					return "not met: " + c.Found
				}
				return "met: " + c.Found
			}
		}
		return none
	}
	one, other := a.checks(), b.checks()
	var names []string
	for _, c := range slices.Concat(one, other) {
		names = with(names, c.Name)
	}
	for _, name := range names {
		fails := func(c checkRow) bool { return c.Name == name && c.Failed }
		known := a.hasResult() && b.hasResult() || slices.ContainsFunc(slices.Concat(one, other), fails) // a trace omits checks that passed
		if x, y := said(one, name), said(other, name); known && x != y {
			all = append(all, difference{Name: name, A: x, B: y})
		}
	}
	return all
}

// changedSettings lists what the scenarios say differently, in their order.
func changedSettings(a, b []setting) []difference {
	var all []difference
	in := func(all []setting, path string) string {
		for _, s := range all {
			if s.path == path {
				return s.value
			}
		}
		return none
	}
	for _, s := range a {
		if other := in(b, s.path); other != s.value {
			all = append(all, difference{Name: s.path, A: s.value, B: other})
		}
	}
	for _, s := range b {
		if in(a, s.path) == none {
			all = append(all, difference{Name: s.path, A: none, B: s.value})
		}
	}
	return all
}

// measure returns the row for a metric of both runs, or nil if the values are equal or one is undefined.
// The title is the metric's, unless one is given. A judged row says whether the second run is better.
func measure[N int64 | float64](metric, title string, first, second N, judged bool) []difference {
	a, b := float64(first), float64(second)
	if a == b || math.IsNaN(a-b) {
		return nil
	}
	sign, direction := "+", metricdef.Higher
	if b < a {
		sign, direction = "−", metricdef.Lower
	}
	change := sign + metricdef.Format(metric, math.Abs(b-a))
	switch {
	case metricdef.UnitOf(metric) == metricdef.Ratio:
		change = strings.Replace(change, "%", "pp", 1)
	case a == 0 || b == 0:
	case b >= 3*a:
		change += ", " + short(b/a) + " times A"
	default:
		change += ", " + sign + short(100*math.Abs(b-a)/a) + nbsp + "%"
	}
	switch good := metricdef.OfName(metric).Good; {
	case !judged || good == metricdef.Neither:
	case good == direction:
		change += " (better)"
	default:
		change += " (worse)"
	}
	return []difference{{cmp.Or(title, metricdef.Title(metric)), metricdef.Format(metric, a), metricdef.Format(metric, b), change}}
}

// measures are the numbers that tell runs apart, most important first.
func measures(a, b *Run) []difference {
	x, y := a.traffic(), b.traffic()
	ratio := func(s trace.ClassSummary) float64 { return float64(s.Delivered) / float64(decided(s)) }
	sameLoad := x.Expected == y.Expected
	sameWork := sameLoad && x.Delivered == y.Delivered // losing messages lowers costs and latencies
	all := slices.Concat(
		measure("traffic.expected", "", x.Expected, y.Expected, true),
		measure("traffic.delivery_ratio", "", ratio(x), ratio(y), true))
	for _, why := range causesOf(x, y) {
		all = append(all, measure("traffic.lost_by", "Messages lost: "+inWords(why), x.LostBy.Of(why), y.LostBy.Of(why), sameLoad)...)
	}
	falseAccepted := func(r *Run) int64 {
		if a.hasResult() && b.hasResult() {
			return r.Metrics.Claims.FalseAccepted
		}
		_, lies, _ := r.claimTallies()
		return lies.of(observe.ClaimAccepted)
	}
	allHonest := len(a.Adversaries)+len(b.Adversaries) == 0 // blocking an adversary is no mistake
	for _, m := range []struct {
		metric, title string
		judged        bool
		of            func(*Run) int64
	}{
		{"traffic.in_flight", "", sameLoad, func(r *Run) int64 { return r.traffic().InFlight }},
		{"radio.frames", "", sameWork, func(r *Run) int64 { return r.channel.sentFrames() }},
		{"drops.collision", "", sameWork, func(r *Run) int64 { return r.channel.collisions() }},
		{"links", "Packets carried by links", sameWork, (*Run).carried},
		{"links.drops", "", sameWork, (*Run).gone},
		{"drops", "Packets dropped at nodes", sameWork, func(r *Run) int64 { return r.dropsAtNodes() - r.gone() }},
		{"sessions.retransmits", "", sameWork, func(r *Run) int64 { return r.sessions.again.sum() }},
		{"claims.false_accepted", "", true, falseAccepted},
		{"trust.levels.trusted", "", allHonest, func(r *Run) int64 { return r.trust.levels[trusted].sum() }},
		{"trust.levels.blocked", "", allHonest, func(r *Run) int64 { return r.trust.levels[blocked].sum() }},
	} {
		all = append(all, measure(m.metric, m.title, m.of(a), m.of(b), m.judged)...)
	}
	return append(all, latencyMeasures(x.LatencyNS, y.LatencyNS, sameWork)...)
}

// recoveryMeasures compares the times of the expectations that passed in both runs. outcomes lists the others.
func recoveryMeasures(a, b *Run) (all []difference) {
	others := slices.Clone(b.Expectations)
	for _, x := range a.Expectations {
		i := slices.IndexFunc(others, func(y Expectation) bool { return y.Name == x.Name && y.Form == x.Form })
		if i < 0 {
			continue
		}
		if y := others[i]; x.Verdict == passed && y.Verdict == passed {
			for _, d := range measure(metricdef.Took("NAME"), "Time until met: "+x.Name, int64(x.Took), int64(y.Took), true) {
				if x.TookAtLeast {
					d.A, d.Change = "at least "+d.A, none
				}
				if y.TookAtLeast {
					d.B, d.Change = "at least "+d.B, none
				}
				all = append(all, d)
			}
		}
		others = slices.Delete(others, i, i+1) // namesakes pair up in order
	}
	return all
}

// latencyMeasures compares the percentiles that both runs know. A lower bound can't be compared.
func latencyMeasures(x, y trace.LatencySummary, judged bool) (all []difference) {
	others := percentiles(y)
	for i, p := range percentiles(x) {
		if x.Count > 0 && y.Count > 0 && x.Known(p.percent) && y.Known(p.percent) {
			all = append(all, measure("traffic.latency_ns."+p.name, "", p.ns, others[i].ns, judged)...)
		}
	}
	return all
}

func (r *Run) carried() (sum int64) {
	for i := range r.links.all {
		sum += r.links.all[i].carried
	}
	return sum
}

func (r *Run) gone() (sum int64) {
	for i := range r.links.all {
		sum += r.links.all[i].lost
	}
	return sum
}

// merged is one table of two, with the columns that both have, those rows first that
// differ most in the first of them.
func merged(a, b *table) *table {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	t := &table{ID: a.ID, Caption: "Largest differences first", Columns: a.Columns[:1:1]}
	var pairs [][2]int
	for i, c := range a.Columns[1:] {
		k := slices.IndexFunc(b.Columns[1:], func(other column) bool { return other.Title == c.Title })
		if k >= 0 && c.Sorts && len(pairs) < 4 {
			pairs = append(pairs, [2]int{i, k})
			t.Columns = append(t.Columns, column{c.Title + " A", true}, column{"B", true})
		}
	}
	find := func(in *table, name string) *row {
		if i := slices.IndexFunc(in.Rows, func(r row) bool { return r.Name == name }); i >= 0 {
			return &in.Rows[i]
		}
		return nil
	}
	add := func(name string, x, y *row) {
		r := row{Name: name}
		for _, p := range pairs {
			for side, from := range []*row{x, y} {
				c := valued(0, none)
				if from != nil {
					c = from.Cells[p[side]]
				}
				r.Cells = append(r.Cells, c)
			}
		}
		t.Rows = append(t.Rows, r)
	}
	for i := range a.Rows {
		add(a.Rows[i].Name, &a.Rows[i], find(b, a.Rows[i].Name))
	}
	for i := range b.Rows {
		if find(a, b.Rows[i].Name) == nil {
			add(b.Rows[i].Name, nil, &b.Rows[i])
		}
	}
	slices.SortStableFunc(t.Rows, func(p, q row) int { return cmp.Compare(q.apart(), p.apart()) })
	if t.Rows = t.Rows[:min(len(t.Rows), mostRows)]; len(t.Rows) > firstRows+2 {
		t.First = firstRows
	}
	return t
}

// apart is how much both runs differ in the first column.
func (r *row) apart() float64 {
	if len(r.Cells) < 2 {
		return 0
	}
	return math.Abs(*r.Cells[0].Value - *r.Cells[1].Value)
}
