package validate

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/internal/diagnostic"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// Lint warns about a scenario without errors that probably does not do what its author
// meant: pairs without a path or beyond the hop limit, unknown peers,
// messages that are too large, times outside of the run.
//
// An expectation that names the consequence, such as drops.no_route, shows that it is
// intended, and suppresses the warning. See isIntended.
func Lint(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	for i := range s.Faults {
		lintFault(s, r, i)
		lintVisibleCut(s, r, i)
	}
	for i := range s.Expects {
		lintWithin(s, r, i)
		lintDrainedWindow(s, r, i)
	}
	b := &assemble.Builder{Scenario: s, Mesh: m}
	for i := range s.Traffic {
		lintTimes(b, r, i)
	}
	lintMemory(b, r)
	lintMisnamedHosts(s, r, m)
	lintActors(b, r)
	lintTrust(b, r)
	lintStale(b, r)
	lintBroadcasts(s, r)
	lintSpeeds(s, r)
	lintIsolated(b, r)
	lintManaged(b, r)
	if survey := NewSurvey(b); survey != nil {
		survey.Run()
		survey.warnPairs(r)
		lintSizes(b, r, survey.demands)
		lintLearning(b, r)
		survey.lintRadio(r)
		survey.warnSlowSegments(r)
		lintChunks(b, r, survey.demands)
	}
}

// lintOnce is lint with a cache: it repeats the work only if the scenario or its kind of code has changed.
func lintOnce(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	memory := s.Origin().Linted
	if memory == nil {
		Lint(s, r, m)
		return
	}
	memory.Lock()
	defer memory.Unlock()
	if text := string(s.TOML()) + fmt.Sprint(assemble.Describe(s)); text != memory.Text {
		fresh := &schema.Report{Src: r.Src}
		Lint(s, fresh, m)
		memory.Text, memory.Problems = text, fresh.Problems
	}
	for _, p := range memory.Problems {
		r.Put(p)
	}
}

// isIntended reports whether an expectation names a metric for more than requiring that
// it is 0.
func isIntended(s *schema.Scenario, metric string) bool {
	return slices.ContainsFunc(s.Expects, func(x schema.Expect) bool {
		for _, f := range expectForms(&x) {
			for _, use := range usesIn(f) {
				name := strings.TrimPrefix(strings.TrimPrefix(use.Name, "last()."), "node().")
				isForbidden := name == metric && use.Operator == "==" && use.Number == 0
				if strings.HasPrefix(name, metric) && !isForbidden {
					return true
				}
			}
		}
		return false
	})
}

// suppressors are the prefixes of all metrics that Lint passes to isIntended.
var suppressors = []string{"drops.", "store.held", "trust.levels", "trust.trusted_ratio", "claims.pending", "sessions.reconnects"}

// Unsuppressed returns the warnings about reduced, which is s with some expectations blank. It saves the work, and
// returns nil, if none of those could have suppressed a warning.
func Unsuppressed(s, reduced *schema.Scenario, m *topology.Mesh) []diagnostic.Diagnostic {
	var removed schema.Scenario
	for i, x := range s.Expects {
		if x != reduced.Expects[i] {
			removed.Expects = append(removed.Expects, x)
		}
	}
	if !slices.ContainsFunc(suppressors, func(metric string) bool { return isIntended(&removed, metric) }) {
		return nil
	}
	r := s.NewReport()
	Lint(reduced, r, m)
	warnings, _ := r.Result()
	return warnings
}

func intendedHint(metric string) string {
	return "(if intended, add an expectation on " + metric + ")"
}

// lintFault warns about a fault that should end, but not before the end of the run.
func lintFault(s *schema.Scenario, r *schema.Report, i int) {
	switch f := effective.Timed(s, s.Faults[i]); {
	case f.Until <= s.Duration, f.At > s.Duration:
	case f.Until != s.Faults[i].Until:
		r.Lint("late_takeover", "duration", s.Duration, "ends the run before a parallel link takes over at %s; "+
			"shorten routing.dead_interval, or run longer", schema.FormatDuration(f.Until))
	default:
		r.Lint("never_ends", schema.ElementPath("fault", i)+".until", f.Until, "is after the end of the run (%s), so the fault never ends", schema.FormatDuration(s.Duration))
	}
}

