package features_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

// What nodes are called changes no place, no link and no fate in a random mesh: with
// their old ids as keys, other ids of the same length give the same run.
func TestRenamingARandomMeshChangesNamesOnly(t *testing.T) {
	t.Parallel()
	s := scenariotest.Load(t, "geometric")
	s.Expects = nil // they name nodes
	plain := scenariotest.Run(t, s, scenarios.Options{})
	to := *s
	nodes := int(s.Topology.Kind.(schema.Geometric).Nodes)
	for i := range nodes {
		to.Nodes = append(to.Nodes, schema.Node{ID: "m" + gen.ID(i)[1:], Key: gen.ID(i), Kind: "agent"})
	}
	renamed := scenariotest.Run(t, &to, scenarios.Options{})
	assert.NotEqual(t, plain.Digest, renamed.Digest)
	assert.Equal(t, plain.Events, renamed.Events)
	assert.Equal(t, plain.Metrics.Traffic, renamed.Metrics.Traffic)
	for i := range to.Nodes {
		to.Nodes[i].Key = ""
	}
	other := scenariotest.Run(t, &to, scenarios.Options{})
	assert.NotEqual(t, plain.Metrics.Traffic, other.Metrics.Traffic)
}
