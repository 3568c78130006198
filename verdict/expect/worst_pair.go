package expect

import (
	"fmt"

	"github.com/expr-lang/expr/ast"

	"meshsim/sim"
	"meshsim/trace/observe"
	"meshsim/verdict/outage"
)

// worstPairKey follows traffic, a flow or a class.
const worstPairKey = "worst_pair_ratio"

var worstPairDoc = NameDoc{"traffic." + worstPairKey, "ratio",
	"the lowest `delivery_ratio` of the unicast messages from one honest node to another, among the pairs that end the run " +
		"running. It omits a pair without a path only if `each_failure.may_cut_off`, or `cut_off` in `allow_warnings`, accepts that; " +
		"undefined if no pair has a message that counts; " +
		"only in `at_end`; also with flows and classes"}

// worstPair is the state of a name of the metric traffic.worst_pair_ratio.
type worstPair struct {
	*name
	expectation string // the name of the one that reads it
	pairs       func() []observe.PairDelivery
}

var (
	pairsNotCounted  = &doubt{"the run did not count deliveries by pair", missing}
	noConnectedFlows = &doubt{"no message counts between two honest nodes that end the run running, outside an accepted cut; send from more nodes", missing}
)

// worstPairMetric resolves traffic.worst_pair_ratio, and reports whether the selection is that metric.
func (r *resolver) worstPairMetric(node *ast.Node, s selection) bool {
	if len(s.rest) != 1 || s.rest[0] != worstPairKey {
		return false
	}
	path := join(s.title, worstPairKey)
	switch nodes := len(r.env.Nodes); {
	case !s.hasWorstPair():
		r.fail(*node, "unknown name %s; use %s, or traffic.flows.NAME.%s for one traffic entry", path, worstPairDoc.Name, worstPairKey)
	case nodes > maxSurveyNodes:
		r.fail(*node, "%s examines all pairs of %d nodes; allowed: at most %d nodes", path, nodes, maxSurveyNodes)
	case r.byPath[path] != nil:
		ast.Patch(node, callOf(path))
	default:
		w := &worstPair{name: &name{path: path, unit: ratio, metric: &metric{path: worstPairDoc.Name}, of: s.Part, partial: true}}
		w.expectation = r.expectation
		w.get = w.value
		r.reads.end = path
		r.set.worstPairs = append(r.set.worstPairs, w)
		r.add(node, w.name, new(func() float64))
	}
	return true
}

func (s selection) hasWorstPair() bool { return s.node == nil && s.Last == 0 && !s.Honest }

func (s *Set) followWorstPairs() {
	for _, w := range s.worstPairs {
		w.pairs = s.world.FollowPairs(w.of)
	}
}

// value takes the first of equally bad pairs.
func (w *worstPair) value() any {
	if !w.set.metrics.ended {
		return pairsNotCounted
	}
	hasPath, isListed := w.set.world.Paths(), w.set.world.AcceptedCuts()
	acceptsAll := w.set.accepts(outage.CutOffIn(w.expectation))
	w.cutOff = 0
	var worst *observe.PairDelivery
	w.metric.pairsWithUnsent = nil
	for _, pair := range w.pairs() {
		if !hasPath[pair.From][pair.To] && (acceptsAll || isListed(pair.From, pair.To)) {
			w.cutOff++
			continue
		}
		if pair.Unsent > 0 {
			w.metric.pairsWithUnsent = append(w.metric.pairsWithUnsent, pair)
		}
		if pair.Decided > 0 && (worst == nil || pair.Ratio() < worst.Ratio()) {
			worst = &pair
		}
	}
	if worst == nil {
		return noConnectedFlows
	}
	id := func(n sim.NodeID) string { return w.set.nodes[n].(string) }
	w.args = [2]string{id(worst.From), id(worst.To)}
	w.pairCount = fmt.Sprintf("%d of %d from %s to %s", worst.Delivered, worst.Decided, w.args[0], w.args[1])
	if !hasPath[worst.From][worst.To] {
		w.pairCount += fmt.Sprintf(", which no path joins; each_failure.may_cut_off, or %q in allow_warnings, accepts that", outage.CutOff)
	}
	return worst.Ratio()
}

// lowestAvailability returns what the worst pair's ratio would be if the unsent messages of some pairs were lost.
func lowestAvailability(ratio float64, pairs []observe.PairDelivery) float64 {
	for _, pair := range pairs {
		ratio = min(ratio, pair.Availability())
	}
	return ratio
}
