package edit

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/internal/minheap"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// The traffic of an imported scenario: few enough messages for any network.
const (
	importSources  = 50
	importTargets  = 50
	importMessages = 5
	importInterval = time.Second
	importSize     = 200
	importHops     = 255 // the most that [routing] max_hops takes
	importWork     = 4_000_000
)

// plan gives the scenario traffic that can arrive, and an expectation that says so.
func (i *importer) plan(s *schema.Scenario) {
	sources, targets, hops, slowest := i.senders()
	t := schema.Traffic{
		Name: "t1", Kind: schema.Messages{}, Arrivals: "periodic", Interval: importInterval, Size: schema.Bytes(importSize), Count: importMessages,
		To: schema.Target{How: schema.ToAll},
	}
	s.Duration = 10 * time.Second
	// Faults make detours, which may visit every node.
	if longest := int64(min(len(i.IDs)-1, importHops)); longest > effective.MaxHops(s) {
		s.Routing.MaxHops = longest
	}
	if len(sources) == 0 { // no links at all
		if s.Radio != nil { // in case the user brings the nodes into range
			t.Phase = "random"
		}
		s.Traffic = []schema.Traffic{t}
		s.Expects = []schema.Expect{{Name: "no message is delivered, since there are no links", AtEnd: "traffic.sent > 0 && traffic.delivered == 0"}}
		return
	}
	t.To = schema.Target{}
	if routing := &i.Scenario.Routing; routing.Learns() { // the routes need time to form
		t.Start = (3*routing.Hello + 2*effective.AdvertDelay(i.Scenario) + 3*slowest + time.Second).Round(time.Second)
	}
	if len(sources) < len(i.IDs) {
		t.From = schema.NodeSet{IDs: i.named(sources)}
	}
	if len(targets) < len(i.IDs) {
		t.To = schema.Target{How: schema.ToNodes, IDs: i.named(targets)}
	}
	s.Traffic = []schema.Traffic{t}
	if c := s.RadioConfig(); c != nil {
		i.planRadio(s, c, len(sources), hops)
		if i.floods && !hasRoles(s) {
			s.Expects = []schema.Expect{floodExpectation}
		}
		return
	}
	sent := len(sources) * importMessages
	needed := importMessages*importInterval + slowest + schema.Duration(hops*sent)*i.slowestSend()
	const longest = time.Hour
	late := needed > longest || needed < 0
	if late {
		needed = longest
	}
	s.Duration = t.Start + max(s.Duration, (needed+time.Second).Truncate(time.Second))
	s.Expects = []schema.Expect{i.expectation(sent, late)}
}

// expectation accounts for every message.
func (i *importer) expectation(sent int, late bool) schema.Expect {
	has := func(f func(schema.Link) bool) bool {
		return slices.ContainsFunc(i.Links, func(d topology.Draft) bool { return f(*d.Spec) })
	}
	accounts, lost := []string{"traffic.delivered"}, "drops." // unlike lost_by, it keeps the warning about undelivered messages
	if i.Scenario.Routing.Learns() {                          // but it also counts the packets of routing
		lost = "traffic.lost_by."
	}
	if has(func(l schema.Link) bool { return l.Loss > 0 }) {
		accounts = append(accounts, lost+"loss")
	}
	if has(func(l schema.Link) bool { return l.Queue.Unit != schema.Unlimited }) {
		accounts = append(accounts, lost+"queue_full")
	}
	if late {
		accounts = append(accounts, "traffic.in_flight")
	}
	name := "every message is delivered"
	if len(accounts) > 1 {
		name = "every message is accounted for"
	}
	return schema.Expect{Name: name, AtEnd: fmt.Sprintf("traffic.sent == %d && %s == traffic.sent", sent, strings.Join(accounts, " + "))}
}

// slowestSend is the time that the slowest link takes for one message.
func (i *importer) slowestSend() (slowest schema.Duration) {
	for _, d := range i.Links {
		if rate := int64(d.Spec.Bandwidth); rate > 0 {
			slowest = max(slowest, schema.Duration((importSize*8*int64(time.Second)+rate-1)/rate))
		}
	}
	return min(slowest, time.Hour)
}

// named returns names for nodes that no other node's label makes ambiguous.
func (i *importer) named(nodes []int) []string {
	labels := map[string]int{}
	for n := range i.IDs {
		labels[i.Labels[n]]++
	}
	ids := make([]string, len(nodes))
	for k, n := range nodes {
		ids[k] = i.IDs[n]
		if labels[ids[k]] > 1 || labels[ids[k]] == 1 && i.Labels[n] != ids[k] {
			ids[k] = topology.IDPrefix + ids[k]
		}
	}
	return ids
}

