package assemble

import (
	"maps"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh"
	"meshsim/scenarios/world"
)

// TestProtocolsMatchMessageTypes checks that every protocol with message types has a row in
// the table, and handles exactly those types.
func TestProtocolsMatchMessageTypes(t *testing.T) {
	want := map[string][]string{}
	for _, m := range msgtype.All {
		want[m.Protocol] = append(want[m.Protocol], m.Name)
		if m.Answer != "" {
			assert.Contains(t, msgtype.Of(m.Protocol), m.Answer, "the answer to %s", m.Name)
		}
	}
	maps.DeleteFunc(want, func(p string, _ []string) bool { // routing.strategy selects these
		return p == msgtype.Neighbours || p == msgtype.LinkState || p == msgtype.DistanceVector || p == msgtype.Adaptive ||
			p == msgtype.Store || p == msgtype.ManagedFlood
	})

	b := factsOf(t, validScenario+"[session]\nenabled = true\n[memory]\n")
	got := map[string][]string{}
	b.Options.NewProtocols = func(env world.NodeEnv) ([]mesh.Protocol, error) {
		registry, err := mesh.NewPeerRegistry(env.Self, b.peers, mesh.RegistryStart(b.Scenario.Registry.Start), env.Neighbours)
		require.NoError(t, err)
		parts := nodeParts{NodeEnv: env, registry: registry}
		for _, p := range protocols {
			got[p.name] = p.new(b, &parts).Types()
		}
		return nil, nil
	}
	config, err := b.Config()
	require.NoError(t, err)
	_, err = world.New(config)
	require.NoError(t, err)
	assert.Equal(t, want, got)
}
