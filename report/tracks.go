package report

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	"meshsim/internal/text/human"
	"meshsim/internal/text/scale"
	"meshsim/trace"
)

// track is one thing over time, or a heading above some.
type track struct {
	Heading    string
	Name, Note string
	Class      string
	Plot       *plot
	Key        []swatch
	Bars       []stretch // of a fault: when it acts
	Span       stretch
	Label      string
}

// swatch explains a colour. It stands above the plot, where it covers no data.
type swatch struct{ Class, Text string }

// stretch is a part of the time axis, in percent.
type stretch struct{ From, Width float64 }

func (a axis) stretch(from, to time.Duration) stretch {
	return stretch{a.share(from), max(0, a.share(to)-a.share(from))}
}

// scales are the tops of the tracks, shared by runs that stand beside each other.
type scales struct {
	messages, sessions, again, pairs, drops int64

	queueDepth int64
	queueWait  float64 // ms

	adversaryPairs, mistakes, stored int64
	fastest, slowest                 int64 // median and 95 % of latency

	frames int64
	busy   float64 // fraction of the time in which a radio sends or hears
}

func (s *scales) include(r *Run) {
	c := r.Collector
	if levels, ok := r.adversaryLevels(); ok {
		s.adversaryPairs = max(s.adversaryPairs, pairsMet(&levels).max())
	}
	s.mistakes = max(s.mistakes, r.mistakesOverTime().sum())
	if c.stores != nil {
		s.stored = max(s.stored, c.stores.total.running().max())
	}
	if c.channel != nil {
		peak, _ := c.channel.use()
		s.frames, s.busy = max(s.frames, c.channel.frames.max()), max(s.busy, slices.Max(peak))
	}
	due, _ := c.deliveriesOverTime()
	s.messages = max(s.messages, due.max())
	s.sessions = max(s.sessions, c.sessions.open.running().max())
	s.queueDepth = max(s.queueDepth, c.queues.deepest.Depth)
	s.queueWait = max(s.queueWait, slices.Max(c.queues.wait))
	s.again = max(s.again, c.sessions.again.max())
	s.pairs = max(s.pairs, pairsMet(&c.trust.levels).max())
	for _, d := range c.drops.by {
		s.drops = max(s.drops, d.max())
	}
	for i := range c.messages.latencies {
		if h := &c.messages.latencies[i]; h.Summary().Count > 0 {
			if s.fastest == 0 || h.Percentile(50) < s.fastest {
				s.fastest = h.Percentile(50)
			}
			s.slowest = max(s.slowest, h.Percentile(95))
		}
	}
}

// deliveriesOverTime adds up the expected and the actual deliveries of all flows.
func (c *Collector) deliveriesOverTime() (due, got series) {
	due, got = make(series, c.axis.n), make(series, c.axis.n)
	for _, f := range c.messages.order {
		due, got = due.plus(f.due), got.plus(f.got)
	}
	return due, got
}

// pairsMet is how many pairs stand at another level than unknown.
func pairsMet(l *[blocked + 1]series) series {
	return l[probing].plus(l[trusted]).plus(l[blocked]).running()
}

// tracks are all things of a run that have a time.
func (r *Run) tracks(s *scales) []track {
	var all []track
	for i := range r.Faults {
		all = append(all, r.faultTrack(&r.Faults[i]))
	}
	if !r.TraceOnly { // a rerun with another verdict doesn't show what the recorded run measured
		all = slices.Concat(all, r.routes.tracks("Routes", "converged"), r.honestRoutes.tracks("Routes between honest nodes", "converged"),
			r.reachable.tracks("Reachability", "complete"), r.honestReachable.tracks("Reachability between honest nodes", "complete"))
	}
	if s.messages > 0 {
		all = append(all, r.messageTrack(s))
	}
	if s.slowest > 0 {
		all = append(all, r.latencyTrack(s))
	}
	if r.channel != nil && s.busy > 0 {
		all = append(all, r.channelTracks(s)...)
	}
	if r.stores != nil && s.stored > 0 {
		all = append(all, r.stores.track(s.stored))
	}
	if s.pairs > 0 {
		all = append(all, r.trustTrack("Trust", "(node, peer) pairs", &r.trust.levels, s.pairs))
	}
	if levels, ok := r.adversaryLevels(); ok {
		all = append(all, r.trustTrack("Trust in adversaries", "(honest node, adversary) pairs", &levels, s.adversaryPairs))
	}
	if s.mistakes > 0 {
		total := r.mistakesOverTime().running()
		p := countPlot("bad", total, s.mistakes, human.Count(total.max())+" accepted")
		all = append(all, track{Name: "False claims accepted", Note: "running total", Plot: p})
	}
	if s.sessions > 0 {
		open := r.sessions.open.running()
		p := countPlot("soft", open, s.sessions, "at most "+human.Count(open.max())+" open")
		all = append(all, track{Name: "Open sessions", Note: "counted at each end", Plot: p})
	}
	if s.queueDepth > 0 && !r.queues.partial {
		all = append(all, r.queueTracks(s)...)
	}
	if n := r.sessions.again.sum(); n > 0 {
		p := r.ratePlot(r.sessions.again.area(s.again, dropHeight), s.again, human.Count(n)+" segments retransmitted")
		all = append(all, track{Name: "Retransmissions", Note: "segments/s", Class: "drop", Plot: p})
	}
	all = append(all, r.dropTracks(trace.Wire, "Drops on links", s)...)
	return append(all, r.dropTracks(trace.Node, "Drops at nodes", s)...)
}

