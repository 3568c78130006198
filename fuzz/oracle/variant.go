package oracle

import (
	"slices"
	"strconv"
	"time"

	"meshsim/fuzz/oracle/airmodel"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/trace"
)

// cloneEvent returns a copy of an event that stays valid after Emit returns.
func cloneEvent(e *trace.Event) *trace.Event {
	own := e.Clone()
	return &own
}

// variant returns a copy of the scenario for an oracle to modify. It uses modelled signatures,
// because real ones give the same results and the original run has already tested them.
func (c *Case) variant() *schema.Scenario {
	s := c.scenario().Clone()
	s.Wire.Signatures = string(mesh.Modelled)
	s.Session.MTU = assemble.SessionMTU(s, c.Mesh) // the default would change with links and faults
	return s
}

// withoutMessage returns a copy of the scenario whose [record] table makes the run omit a message.
func withoutMessage(s *schema.Scenario, m assemble.Message) *schema.Scenario {
	s = s.Clone()
	record := schema.Record{Engine: scenarios.Engine}
	if s.Record != nil {
		record = *s.Record
	}
	record.Without = []string{m.Flow, m.Origin, strconv.FormatUint(m.N, 10)}
	s.Record = &record
	return s
}

// fullRegistry makes every node know all other nodes from the start.
var fullRegistry = schema.Registry{Start: "all"}

// maxDrain is how long a variant continues after its last message. It is longer than any delivery
// over clean links takes.
const maxDrain = 5 * time.Minute

// cleanLinks removes from links, radios, nodes and stores everything that may lose or delay a message,
// except latency and medium access.
func cleanLinks(s *schema.Scenario) {
	l := &s.Link
	l.Loss, l.BurstLoss, l.Corrupt, l.MTU, l.Bandwidth, l.Queue, l.QueuePolicy = 0, schema.BurstLoss{}, 0, 0, 0, schema.QueueSize{}, "drop_tail"
	removeProfile(&l.Latency)
	for i := range s.Links {
		l := &s.Links[i]
		l.Loss, l.BurstLoss, l.Corrupt, l.MTU, l.Bandwidth, l.Queue, l.QueuePolicy = nil, nil, nil, nil, nil, nil, nil
		removeProfile(l.Latency)
	}
	s.Routing.RateLimit, s.Routing.RateBurst = 0, 0
	s.NodeDefaults.Uplink, s.NodeDefaults.Downlink, s.NodeDefaults.Start = schema.Access{}, schema.Access{}, schema.StartTime{}
	for i := range s.Nodes {
		n := &s.Nodes[i]
		n.Uplink, n.Downlink, n.Start, n.Store, n.MaxHops = nil, nil, nil, nil, 0
	}
	for i := range s.Traffic { // routing.max_hops remains the only hop limit
		s.Traffic[i].MaxHops = 0
	}
	if s.Radio != nil {
		s.Radio = airmodel.Lossless(*s.Radio)
	}
	if s.Store != nil {
		s.Store.Size, s.Store.Lifetime = schema.QueueSize{}, 0
	}
}

// routeBy replaces the routing with a strategy that needs no hellos, and lifts its limits.
func routeBy(s *schema.Scenario, strategy string) {
	r := &s.Routing
	r.Strategy, r.File, r.MaxHops, r.Fanout, r.SeenMax, r.SilentBreaks = strategy, "", 255, 0, 65536, false
}

// forwardingOnly removes handshakes, trust anchors, actions, adversaries, sessions and roles.
func forwardingOnly(s *schema.Scenario) {
	s.Handshake.Auto, s.Actions, s.Adversaries = "none", nil, nil
	s.Trust.Anchors, s.NodeDefaults.Anchors, s.Session.Enabled = nil, nil, false
	for i := range s.Nodes {
		s.Nodes[i].Anchors, s.Nodes[i].Role = nil, ""
	}
}

// linksVary reports whether links come and go without faults. Moving nodes may keep their links for
// the whole run, but not for that of a longer variant.
func (c *Case) linksVary() bool { return len(c.Mesh.Contacts) > 0 || len(c.Scenario.Mobility) > 0 }

// hasSybils reports whether the mesh includes Sybil identities. If it does, removing the
// adversaries would change the mesh.
func (c *Case) hasSybils() bool {
	return slices.ContainsFunc(c.Mesh.Nodes, func(n topology.MeshNode) bool { return n.Host != "" })
}

// removeProfile replaces a recorded latency profile, which can also lose packets, with a constant latency.
func removeProfile(l *schema.Latency) {
	if l == nil {
		return
	}
	if _, recorded := l.Kind.(schema.ProfileLatency); recorded {
		*l = schema.Constant(3 * time.Millisecond)
	}
}

// neighbours lists the nodes to which each node has a link, and reports whether all links are
// bidirectional.
func (c *Case) neighbours() (links [][]int, both bool) {
	links, both = make([][]int, len(c.Mesh.Nodes)), true
	for _, l := range c.Mesh.Links {
		links[l.From] = append(links[l.From], int(l.To))
		_, back := c.Mesh.Find(l.To, l.From)
		both = both && back
	}
	return links, both
}

// distances returns the hop count from a node to every other node, or −1 where there is no path.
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
