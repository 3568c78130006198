package expect

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"meshsim/trace"
	"meshsim/trace/observe"
)

// metrics is the set's copy of the summary, with the names of its values. The names are
// the JSON tags, so a new metric in the result is available in expressions, too.
type metrics struct {
	sum      trace.Summary
	classes  []*classCopy
	optional []optionalGroup
	settled  int64    // 1 if trust has converged after at least one change, else 0
	inField  int64    // 1 if the summary has the metrics of a field, else 0
	latency  bool     // an expression reads a latency before the end
	watched  []string // top-level groups that expressions read before the end
	allTimes bool     // they read a latency other than that of the traffic
	ended    bool
	fresh    bool // sum is up to date
	byPath   map[string]*metric
	inGroup  map[string][]string // keys in each group by its path; "" is the top level
}

// metric is a number of the summary.
type metric struct {
	path        string // in the summary of all traffic, or of everything
	unit        unit
	latency     bool
	hindsight   bool          // known only at the end, for all earlier instants
	atEnd       bool          // available only at the end
	denominator *int64        // denominator; the metric is undefined while it is 0; nil: none
	plus        *int64        // second part of the denominator; nil: none
	minus       *int64        // undecided messages, which the denominator leaves out; nil: none
	none        string        // why the denominator is 0
	sessions    *int64        // sessions opened, if the metric is undefined without one; else nil
	limit       time.Duration // of in_time
	ofDue       bool          // it is in_time with all due messages as the denominator: availability_within
	bound       *bound        // nil if it is always exact
	absent      *doubt        // its last value while it was undefined
	ofWindow    bool
	messages    *trace.ClassSummary // the summary that a metric of traffic is in
	get         func() any
	at          any        // pointer to the number in the summary; nil: in a map
	class       *classCopy // nil: not of a class

	pairsWithUnsent []observe.PairDelivery // of worst_pair_ratio, as last read
}

// classCopy has the summary of a class at a fixed address, which values of a map don't
// have.
type classCopy struct {
	name string
	of   func(*trace.TrafficSummary) trace.ClassSummary
	sum  trace.ClassSummary
	used bool
}

// optionalGroup is a part of the summary that only some scenarios have. Its metrics read a copy,
// which has a fixed address, and is zero if the part is absent.
type optionalGroup struct {
	key           string
	pointer, copy reflect.Value
}

// metricRoots are the top-level names, which are the same in every scenario.
var metricRoots = plainMetrics().inGroup[""]

// plainMetrics returns the metrics of a run without classes and flows.
func plainMetrics() *metrics {
	m := &metrics{}
	m.index(allRoots, nil, nil)
	return m
}

// Why a ratio has no value.
const (
	noneExpected  = "no message was expected"
	noneHeard     = "no radio heard a frame"
	noFrame       = "no radio sent a frame"
	noneDelivered = "no message was delivered"
)

// over sets the denominator of a metric, and why it may be 0.
func (l *metric) over(denominator *int64, none string) { l.denominator, l.none = denominator, none }

func (l *metric) lacksSessions() bool { return l.sessions != nil && *l.sessions == 0 }

// undefined reports whether the denominator is 0.
func (l *metric) undefined() bool {
	if l.lacksSessions() {
		return true
	}
	if l.minus != nil {
		return *l.denominator == *l.minus
	}
	return l.denominator != nil && *l.denominator == 0 && (l.plus == nil || *l.plus == 0)
}

// whyUndefined says why the denominator is 0.
func (l *metric) whyUndefined() string {
	if l.lacksSessions() {
		return "no session was opened"
	}
	if l.minus != nil && *l.minus > 0 {
		return "all messages are still in flight"
	}
	return l.none
}

// use notes that the expression of a key reads a metric.
func (m *metrics) use(l *metric, key string) {
	m.latency = m.latency || l.latency && key != AtEnd
	if key != AtEnd {
		group, _, _ := strings.Cut(l.path, ".")
		m.watched = append(m.watched, group)
		if l.latency {
			m.watched = append(m.watched, "traffic.latency_ns")
			m.allTimes = m.allTimes || group != "traffic"
		}
		if l.denominator == &m.sum.Traffic.Delivered || group == "store" || group == "radio" {
			m.watched = append(m.watched, "traffic")
		}
		if isAmong(l.path, "drops control.drops trust") { // for their chance
			m.watched = append(m.watched, "copies")
		}
		if c := chanceOf(l.path); c != nil && c.of == Radios {
			m.watched = append(m.watched, "radio")
		}
		if group == "claims" || group == "radio" { // see survivorMetrics
			m.watched = append(m.watched, "drops")
		}
		slices.Sort(m.watched)
		m.watched = slices.Compact(m.watched)
	}
	if l.class != nil && !l.class.used {
		l.class.used = true
		m.classes = append(m.classes, l.class)
	}
}

// refresh updates derived values after the summary was filled.
func (m *metrics) refresh() {
	if m.ended || slices.Contains(m.watched, "traffic") {
		for _, c := range m.classes {
			c.sum = c.of(&m.sum.Traffic)
		}
	}
	for _, g := range m.optional {
		switch {
		case !m.ended && !slices.Contains(m.watched, g.key):
		case g.pointer.IsNil():
			g.copy.SetZero()
		default:
			g.copy.Set(g.pointer.Elem())
		}
	}
	m.settled, m.inField = 0, 0
	if m.sum.Mobility != nil {
		m.inField = 1
	}
	if t := &m.sum.Trust; t.Converged && t.Transitions > 0 {
		m.settled = 1
	}
	m.fresh = true
}

// join appends a key to a path. A key in brackets needs no dot.
func join(path, key string) string {
	if path == "" || strings.HasPrefix(key, "[") {
		return path + key
	}
	return path + "." + key
}