const countHeight = 40

// countPlot returns a plot of counts on an axis up to top.
func countPlot(class string, counts series, top int64, label string) *plot {
	p := &plot{Columns: len(counts), Height: countHeight, Layers: []layer{{class, counts.area(top, countHeight)}}, Label: label}
	p.linearAxis(float64(top), 1)
	return p
}

// ratePlot returns a low plot of a shape. Its y axis shows only the top, a count per step, as a rate.
func (r *Run) ratePlot(shape string, top int64, label string) *plot {
	p := &plot{Columns: r.axis.n, Height: dropHeight, Layers: []layer{{"bad", shape}}, Label: label}
	p.gridLine(0, amount(r.axis.perSecond(float64(top))))
	return p
}

// faultTrack shows when a fault acts; of one that comes and goes, when something is down.
func (r *Run) faultTrack(f *Fault) track {
	t := track{Name: f.Name, Note: f.Kind, Class: "fault", Span: r.axis.stretch(f.At, f.Until), Label: scale.Moment(f.At) + " to " + scale.Moment(f.Until)}
	if f.Effect.Vacuous() && r.hasResult() {
		t.Note += ", no effect"
	}
	down := r.outages.links
	switch f.Kind {
	case "churn":
		down = r.outages.nodes
	case "flap", "swizzle":
	default:
		t.Bars = r.active(f)
		return t
	}
	for i := 0; i < len(down); i++ {
		from := i
		for i < len(down) && down[i] > 0 {
			i++
		}
		if start, end := max(f.At, time.Duration(from)*r.axis.step), min(f.Until, time.Duration(i)*r.axis.step); from < i && start < end {
			t.Bars = append(t.Bars, r.axis.stretch(start, end))
		}
	}
	return t
}

// active returns when a fault acts. One that recurs acts several times.
func (r *Run) active(f *Fault) []stretch {
	if f.Every == 0 {
		return []stretch{r.axis.stretch(f.At, f.Until)}
	}
	var all []stretch
	for at := f.At; at < f.Until; at += f.Every {
		all = append(all, r.axis.stretch(at, min(at+f.Lasts, f.Until)))
	}
	return all
}

func (r *Run) messageTrack(s *scales) track {
	const height = 76
	due, got := r.deliveriesOverTime()
	p := &plot{Columns: r.axis.n, Height: height, Label: outOf(got.sum(), due.sum()) + " messages delivered"}
	p.Layers = []layer{{"bad", due.area(s.messages, height)}, {"good", got.area(s.messages, height)}}
	key := []swatch{{"good", "delivered"}, {"bad", "not delivered"}}
	p.rateAxis(s.messages, r.axis)
	return track{Name: "Messages", Note: "expected deliveries/s, by send time", Plot: p, Key: key}
}

const bandHeight = 76

// latencyScale is where latencies stand in their track, in pixels from above, with the
// ticks that it has.
func (s *scales) latencyScale() (y func(float64) float64, ticks []float64, logarithmic bool) {
	if s.slowest > 12*s.fastest {
		above, _ := slices.BinarySearch(decades, time.Duration(max(s.fastest, 1))+1)
		low, high := float64(decades[above-1]), float64(scale.RoundTime(time.Duration(s.slowest)))
		for _, d := range decades[above-1:] {
			if float64(d) <= high {
				ticks = append(ticks, float64(d))
			}
		}
		return func(v float64) float64 { return bandHeight - bandHeight*math.Log(max(v, low)/low)/math.Log(high/low) }, ticks, true
	}
	high := float64(s.slowest) * 1.2
	step := float64(scale.RoundTime(time.Duration(high / 2.5)))
	for v := 0.0; v < high; v += step {
		ticks = append(ticks, v)
	}
	return func(v float64) float64 { return bandHeight - bandHeight*v/high }, ticks, false
}

