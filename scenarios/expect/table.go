package expect

import (
	"reflect"
	"strings"

	"meshsim/trace"
)

// Table reads all metrics of finished runs, by the names that expressions use.
type Table struct {
	Names   []string // in the order of the result document, but flows before classes
	metrics metrics
}

// Value is the value of a metric: an int64, a float64 or a bool; nil if the run gives it
// none, such as the latency of no message.
type Value = any

// NewTable returns the table for runs with these traffic classes and flows.
func NewTable(classes []string, flows ...string) *Table {
	t := &Table{}
	t.metrics.index(classes, nil)
	for _, flow := range flows {
		c, path := &classCopy{name: flow, flow: true}, join("traffic.flows", flow)
		t.metrics.group("traffic.flows", flow)
		t.metrics.walk(path, reflect.ValueOf(&c.sum).Elem(), c)
		t.metrics.causes(path, &c.sum, c)
	}
	t.list("")
	return t
}

// list collects the names of a group and below it.
func (t *Table) list(path string) {
	for _, key := range t.metrics.inGroup[path] {
		name := join(path, key)
		if m := t.metrics.byPath[name]; m != nil {
			t.metrics.use(m, AtEnd)
			t.Names = append(t.Names, name)
			continue
		}
		t.list(name)
	}
}

// Zero returns a value of the type that a metric has.
func (t *Table) Zero(name string) Value {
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
		all[i] = m.value(m.byPath[name])
	}
	return all
}

func (m *metrics) value(l *metric) Value {
	if l.undefined() || l.hindsight && m.sum.Trust.Transitions == 0 || l.zeroIsNone() && l.get() == any(0.0) {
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

// zeroIsNone reports whether the metric is 0 if no message that it is about was delivered.
func (l *metric) zeroIsNone() bool {
	return l.path == "sessions.fairness" || strings.HasSuffix(l.path, ".last_delivery_ns")
}
