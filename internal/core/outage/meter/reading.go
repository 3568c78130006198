package meter

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/core/outage"
	"meshsim/internal/output/human"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// The reasons for doubt, in the order in which a result names them.
const (
	tooManyPairs = iota
	tooSparse
	stillDown
	tooFewMessages
	unevenMessages
	interrupted
	lostAtRandom
	faultNotTimed
	neverConnected
	reasons
)

// reader combines streams into a Reading.
type reader struct {
	*Meter
	now     clock.Time
	reading outage.Reading
	bounds  [reasons]outage.Bound // the highest of each reason

	longest *silence
	of      *stream // that had it
}

// Read returns the outages of a traffic entry, or of all if flow is "". No event may follow.
func (m *Meter) Read(flow string, now clock.Time) outage.Reading {
	m.advance(now)
	r := &reader{Meter: m, now: now}
	anyHadPath := false
	covered := slices.DeleteFunc(slices.Clone(m.entries), func(e *entry) bool { return flow != "" && e.Name != flow })
	hasUnicast := slices.ContainsFunc(covered, func(e *entry) bool { return !e.Broadcasts })
	for _, e := range covered {
		anyHadPath = r.addEntry(e) || anyHadPath
		if !e.Broadcasts || !hasUnicast { // a flood survives a cut without noticing it, which says nothing about routes
			r.reading.SilentFor = max(r.reading.SilentFor, e.silentFor)
		}
	}
	if !anyHadPath {
		anySent := slices.ContainsFunc(covered, func(e *entry) bool { return len(e.streams) > 0 })
		r.doubt(neverConnected, outage.Bound{Max: outage.Unbounded, OfFaults: anySent,
			Why: "no message of a [[traffic]] entry had a path between running honest nodes after the warm-up"})
	}
	if r.longest != nil {
		r.reading.Longest = r.describe(r.of, r.longest)
	}
	r.reading.Bounds = slices.DeleteFunc(r.bounds[:], func(b outage.Bound) bool { return b.Max == 0 })
	return r.reading
}

func (r *reader) doubt(reason int, b outage.Bound) {
	if known := r.bounds[reason]; b.Max > known.Max || b.Max == known.Max && known.OfFaults && !b.OfFaults {
		r.bounds[reason] = b
	}
}

// addEntry reports whether any message of the entry had a path.
func (r *reader) addEntry(e *entry) (hadPath bool) {
	for _, s := range e.streams {
		s.finish()
		hadPath = hadPath || s.hadPath
		areHonest := !r.paths.nodes[s.from].dishonest && !r.paths.nodes[s.to].dishonest
		if areHonest && !s.hadPath {
			r.reading.Pathless++
		}
	}
	if e.truncated {
		r.doubt(tooManyPairs, outage.Bound{Max: outage.Unbounded,
			Why: fmt.Sprintf("the traffic has over %s pairs of nodes; check a smaller flow", human.Count(maxStreams))})
	}
	windows := slices.DeleteFunc(slices.Clone(e.Windows), func(w Window) bool { return w.Stop <= e.measuredFrom })
	if len(windows) == 0 || !hadPath && len(e.streams) > 0 { // an entry without any stream may merely be sparse
		return false
	}
	step := r.addResolution(e, windows)
	r.doubtFaults(e, windows)
	r.reading.Step = max(r.reading.Step, step)
	for _, s := range e.streams {
		if s.gap != nil {
			r.addStream(s, step)
		}
	}
	return hadPath
}

// addResolution adds the shortest outage that an entry can show. It returns the time between two messages that
// random loss spares.
func (r *reader) addResolution(e *entry, windows []Window) (step time.Duration) {
	var interval time.Duration
	isBrief := false
	for _, w := range windows {
		interval, isBrief = max(interval, w.Interval), isBrief || !w.lastsFrom(max(w.Start, e.measuredFrom))
	}
	step = outage.Round(time.Duration(min(float64(interval)/(1-e.randomLoss.observed()), float64(outage.Unbounded/8))))
	b := outage.Bound{Max: MinMessages * step, Probe: &e.Probe}
	b.Why = fmt.Sprintf("the traffic %q is too sparse to show an outage shorter than %v", e.Name, b.Max)
	if isBrief {
		b.Max, b.Why = outage.Unbounded, fmt.Sprintf("the traffic %q has too few messages per pair of nodes to show an outage", e.Name)
	}
	r.doubt(tooSparse, b)
	return step
}

