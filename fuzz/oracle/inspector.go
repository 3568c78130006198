package oracle

import (
	"iter"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// Inspector gives package selfcheck the access to a case that the oracles of this package have.
// Methods of Case itself would be public API.
type Inspector struct{ *Case }

// Schema returns the case's scenario.
func (c Inspector) Schema() *schema.Scenario { return c.scenario() }

// Resolved returns the self-contained scenario, with all random choices written out.
func (c Inspector) Resolved() *schema.Scenario { return c.resolved() }

// Record returns the captured run.
func (c Inspector) Record() *record.Run { return c.record }

// Index returns the index of the case's events.
func (c Inspector) Index() *record.Index { return c.index() }

// EventsOf iterates over the events of the given kinds.
func (c Inspector) EventsOf(kinds []trace.Kind) iter.Seq[*trace.Event] { return c.events(kinds) }

// End returns the last instant of the run, which may be incomplete.
func (c Inspector) End() clock.Time { return c.end() }

// LinksVary reports whether links come and go without faults.
func (c Inspector) LinksVary() bool { return c.linksVary() }

// AdversariesThat returns the nodes that have the given adversary behaviour.
func (c Inspector) AdversariesThat(misbehave string) map[sim.NodeID]bool {
	return c.adversariesThat(misbehave)
}

// Name returns the id of a node.
func (c Inspector) Name(id sim.NodeID) string { return c.name(id) }

// Describe formats an event from the case's run or from a variant with the same nodes.
func (c Inspector) Describe(e *trace.Event) string { return c.describe(e) }

// RunVariant runs a variant of the case. If that run fails, the case fails.
func (c Inspector) RunVariant(s *schema.Scenario, o scenarios.Options) *scenarios.Result {
	return c.run(s, o)
}

// SetEvidence records an event from the run of s as the evidence, unless the case already has some.
func (c Inspector) SetEvidence(s *schema.Scenario, e *trace.Event) { c.setEvidence(s, e) }

// Report describes a finding about the case's run, and records its event as evidence. It returns "" for nil.
func (c Inspector) Report(f *record.Finding) string { return c.report(f) }

// ReportIn is Report for a finding about the run of a variant, which it records for the event's history.
func (c Inspector) ReportIn(s *schema.Scenario, f *record.Finding) string {
	c.setEvidence(s, f.Event)
	variant, _, _ := Examine(s, nil, Options{Stop: c.options.Stop, OutcomeOnly: true, Simulate: c.options.Simulate})
	defer Release(variant)
	if e := f.Event; e != nil {
		if f.Event = nil; e.Seq-1 < uint64(len(variant.Events)) { // a very long run isn't recorded
			f.Event = &variant.Events[e.Seq-1]
		}
	}
	return variant.report(f)
}

// Cached returns a value that several oracles need, and computes it only once for the case.
func (c Inspector) Cached(key string, compute func() any) any {
	if c.cache == nil {
		c.cache = map[string]any{}
	}
	if c.cache[key] == nil {
		c.cache[key] = compute()
	}
	return c.cache[key]
}
