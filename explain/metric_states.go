package explain

import (
	"fmt"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
	"meshsim/verdict/expect"
)

// subject is a node and a peer, or a node alone with sim.NoNode.
type subject struct{ node, peer sim.NodeID }

// state is the mesh at some time.
type state struct {
	*eventFormatter
	at      clock.Time
	metrics *observe.Metrics
	changed map[subject]Step // the latest event that set a level of trust, or a node's records
	started []Step           // by node: its latest start or crash
}

// stateAt repeats the run up to a time.
func (q *failureExplainer) stateAt(at clock.Time) (*state, error) {
	s := &state{eventFormatter: q.run.formatter(), at: at, changed: map[subject]Step{}, started: make([]Step, len(q.run.Names))}
	var err error
	s.metrics, err = q.watch(at, func(e *trace.Event) {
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
	return s, err
}

// account describes each subject, with the latest events that led to its state as grounds.
func (s *state) account(metric string, all []subject, describe func(subject) string) CausalChain {
	return abridgedChain("cases counted by "+metric, all, func(x subject) Step {
		last := s.changed[x]
		grounds := []Step{last, s.started[x.node]}
		if x.peer != sim.NoNode {
			grounds = append(grounds, s.started[x.peer])
		}
		grounds = where(grounds, func(g Step) bool { return g.Seq != 0 && g.Seq >= last.Seq })
		return Step{T: s.at, Text: describe(x), Grounds: grounds}
	})
}

// examplePairs limits the pairs in a short explanation, since dozens would push the cause off the screen.
const examplePairs = 3

// pairs lists the pairs of nodes that a trust metric counts.
func (q *failureExplainer) pairs(r expect.Read, at clock.Time) error {
	_, err := q.listPairs(r, at)
	return err
}

// listPairs is pairs, and returns their number.
func (q *failureExplainer) listPairs(r expect.Read, at clock.Time) (int, error) {
	s, err := q.stateAt(at)
	if err != nil {
		return 0, err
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
	q.Accounts = append(q.Accounts, s.account(r.Metric, all, func(x subject) string {
		return fmt.Sprintf("%s rates %s as %s", s.name(x.node), s.name(x.peer), s.metrics.Peers().Level(x.node, x.peer))
	}))
	shown := min(len(all), examplePairs)
	if q.missKnown && r.Miss <= 0 { // the pairs that a metric counts are at fault only if there are too many
		shown = 0
	}
	q.Hints.Limit(q.Accounts[len(q.Accounts)-1].Title, shown)
	return len(all), nil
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
	q.addAnswer("records are missing at %s", human.PlainPlural(len(all), "node", "nodes"))
	q.Accounts = append(q.Accounts, s.account(r.Metric, all, func(x subject) string {
		own, _ := s.metrics.MemoryOfNode(x.node)
		return fmt.Sprintf("%s has %s %% of the records", s.name(x.node), human.Percent(own.Completeness, 'g', 4))
	}))
	return nil
}

// convergence lists the changes of trust until the end of the run, which decides whether trust had converged earlier.
func (q *failureExplainer) convergence(expect.Read, clock.Time) error {
	return q.history("trust changes", clock.Never, func(e *trace.Event) bool { return e.Kind == trace.TrustUpdated })
}

// lies explains a count of judged lies, of which the trace has only the effects.
func (q *failureExplainer) lies(r expect.Read, at clock.Time) error {
	q.addOnce(fmt.Sprintf("%v lies so far; events show only those that changed a trust level", r.Value))
	return q.convergence(r, at)
}