func (r *reader) addStream(s *stream, step time.Duration) {
	g, pair := s.gap, fmt.Sprintf("from %s to %s", r.Names[s.from], r.Names[s.to])
	open, enough := &g.unfinished, s.neededForOutage()
	isUnlikely := open.sinceInterrupted+1 >= s.neededForOpenOutage() // the last message has not arrived either
	if isUnlikely && open.elapsed > 2*s.latest.latency && r.paths.between(s.from, s.to) >= weakPath {
		r.doubt(stillDown, outage.Bound{Max: outage.Unbounded, OfFaults: open.last.path != steadyPath,
			Why: fmt.Sprintf("the traffic %s was still down at its last message; let it and the run last longer", pair)})
	}
	for i := range g.candidates {
		if x := &g.candidates[i]; x.messages >= enough && x.length() > 0 && (r.longest == nil || x.length() > r.longest.length()) {
			r.longest, r.of = x, s
		}
	}
	missing := func(x *silence) string {
		return fmt.Sprintf("%d messages %s were missing between %v and %v", x.messages, pair,
			outage.Round(time.Duration(x.first.sent)), outage.Round(time.Duration(x.last.sent)))
	}
	if x := &g.longestTimed; x.messages > 0 {
		r.doubt(tooFewMessages, outage.Bound{Max: x.elapsed + step, Probe: &s.entry.Probe,
			Why: missing(x) + ", too few to tell whether the outage exceeded the limit"})
	}
	if s.entry.Poisson { // a pause may be far longer than a step
		r.doubt(unevenMessages, outage.Bound{Max: g.longestWait, Probe: &s.entry.Probe, OfFaults: true, Why: fmt.Sprintf(
			"nothing arrived %s for %v, and messages at random times don't show how much of that was an outage", pair, outage.Round(g.longestWait))})
	}
	if x := &g.longestUnbroken; x.elapsed > g.longestTimed.elapsed {
		r.doubt(interrupted, outage.Bound{Max: x.elapsed + step, OfFaults: true, Why: missing(x) + ", but " + r.whyUntimed(x)})
	}
	if x := &g.longestBlind; x.elapsed > g.longestUnbroken.elapsed && s.exceedsRandomLoss(x) {
		r.doubt(lostAtRandom, outage.Bound{Max: x.elapsed + step, OfFaults: true,
			Why: missing(x) + ", and random losses hid whether the route worked"})
	}
}

// whyUntimed says why a silence is no outage, or a shorter one.
func (r *reader) whyUntimed(x *silence) string {
	switch {
	case x.first.sent < r.World.Metrics.From:
		return "the figure omits the warm-up"
	case x.first.period != x.last.period:
		return "the clock restarted when faults or links changed in that time; test one fault at a time, between fixed nodes"
	}
	return "their only paths were lossy, one-way, changing or through an adversary, or a fault impaired the mesh"
}

// doubtFaults finds a fault whose effect on an entry can't show, because the entry wasn't sending then.
func (r *reader) doubtFaults(e *entry, windows []Window) {
	isTimed := map[string]bool{} // by name, since a fault may recur
	var untimed []*world.Fault
	for i := range r.Faults {
		f := &r.Faults[i]
		missesIt := func(w Window) bool { return w.Start > f.At || !w.lastsFrom(f.At) }
		isOutsideWindow := f.At == 0 || f.At < e.measuredFrom || f.At >= r.now
		if isOutsideWindow || isTimed[f.Name] {
			continue
		}
		if slices.ContainsFunc(windows, missesIt) {
			untimed = append(untimed, f)
		} else {
			isTimed[f.Name] = true
		}
	}
	if i := slices.IndexFunc(untimed, func(f *world.Fault) bool { return !isTimed[f.Name] }); i >= 0 {
		r.doubt(faultNotTimed, outage.Bound{Max: outage.Unbounded, OfFaults: true, Why: fmt.Sprintf(
			"the fault %q at %v was not timed, because the traffic %q starts after it or ends too soon; extend that traffic, or check another flow",
			untimed[i].Name, outage.Round(time.Duration(untimed[i].At)), e.Name)})
	}
}

func (r *reader) describe(s *stream, x *silence) *outage.Outage {
	o := &outage.Outage{
		Length: x.length(), Flow: s.entry.Name, From: r.Names[s.from], To: r.Names[s.to],
		Since: x.first.sent, Until: x.last.sent, Messages: x.messages, Example: x.last.id,
	}
	then := r.pathsAt(o.Since)
	for _, n := range then.shortest(s.from, s.to) {
		o.Path = append(o.Path, r.Names[n])
	}
	culprit := x.obstacle
	for _, a := range slices.Backward(then.active) {
		if a.harm == holds { // it drops nothing
			culprit = cmp.Or(culprit, a.span)
		}
	}
	after := r.latestChange(o.Since)
	if culprit != nil && culprit.At <= o.Since { // an unrelated change may have restarted the clock
		after = &change{at: culprit.At, begins: true, span: culprit}
		o.Unnoticed = effectOf(culprit.Effect, then.graph).harm >= silent && r.Ideal
	}
	o.After, o.Next = r.describeChange(after), r.describeChange(r.nextChange(o.Until))
	if attacker := x.last.attacker; attacker != sim.NoNode {
		o.After = outage.Change{At: o.Since, Text: "the adversary " + r.Names[attacker] + " began to drop that traffic"}
	}
	return o
}

func (r *reader) describeChange(c *change) outage.Change {
	if c == nil {
		return outage.Change{}
	}
	verb := func(begins, ends string) string {
		if c.begins {
			return begins
		}
		return ends
	}
	switch {
	case c.span != nil:
		fault := effectOf(c.span.Effect, r.paths.graph).describe(c.span.fault.Kind, r.Names)
		return outage.Change{At: c.at, Fault: c.span.fault.Name, Text: fault + verb(" began", " ended")}
	case c.node != sim.NoNode:
		return outage.Change{At: c.at, Text: r.Names[c.node] + verb(" started", " stopped")}
	}
	text := fmt.Sprintf("the contact from %s to %s %s", r.Names[c.link.From], r.Names[c.link.To], verb("began", "ended"))
	return outage.Change{At: c.at, Text: text}
}
