package expect

import (
	"slices"
	"strings"

	"meshsim/trace"
)

// Table reads all metrics of finished runs, by the names that expressions use.
type Table struct {
	Names   []string // in the order of the result document, but flows before classes, and traffic.honest last
	metrics metrics
	omitted []string // optional metrics
}

// optionalMetrics are the metrics that a table has only on request, by their subject. Drop reasons
// declare their own.
var optionalMetrics = []struct {
	of      Subject
	metrics string // names separated by spaces; a group stands for all in it
}{
	{Stores, "store control_bytes.store"},
	{Field, "mobility"},
	{Radios, "radio"},
	{ConsentRequests, "consent"},
}

// subjectOf returns the subject of an optional metric, or "".
func subjectOf(l *metric) Subject {
	reason, ofDrops := strings.CutPrefix(l.path, "drops.")
	if !ofDrops {
		_, reason, _ = strings.Cut(l.path, ".lost_by.") // of any part of the traffic
	}
	for _, r := range trace.Reasons() {
		if r.String() == reason {
			return Subject(r.Subject())
		}
	}
	for _, row := range optionalMetrics {
		if isAmong(l.path, row.metrics) {
			return row.of
		}
	}
	return ""
}

// Value is the value of a metric: an int64, a float64 or a bool; nil if the run gives it
// none, such as the latency of no message.
type Value = any

// NewTable returns the table for runs with these traffic classes and flows.
func NewTable(classes []string, flows ...string) *Table {
	t := &Table{}
	t.metrics.index(allRoots, classes, nil)
	for _, flow := range flows {
		t.metrics.addCopy("traffic.flows", flow, func(t *trace.TrafficSummary) trace.ClassSummary { return t.Flows[flow] })
	}
	list := func(name string, m *metric) {
		t.metrics.use(m, AtEnd)
		if subjectOf(m) != "" {
			t.omitted = append(t.omitted, name)
		} else {
			t.Names = append(t.Names, name)
		}
	}
	t.metrics.each("", list)
	t.metrics.addCopy("traffic", honest, func(t *trace.TrafficSummary) trace.ClassSummary {
		if t.Honest == nil { // there are no adversaries
			return t.ClassSummary
		}
		return *t.Honest
	})
	t.metrics.each("traffic.honest", list)
	return t
}

// Include appends to Names the metrics that only scenarios with some subject have, such as
// store.held, if wanted returns true for them.
func (t *Table) Include(wanted func(name string, of Subject) bool) {
	var omitted []string
	for _, name := range t.omitted {
		if wanted(name, subjectOf(t.metrics.byPath[name])) {
			t.Names = append(t.Names, name)
		} else {
			omitted = append(omitted, name)
		}
	}
	t.omitted = omitted
}

// KeyInPart returns the part of a metric's name that follows its flow or class, such as latency_ns.p95.
// It returns "" for other metrics.
func (t *Table) KeyInPart(name string) string {
	if m := t.metrics.byPath[name]; m != nil && m.class != nil {
		for _, group := range []string{"traffic.flows", "traffic.classes"} {
			if key, found := strings.CutPrefix(name, join(group, m.class.name)+"."); found {
				return key
			}
		}
	}
	return ""
}

// Zero returns a value of the type that a metric has. A name that the caller has appended to Names is a float64.
func (t *Table) Zero(name string) Value {
	if t.metrics.byPath[name] == nil {
		return 0.
	}
	switch t.metrics.byPath[name].at.(type) {
	case *bool:
		return false
	case *float64:
		return 0.
	}
	return int64(0)
}

// Values returns the values of all metrics of a run, in the order of Names.
func (t *Table) Values(s *trace.Summary) []Value {
	m := &t.metrics
	m.sum, m.ended = *s, true
	m.refresh()
	all := make([]Value, len(t.Names))
	for i, name := range t.Names {
		if l := m.byPath[name]; l != nil {
			all[i] = m.value(l)
		}
	}
	return all
}

// Bounded returns the names of the metrics that unfinished work may still raise, such as a
// percentile that falls on a censored case. Their Values are only lower bounds.
func (t *Table) Bounded(s *trace.Summary) []string {
	values := t.Values(s)
	var names []string
	for i, name := range t.Names {
		if l := t.metrics.byPath[name]; values[i] != nil && l.bound != nil && doubtIn(l.value()) != nil {
			names = append(names, name)
		}
	}
	return names
}

func (m *metrics) value(l *metric) Value {
	if l.undefined() || m.lacks(l) || l.hindsight && m.sum.Trust.Transitions == 0 || l.zeroIsNone() && l.get() == any(0.0) {
		return nil
	}
	switch p := l.at.(type) {
	case *int64:
		return *p
	case *float64:
		return *p
	case *bool:
		return *p
	}
	return int64(l.get().(float64))
}

// lacks reports whether a metric belongs to an optional group that the run does not have.
func (m *metrics) lacks(l *metric) bool {
	return slices.ContainsFunc(m.optional, func(g optionalGroup) bool { return g.pointer.IsNil() && isAmong(l.path, g.key) })
}

// zeroIsNone reports whether the metric is 0 if no message that it is about was delivered.
func (l *metric) zeroIsNone() bool {
	return l.path == "sessions.fairness" || strings.HasSuffix(l.path, ".last_delivery_ns")
}