// lintWithin warns about an expectation whose time limit after a fault exceeds the run.
func lintWithin(s *schema.Scenario, r *schema.Report, i int) {
	x := &s.Expects[i]
	k := slices.IndexFunc(s.Faults, func(f schema.Fault) bool { return f.Name == x.After })
	if x.Within+x.Settles == "" || k < 0 {
		return
	}
	verb, from := "end", s.Faults[k].Until
	if from == 0 {
		verb, from = "begin", s.Faults[k].At
	}
	path, duration := schema.ElementPath("expect", i), schema.FormatDuration(s.Duration)
	switch {
	case from > s.Duration:
		r.Lint("never_checked", path+".after", x.After, "does not %s within the run (%s), so the expectation is never checked", verb, duration)
	case clock.Time(from).Add(x.Limit) > clock.Time(s.Duration):
		r.Lint("past_end", path+".limit", x.Limit, "extends past the end of the run (%s), because the fault %ss at %s",
			duration, verb, schema.FormatDuration(from))
	}
}

// lintTimes warns about traffic that sends nothing during the run, or nothing that is
// counted.
func lintTimes(b *assemble.Builder, r *schema.Report, i int) {
	t, path := &b.Scenario.Traffic[i], schema.ElementPath("traffic", i)
	end := b.Scenario.Duration
	if t.File != "" || t.Start > end {
		return // flows are checked when they are read; the run reports a late start
	}
	source, err := b.Traffic(i)
	messages, ok := source.(*world.Messages)
	if err != nil || !ok {
		return
	}
	first := messages.First()
	stop := end
	if t.Stop != 0 {
		stop = min(stop, t.Stop-1)
	}
	from, to := b.Scenario.Measure.Warmup, end-b.Scenario.Measure.Drain
	switch {
	case first > clock.Time(stop) && first != clock.Never:
		r.Lint("sends_nothing", path, nil, "sends nothing in this run: the first message would be sent at %s", schema.FormatDuration(schema.Duration(first)))
	case from >= to: // reported already
	case first > clock.Time(to):
		r.Lint("late_traffic", "measure", nil, "excludes all of traffic %s: its first message is sent at %s, but the window ends at %s", schema.Quote(t.Name), schema.FormatDuration(schema.Duration(first)), schema.FormatDuration(to))
	case assemble.LastMessage(t, stop) < from:
		r.Lint("early_traffic", "measure", nil, "excludes all of traffic %s: its last message is sent at %s, but the window begins at %s", schema.Quote(t.Name), schema.FormatDuration(assemble.LastMessage(t, stop)), schema.FormatDuration(from))
	}
}

// lintIsolated warns about nodes without links.
func lintIsolated(b *assemble.Builder, r *schema.Report) {
	const shown = 3
	linked := make([]bool, len(b.Mesh.Nodes))
	for _, l := range b.Mesh.Links {
		linked[l.From], linked[l.To] = true, true
	}
	var alone []string
	for i, is := range linked {
		if !is {
			alone = append(alone, b.Mesh.Nodes[i].ID)
		}
	}
	if len(alone) == 0 || len(linked) < 2 || isIntended(b.Scenario, noPathMetric(b.Scenario)) {
		return
	}
	names := strings.Join(alone[:min(len(alone), shown)], " ")
	if len(alone) > shown {
		names += " …"
	}
	r.Lint("unlinked_nodes", "topology", nil, "%d of %d nodes have no links: %s %s", len(alone), len(linked), names, intendedHint(noPathMetric(b.Scenario)))
}

// demands returns what the traffic sends, or all pairs of nodes if there is no traffic.
func demands(b *assemble.Builder) (all []assemble.Demand) {
	for i := range b.Scenario.Traffic {
		if b.Scenario.Traffic[i].File != "" {
			all = append(all, flowDemands(b, i)...)
		} else {
			all = append(all, b.Demand(i))
		}
	}
	if len(b.Scenario.Traffic) == 0 {
		all = append(all, assemble.Demand{Entry: -1, From: b.All(), To: b.All()})
	}
	return all
}

func flowDemands(b *assemble.Builder, i int) (all []assemble.Demand) {
	flows, _ := topology.Flows(b.Scenario, b.Mesh, i) // validated
	for _, f := range flows {
		d := assemble.Demand{Entry: i, From: []sim.NodeID{f.Source}, Size: float64(f.Size), At: schema.Duration(f.Start)}
		if f.Destination != sim.Everyone {
			d.To = []sim.NodeID{f.Destination}
		}
		d.Ends = b.Scenario.Duration
		if last := float64(f.Start) + float64(float64(f.Interval)*float64(f.Count-1)); f.Count > 0 && last < float64(d.Ends) {
			d.Ends = schema.Duration(last)
		}
		all = append(all, d)
	}
	return all
}
