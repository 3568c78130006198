package routemodel

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/internal/fuzz/oracle/record"
	"meshsim/netmodel"
	"meshsim/scenarios"
	"meshsim/sim"
	"meshsim/trace"
)

// ringWithAnOutage returns a run in which the link n0 – n1 of a ring goes down at 1 s.
func ringWithAnOutage(t *testing.T) *record.Run {
	s, err := scenarios.LoadBytes([]byte(`version = 1
duration = "2s"
ties = "ordered"
topology = { kind = "ring", nodes = 4 }
link = { latency = "10ms" }
routing = { strategy = "shortest_path" }
traffic = [{ from = "n0", to = "n2", start = "100ms", rate = "1/s", count = 1, arrivals = "periodic" }]
fault = [{ kind = "link_down", links = ["n0-n1"], at = "1s" }]`), "ring.toml")
	require.NoError(t, err)
	m, err := s.Mesh()
	require.NoError(t, err)
	r := record.New(s, m)
	r.Result, err = s.Run(r.Options(scenarios.Options{}))
	require.NoError(t, err)
	return r
}

// noRoutes is a table without routes, until a full search if it has one.
type noRoutes struct {
	routeTable
	searches, searched bool
}

func (n *noRoutes) SetRanking(sim.Ranking) { n.searched = n.searches }

func (n *noRoutes) NextHop(from, to sim.NodeID) (sim.NodeID, bool) {
	if n.searched {
		return n.routeTable.NextHop(from, to)
	}
	return sim.NoNode, false
}

func TestDiagnosisNamesTheFaultyPart(t *testing.T) {
	t.Parallel()
	r := newReplay(ringWithAnOutage(t))
	g, table := r.stateAfter(clock.Time(time.Second))
	_, before := r.stateAfter(0)
	assert.Empty(t, g.diagnose(table, g.newTable, 1))
	assert.Regexp(t, `^updating .* link_down .*: a node that has a path is never reached \(n2 to n1`, g.diagnose(&noRoutes{routeTable: table, searches: true}, g.newTable, 1))
	broken := &noRoutes{routeTable: table}
	assert.Regexp(t, `^the shortest-path search is wrong`, g.diagnose(broken, func(sim.NodeID, bool) routeTable { return broken }, 1))
	brokenHeap := func(_ sim.NodeID, heap bool) routeTable { return map[bool]routeTable{false: table, true: broken}[heap] }
	assert.Regexp(t, `^Dijkstra's search with the heap`, g.diagnose(broken, brokenHeap, 1))
	assert.Regexp(t, `it still uses n0 → n1, which is unusable; its latest change is #\d+, link_down`, g.diagnose(before, g.newTable, 1))
	table.(*netmodel.Network).SetExcluded(2, 3, true)
	assert.Regexp(t, `it omits or overprices n3 → n2, which is usable`, g.diagnose(table, g.newTable, 1))
}

// The repeated run is correct, so the table is right where the trace is doctored.
func TestFindingsClearARightTable(t *testing.T) {
	t.Parallel()
	for kind, want := range map[trace.Kind]string{trace.RouteChanged: "so the comparison", trace.EnvelopeTransmitted: "so the router"} {
		r := ringWithAnOutage(t)
		require.Nil(t, Forwarding(r))
		for i := range r.Index.About(record.Kinds(kind)) {
			r.Events[i].Metric++
			r.Events[i].Peer = 3
		}
		assert.Contains(t, Forwarding(r).Cause, "the route table is right, "+want)
	}
}
