package graph

import (
	"cmp"
	"fmt"
	"math"
	"slices"
)

// Failure is the effect of losing one node, or one link in both directions. Pairs are
// ordered, and exclude those that start or end at the failed node, as in Loss.
type Failure struct {
	Kind        string   `json:"kind"`              // "node" or "link"
	Name        string   `json:"name"`              // of a link: "a-b"
	Between     []string `json:"between,omitempty"` // the ends of a link
	PairsCut    int      `json:"pairs_cut"`         // pairs that lose their route
	PairsSlower int      `json:"pairs_slower"`      // pairs whose latency increases

	AddedLatencyNS    int64 `json:"added_latency_ns"` // mean over the pairs that keep a route, rounded down
	MaxAddedLatencyNS int64 `json:"max_added_latency_ns"`
}

// maxRankSteps bounds RankFailures to a minute or so. A step is a visit to a link.
const maxRankSteps = 8_000_000_000

// CostError reports that a computation was refused because it would take too long.
type CostError struct{ Steps, Limit int64 }

func (e *CostError) Error() string {
	return fmt.Sprintf("needs about %d steps, above the limit of %d", e.Steps, e.Limit)
}

// CheckRankSize returns a CostError if RankFailures would refuse every graph of this many nodes.
func CheckRankSize(nodes int64) error {
	if steps := nodes * nodes; steps > maxRankSteps {
		return &CostError{steps, maxRankSteps}
	}
	return nil
}

// RankFailures returns all single failures, sorted by pairs cut and then by added latency,
// the worst first. Among equal failures nodes precede links, both in the graph's order. It
// returns a CostError for a large graph, unless unlimited is set.
//
// A failure changes only the routes to the nodes below it in a source's shortest-path tree,
// so only those are computed again.
func (g *Graph) RankFailures(unlimited bool) ([]Failure, error) {
	n := len(g.names)
	t := newPathTree(g)
	steps := t.estimate()
	if g.cost != nil && steps <= maxRankSteps {
		const searchSteps = 8 // per node and link, for the two searches of a pair in measureDetours
		steps += searchSteps * int64(n) * int64(n) * int64(n+len(g.links))
	}
	if steps > maxRankSteps && !unlimited {
		return nil, &CostError{steps, maxRankSteps}
	}
	impacts := make([]impact, n+len(g.edges)) // nodes, then edges
	routes := 0
	for source := range int32(n) {
		t.grow(source)
		routes += len(t.order) - 1
		impacts[source].pairsOfLost += len(t.order) - 1
		for _, v := range t.order[1:] {
			impacts[v].pairsOfLost++
			subtree := t.order[t.index[v]:][:t.size[v]]
			t.reroute(subtree[1:], v, &impacts[v])
			t.reroute(subtree, none, &impacts[n+g.edge(int(t.parent[v]), int(v))])
		}
	}
	if g.cost != nil {
		g.measureDetours(impacts)
	}
	failures := make([]Failure, len(impacts))
	for i, x := range impacts {
		f := Failure{PairsCut: x.cut, PairsSlower: int(x.added.count), MaxAddedLatencyNS: x.maxAdded}
		x.added.count = uint64(routes - x.pairsOfLost - x.cut)
		f.AddedLatencyNS = x.added.intMean()
		if i < n {
			f.Kind, f.Name = "node", g.names[i]
		} else {
			f.Between = g.namesOf(g.edges[i-n][:])
			f.Kind, f.Name = "link", f.Between[0]+"-"+f.Between[1]
		}
		failures[i] = f
	}
	slices.SortStableFunc(failures, func(a, b Failure) int {
		return cmp.Or(cmp.Compare(b.PairsCut, a.PairsCut), cmp.Compare(b.AddedLatencyNS, a.AddedLatencyNS))
	})
	return failures, nil
}

// impact accumulates the effect of one failure over all sources.
type impact struct {
	pairsOfLost, cut int
	cutWeight        float64
	added            sum // latency, of the pairs that become slower
	maxAdded         int64
}

// addLatency counts a pair if it becomes slower.
func (x *impact) addLatency(added int64) {
	if added > 0 {
		x.added.add(added)
		x.maxAdded = max(x.maxAdded, added)
	}
}

const (
	none     = -1 // no node
	infinite = math.MaxInt64
)

// arc is a link in the list of one of its ends.
type arc struct {
	node    int32 // the other end
	latency int64
}

// adjacency returns the usable links that leave each node, and those that enter it.
func (g *Graph) adjacency() (out, in [][]arc) {
	out, in = make([][]arc, len(g.names)), make([][]arc, len(g.names))
	for _, l := range g.usable {
		out[l.From] = append(out[l.From], arc{int32(l.To), int64(l.Latency)})
		in[l.To] = append(in[l.To], arc{int32(l.From), int64(l.Latency)})
	}
	return out, in
}

// pathTree is the shortest-path tree of one source at a time. Its slices are by node.
type pathTree struct {
	out, in  [][]arc
	relays   []bool
	weights  []float64 // may be nil
	source   int32
	distance []int64
	parent   []int32
	order    []int32 // the reachable nodes in preorder, which makes each subtree a subslice
	index    []int32 // in order
	size     []int32 // of the subtree

	detour []int64 // distances during a failure; equal to distance between calls of reroute
	queue  distanceHeap
}

