package oracle

import (
	"fmt"
	"slices"
	"sort"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/analysis"
)

// lightCone reruns the scenario without one message or one fault. A fault can't affect events
// before it begins, and a message can affect only events in its causal future (its light cone).
func lightCone(c *Case) string {
	if n := uint64(len(c.Scenario.Faults)); n > 0 && (c.options.Thorough || c.Scenario.Seed%2 == 1) {
		gone := c.Scenario.Seed.Stream("swarm/omit/fault").Draw(sim.Key{}, 0) % n
		if what := c.withoutFault(int(gone)); what != "" || !c.options.Thorough {
			return what
		}
	}
	var sent []*trace.Event
	for e := range c.events(submissions) {
		if Submits(e) {
			sent = append(sent, e)
		}
	}
	variants := 1
	if c.options.Thorough {
		variants = 5
	}
	stream := c.Scenario.Seed.Stream("swarm/omit")
	for i := range min(variants, len(sent)) {
		gone := sent[stream.Draw(sim.Key{N: uint64(i)}, 0)%uint64(len(sent))]
		if what := c.without(gone); what != "" {
			return what
		}
	}
	return ""
}

// submissions are the event kinds for which Submits can be true.
var submissions = []trace.Kind{trace.SessionOffer, trace.EnvelopeSent}

// Submits reports whether an event submits an application message, either in its own envelope or to
// a session.
func Submits(e *trace.Event) bool {
	return e.Flow != (trace.Flow{}) && (e.Kind == trace.SessionOffer || e.Kind == trace.EnvelopeSent && !e.Segment())
}

func (c *Case) withoutFault(gone int) string {
	s := c.scenario().Clone()
	fault := s.Faults[gone]
	s.Faults = slices.Delete(s.Faults, gone, gone+1)
	s.Expects = nil                                           // they may refer to the fault
	s.Session.MTU = assemble.SessionMTU(c.scenario(), c.Mesh) // its default depends on the faults
	if k, ok := fault.Kind.(schema.LinkChange); ok && k.Set.MTU != nil {
		// No key pins the size of memory chunks, so the fault is postponed instead.
		s.Faults = append(s.Faults, schema.Fault{Name: fault.Name, At: max(fault.At, s.Duration), Kind: k})
	}
	at := clock.Time(fault.At)
	if leak := c.outside(s, scenarios.Options{}, []analysis.Change{{At: at}}); leak != nil {
		if c.checkProbes() != "" { // removing the expectations has changed the run, which is reported as such
			return ""
		}
		return fmt.Sprintf("removing the fault %s, which starts at %v, changes an earlier event at %s: %s with the fault, %s without",
			fault.Name, at, c.name(leak.Node), c.cite(leak.A), c.describe(leak.B))
	}
	return ""
}

func (c *Case) without(gone *trace.Event) string {
	omitted := assemble.Message{Flow: gone.Flow.Name, Origin: c.name(gone.Node), N: uint64(gone.N)}
	var changes []analysis.Change // one name can match several messages: to = "each", or rows of two files
	for e := range c.events(submissions) {
		if Submits(e) && e.Flow.Name == gone.Flow.Name && e.Node == gone.Node && e.N == gone.N {
			changes = append(changes, analysis.Change{At: e.T, Nodes: []sim.NodeID{e.Node}})
		}
	}
	taken := false
	leak := c.outside(withoutMessage(c.scenario(), omitted), scenarios.Options{Omit: func(m assemble.Message) bool {
		taken = taken || m == omitted
		return m == omitted
	}}, changes)
	if !taken || leak == nil {
		return ""
	}
	reached := "never"
	if leak.Reached != clock.Never {
		reached = leak.Reached.String()
	}
	return fmt.Sprintf("removing message %d of %s from %s, sent at %v, changes an event at %s before the message could affect it (earliest: %s): %s with the message, %s without",
		gone.N, omitted.Flow, omitted.Origin, gone.T, c.name(leak.Node), reached, c.cite(leak.A), c.describe(leak.B))
}

// outside runs a variant and returns the earliest difference that the changes can't have caused.
// The variant's transmissions can only widen the cone computed from the original run. So the
// variant's events inside that cone are discarded, and the run stops once that cone covers all
// nodes. The changes must be in order of time.
func (c *Case) outside(s *schema.Scenario, o scenarios.Options, changes []analysis.Change) *analysis.Leak {
	hearers := make([][]sim.NodeID, len(c.Mesh.Nodes))
	for i := range c.Mesh.Links {
		if l := &c.Mesh.Links[i]; l.Radio {
			hearers[l.From] = append(hearers[l.From], l.To)
		}
	}
	variant := &outsideOf{cone: analysis.RadioCone(hearers, changes, c.Events, nil), end: clock.Never}
	variant.shared.original = c.Events[:sort.Search(len(c.Events), func(i int) bool { return c.Events[i].T >= changes[0].At })]
	if c.record.Full {
		variant.end = c.end()
	}
	last := slices.Max(variant.cone)
	o.Sinks, o.Stop = []trace.Sink{variant}, func() bool { return variant.now >= last || variant.now > variant.end }
	c.run(s, o)
	return analysis.RadioCone(hearers, changes, c.Events, variant.Events).Outside(c.Events[variant.shared.common:], variant.Events)
}

// outsideOf is a sink that keeps the events outside a cone, and the transmissions that may widen it.
type outsideOf struct {
	analysis.Recording
	cone   analysis.Cone
	now    clock.Time
	end    clock.Time // of the original's record
	shared divergence // before the first change, events that both runs have need not be kept
}

// Emit implements trace.Sink.
func (o *outsideOf) Emit(e *trace.Event) {
	o.now = e.T
	o.shared.Emit(e)
	if e.Seq <= uint64(o.shared.common) || e.T > o.end {
		return
	}
	if e.Node >= 0 && e.T < o.cone[e.Node] || (e.Kind == trace.EnvelopeTransmitted || e.Kind == trace.TransmissionRescheduled) && e.Arrive < o.cone[e.Peer] ||
		e.Kind == trace.RadioFrame || e.ByRadio() {
		o.Recording.Emit(e)
	}
}
