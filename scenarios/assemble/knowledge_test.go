package assemble

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

const validScenario = `version = 5
duration = "10s"
[topology]
kind = "ring"
nodes = 5
`

const withFacts = `[knowledge]
facts = [
  { id = "f2", domain = "sea", known_by = ["n1", "n2"] },
  { id = "f1", known_by = "*", wrong_at = ["n4"] },
]
sources = [{ uri = "https://x", tier = "medium", says = ["f1"] }]
`

const factTraffic = "[[traffic]]\nrate = \"1/s\"\nkind = \"facts\"\n"

// decode stands in for package load, which depends on this one.
func decode(t *testing.T, text string, set ...string) *schema.Scenario {
	t.Helper()
	table, _, _, problem := schema.ParseTOML(text)
	require.Empty(t, problem)
	s := &schema.Scenario{}
	s.Origin().Decoded, s.Origin().Set = true, map[string]schema.SetValue{}
	r := s.NewReport()
	schema.NewOverrides([]schema.Option{schema.WithSet(set...)}).Apply(r, table)
	s.Decode(r, table)
	_, err := r.Result()
	require.NoError(t, err)
	topology.Complete(s)
	return s
}

// factsOf builds the scenario in text.
func factsOf(t *testing.T, text string, set ...string) *Builder {
	t.Helper()
	s := decode(t, text, set...)
	m, err := topology.New(s)
	require.NoError(t, err)
	b, err := NewBuilder(s, m, Options{}, nil)
	require.NoError(t, err)
	return b
}

// Facts and sources are numbered in the order of their names; wrong_at overrides known_by;
// a source says what its entry lists.
func TestFactsOfARun(t *testing.T) {
	t.Parallel()
	b := factsOf(t, validScenario+withFacts+factTraffic, `knowledge.sources=[{uri="z",says=["f2","f1"],tier="blocked"},{uri="a"}]`)
	const right, wrong = mesh.Right, mesh.Mistaken
	assert.Equal(t, []mesh.Fact{
		{ID: "f1", Domain: "general", Known: []mesh.Belief{right, right, right, right, wrong}},
		{ID: "f2", Domain: "sea", Known: []mesh.Belief{0, right, right, 0, 0}},
	}, b.facts.All)
	require.Len(t, b.facts.Sources, 2)
	a, z := b.facts.Sources[0], b.facts.Sources[1]
	assert.Equal(t, []any{"a", mesh.TierUnknown, []int(nil)}, []any{a.URI, a.Tier, a.Says})
	assert.Equal(t, []any{"z", mesh.TierBlocked, []int{0, 1}}, []any{z.URI, z.Tier, z.Says})
	assert.NotEqual(t, a.Key, z.Key)
	for word, tier := range tiers {
		assert.Equal(t, word, tier.String())
	}
}

// Random knowers are drawn per fact, so another fact changes nothing.
func TestRandomKnowers(t *testing.T) {
	t.Parallel()
	knowers := func(seed sim.Seed, facts string) (all [][]mesh.Belief) {
		b := factsOf(t, "version = 5\nduration = \"1s\"\n[topology]\nkind = \"ring\"\nnodes = 40\n"+factTraffic, fmt.Sprintf("seed=%d", seed), "knowledge.facts="+facts)
		for _, f := range b.facts.All {
			n := 0
			for _, belief := range f.Known {
				if belief != mesh.Ignorant {
					n++
				}
			}
			assert.Equal(t, 10, n)
			all = append(all, f.Known)
		}
		return all
	}
	two := knowers(1, `[{id="a",known_by={random=10}},{id="b",known_by={random=10}}]`)
	assert.NotEqual(t, two[0], two[1])
	assert.Equal(t, two[1:], knowers(1, `[{id="b",known_by={random=10}}]`))
	assert.NotEqual(t, two[1:], knowers(2, `[{id="b",known_by={random=10}}]`))
	wrong := knowers(1, `[{id="b",wrong_at={random=10}}]`)
	assert.Contains(t, wrong[0], mesh.Mistaken)
	assert.NotContains(t, wrong[0], mesh.Right)
}

// A node trusts the anchors of [trust] and its own, which may be none, but never itself.
// The other settings are passed on unchanged.
func TestJudgementConfigOfNode(t *testing.T) {
	t.Parallel()
	b := factsOf(t, validScenario, `trust.anchors=["n3","n0"]`, `node_defaults.anchors=["n1","n3"]`, `node=[{id="n0",anchors=[]},{id="n2",anchors=["n4"]},{id="n1"},{id="n3"},{id="n4"}]`)
	for node, want := range [][]sim.NodeID{{3}, {0, 3}, {0, 3, 4}, {0, 1}, {0, 1, 3}} {
		assert.Equal(t, want, b.judgement(&nodeParts{NodeEnv: world.NodeEnv{Self: sim.NodeID(node)}}).Anchors, node)
	}
	again := decode(t, string(b.Scenario.TOML()))
	assert.Equal(t, b.Scenario.Nodes, again.Nodes)
	assert.True(t, b.Meets())

	standard := factsOf(t, validScenario)
	assert.False(t, standard.Meets())
	assert.Equal(t, mesh.JudgementConfig{
		Facts: standard.facts, Local: true, Quorum: true, K: 2, VerifyTimeout: 5 * clock.Second,
		Warnings: mesh.WarnProof, Warners: 2, Introductions: mesh.IntroduceNone, Hops: 1, Expire: 60 * clock.Second,
	}, standard.judgement(&nodeParts{}))
	other := factsOf(t, validScenario, "trust.verify=local", "trust.quorum=3", "trust.verify_timeout=2s", "trust.warnings=relay", "trust.warners=4",
		"trust.introductions=meet", "trust.introduction_hops=5", "trust.introduction_expire=7s", "trust.decay=9s")
	assert.Equal(t, mesh.JudgementConfig{
		Facts: other.facts, Local: true, K: 3, VerifyTimeout: 2 * clock.Second,
		Warnings: mesh.WarnRelay, Warners: 4, Introductions: mesh.IntroduceMeet, Hops: 5, Expire: 7 * clock.Second, Decay: 9 * clock.Second,
	}, other.judgement(&nodeParts{}))
	quorum := factsOf(t, validScenario, "trust.verify=quorum").judgement(&nodeParts{})
	assert.Equal(t, []bool{false, true}, []bool{quorum.Local, quorum.Quorum})
}
