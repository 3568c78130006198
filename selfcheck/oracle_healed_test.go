package selfcheck

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

func TestFindingsOfDerivedRunsHaveRuleStepAndSettings(t *testing.T) {
	t.Parallel()
	p := &tape{t: t, scenario: must(load.Bytes([]byte("version = 5\n"+routingRing+`routing = { strategy = "shortest_path" }`), "derived.toml"))}
	ranWith("routing.max_hops=1")(p)
	require.Regexp(t, `\nrule: \[R4\].*\nevent: .*hop_limit.*\nsetting: routing.strategy = "shortest_path"\n(.*\n)*history of`, p.objection("healed"))
	require.Regexp(t, `\nrule: \[R2\].*\nsetting: routing.strategy = "flood"`, p.objection("clean_flood"))
}

// Latencies become even without a change of the links, also if they come from a file and the mesh
// has Sybil identities.
func TestEvenLatencies(t *testing.T) {
	s := &schema.Scenario{
		Duration: time.Second, Topology: schema.Topology{Kind: schema.LinkFile{Path: "mesh.json"}},
		Knowledge:   schema.Knowledge{Facts: []schema.Fact{{ID: "f", KnownBy: schema.NodeList{"*"}}}},
		Adversaries: []schema.Adversary{{Nodes: schema.NodeSet{IDs: []string{"b"}}, Behaviour: schema.SybilAttack{Count: 2}}},
	}
	s.Embed("mesh.json", []byte(`{"nodes":[{"id":"a"},{"id":"b"}],"links":[{"a":"a","b":"b","latency_us":1500}]}`))
	s = must(load.Bytes(s.TOML(), "sybils.toml"))
	before := beforeRun(s)
	require.True(t, before.hasSybils())
	setLatencies(s, evenLatency)
	m, err := topology.New(s)
	require.NoError(t, err)
	require.Len(t, m.Links, len(before.Mesh.Links))
	for _, l := range m.Links {
		if !m.Sybil(&l) {
			require.Equal(t, schema.Constant(evenLatency), l.Latency)
		}
	}
}
