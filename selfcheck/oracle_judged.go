package selfcheck

import (
	"fmt"
	"iter"
	"slices"
	"time"

	"meshsim/fuzz/oracle"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/selfcheck/rules"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/analysis"
	"meshsim/trust"
)

// judged checks the conclusions that nodes draw from each other's statements. It checks the run
// itself and a variant with low-loss links, because few statements arrive in most generated meshes.
func judged(c *inspection) string {
	if what := judgedInRun(c); what != "" || !c.hasStatements() {
		return what
	}
	s, events := c.judgedVariant(), &analysis.Recording{}
	r := c.RunVariant(s, scenarios.Options{Sinks: []trace.Sink{only{events, judgedKinds}}})
	for _, i := range r.Invariants {
		if i.Verdict == scenarios.Failed {
			c.SetEvidence(s, &trace.Event{Seq: i.FirstSeq})
			return fmt.Sprintf("with low-loss links, invariant %s was violated: %s", i.Name, i.Detail)
		}
	}
	return c.findUnfounded(s, func(yield func(*trace.Event) bool) {
		for i := 0; i < len(events.Events) && yield(&events.Events[i]); i++ {
		}
	})
}

// judgedKinds are the events that findUnfounded reads.
var judgedKinds = []trace.Kind{trace.TrustUpdated, trace.Action, trace.Warned, trace.ClaimReceived}

// judgedInRun is judged without the variant.
func judgedInRun(c *inspection) string {
	return c.findUnfounded(c.Schema(), c.EventsOf(judgedKinds))
}

// hasStatements reports whether the traffic includes facts or claims.
func (c *inspection) hasStatements() bool {
	return slices.ContainsFunc(c.Scenario.Traffic, func(t schema.Traffic) bool { return isStatement(t.Kind) })
}

// isStatement reports whether traffic consists of facts or claims.
func isStatement(kind schema.TrafficKind) bool {
	switch kind.(type) {
	case schema.Facts, schema.Claims:
		return true
	}
	return false
}

// judgedVariant keeps the nodes' knowledge, statements and actions, but replaces the links. The new
// links lose 5 % of packets, so that some statements are retried.
func (c *inspection) judgedVariant() *schema.Scenario {
	s := c.variant()
	oracle.CleanLinks(s)
	setLatencies(s, evenLatency)
	s.Link.Loss = schema.Ratio(50_000_000)
	s.Expects, s.Registry, s.Measure, s.Memory = nil, oracle.FullRegistry, schema.Measure{}, nil
	routeBy(s, "shortest_path")
	s.Handshake.Retry, s.Handshake.Tries, s.Trust.Window = 100*time.Millisecond, 5, time.Hour
	s.Faults = slices.DeleteFunc(s.Faults, func(f schema.Fault) bool { _, crash := f.Kind.(schema.NodeCrash); return !crash })
	s.Traffic = slices.DeleteFunc(s.Traffic, func(t schema.Traffic) bool {
		_, meet := t.Kind.(schema.Handshakes)
		return !meet && !isStatement(t.Kind)
	})
	s.Duration += 2 * time.Second
	return s
}

// findUnfounded looks for unjustified trust levels, warnings and source tiers in a run of s, which
// is the scenario or a variant.
func (c *inspection) findUnfounded(s *schema.Scenario, events iter.Seq[*trace.Event]) string {
	cite := func(e *trace.Event) string { c.SetEvidence(s, e); return c.Describe(e) }
	var most *trust.Closure // computed at the first trust change
	caught, actions := map[[2]sim.NodeID]bool{}, record.ActionsOf(s, c.Mesh)
	deceived, relayed, honest := c.hasDeception(), s.Trust.Warnings == "relay", c.isHonest()
	proofs := effective.Proofs(s)
	mistakes := slices.ContainsFunc(s.Knowledge.Facts, func(f schema.Fact) bool { return len(f.WrongAt) > 0 })
	for e := range events {
		switch pair := [2]sim.NodeID{e.Node, e.Peer}; e.Kind {
		case trace.TrustUpdated:
			to := trust.Level(e.To)
			caught[pair] = caught[pair] || trust.Event(e.Evidence) == trust.Malicious || rules.OwnEvidence[e.By]
			if proofs && to == trust.Blocked { // a node passes a proof on, whatever caused its own block
				caught[pair] = true
			}
			if to == trust.Blocked || e.By == "warnings" { // the closure has no warnings, which make a stranger probing
				continue
			}
			if most == nil {
				most = must(assemble.Closure(s))
			}
			if !deceived && to > most.Level(e.Node, e.Peer) {
				return fmt.Sprintf("the trust of %s in %s is %s, but the evidence supports at most %s: %s", c.Name(e.Node), c.Name(e.Peer), to, most.Level(e.Node, e.Peer), cite(e))
			}
		case trace.Action:
			if warn, ok := actions.Next().(schema.Warn); ok {
				subject, _ := c.Mesh.Lookup(warn.Subject) // validated
				caught[[2]sim.NodeID{e.Node, subject}] = true
			}
		case trace.Warned:
			if proofs && !mistakes && honest(e.Subject) {
				return fmt.Sprintf("%s accepts a proof against %s, which is truthful: %s", c.Name(e.Node), c.Name(e.Subject), cite(e))
			}
			if !caught[[2]sim.NodeID{e.Peer, e.Subject}] && honest(e.Peer) && !relayed {
				return fmt.Sprintf("%s warns about %s without having caught it misbehaving: %s", c.Name(e.Peer), c.Name(e.Subject), cite(e))
			}
		case trace.ClaimReceived:
			if tier := tierOf(s, e.Source); e.Tier != tier && honest(e.Node) {
				return fmt.Sprintf("%s treats the source %q as tier %s, but its table says %s: %s", c.Name(e.Node), e.Source, e.Tier, tier, cite(e))
			}
		}
	}
	return ""
}

// isHonest returns a function that reports whether a node is not an adversary.
func (c *inspection) isHonest() func(sim.NodeID) bool {
	dishonest := map[string]bool{}
	for _, a := range c.Result.Adversaries {
		for _, id := range a.Nodes {
			dishonest[id] = true
		}
	}
	return func(node sim.NodeID) bool { return !dishonest[c.Name(node)] }
}

// tierOf returns the tier of a source according to the scenario.
func tierOf(s *schema.Scenario, uri string) string {
	for i := range s.Knowledge.Sources {
		if source := &s.Knowledge.Sources[i]; source.URI == uri {
			return source.Tier
		}
	}
	return "unknown"
}
