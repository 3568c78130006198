package record_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/campaign/internal/oracle/rules"
	"meshsim/scenarios/campaign/internal/swarm"
	"meshsim/sim"
	"meshsim/trace"
)

// A rule names all topics that it needs: about a run in which a few events are wrong, it says
// the same if it gets every event.
func TestRulesMissNoEvent(t *testing.T) {
	t.Parallel()
	objections := 0
	for seed := range sim.Seed(16) {
		s := swarm.CloseUp(seed, 0)
		m, err := s.Mesh()
		require.NoError(t, err)
		r := record.New(s, m)
		r.Result, err = s.Run(r.Options(scenarios.Options{}))
		require.NoError(t, err)
		for try := range uint64(10) {
			draws := seed.Stream("doctor").Block(sim.Key{N: try}, 0, 0)
			e := &r.Events[sim.Below(draws[0], uint64(len(r.Events)))]
			if e.Kind == trace.EnvelopeDelivered || e.Kind == trace.EnvelopeSent {
				e.Kind = trace.EnvelopeDropped
			} else if !e.Kind.OfEnvelope() {
				e.Kind = trace.HandshakeDeferred // which no rule reads
			}
			for _, rule := range rules.All {
				if rule.Name == "encoding" || rule.Name == "misdeeds" { // their topics say what they apply to
					continue
				}
				r.Reindex()
				said := rule.Check(r)
				record.Widen(&r.Index)
				wide := rule.Check(r)
				require.True(t, said == nil && wide == nil || said != nil && wide != nil && said.What == wide.What, "%s, seed %d", rule.Name, seed)
				if said != nil {
					objections++
				}
			}
		}
	}
	assert.Greater(t, objections, 50)
}
