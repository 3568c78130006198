package build

import (
	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/rtt"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
)

// Exports for the tests of this package, which load scenarios and so have to be outside
// of it.

var Tiers = tiers

func (b *Builder) KnownFacts() *mesh.Facts { return b.facts }

func (b *Builder) Judgement(env world.NodeEnv) mesh.JudgementConfig { return b.judgement(env) }

func SessionConfig(s *schema.Session) rtt.Config { return sessionConfig(s) }

func ValuesSpec(v *schema.LinkValues, m *topology.Mesh) (netmodel.LinkValues, error) {
	return valuesSpec(v, m)
}

// ProtocolTypes returns, for each row of the table, the types that its protocol handles.
func (b *Builder) ProtocolTypes(env world.NodeEnv) (map[string][]string, error) {
	registry, err := mesh.NewPeerRegistry(env.Self, b.peers, mesh.RegistryStart(b.Scenario.Registry.Start), env.Neighbours)
	if err != nil {
		return nil, err
	}
	types, parts := map[string][]string{}, nodeParts{NodeEnv: env, registry: registry}
	for _, p := range protocols {
		types[p.name] = p.new(b, &parts).Types()
	}
	return types, nil
}
