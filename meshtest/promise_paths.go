package meshtest

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"meshsim/mesh"
	"meshsim/netmodel/graph"
	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// pathJudge is a sink that compares the path of each probe with the best one.
// It also holds carried messages to the hop limit, since the invariant sees only the envelopes around them.
type pathJudge struct {
	scenario *schema.Scenario
	paths    Paths
	err      error // about the first message that broke the promise

	// These are set at the first probe.
	mesh  *scenarios.Mesh
	graph *graph.Graph
}

func (j *pathJudge) Reads(k trace.Kind) bool {
	return k == trace.SessionDeliver || k == trace.EnvelopeDelivered && j.paths != AnyPath
}

func (j *pathJudge) Emit(e *trace.Event) {
	if j.err != nil || !j.Reads(e.Kind) {
		return
	}
	promisesPath := j.paths != AnyPath && strings.HasPrefix(e.Flow.Name, probePrefix)
	switch {
	case e.Kind == trace.SessionDeliver && e.IsCarried():
		j.judgeCarried(e, promisesPath)
	case e.Kind == trace.EnvelopeDelivered && promisesPath:
		j.judgePath(e)
	}
}

// bestRoute returns the promised route among the links that remain.
func (j *pathJudge) bestRoute(from, to sim.NodeID) (best graph.Route, isConnected bool) {
	if j.graph == nil {
		j.mesh, j.graph = remains(j.scenario, j.paths)
	}
	return j.graph.Route(int(from), int(to))
}

func hopLimitOf(s *schema.Scenario, flow string) int64 {
	for _, entry := range s.Traffic {
		if entry.Name == flow && entry.MaxHops > 0 {
			return entry.MaxHops
		}
	}
	return effective.MaxHops(s)
}

// judgeCarried judges a message that travelled inside other envelopes, so that only the number of its hops is known.
func (j *pathJudge) judgeCarried(e *trace.Event, promisesPath bool) {
	limit := hopLimitOf(j.scenario, e.Flow.Name)
	best, isConnected := j.bestRoute(e.Peer, e.Node)
	crossed := fmt.Sprintf("the message from %s to %s crossed %d links", j.mesh.NameOf(e.Peer), j.mesh.NameOf(e.Node), e.SegmentHops)
	switch {
	case e.LacksHops() && (promisesPath || limit < mesh.MaxHopLimit):
		j.err = errors.New("can't check the hops of carried messages; set SegmentHops in the event for Hand")
	case e.SegmentHops > limit:
		j.err = fmt.Errorf("the promise is a hop limit of %d, but %s", limit, crossed)
	case promisesPath && j.paths == Fastest:
		j.err = errors.New("can't check that carried messages take a fastest path, since only your nodes know it; promise other Paths")
	case promisesPath && isConnected && e.SegmentHops > int64(len(best.Path)-1):
		j.err = fmt.Errorf("the promise is a path with the fewest hops, but %s instead of %d", crossed, len(best.Path)-1)
	}
}

func (j *pathJudge) judgePath(e *trace.Event) {
	best, isConnected := j.bestRoute(e.Origin, e.Node)
	cost := j.cost(e.Path)
	if !isConnected || cost <= best.Latency {
		return
	}
	var better []sim.NodeID
	for _, node := range best.Path {
		better = append(better, sim.NodeID(node))
	}
	probe := fmt.Sprintf("the probe from %s to %s took %s", j.mesh.NameOf(e.Origin), j.mesh.NameOf(e.Node), j.text(e.Path))
	if j.paths == Fastest {
		j.err = fmt.Errorf("the promise is a fastest path, but %s (%v) instead of %s (%v)", probe, cost, j.text(better), best.Latency)
	} else {
		j.err = fmt.Errorf("the promise is a path with the fewest hops, but %s instead of %s", probe, j.text(better))
	}
}

// cost is the length of a path in the unit of the graph.
func (j *pathJudge) cost(path []sim.NodeID) (sum time.Duration) {
	if j.paths == FewestHops {
		return time.Duration(len(path) - 1)
	}
	for i, to := range path[1:] {
		if l := j.mesh.Link(path[i], to); l != nil { // custom code may have rewritten the path
			sum += l.Latency.Least()
		}
	}
	return sum
}

// text returns a path as one word, so that paths of all lengths count as the same failure.
func (j *pathJudge) text(path []sim.NodeID) string { return strings.Join(j.mesh.NamesOf(path), "→") }
