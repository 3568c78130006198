package edit_test

import (
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

// A mesh written out runs as the one that was made by its kind: every built-in.
func TestExplicitRunsTheSame(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for i, entry := range load.Library() {
		if entry.Name == "workload" {
			continue // long
		}
		t.Run(entry.Name, func(t *testing.T) {
			if i%8 != 7 {
				testsize.ExtraExample(t)
			}
			s, err := load.File(nil, entry.Name)
			require.NoError(t, err)
			x, planned := edit.ExplicitPlan(s)
			if _, err := edit.Explicit(s); planned {
				require.ErrorIs(t, err, edit.ErrChanging)
			} else {
				x, err = edit.Explicit(s)
				require.NoError(t, err)
				require.IsType(t, schema.OwnLinks{}, x.Topology.Kind)
			}
			again, err := load.Bytes(x.TOML(), "explicit.toml", schema.WithFiles(packed(t, x)))
			require.NoError(t, err)
			require.Equal(t, scenariotest.Run(t, s, scenarios.Options{}).Digest, scenariotest.Run(t, again, scenarios.Options{}).Digest)
		})
	}
}

// Further ids of an adversary are not written out, with entries of nodes or without, and
// make no node of the one behind them: that has no other link here.
func TestExplicitLeavesOutFurtherIDs(t *testing.T) {
	t.Parallel()
	for _, nodes := range []string{`topology = { kind = "links", nodes = 3 }`, `topology = { kind = "links" }
node = [{ id = "n0", key = "z" }, { id = "n1" }, { id = "n2" }]`} {
		s, err := load.Bytes([]byte(`
version = 5
duration = "9s"
links = [{ between = ["n0", "n1"] }]
knowledge = { facts = [{ id = "f", known_by = "*" }] }
adversary = [{ nodes = ["n1", "n2"], behaviour = "sybil", count = 2 }]
`+nodes), "sybils.toml")
		require.NoError(t, err)
		x, err := edit.Explicit(s)
		require.NoError(t, err)
		require.Len(t, x.Nodes, 3)
		require.Len(t, x.Links, 1)
		again, err := load.Bytes(x.TOML(), "explicit.toml")
		require.NoError(t, err)
		require.Equal(t, scenariotest.Run(t, s, scenarios.Options{}).Digest, scenariotest.Run(t, again, scenarios.Options{}).Digest)
	}
}

// Where distance makes latencies, one that is given stays, even if it is the usual one.
func TestExplicitKeepsALatencyBesideDistances(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(`
version = 5
duration = "1s"
topology = { kind = "links" }
link = { geo = true }
links = [{ from = "a", to = "b", latency = "1ms" }, { from = "b", to = "a" }]
node = [{ id = "a", lat = 0.0, lon = 0.0 }, { id = "b", lat = 0.0, lon = 90.0 }]
traffic = [{ rate = "10/s" }]
`), "geo.toml")
	require.NoError(t, err)
	x, err := edit.Explicit(s)
	require.NoError(t, err)
	require.Equal(t, scenariotest.Run(t, s, scenarios.Options{}).Digest, scenariotest.Run(t, x, scenarios.Options{}).Digest)
}

func packed(t *testing.T, s *schema.Scenario) map[string]string {
	whole, err := assemble.SelfContained(s)
	require.NoError(t, err)
	return whole.Files
}

// What is done to a clone is not done to the original.
func TestCloneSharesNothing(t *testing.T) {
	t.Parallel()
	s, err := load.File(nil, "abilene-partition")
	require.NoError(t, err)
	before := string(s.TOML())
	c := s.Clone()
	require.Equal(t, before, string(c.TOML()))
	c.Faults[0].Kind.(schema.Partition).Groups[0][0] = "changed"
	c.Traffic[0].Name = "changed"
	c.Expects[0].Always = "true"
	c.Comment[0] = "changed"
	require.Equal(t, before, string(s.TOML()))
}

// A plan that is written out leaves the links beside it, and what it says of its own.
func TestExplicitPlan(t *testing.T) {
	t.Parallel()
	s, err := load.File(fstest.MapFS{
		"plan.csv": {Data: []byte("source,target,start,end,latency,direction\na,b,0s,1s,7ms,\na,b,2s,,,\nb,c,1s,4s,,forward\n")},
		"x.toml": {Data: []byte(`version = 5
duration = "5s"
[topology]
kind = "contacts"
path = "plan.csv"
[[links]]
between = ["c", "a"]
[[traffic]]
arrivals = "periodic"
interval = "100ms"
to = "*"
`)},
	}, "x.toml")
	require.NoError(t, err)
	x, planned := edit.ExplicitPlan(s)
	require.True(t, planned)
	require.Equal(t, []topology.PlannedContact{
		{From: "a", To: "b", Both: true, End: time.Second}, {From: "a", To: "b", Both: true, Start: 2 * time.Second}, {From: "b", To: "c", Start: time.Second, End: 4 * time.Second},
	}, topology.Planned(x))
	require.Len(t, x.Links, 2, "a – b for its latency, and c – a")
	require.Equal(t, scenariotest.Run(t, s, scenarios.Options{}).Digest, scenariotest.Run(t, x, scenarios.Options{}).Digest)

	_, planned = edit.ExplicitPlan(scenariotest.Load(t, "detour"))
	require.False(t, planned)
	require.Empty(t, topology.Planned(scenariotest.Load(t, "detour")))
}