// senders chooses sources and targets such that each source reaches each target
// other than itself within the hop limit, by whichever path of least latency; and
// says the hops and the latency of the longest of these paths.
func (i *importer) senders() (sources, targets []int, hops int, slowest schema.Duration) {
	hub, part := i.hub()
	if hub < 0 {
		return nil, nil, 0, 0
	}
	out := i.outgoing()
	from := i.routes(hub, out)
	var reached []int // the hub too
	for _, n := range part {
		if from[n].known && from[n].hops <= importHops {
			reached = append(reached, n)
		}
	}
	targets = spread(reached, importTargets)
	others := slices.DeleteFunc(part, func(n int) bool { return n == hub })
	for _, source := range append([]int{hub}, spread(others, min(importSources, importWork/len(i.Links))-1)...) {
		if source != hub {
			from = i.routes(source, out)
		}
		if slices.ContainsFunc(targets, func(n int) bool { return !from[n].known || from[n].hops > importHops }) {
			continue
		}
		sources = append(sources, source)
		for _, n := range targets {
			hops, slowest = max(hops, from[n].hops), max(slowest, from[n].latest)
		}
	}
	if len(sources) == 1 {
		targets = slices.DeleteFunc(targets, func(n int) bool { return n == hub })
	}
	slices.Sort(sources)
	return sources, targets, hops, slowest
}

// spread takes at most n elements, evenly.
func spread(list []int, n int) []int {
	if n <= 0 {
		return nil
	}
	if len(list) <= n {
		return list
	}
	chosen := make([]int, n)
	for k := range chosen {
		chosen[k] = list[k*len(list)/n]
	}
	return chosen
}

// hub is the node with the most outgoing links of the largest part that hangs
// together, whatever the directions; −1 when there are no links.
func (i *importer) hub() (hub int, part []int) {
	parent := make([]int, len(i.IDs))
	for n := range parent {
		parent[n] = n
	}
	root := func(n int) int {
		for parent[n] != n {
			parent[n] = parent[parent[n]]
			n = parent[n]
		}
		return n
	}
	degree, size := make([]int, len(i.IDs)), make([]int, len(i.IDs))
	for _, d := range i.Links {
		parent[root(d.Ends[0])] = root(d.Ends[1])
		degree[d.Ends[0]]++
	}
	for n := range i.IDs {
		size[root(n)]++
	}
	hub = -1
	for n := range i.IDs {
		if degree[n] == 0 {
			continue
		}
		if hub < 0 || size[root(n)] > size[root(hub)] || size[root(n)] == size[root(hub)] && degree[n] > degree[hub] {
			hub = n
		}
	}
	for n := range i.IDs {
		if hub >= 0 && root(n) == root(hub) {
			part = append(part, n)
		}
	}
	return hub, part
}

// outgoing lists the links by the node that they leave.
func (i *importer) outgoing() [][]int {
	out := make([][]int, len(i.IDs))
	for k, d := range i.Links {
		out[d.Ends[0]] = append(out[d.Ends[0]], k)
	}
	return out
}

// route is the way to a node: of those with the least mean latency the one with
// the most hops, and the most that such a way may take.
type route struct {
	mean, latest schema.Duration
	hops         int
	known, done  bool
}

// routes is Dijkstra's algorithm from one node.
func (i *importer) routes(source int, out [][]int) []route {
	best := make([]route, len(i.IDs))
	best[source].known = true
	queue := minheap.Heap[routeEntry]{{0, source}}
	for len(queue) > 0 {
		at := queue.Pop().node
		if best[at].done {
			continue
		}
		best[at].done = true
		for _, k := range out[at] {
			d := &i.Links[k]
			to, mean, latest := &best[d.Ends[1]], best[at].mean+i.Mean(*d.Spec), best[at].latest+i.latest(*d.Spec)
			switch {
			case to.done:
			case !to.known || mean < to.mean:
				*to = route{mean: mean, latest: latest, hops: best[at].hops + 1, known: true}
				queue.Push(routeEntry{mean, d.Ends[1]})
			case mean == to.mean:
				to.hops, to.latest = max(to.hops, best[at].hops+1), max(to.latest, latest)
			}
		}
	}
	return best
}

// latest is when all but the rarest copies have crossed a link: its longest latency,
// or a hundred means of a long tail.
func (i *importer) latest(l schema.Link) schema.Duration {
	return min(l.Latency.Most(), max(100*min(i.Mean(l), schema.MaxLatency), l.Latency.Least()))
}

type routeEntry struct {
	mean schema.Duration
	node int
}

func (e routeEntry) Before(other routeEntry) bool { return e.mean < other.mean }
