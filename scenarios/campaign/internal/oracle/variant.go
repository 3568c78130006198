package oracle

import (
	"slices"
	"strconv"
	"time"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/trace"
)

// cloneEvent returns a copy of an event that outlives the call of a sink.
func cloneEvent(e *trace.Event) *trace.Event {
	own := e.Clone()
	return &own
}

// variant returns a copy of the scenario to derive another one from. Its signatures are modelled:
// real ones give the same verdicts, and the run of the case itself has tried them.
func (c *Case) variant() *scenarios.Scenario {
	s := c.Scenario.Clone()
	s.Wire.Signatures = string(mesh.Modelled)
	s.Session.MTU = build.SessionMTU((*schema.Scenario)(s), c.Mesh) // the default would change with links and faults
	return s
}

// withoutMessage returns the scenario with a record by which its run leaves out a message.
func withoutMessage(s *scenarios.Scenario, m scenarios.Message) *scenarios.Scenario {
	s = s.Clone()
	record := schema.Record{Engine: scenarios.Engine}
	if s.Record != nil {
		record = *s.Record
	}
	record.Without = []string{m.Flow, m.Origin, strconv.FormatUint(m.N, 10)}
	s.Record = &record
	return s
}

// fullRegistry lets every node know all nodes.
var fullRegistry = schema.Registry{Start: "all"}

// maxDrain is how long a variant of a scenario continues after its last message: longer
// than anything takes over clean links.
const maxDrain = 5 * time.Minute

// cleanLinks removes from links and nodes everything that may lose or delay a message,
// except latency.
func cleanLinks(s *scenarios.Scenario) {
	l := &s.Link
	l.Loss, l.BurstLoss, l.Corrupt, l.MTU, l.Bandwidth, l.Queue, l.QueuePolicy = 0, schema.BurstLoss{}, 0, 0, 0, schema.QueueSize{}, "drop_tail"
	removeProfile(&l.Latency)
	for i := range s.Links {
		l := &s.Links[i]
		l.Loss, l.BurstLoss, l.Corrupt, l.MTU, l.Bandwidth, l.Queue, l.QueuePolicy = nil, nil, nil, nil, nil, nil, nil
		removeProfile(l.Latency)
	}
	s.NodeDefaults.Uplink, s.NodeDefaults.Downlink, s.NodeDefaults.Start = schema.Access{}, schema.Access{}, schema.StartTime{}
	for i := range s.Nodes {
		n := &s.Nodes[i]
		n.Uplink, n.Downlink, n.Start = nil, nil, nil
	}
}

// forwardingOnly leaves only forwarding: no handshakes, trust, actions, adversaries and
// sessions.
func forwardingOnly(s *scenarios.Scenario) {
	s.Handshake.Auto, s.Actions, s.Adversaries = "none", nil, nil
	s.Trust.Anchors, s.NodeDefaults.Anchors, s.Session.Enabled = nil, nil, false
	for i := range s.Nodes {
		s.Nodes[i].Anchors = nil
	}
}

// hasSybils reports whether some nodes are further ids of adversaries: without
// adversaries, the mesh would be another one.
func (c *Case) hasSybils() bool {
	return slices.ContainsFunc(c.Mesh.Nodes, func(n topology.MeshNode) bool { return n.Host != "" })
}

// removeProfile replaces a recorded latency, which also loses copies, by a constant
// one.
func removeProfile(l *schema.Latency) {
	if l == nil {
		return
	}
	if _, recorded := l.Kind.(schema.ProfileLatency); recorded {
		*l = schema.Constant(3 * time.Millisecond)
	}
}

// neighbours lists the nodes to which each node has a link, and reports whether all
// links go in both directions.
func (c *Case) neighbours() (links [][]int, both bool) {
	links, both = make([][]int, len(c.Mesh.Nodes)), true
	for _, l := range c.Mesh.Links {
		links[l.From] = append(links[l.From], int(l.To))
		_, back := c.Mesh.Find(l.To, l.From)
		both = both && back
	}
	return links, both
}

// distances returns the number of links from a node to every other, −1 where there is
// no path.
func distances(links [][]int, from int) []int {
	of := make([]int, len(links))
	for i := range of {
		of[i] = -1
	}
	of[from] = 0
	for queue := []int{from}; len(queue) > 0; queue = queue[1:] {
		for _, to := range links[queue[0]] {
			if of[to] < 0 {
				of[to] = of[queue[0]] + 1
				queue = append(queue, to)
			}
		}
	}
	return of
}