func newPathTree(g *Graph) *pathTree {
	n := len(g.names)
	t := &pathTree{
		distance: make([]int64, n), detour: make([]int64, n),
		parent: make([]int32, n), index: make([]int32, n), size: make([]int32, n),
	}
	t.out, t.in = g.adjacency()
	for v := range n {
		t.relays = append(t.relays, g.relays(v))
	}
	return t
}

// forwards reports whether the routes of the current source may leave a node.
func (t *pathTree) forwards(v int32) bool { return t.relays[v] || v == t.source }

// estimate extrapolates the steps of RankFailures from the trees of a few sources.
func (t *pathTree) estimate() (steps int64) {
	n := len(t.out)
	if CheckRankSize(int64(n)) != nil {
		return int64(n) * int64(n)
	}
	samples := min(n, 16)
	for i := range samples {
		t.grow(int32(i * n / samples))
		steps += int64(n) + t.rerouteSteps()
	}
	return steps / int64(max(samples, 1)) * int64(n)
}

// rerouteSteps returns the cost of trying all failures in the current tree.
func (t *pathTree) rerouteSteps() (steps int64) {
	const nodeSteps = 2 // the cost of a node, apart from its links
	depth := make([]int64, len(t.out))
	for _, v := range t.order[1:] {
		depth[v] = depth[t.parent[v]] + 1
		steps += 2 * depth[v] * int64(nodeSteps+len(t.in[v])+len(t.out[v])) // each link and node above v fails once
	}
	return steps
}

// grow computes the tree of a source.
func (t *pathTree) grow(source int32) {
	for v := range t.detour {
		t.detour[v] = infinite
	}
	t.source, t.detour[source] = source, 0
	t.queue.push(arc{source, 0})
	var settled []int32 // parents precede their children
	t.settle(func(v int32) { settled = append(settled, v) }, t.parent)
	copy(t.distance, t.detour)

	for _, v := range settled {
		t.size[v] = 1
	}
	for _, v := range slices.Backward(settled[1:]) {
		t.index[v] = t.size[t.parent[v]] // relative to the parent, for now
		t.size[t.parent[v]] += t.size[v]
	}
	t.order = slices.Grow(t.order[:0], len(settled))[:len(settled)]
	t.index[source], t.order[0] = 0, source
	for _, v := range settled[1:] {
		t.index[v] += t.index[t.parent[v]]
		t.order[t.index[v]] = v
	}
}

// settle runs Dijkstra's algorithm on detour, from the nodes in the queue. It calls visit and
// records parents unless these are nil.
func (t *pathTree) settle(visit func(int32), parent []int32) {
	detour := t.detour
	for len(t.queue) > 0 {
		at := t.queue.pop()
		if at.latency > detour[at.node] {
			continue
		}
		if visit != nil {
			visit(at.node)
		}
		if !t.forwards(at.node) {
			continue
		}
		for _, a := range t.out[at.node] {
			if d := at.latency + a.latency; d < detour[a.node] {
				detour[a.node] = d
				t.queue.push(arc{a.node, d})
				if parent != nil {
					parent[a.node] = at.node
				}
			}
		}
	}
}

// reroute finds new routes to the nodes below a failure, and adds the changes to x. If no node
// has failed, the failure is the link between below[0] and its parent.
func (t *pathTree) reroute(below []int32, failed int32, x *impact) {
	detour := t.detour
	for _, v := range below {
		detour[v] = infinite
	}
	for i, v := range below {
		barred := failed
		if failed == none && i == 0 {
			barred = t.parent[v]
		}
		best := int64(infinite)
		for _, a := range t.in[v] {
			if d := detour[a.node]; d != infinite && a.node != barred && t.forwards(a.node) {
				best = min(best, d+a.latency)
			}
		}
		if best != infinite {
			t.queue.push(arc{v, best})
		}
	}
	for _, entry := range t.queue {
		detour[entry.node] = entry.latency
	}
	t.settle(nil, nil) // no detour can improve on the nodes outside, so it never enters them
	for _, v := range below {
		if detour[v] == infinite {
			x.cut++
			if t.weights != nil {
				x.cutWeight += t.weights[v]
			}
		} else {
			x.addLatency(detour[v] - t.distance[v])
		}
		detour[v] = t.distance[v]
	}
}

// distanceHeap is a binary min-heap of nodes by latency. container/heap would allocate for
// each of the up to 10⁹ entries, and a ranking would take nearly three times the instructions.
type distanceHeap []arc

func (h *distanceHeap) push(a arc) {
	q := append(*h, a)
	for i := len(q) - 1; i > 0 && q[i].latency < q[(i-1)/2].latency; i = (i - 1) / 2 {
		q[i], q[(i-1)/2] = q[(i-1)/2], q[i]
	}
	*h = q
}

func (h *distanceHeap) pop() arc {
	q, top := *h, (*h)[0]
	q[0], q = q[len(q)-1], q[:len(q)-1]
	for i, child := 0, 1; child < len(q); i, child = child, 2*child+1 {
		if child+1 < len(q) && q[child+1].latency < q[child].latency {
			child++
		}
		if q[i].latency <= q[child].latency {
			break
		}
		q[i], q[child] = q[child], q[i]
	}
	*h = q
	return top
}
