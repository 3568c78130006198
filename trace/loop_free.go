package trace

import (
	"fmt"
	"slices"

	"meshsim/sim"
)

// LoopFree checks that the next hops to each destination never form a loop, as
// distance_vector guarantees. A node has no routes after it goes down or comes up.
type LoopFree struct {
	violationLog
	next   [][]sim.NodeID // by node and destination
	path   []sim.NodeID   // scratch: the path being followed
	exempt []sim.NodeID   // see Except
}

// NewLoopFree returns the checker of "loop_free". Its memory grows with the square of
// the number of nodes.
func NewLoopFree(names []string) *LoopFree {
	c := &LoopFree{violationLog: newViolationLog("loop_free", names), next: make([][]sim.NodeID, len(names))}
	for i := range c.next {
		c.next[i] = make([]sim.NodeID, len(names))
		c.forget(sim.NodeID(i))
	}
	return c // a loop that another node closed, which was reported then
}

// Except allows loops through nodes that advertise false routes, and returns c. The other
// nodes must still form no loop among themselves.
func (c *LoopFree) Except(forgers []sim.NodeID) *LoopFree {
	c.exempt = forgers
	return c
}

// Reads implements Selective.
func (c *LoopFree) Reads(k Kind) bool { return k == RouteChanged || k == NodeUp || k == NodeDown }

// Emit checks a change of a route.
func (c *LoopFree) Emit(e *Event) {
	if !c.Reads(e.Kind) || slices.Contains(c.exempt, e.Node) {
		return
	}
	if e.Kind != RouteChanged {
		c.forget(e.Node)
		return
	}
	c.Evaluations++
	c.next[e.Node][e.Destination] = e.Next
	c.path = append(c.path[:0], e.Node)
	for at := e.Next; at != sim.NoNode && at != e.Destination; at = c.next[at][e.Destination] {
		c.path = append(c.path, at)
		if at == e.Node {
			c.violated(e.T, e.Seq, func() string {
				return fmt.Sprintf("the next hops to %s form a loop: %s", c.names[e.Destination], c.route(c.path))
			})
			return
		}
		if len(c.path) > len(c.names) {
			return // into a loop that another node closed, which was told then
		}
	}
}

// forget removes a node's routes.
func (c *LoopFree) forget(node sim.NodeID) {
	for i := range c.next[node] {
		c.next[node][i] = sim.NoNode
	}
}
