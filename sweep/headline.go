package sweep

import (
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"meshsim/internal/text/suggest"
	"meshsim/trace/metricdef"
	"meshsim/verdict/expect"
	"meshsim/verdict/exprsyntax"
)

// highlight adds a metric to the headline of the results, ahead of those that the scenario
// asks about.
func (p *Plan) highlight(metric string) error {
	if err := p.require(metric); err != nil {
		return err
	}
	p.highlighted = append(p.highlighted, metric)
	return nil
}

func (p *Plan) checkMetric(name string) error {
	if p.column(name) >= 0 {
		return nil
	}
	return errors.New("unknown metric" + suggest.Hint(suggest.Word(name, p.metrics.Names)) + "; use the same names as in expectations")
}

var defaultHeadline = []string{"traffic.delivery_ratio", "traffic.latency_ns.p95"}

// Headline returns the metrics that were asked about: by highlight, by stop_when and in
// expectations. If there are none, it returns how much arrived, and when. The times of expectations follow.
func (r *Results) Headline() []string {
	asked := slices.Clone(r.Plan.highlighted)
	if r.Plan.Stop != nil {
		asked = append(asked, r.Plan.Stop.Metric)
	}
	asked = append(asked, r.Metrics()[len(r.Metrics())-len(r.Plan.formulas):]...) // a merge need not name them again
	var all []string
	for _, name := range append(asked, r.Plan.namesInExpectations()...) {
		if r.Plan.column(name) >= 0 && !slices.Contains(all, name) {
			all = append(all, name)
		}
	}
	if len(all) == 0 {
		all = slices.Clone(defaultHeadline)
	}
	for _, name := range r.Metrics() {
		if metricdef.IsTook(name) && !slices.Contains(all, name) {
			all = append(all, name)
		}
	}
	return all
}

// HasChecks reports whether the verdicts say more than that the built-in invariants held.
func (r *Results) HasChecks() bool {
	_, failed := r.Count()
	hasChecks := func(s source) bool {
		return strings.Contains(s.TOML, "\n[[expect]]") || strings.Contains(s.TOML, "\n[history]")
	}
	return failed > 0 || slices.ContainsFunc(r.Plan.sources(), hasChecks) ||
		slices.ContainsFunc(r.Plan.Keys, func(key string) bool { return strings.HasPrefix(key, "expect") })
}

var flowPrefix = regexp.MustCompile(`^traffic\.flows\.[^.]+\.`)

// namesInExpectations returns the names that the expectations read, as the plan's columns spell them.
func (p *Plan) namesInExpectations() (names []string) {
	for _, use := range p.usesInExpectations() {
		if len(p.Flows) == 0 && p.definitionOf(use.Name) == "" { // the only flow has no columns of its own
			use.Name = flowPrefix.ReplaceAllString(use.Name, "traffic.")
		}
		names = append(names, use.Name)
	}
	return names
}

// usesInExpectations returns the names in the [[expect]] tables of the plan's scenarios.
// It does not load the scenarios, whose files may be absent where shards are merged.
func (p *Plan) usesInExpectations() (uses []exprsyntax.Use) {
	var tables []string
	for _, s := range p.sources() {
		tables = append(tables, expectationsIn(s.TOML)...)
	}
	for _, table := range tables {
		keys := stringsIn(table)
		for _, key := range []string{expect.Always, expect.Eventually, expect.Stays, expect.Within, expect.Settles, expect.AtEnd, "while"} {
			uses = append(uses, exprsyntax.UsesIn(keys[key])...)
		}
	}
	return uses
}

// stringsIn returns the strings of a canonical table by their keys.
func stringsIn(table string) map[string]string {
	keys := map[string]string{}
	for line := range strings.Lines(table) {
		key, value, _ := strings.Cut(strings.TrimSpace(line), " = ")
		keys[key], _ = strconv.Unquote(value) // canonical strings are valid in Go too
	}
	return keys
}

// IsDetail reports whether a metric is left to the tables: those of single flows are many,
// and are shown only if they are in the headline.
func IsDetail(metric string, headline []string) bool {
	return strings.HasPrefix(metric, "traffic.flows.") && !slices.Contains(headline, metric)
}

// otherMetrics returns the metrics outside the headline, with or without details. It omits those that tell
// people nothing: traffic.honest.* repeats traffic.* if all traffic is between honest nodes, and
// trust.levels.unknown only counts the pairs of nodes if no run uses trust.
func (r *Results) otherMetrics(headline []string, details bool) []metric {
	allHonest := true
	for _, name := range []string{"sent", "expected"} {
		allHonest = allHonest && r.agree(r.Plan.metric("traffic."+name), r.Plan.metric("traffic.honest."+name))
	}
	usesTrust := r.hasAny("trust.transitions", "trust.levels.trusted", "handshakes.started")
	return slices.DeleteFunc(r.Plan.allMetrics(), func(m metric) bool {
		repeatsTraffic := allHonest && strings.HasPrefix(m.name, "traffic.honest.")
		onlyCountsPairs := !usesTrust && m.name == "trust.levels.unknown"
		isListedElsewhere := slices.Contains(headline, m.name) || !details && IsDetail(m.name, headline)
		return repeatsTraffic || onlyCountsPairs || isListedElsewhere
	})
}

// secondary returns the metrics outside the headline that differ between runs, with or without
// details. Of metrics that agree in every run it returns the first; aliases has the others.
func (r *Results) secondary(details bool) (names []string, aliases map[string][]string) {
	headline := r.Headline()
	distinct := r.Plan.metricsNamed(headline)
	aliases = map[string][]string{}
	for _, m := range r.otherMetrics(headline, details) {
		if !r.varies(m) {
			continue
		}
		if i := slices.IndexFunc(distinct, func(other metric) bool { return r.agree(m, other) }); i >= 0 {
			aliases[distinct[i].name] = append(aliases[distinct[i].name], m.name)
		} else {
			distinct, names = append(distinct, m), append(names, m.name)
		}
	}
	return names, aliases
}

// varies reports whether two runs differ in a metric, or in whether they have it.
func (r *Results) varies(m metric) bool {
	var first *Run
	return r.anyRun(func(run *Run) bool {
		if first == nil {
			first = run
		}
		return run.Values[m.column] != first.Values[m.column]
	})
}

// isFlat reports whether there are several points, and a metric has the same values at all of them.
func (r *Results) isFlat(name string) bool {
	column := r.Plan.metric(name).column
	equal := func(a, b *Run) bool { return a.Values[column] == b.Values[column] }
	differs := func(p PointRuns) bool { return !slices.EqualFunc(p.Runs, r.Points[0].Runs, equal) }
	return len(r.Points) > 1 && !slices.ContainsFunc(r.Points, differs)
}

// agree reports whether two metrics are equal in every run.
func (r *Results) agree(a, b metric) bool {
	return !r.anyRun(func(run *Run) bool { return run.Values[a.column] != run.Values[b.column] })
}

func (r *Results) anyRun(is func(*Run) bool) bool {
	return slices.ContainsFunc(r.Points, func(p PointRuns) bool { return slices.ContainsFunc(p.Runs, is) })
}
