package rerun

import (
	"fmt"
	"time"

	"meshsim/clock"
	"meshsim/internal/output/human"
	"meshsim/scenarios/expect"
	"meshsim/sim"
	"meshsim/trace"
)

// subject is a node and a peer, or a node alone with sim.NoNode.
type subject struct{ node, peer sim.NodeID }

// state is the mesh at some time.
type state struct {
	*eventFormatter
	at      clock.Time
	metrics *trace.Metrics
	changed map[subject]Step // the latest event that set a level of trust, or a node's records
	started []Step           // by node: its latest start or crash
}

// stateAt repeats the run up to a time.
func (q *failureExplainer) stateAt(at clock.Time) (*state, error) {
	s := &state{eventFormatter: q.run.formatter(), at: at, changed: map[subject]Step{}, started: make([]Step, len(q.run.Names))}
	return s, q.watch(at, func(m *trace.Metrics) { s.metrics = m }, func(e *trace.Event) {
		switch s.observe(e); e.Kind {
		case trace.TrustUpdated:
			s.changed[subject{e.Node, e.Peer}] = s.step(e)
		case trace.MemoryUpdated:
			s.changed[subject{e.Node, sim.NoNode}] = s.step(e)
		case trace.NodeUp, trace.NodeDown:
			if e.Kind == trace.NodeDown || s.started[e.Node].Seq != 0 { // a first start explains nothing
				s.started[e.Node] = s.step(e)
			}
		}
	})
}

// account describes each subject, with the latest events that led to its state as grounds.
func (s *state) account(metric string, all []subject, describe func(subject) string) CausalChain {
	a := CausalChain{Title: "cases counted by " + metric, Steps: []Step{}, Left: max(0, len(all)-maxSteps)}
	for i, x := range all {
		if a.Left > 0 && i >= maxSteps/2 && i < len(all)-maxSteps/2 {
			continue
		}
		last := s.changed[x]
		grounds := []Step{last, s.started[x.node]}
		if x.peer != sim.NoNode {
			grounds = append(grounds, s.started[x.peer])
		}
		grounds = where(grounds, func(g Step) bool { return g.Seq != 0 && g.Seq >= last.Seq })
		a.Steps = append(a.Steps, Step{T: s.at, Text: describe(x), Grounds: grounds})
	}
	return a
}

// pairs lists the pairs of nodes that a trust metric counts. If they are pairs with a liar
// that is not blocked, it explains the first.
func (q *failureExplainer) pairs(r expect.Read, at clock.Time) error {
	s, err := q.stateAt(at)
	if err != nil {
		return err
	}
	var own trace.Summary
	var all []subject
	counter := field(&own, r.Metric)
	for node := range sim.NodeID(len(s.names)) {
		for peer := range sim.NodeID(len(s.names)) {
			if own.Trust = s.metrics.TrustOfPair(node, peer); node != peer && counter.Int() > 0 {
				all = append(all, subject{node, peer})
			}
		}
	}
	q.addAnswer("%s counts %s", r.Metric, human.PlainPlural(len(all), "pair", "pairs"))
	q.Accounts = append(q.Accounts, s.account(r.Metric, all, func(x subject) string {
		return fmt.Sprintf("%s rates %s as %s", s.name(x.node), s.name(x.peer), s.metrics.Peers().Level(x.node, x.peer))
	}))
	if len(all) == 0 {
		return nil
	}
	node, peer := s.name(all[0].node), s.name(all[0].peer)
	switch first := s.metrics.TrustOfPair(all[0].node, all[0].peer); {
	case first.MissedLiars > 0:
		q.addAnswer("the first pair is %s and the liar %s:", node, peer)
	case first.FalseBlocked > 0:
		q.addAnswer("the first pair is %s and the honest node %s:", node, peer)
	default:
		return nil
	}
	return q.include(ExplainTrust(q.run, node, peer, time.Duration(at)))
}

// memoryNodes lists the nodes that a metric of the shared memory counts, or for the
// completeness those that lack a record.
func (q *failureExplainer) memoryNodes(r expect.Read, at clock.Time) error {
	s, err := q.stateAt(at)
	if err != nil {
		return err
	}
	var all []subject
	for node := range sim.NodeID(len(s.names)) {
		own, counts := s.metrics.MemoryOfNode(node)
		if r.Metric == "memory.completeness" {
			counts = counts && own.Completeness < 1
		} else {
			counts = field(&trace.Summary{Memory: own}, r.Metric).Int() > 0
		}
		if counts {
			all = append(all, subject{node, sim.NoNode})
		}
	}
	q.addAnswer("%s counts %s with missing records", r.Metric, human.PlainPlural(len(all), "node", "nodes"))
	q.Accounts = append(q.Accounts, s.account(r.Metric, all, func(x subject) string {
		own, _ := s.metrics.MemoryOfNode(x.node)
		return fmt.Sprintf("%s has %s %% of the records", s.name(x.node), human.Percent(own.Completeness, 'g', 4))
	}))
	return nil
}

// convergence names a pair that falls short, and lists the overdue handshakes and the changes of trust. It
// examines the end of the run, which decides whether trust had converged at any earlier time.
func (q *failureExplainer) convergence(expect.Read, clock.Time) error {
	at := clock.Time(q.result.SimNS)
	s, err := q.stateAt(at)
	if err != nil {
		return err
	}
	if node, peer, why := s.metrics.Peers().Unconverged(at); why != "" {
		q.addAnswer("%s %s %s", s.name(node), why, s.name(peer))
	}
	q.addAnswer("trust between honest nodes last changed at %v", s.metrics.Peers().Changed())
	if s.metrics.Summary().Handshakes.Overdue > 0 {
		if err := q.occurrences(expect.Read{Metric: "handshakes.overdue"}, at); err != nil {
			return err
		}
	}
	return q.history("trust changes", func(e *trace.Event) bool { return e.Kind == trace.TrustUpdated && e.T <= at })
}
