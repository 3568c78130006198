package sweep

import (
	"math"
	"slices"
	"strings"

	"meshsim/scenarios"
	"meshsim/verdict/outage"
)

// metric reads one metric from runs, and knows which statistics suit it.
type metric struct {
	name    string
	column  int // in Run.Values; −1 for passRate
	boolean bool
	formula bool
	isNamed bool // --metric asks a diff for it

	countsCuts bool // see expect.Reading.WithCuts
	omitsCuts  bool // see expect.Reading.WithoutCuts
}

// passRate treats the verdict as a boolean metric.
var passRate = metric{name: "passed", column: -1, boolean: true}

// metricIndex finds metrics by name. Each flow has dozens, so a plan may have over 100,000.
type metricIndex struct {
	columns     map[string]int    // in Run.Values
	definitions map[string]string // elements of Plan.recorded
}

// reindex must follow every change of the names of the plan's metrics.
func (p *Plan) reindex() {
	p.index = metricIndex{columns: indexOf(p.metrics.Names), definitions: make(map[string]string, len(p.recorded))}
	for _, recorded := range slices.Backward(p.recorded) {
		p.index.definitions[nameOf(recorded)] = recorded
	}
}

// indexOf maps each name to its first index.
func indexOf(names []string) map[string]int {
	index := make(map[string]int, len(names))
	for i, name := range slices.Backward(names) {
		index[name] = i
	}
	return index
}

// column returns the index of a metric in Run.Values, or −1.
func (p *Plan) column(name string) int {
	if column, found := p.index.columns[name]; found {
		return column
	}
	return -1
}

// definitionOf returns a metric as the plan records it, with its formula if it has one, or "".
func (p *Plan) definitionOf(name string) string { return p.index.definitions[name] }

// metric returns the metric with a name, which must exist.
func (p *Plan) metric(name string) metric {
	m := metric{name: name, column: p.column(name)}
	_, m.boolean = p.metrics.Zero(name).(bool)
	m.formula = m.column >= len(p.metrics.Names)-len(p.formulas) && !isReadable(name)
	return m
}

func (p *Plan) metricsNamed(names []string) []metric {
	all := make([]metric, len(names))
	for i, name := range names {
		all[i] = p.metric(name)
	}
	return all
}

func (p *Plan) allMetrics() []metric { return p.metricsNamed(p.metrics.Names) }

// splitName splits the name of a metric at its last dot.
func splitName(name string) (group, last string) {
	i := strings.LastIndexByte(name, '.')
	return name[:max(i, 0)], name[i+1:]
}

// value returns the metric as a number, and whether the run has it. True is 1.
func (m metric) value(r *Run) (v float64, known bool) {
	switch v, isCut := r.cuts[m.name]; {
	case isCut && m.countsCuts:
		return v.With, true
	case isCut && m.omitsCuts:
		return v.Without, true
	}
	var value any = r.Verdict == scenarios.Passed
	if m.column >= 0 {
		value = r.Values[m.column]
	}
	switch v := value.(type) {
	case int64:
		return float64(v), true
	case float64:
		return v, true
	case bool:
		if v {
			return 1, true
		}
		return 0, true
	}
	return 0, false
}

func (m metric) isZero(r *Run) bool {
	value, known := m.value(r)
	return known && value == 0
}

// isCensored reports whether the value in a run depends on work that had not finished.
func (m metric) isCensored(r *Run) bool {
	if group, isSum := strings.CutSuffix(m.name, ".sum"); isSum { // it omits the same cases as the mean
		return r.isBounded(group + ".mean")
	}
	return r.isBounded(m.name)
}

// boundsBelow reports whether a censored value is a lower bound, as a percentile or a count
// of losses is. A mean or sum covers only the finished cases.
func (m metric) boundsBelow() bool {
	_, statistic := splitName(m.name)
	return !m.formula && statistic != "mean" && statistic != "sum"
}

// isLowerBound reports whether a value, or a statistic of several, may be less than the truth but not more.
// An outage always is, since it runs only from the first missing message to the last.
func (m metric) isLowerBound(censored bool) bool {
	return outage.IsName(m.name) || censored && m.boundsBelow()
}

// limit returns the greatest possible value. No built-in metric is negative.
func (m metric) limit() float64 {
	if m.boolean || isShare(m.name) && !m.formula {
		return 1
	}
	return math.Inf(1)
}

// summarize describes the metric over some runs.
func (m metric) summarize(runs []*Run, confidence float64) Summary {
	values := make([]float64, 0, len(runs))
	var meaningful moments
	censored := 0
	for _, run := range runs {
		v, known := m.value(run)
		if !known {
			continue
		}
		values = append(values, v)
		if m.isCensored(run) {
			censored++
		}
		if run.Verdict != scenarios.Vacuous {
			meaningful.add(v)
		}
	}
	s := summarize(values, confidence)
	s.setCoverage(len(runs), censored, &meaningful)
	if m.boolean && s.N > 0 {
		s.setInterval(wilson(occurrences(values, 1), s.N, confidence))
	}
	if !m.formula {
		s.clip(0, m.limit())
	}
	return s
}
