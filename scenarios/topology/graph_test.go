package topology_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/netmodel/graph"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

// The graph has a link's mean latency, its bandwidth, and nodes by key.
func TestMeshGraph(t *testing.T) {
	t.Parallel()
	s := &schema.Scenario{
		Duration: time.Second, Topology: schema.Topology{Kind: schema.OwnLinks{}},
		Nodes: []schema.Node{{ID: "a", Key: "z"}, {ID: "b", Key: "y"}, {ID: "c-d"}},
		Links: []schema.Links{
			{From: "a", To: "b", Latency: ptr(schema.Uniform(time.Millisecond, 2*time.Millisecond))},
			{Between: []string{"b", "c-d"}, Bandwidth: ptr(5 * schema.MbitPerSecond)},
		},
	}
	m, g := scenariotest.Graph(t, s)
	require.Equal(t, []string{"c-d", "b", "a"}, m.IDs())
	assert.Equal(t, []graph.Link{
		{From: 0, To: 1, Latency: time.Millisecond, Bandwidth: 5e6}, {From: 1, To: 0, Latency: time.Millisecond, Bandwidth: 5e6},
		{From: 2, To: 1, Latency: 1500 * time.Microsecond},
	}, g.Links())

	nodes, links, err := m.ResolveParts([]string{"a", "b-c-d", "c-d", "a", "b->c-d"})
	require.NoError(t, err)
	assert.Equal(t, []int{0, 2}, nodes)
	assert.Equal(t, [][2]int{{0, 1}, {1, 0}}, links)
	_, _, err = m.ResolveParts([]string{"c_d", "a-c-d", "x-b"})
	assert.EqualError(t, err, `"c_d" is neither a node nor a link of this mesh (did you mean "c-d"?)
"a-c-d" is not a link of this mesh
"x-b" names the unknown node "x"`)
	_, err = m.ResolveNode("c-e")
	assert.EqualError(t, err, `"c-e" is not a node of this mesh (did you mean "c-d"?)`)
}

func ptr[T any](v T) *T { return &v }
