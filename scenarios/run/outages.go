package run

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/core/outage"
	"meshsim/internal/core/outage/meter"
	"meshsim/internal/effective"
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

// watchOutages measures traffic.outage_ns for the traffic entries that an expression asks about.
func (r *execution) watchOutages(config *world.Config) {
	uses := append(effective.OutageUses(r.Scenario), outage.UsesIn(r.Options.Formulas...)...)
	if len(uses) == 0 {
		return
	}
	c := meter.Config{World: config, Names: r.Mesh.IDs(), Faults: activeFaults(r.Builder)}
	for _, source := range config.Sources {
		e := entryOf(source)
		i := slices.IndexFunc(r.Scenario.Traffic, func(t schema.Traffic) bool { return t.Name == e.Name })
		if i < 0 || !r.Scenario.Traffic[i].Counts() || !outage.Covers(uses, e.Name) {
			continue
		}
		e.Stop = min(e.Stop, config.Duration)
		e.Probe = outage.Probe{Name: r.unusedFlowName(), Ends: r.probeEnds(&r.Scenario.Traffic[i]), Sparse: e.Interval}
		c.Entries = append(c.Entries, e)
	}
	r.outages = meter.New(c)
	config.Sinks = append(config.Sinks, r.outages)
}

// tellRoutingToOutages completes the meter once the nodes exist.
func (r *execution) tellRoutingToOutages() {
	if r.outages != nil {
		r.outages.Ideal = r.IdealRouters() > 0
	}
}

// entryOf describes a source of traffic. The result has no name for any other source.
func entryOf(source world.Source) (e meter.Entry) {
	switch t := source.(type) {
	case *world.Messages:
		gap := float64(t.Gap.Num) / float64(t.Gap.Den)
		e = meter.Entry{Name: t.Name, Flow: trace.Flow{Name: t.Name}, Interval: times(gap, sharers(t)), Start: t.StartAt, Stop: t.StopAt}
		if t.Count > 0 {
			e.Stop = min(e.Stop, t.StartAt.Add(times(gap, t.Count)))
		}
	case *world.Flows:
		e = meter.Entry{Name: t.Name, Flow: trace.Flow{IsRow: true, File: t.File}, Start: clock.Never}
		for _, row := range t.Rows {
			interval := row.Interval
			if row.Count < meter.MinMessages {
				interval = longestTime
			}
			e.Interval, e.Start = max(e.Interval, interval), min(e.Start, row.Start)
			e.Stop = max(e.Stop, row.Start.Add(times(float64(row.Interval), row.Count)))
		}
	}
	e.Interval = max(e.Interval, 1)
	return e
}

// longestTime exceeds any run, and leaves room to calculate.
const longestTime = 1 << 58

func times(ns float64, n uint64) time.Duration { return time.Duration(min(ns*float64(n), longestTime)) }

// sharers returns the number of destinations among which a source divides its messages.
func sharers(t *world.Messages) uint64 {
	if t.To.Mode != world.ToOne {
		return 1
	}
	n := len(t.To.Nodes)
	if len(t.From) > 0 && slices.Contains(t.To.Nodes, t.From[0]) { // a source never picks itself
		n--
	}
	return uint64(max(n, 1))
}

func (r *execution) unusedFlowName() string {
	name := "probe"
	for n := 2; slices.ContainsFunc(r.Scenario.Traffic, func(t schema.Traffic) bool { return t.Name == name }); n++ {
		name = fmt.Sprintf("probe%d", n)
	}
	return name
}

// probeEnds returns the ends of an entry if each message has the same ones, and otherwise those of a star.
func (r *execution) probeEnds(t *schema.Traffic) string {
	from, to := t.From, t.Target()
	isFixed := to.How == schema.ToAll || to.How == schema.ToEach || to.How == schema.ToNodes && len(r.Mesh.Named(to.IDs)) == 1
	if t.File != "" || !isFixed {
		to = schema.Target{How: schema.ToEach}
		if len(r.Mesh.Named(from.IDs)) != 1 {
			from = schema.NodeSet{IDs: []string{r.firstHonestNode()}}
		}
	}
	return fmt.Sprintf("from = %s, to = %s", schema.FormatValue(reflect.ValueOf(from)), schema.FormatValue(reflect.ValueOf(to)))
}

func (r *execution) firstHonestNode() string {
	dishonest := build.Dishonest(r.Scenario, r.Mesh)
	for _, n := range r.Mesh.Primary() {
		if !slices.Contains(dishonest, n) {
			return r.Mesh.Nodes[n].ID
		}
	}
	return r.Mesh.Nodes[0].ID
}

// Outages returns what the run has measured for a traffic entry, or for all if flow is "".
func (o *observer) Outages(flow string) outage.Reading { return o.outages.Read(flow, o.world.Now()) }