// latencyTrack is a band from the median to 95 % of what was sent in each step.
func (r *Run) latencyTrack(s *scales) track {
	y, ticks, logarithmic := s.latencyScale()
	p := &plot{Columns: r.axis.n, Height: bandHeight, Label: "latency over time"}
	var band, line path
	drawing := false
	for i := range r.messages.latencies {
		h := &r.messages.latencies[i]
		if h.Summary().Count == 0 {
			drawing = false
			continue
		}
		middle, top := y(float64(h.Percentile(50))), y(float64(h.Percentile(95)))
		band.to("M", float64(i), top)
		band.to("h", 1)
		band.to("V", middle)
		band.to("h", -1)
		band.WriteByte('z')
		if drawing {
			line.to("L", float64(i)+0.5, middle)
			continue
		}
		drawing = true
		line.to("M", float64(i)+0.5, middle)
		line.to("h", 0.1) // a single step can be seen too
	}
	p.Layers = []layer{{"soft", band.String()}, {"line", line.String()}}
	for _, v := range ticks {
		p.gridLine(y(v), lasting(int64(v)))
	}
	t := track{Name: "Latency", Note: "p50 (line) to p95, by send time", Plot: p}
	if logarithmic {
		t.Note += ", logarithmic scale"
	}
	return t
}

// trustTrack stacks the pairs at each level, given their changes, on an axis up to top.
func (r *Run) trustTrack(name, unit string, l *[blocked + 1]series, top int64) track {
	const height = 56
	good, met, bad := l[trusted].running(), l[probing].running(), l[blocked].running()
	p := &plot{Columns: r.axis.n, Height: height, Layers: []layer{
		{"blocked", good.plus(met).plus(bad).area(top, height)}, {"soft", good.plus(met).area(top, height)}, {"good", good.area(top, height)},
	}}
	end := r.axis.n - 1
	p.linearAxis(float64(top), 1)
	p.Label = human.Count(int64(good[end])) + " trusted, " + human.Count(int64(met[end])) + " probing, " + human.Count(int64(bad[end])) + " blocked at the end"
	return track{Name: name, Note: unit, Plot: p, Key: []swatch{{"good", "trusted"}, {"soft", "probing"}, {"blocked", "blocked"}}}
}

const dropHeight = 22

// dropTracks are the drops by reason, on a root scale: a burst would hide the rest.
func (r *Run) dropTracks(layerOf trace.Layer, heading string, s *scales) []track {
	kinds := slices.DeleteFunc(slices.Collect(maps.Keys(r.drops.by)), func(k dropKind) bool { return k.layer != layerOf })
	slices.SortFunc(kinds, func(a, b dropKind) int {
		return cmp.Or(cmp.Compare(r.drops.by[b].sum(), r.drops.by[a].sum()), cmp.Compare(a.reason, b.reason))
	})
	if len(kinds) == 0 {
		return nil
	}
	all := []track{{Heading: heading}}
	for _, k := range kinds {
		over := r.drops.by[k]
		most := slices.Index(over, slices.Max(over))
		label := k.reason.Brief() + ": " + human.Plural(over.sum(), "packet", "packets") + ", peak at " + scale.Moment(time.Duration(most)*r.axis.step)
		p := r.ratePlot(area(over.rooted(), math.Sqrt(float64(s.drops)), dropHeight), s.drops, label)
		all = append(all, track{Name: k.reason.Brief(), Note: human.Count(over.sum()) + nbsp + "total", Class: "drop", Plot: p})
	}
	return all
}

// tick is a time on the axis, at a share of it in percent.
type tick struct {
	X    float64
	Text string
}

func (a axis) ticks() []tick {
	every := scale.RoundTime(a.end / 6)
	if every >= 30*time.Second { // labels with two units are wider
		every = scale.RoundTime(a.end / 5)
	}
	var all []tick
	for t := time.Duration(0); t <= a.end; t += every {
		all = append(all, tick{a.share(t), scale.Moment(t)})
	}
	return all
}
