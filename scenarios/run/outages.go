package run

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/core/outage"
	"meshsim/internal/core/outage/meter"
	"meshsim/internal/effective"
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
		e := entryOf(source, config.Duration)
		i := slices.IndexFunc(r.Scenario.Traffic, func(t schema.Traffic) bool { return t.Name == e.Name })
		if i < 0 || !r.Scenario.Traffic[i].Counts() || !outage.Covers(uses, e.Name) {
			continue
		}
		e.Probe = outage.Probe{Name: r.unusedFlowName(), Ends: r.probeEnds(&r.Scenario.Traffic[i]), Radio: r.Scenario.Radio != nil}
		for _, w := range e.Windows {
			e.Probe.Sparse = max(e.Probe.Sparse, w.Interval)
		}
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
func entryOf(source world.Source, end clock.Time) (e meter.Entry) {
	switch t := source.(type) {
	case *world.Messages:
		gap := float64(t.Gap.Num) / float64(t.Gap.Den)
		w := meter.Window{Start: t.StartAt, Stop: min(t.StopAt, end), Interval: max(times(gap, sharers(t)), 1)}
		if t.Count > 0 {
			w.Stop = min(w.Stop, w.Start.Add(times(gap, t.Count)))
		}
		e = meter.Entry{Name: t.Name, Flow: trace.Flow{Name: t.Name}, Windows: []meter.Window{w}}
		e.Poisson, e.Broadcasts = t.Poisson, t.To.Mode == world.ToBroadcast
	case *world.Flows:
		e = meter.Entry{Name: t.Name, Flow: trace.Flow{IsRow: true, File: t.File}}
		for _, row := range t.Rows {
			interval := cmp.Or(row.Interval, time.Duration(end)) // a row with a single message has none
			stop := min(row.Start.Add(times(float64(interval), row.Count)), end)
			e.Windows = append(e.Windows, meter.Window{Start: row.Start, Stop: stop, Interval: interval})
		}
	}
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

// probeEnds returns ends that cover all pairs of an entry. Fewer would leave routes untimed.
func (r *execution) probeEnds(t *schema.Traffic) string {
	to := t.Target()
	isFixed := to.How == schema.ToAll || to.How == schema.ToNodes && len(r.Mesh.Named(to.IDs)) == 1
	if t.File != "" || !isFixed {
		to = schema.Target{How: schema.ToEach}
	}
	return fmt.Sprintf("from = %s, to = %s", schema.FormatValue(reflect.ValueOf(t.From)), schema.FormatValue(reflect.ValueOf(to)))
}

// Outages returns what the run has measured for a traffic entry, or for all if flow is "".
func (o *observer) Outages(flow string) outage.Reading { return o.outages.Read(flow, o.world.Now()) }
