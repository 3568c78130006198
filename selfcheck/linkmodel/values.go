package linkmodel

import (
	"math"
	"reflect"
	"time"

	"meshsim/fuzz/oracle/record"
	"meshsim/netmodel"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/selfcheck/contactmodel"
)

// checkValues checks that each wire has the values of [link] and of its entries in [[links]]. It
// skips the links of files, which have values of their own, and those of an adversary's further ids.
func (m *model) checkValues() {
	switch m.Scenario.Topology.Kind.(type) {
	case schema.LinkFile, schema.ContactPlan:
		return
	}
	entries := map[[2]string][]*schema.Links{}
	for i := range m.Scenario.Links {
		entry := &m.Scenario.Links[i]
		if entry.IsDerived() {
			return // the model knows neither; the tests of package topology cover them
		}
		for from, to := range effective.Directions(entry, m.Mesh.Lookup) {
			pair := [2]string{from, to}
			entries[pair] = append(entries[pair], entry)
		}
	}
	for i := range m.wires {
		l := &m.wires[i]
		if m.Mesh.Sybil(l.MeshLink) {
			continue
		}
		want := effective.Link(m.Scenario)
		isLocated := m.Mesh.Nodes[l.From].Place.Kind == netmodel.OnEarth && m.Mesh.Nodes[l.To].Place.Kind == netmodel.OnEarth
		if want.Geo && isLocated {
			want.Latency = m.geoLatency(l)
		}
		for _, entry := range entries[[2]string{m.Name(l.From), m.Name(l.To)}] {
			want = overridden(want, reflect.ValueOf(entry).Elem())
		}
		if want.Geo = l.Geo; want != l.Link {
			m.failValues(l, want)
			return
		}
	}
}

// overridden returns a link with the keys that a table of optional values gives.
func overridden(l schema.Link, table reflect.Value) schema.Link {
	for field, key := range reflect.ValueOf(&l).Elem().Fields() {
		if value := table.FieldByName(field.Name); value.IsValid() && !value.IsNil() {
			key.Set(value.Elem())
		}
	}
	return l
}

func (m *model) failValues(l *link, want schema.Link) {
	got := reflect.ValueOf(l.Link)
	for _, key := range schema.Schemas[got.Type()].Fields {
		if own, wanted := got.Field(key.Index), reflect.ValueOf(want).Field(key.Index); !own.Equal(wanted) {
			m.found = record.Violation(ruleValues, nil, "%s has %s = %s; expected: %s",
				m.linkName(l.MeshLink), key.Key, schema.FormatValue(own), schema.FormatValue(wanted)).Given("link." + key.Key)
			if want.Geo {
				m.found.Given("link.geo")
			}
		}
	}
}

// geoLatency returns the latency of 5 µs per km, in whole microseconds. Where floats can't decide
// the rounding, it agrees with the link.
func (m *model) geoLatency(l *link) schema.Latency {
	micros := 5 * contactmodel.GreatCircle(m.Mesh.Nodes[l.From].Place, m.Mesh.Nodes[l.To].Place) / 1e9
	rounded := func(by float64) schema.Latency {
		return schema.Constant(time.Duration(max(50, math.Round(micros+by))) * time.Microsecond)
	}
	if l.Latency == rounded(-0.01) || l.Latency == rounded(0.01) {
		return l.Latency
	}
	return rounded(0)
}

// checkMeans checks the mean of each latency that a link has had, which is its cost for routing.
func (m *model) checkMeans() {
	checked := map[*latency]bool{}
	for i := range m.wires {
		l := &m.wires[i]
		for _, s := range l.history {
			if checked[s.latency] {
				continue
			}
			checked[s.latency] = true
			spec := schema.Link{Latency: schema.Latency{Kind: s.latency.kind}, ZeroLatency: s.latency.zero}
			model, err := m.Mesh.LatencyModel(&topology.MeshLink{Link: spec})
			if low, high := s.latency.mean(); err == nil && (float64(model.Mean()) < low || float64(model.Mean()) > high) {
				m.found = record.Violation(ruleValues, s.since, "%s has a mean latency of %v; expected: %v … %v",
					m.linkName(l.MeshLink), model.Mean(), time.Duration(low), time.Duration(high)).Because(s.describe("latency"))
				return
			}
		}
	}
}

// mean returns bounds on the mean of a latency, in nanoseconds.
func (l *latency) mean() (low, high float64) {
	switch k := l.kind.(type) {
	case schema.ConstantLatency:
		return float64(k.Value), float64(k.Value)
	case schema.UniformLatency:
		return float64(k.Min+k.Max) / 2, float64(k.Min+k.Max+1) / 2
	case schema.Distribution:
		return l.meanOf(k)
	}
	if l.rows == nil {
		return 0, math.Inf(1)
	}
	var sum, total float64
	for i, row := range l.rows {
		weight := float64(row.weight)
		if _, profile := l.kind.(schema.ProfileLatency); profile && len(l.rows) > 1 {
			i = min(i, len(l.rows)-2) // the last row counts as long as the one before it
			weight = float64(l.rows[i+1].from - l.rows[i].from)
		}
		sum, total = sum+weight*float64(row.latency), total+weight
	}
	return sum/total - 0.51, sum/total + 0.51
}

// meanOf bounds the integral of a quantile function, which is monotonic, by its lower and upper sums.
func (l *latency) meanOf(k schema.Distribution) (low, high float64) {
	const (
		steps = 1 << 10
		tail  = 1 << 24 // floats can't resolve the outermost draws, whose weight is 2⁻⁴⁰ each
		slack = 100     // what they can add to the mean, with latencies of up to 24 h
	)
	at := func(draw uint64) (float64, float64) {
		low, high := k.Formula(schema.Draw(draw), l.limits)
		return float64(low), float64(high)
	}
	fromLow, fromHigh := at(tail)
	for i := range uint64(steps) {
		toLow, toHigh := at(min((i+1)*(1<<64/steps)-1, math.MaxUint64-tail))
		low, high = low+min(fromLow, toLow)/steps, high+max(fromHigh, toHigh)/steps
		fromLow, fromHigh = toLow, toHigh
	}
	return low - slack, high + slack
}
