package validate

import (
	"fmt"
	"slices"
	"time"

	"meshsim/internal/protocol/strategy"
	"meshsim/netmodel"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// surveyWork limits the work of a survey to about a tenth of a second, in nodes and links
// visited. In a larger mesh only a sample of destinations is surveyed.
const surveyWork = 1 << 20

// Survey determines what happens to the traffic in the mesh without faults, one
// destination at a time.
//
// It is exported for the tests that compare it with runs, which have to be outside this package.
type Survey struct {
	*assemble.Builder
	strategy   string
	net        *netmodel.Router
	used       *netmodel.Router   // net without the links that the strategy does not use
	static     [][]topology.Route // by destination
	demands    []assemble.Demand
	general    []int   // demands for all nodes, or broadcasts
	special    [][]int // other demands, by destination
	sample     []sim.NodeID
	into       [][]sim.NodeID
	linksInto  [][]int           // the indexes of the links behind into; nil unless contacts need them
	costsInto  [][]time.Duration // see twoWayCosts; nil until needed
	components []int             // see weakComponents; nil until needed

	Tallies  []tally // by traffic entry; the last one is for a scenario without traffic
	contacts *contactSurvey

	longestPath int // the fewest links between the most distant pair that traffic joins

	// State for the current destination, by node: the number of links to it or one of the
	// verdicts below, and the next hop. floodHops is the same for broadcasts.
	hops, floodHops []int32
	next            []sim.NodeID
	queue           []sim.NodeID
}

// Verdicts that replace a number of hops.
const (
	noPath    int32 = -1 - iota
	looping         // the static table has a loop
	unvisited       // not visited yet
)

// tally counts what happens to the ordered pairs of an entry.
type tally struct {
	Pairs                                      int
	Unknown, Unreachable, Looping, BeyondLimit int
	Disconnected                               int // with a contact plan: never connected when they send
	longest                                    int32
	limitKey                                   string // of a pair that is beyond its hop limit
	limit                                      int
	pair                                       [2]sim.NodeID // first pair whose messages are lost for lack of a path
	disconnectedPair                           [2]sim.NodeID // first pair that is apart
	broadcast                                  bool
	late                                       int           // with adaptive: the acknowledgement takes at least ack_timeout
	slowest                                    time.Duration // longest one-way latency among these
}

// NewSurvey prepares a survey. It returns nil for a mesh of fewer than two nodes.
func NewSurvey(b *assemble.Builder) *Survey {
	n := len(b.Mesh.Nodes)
	if n < 2 {
		return nil
	}
	v := &Survey{
		Builder: b, strategy: effective.Strategy(b.Scenario).Name, demands: demands(b), special: make([][]int, n),
		Tallies: make([]tally, len(b.Scenario.Traffic)+1),
		hops:    make([]int32, n), floodHops: make([]int32, n), next: make([]sim.NodeID, n),
		into: make([][]sim.NodeID, n),
	}
	if b.Scenario.Routing.Learns() {
		v.strategy = "shortest_path" // the routes that these protocols converge to
	}
	if len(b.Mesh.Contacts) > 0 && v.strategy == "shortest_path" {
		v.strategy = "contacts" // the fewest links, as a lower bound
	}
	for k := range v.demands {
		if d := &v.demands[k]; d.To == nil || len(d.To) == n {
			v.general = append(v.general, k)
		} else {
			for _, to := range d.To {
				v.special[to] = append(v.special[to], k)
			}
		}
	}
	for _, l := range b.Mesh.Links {
		v.into[l.To] = append(v.into[l.To], l.From)
	}
	if !v.buildNetworks() {
		return nil
	}
	step := 1 + (n+len(b.Mesh.Links))*n/surveyWork
	for i := 0; i < n; i += step {
		v.sample = append(v.sample, sim.NodeID(i))
	}
	return v
}

// buildNetworks builds the networks and tables in which next hops are looked up.
func (v *Survey) buildNetworks() bool {
	if v.strategy == "static" {
		routes, _ := topology.Routes(v.Scenario, v.Mesh) // validated
		v.static = make([][]topology.Route, len(v.Mesh.Nodes))
		for _, r := range routes {
			v.static[r.Destination] = append(v.static[r.Destination], r)
		}
	}
	var all, twoWay []*topology.MeshLink
	for i := range v.Mesh.Links {
		l := &v.Mesh.Links[i]
		all = append(all, l)
		if v.Scenario.Routing.Learns() && v.Mesh.TwoWay(l) {
			twoWay = append(twoWay, l)
		}
	}
	v.net = v.routerOver(all)
	if v.used = v.net; v.Scenario.Routing.Learns() && len(twoWay) < len(all) {
		v.used = v.routerOver(twoWay)
	}
	return v.net != nil && v.used != nil
}

// routerOver returns the routes over some links; nil if a run would refuse one of them.
func (v *Survey) routerOver(links []*topology.MeshLink) *netmodel.Router {
	refused := false
	router, err := netmodel.NewRouter(v.Keys(), len(links), func(i int) netmodel.LinkSpec {
		spec, err := v.Link(links[i])
		refused = refused || err != nil
		if effective.Metric(v.Scenario) != netmodel.ByLatency { // a router minimises latency
			spec.Latency = netmodel.Constant(v.Mesh.Cost(links[i]))
		}
		return spec
	})
	if err != nil || refused {
		return nil
	}
	router.SetRanking(v.Mesh.Ranking(v.Scenario))
	return router
}

// Run surveys every destination of the sample.
func (v *Survey) Run() {
	v.contacts = v.surveyContacts()
	for _, to := range v.sample {
		v.findPaths(to)
		for _, k := range v.general {
			v.countPairs(k, to)
		}
		for _, k := range v.special[to] {
			v.countPairs(k, to)
		}
	}
}

// findPaths finds the paths to a destination.
func (v *Survey) findPaths(to sim.NodeID) {
	v.breadthFirst(to, nil, false)
	for s := range v.hops {
		v.hops[s], v.next[s] = noPath, sim.NoNode
	}
	switch v.strategy {
	case "direct":
		for _, s := range v.into[to] {
			v.hops[s], v.next[s] = 1, to
		}
	case "static":
		v.followTable(to)
	case "shortest_path":
		for s := range v.hops {
			if _, hops, ok := v.used.Distance(sim.NodeID(s), to); ok {
				v.hops[s] = int32(hops)
				v.next[s], _ = v.used.NextHop(sim.NodeID(s), to)
			}
		}
		if v.Scenario.Routing.Learns() {
			v.preferFewerHops(to)
		}
	default: // a lower bound for every other strategy
		copy(v.hops, v.floodHops)
	}
	v.hops[to] = 0
}

// breadthFirst sets floodHops to the number of links to a destination. Unless up is nil, it uses only
// the links whose entry there is positive. With isOneHop, only neighbours have a path.
func (v *Survey) breadthFirst(to sim.NodeID, up []int, isOneHop bool) {
	for s := range v.floodHops {
		v.floodHops[s] = noPath
	}
	v.floodHops[to] = 0
	v.queue = append(v.queue[:0], to)
	for i := 0; i < len(v.queue); i++ {
		at := v.queue[i]
		if isOneHop && at != to {
			return
		}
		for k, s := range v.into[at] {
			if v.floodHops[s] == noPath && (up == nil || up[v.linksInto[at][k]] > 0) {
				v.floodHops[s] = v.floodHops[at] + 1
				v.queue = append(v.queue, s)
			}
		}
	}
}

// followTable follows the static table from every node to a destination. All hops must be noPath before.
func (v *Survey) followTable(to sim.NodeID) {
	for _, r := range v.static[to] {
		v.hops[r.Node], v.next[r.Node] = unvisited, r.Next
	}
	v.hops[to] = 0
	const walking = unvisited - 1
	for s := range v.hops {
		path, at := v.queue[:0], sim.NodeID(s)
		for v.hops[at] == unvisited {
			v.hops[at] = walking
			path = append(path, at)
			at = v.next[at]
		}
		end := v.hops[at]
		if end == walking {
			end = looping
		}
		for _, node := range slices.Backward(path) {
			if end >= 0 {
				end++
			}
			v.hops[node] = end
		}
		v.queue = path
	}
}

// countPairs counts what happens to the pairs of a demand with this destination.
func (v *Survey) countPairs(k int, to sim.NodeID) {
	d := &v.demands[k]
	entry := d.Entry
	if entry < 0 {
		entry = len(v.Tallies) - 1
	}
	t := &v.Tallies[entry]
	t.broadcast = d.To == nil
	hops := v.hops
	if d.To == nil {
		hops = v.floodHops
	}

	for i, s := range d.From {
		if s == to {
			continue
		}
		t.Pairs++
		if fewest := int(v.floodHops[s]); d.To != nil && d.Entry >= 0 && fewest <= v.MaxHops(s, d.Entry) {
			v.longestPath = max(v.longestPath, fewest)
		}
		lost := true
		switch h := hops[s]; {
		case d.To != nil && d.Entry >= 0 && !v.known(s, to):
			t.Unknown++
		case h == looping:
			t.Looping++
		case h < 0:
			t.Unreachable++
		case v.contacts.disconnected(k, i, to):
			if t.Disconnected++; t.Disconnected == 1 {
				t.disconnectedPair = [2]sim.NodeID{s, to}
			}
			continue
		case int(h) > v.MaxHops(s, d.Entry):
			if t.BeyondLimit++; t.BeyondLimit == 1 {
				t.limitKey, t.limit = hopLimitKey(v.Builder, s, d.Entry), v.MaxHops(s, d.Entry)
			}
			t.longest = max(t.longest, h)
			continue
		default:
			lost = false
			v.countLateAck(t, d, s, to)
		}
		if lost && t.Unknown+t.Looping+t.Unreachable == 1 {
			t.pair = [2]sim.NodeID{s, to}
		}
	}
}

// countLateAck counts a pair whose acknowledgements take ack_timeout or longer. It assumes that the
// return path takes as long, because only the routes to the sampled destinations are cheap to find.
func (v *Survey) countLateAck(t *tally, d *assemble.Demand, s, to sim.NodeID) {
	if v.strategy != "adaptive" || d.To == nil || v.Mesh.Radio != nil { // for radios, see warnTimeouts
		return
	}
	if latency, _, ok := v.net.Distance(s, to); ok && latency >= (v.Scenario.Routing.AckWait()+1)/2 {
		t.late++
		t.slowest = max(t.slowest, latency)
	}
}

// known reports whether a node has a peer in its registry at the start, or may learn
// about it later.
func (v *Survey) known(s, to sim.NodeID) bool {
	switch {
	case v.Scenario.Registry.Announce > 0:
		return true
	case v.Scenario.Registry.Start == "none":
		return false
	case v.Scenario.Registry.Start == "neighbours":
		return v.Mesh.Link(s, to) != nil
	}
	return true
}

// warnPairs warns about pairs whose messages are always lost, or always flooded.
func (v *Survey) warnPairs(r *schema.Report) {
	for i := range v.Tallies {
		t := &v.Tallies[i]
		if t.Pairs == 0 {
			continue
		}
		of, path := "", "topology"
		if i < len(v.Scenario.Traffic) {
			entry := &v.Scenario.Traffic[i]
			of, path = " of traffic "+schema.Quote(entry.Name), schema.ElementPath("traffic", i)+".to"
			if entry.File != "" {
				path = schema.ElementPath("traffic", i) + ".file"
			}
		}
		v.warnUnknownPeers(r, t, of)
		v.warnWithoutPath(r, t, of, path)
		v.warnDisconnected(r, t, path)
		v.warnHopLimit(r, t, of)
		v.warnLateAcks(r, t, of)
	}
}

func (v *Survey) warnUnknownPeers(r *schema.Report, t *tally, of string) {
	if t.Unknown > 0 && !isIntended(v.Scenario, "drops.unknown_peer") {
		r.Lint("unknown_destination", "registry.start", v.Scenario.Registry.Start, "for %s%s the source does not know the destination at the start, such as %s %s", t.share(t.Unknown, v), of, v.example(t), intendedHint("drops.unknown_peer"))
	}
}

func (v *Survey) warnWithoutPath(r *schema.Report, t *tally, of, path string) {
	if isIntended(v.Scenario, noPathMetric(v.Scenario)) {
		return
	}
	n, why := t.Unreachable, intendedHint(noPathMetric(v.Scenario))
	oneHop := strategy.Of(v.strategy).OneHop
	onlyHostsSend := len(v.Scenario.Traffic) == 0 && assemble.HasHosts(v.Scenario)
	switch {
	case oneHop && onlyHostsSend: // they do their own routing
	case n > 0 && !t.broadcast && oneHop:
		r.Lint("not_neighbours", "routing.strategy", v.strategy, "reaches only neighbours, but %s%s are not neighbours, such as %s %s", t.share(n, v), of, v.example(t), why)
	case n > 0 && !t.broadcast && v.strategy == "static":
		r.Lint("dead_end", "routing.file", v.Scenario.Routing.File, "routes %s%s to a dead end, such as %s %s", t.share(n, v), of, v.example(t), why)
	case n > 0 && of != "":
		r.Lint("no_path", path, nil, "%s have no path, such as %s%s %s", t.share(n, v), v.example(t), v.oneWayHint(t.pair), why)
	}
	if t.Looping > 0 {
		r.Lint("loop", "routing.file", v.Scenario.Routing.File, "routes %s%s in a loop, such as %s %s", t.share(t.Looping, v), of, v.example(t), why)
	}
}

// oneWayHint returns advice for a pair that has no path only because links are one-way, or "".
func (v *Survey) oneWayHint(pair [2]sim.NodeID) string {
	usesFromAndTo := slices.ContainsFunc(v.Scenario.Links, func(l schema.Links) bool { return l.From != "" })
	if !usesFromAndTo || v.Scenario.Routing.Learns() { // routing protocols have their own warning
		return ""
	}
	if v.components == nil {
		v.components = v.weakComponents()
	}
	if v.components[pair[0]] != v.components[pair[1]] {
		return ""
	}
	return "; in [[links]], from and to make a one-way link, so use between for a two-way link"
}

// weakComponents gives two nodes the same number if links connect them, whatever their direction.
func (v *Survey) weakComponents() []int {
	neighbours := make([][]sim.NodeID, len(v.Mesh.Nodes))
	for _, l := range v.Mesh.Links {
		neighbours[l.From] = append(neighbours[l.From], l.To)
	}
	components := make([]int, len(neighbours))
	for first := range components {
		for queue := []sim.NodeID{sim.NodeID(first)}; len(queue) > 0; queue = queue[1:] {
			node := queue[0]
			if components[node] != 0 {
				continue
			}
			components[node] = first + 1
			queue = append(queue, v.into[node]...)
			queue = append(queue, neighbours[node]...)
		}
	}
	return components
}

func (v *Survey) warnHopLimit(r *schema.Report, t *tally, of string) {
	if t.BeyondLimit == 0 || isIntended(v.Scenario, "drops.hop_limit") {
		return
	}
	note := ""
	switch {
	case strategy.Of(v.strategy).Floods || t.broadcast:
		note = "; a flood may need more, because the first packet to arrive may not have taken the fewest hops"
	case v.strategy == "contacts":
		note = "; they may need more as contacts change"
	}
	// The hint names no metric, since drops.hop_limit also counts the redundant packets of a flood.
	r.Lint("too_low", t.limitKey, int64(t.limit), "is too low for %s%s, which need up to %d hops%s %s",
		t.share(t.BeyondLimit, v), of, t.longest, note, "(if intended, add it to allow_warnings)")
}

func (v *Survey) warnLateAcks(r *schema.Report, t *tally, of string) {
	if t.late > 0 {
		r.Lint("below_round_trip", "routing.ack_timeout", v.Scenario.Routing.AckWait(), "does not exceed the round-trip time of %s%s, which is up to %s; late acknowledgements are ignored, so packets are flooded",
			t.share(t.late, v), of, schema.FormatDuration(2*t.slowest))
	}
}

// share describes which part of all pairs n is.
func (t *tally) share(n int, v *Survey) string {
	sample := ""
	if len(v.sample) < len(v.Mesh.Nodes) {
		sample = fmt.Sprintf(", in a sample of %d of %d destinations", len(v.sample), len(v.Mesh.Nodes))
	}
	return fmt.Sprintf("%d of the %d ordered pairs (%.3g %%%s)", n, t.Pairs, 100*float64(n)/float64(t.Pairs), sample)
}

func (v *Survey) example(t *tally) string {
	return v.Mesh.Nodes[t.pair[0]].ID + " → " + v.Mesh.Nodes[t.pair[1]].ID
}

// linkIndex returns the index of a link in the mesh.
func (v *Survey) linkIndex(from, to sim.NodeID) int {
	i, _ := slices.BinarySearchFunc(v.Mesh.Links, topology.MeshLink{From: from, To: to}, topology.CompareLinks)
	return i
}

// hasBandwidth reports whether any link, uplink or downlink has a bandwidth.
func (v *Survey) hasBandwidth() bool {
	return slices.ContainsFunc(v.Mesh.Links, func(l topology.MeshLink) bool { return l.Bandwidth > 0 }) ||
		slices.ContainsFunc(v.Mesh.Nodes, func(n topology.MeshNode) bool { return n.Uplink.Bandwidth > 0 || n.Downlink.Bandwidth > 0 })
}
