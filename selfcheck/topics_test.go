package selfcheck_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/fuzz/oracle/record"
	"meshsim/fuzz/swarm"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/topology"
	"meshsim/selfcheck/rules"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// selectByTopic lists the rules that take any event in their topics for a step, whatever its kind.
var selectByTopic = []string{"adaptive", "encoding", "forgeries", "handshakes", "misdeeds", "queues", "retries", "routes", "segments"}

// A rule that is shown all events finds the same, so its topics include every event that it reacts to.
func TestRulesMissNoEvent(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	check := func(r *record.Run) map[string]string {
		found := map[string]string{}
		for _, rule := range rules.All {
			if slices.Contains(selectByTopic, rule.Name) {
				continue
			}
			if f := rule.Check(r); f != nil {
				found[rule.Name] = f.What
			}
		}
		return found
	}
	findings := 0
	for seed := range sim.Seed(testsize.Pick(12, 60)) {
		s := swarm.DraftCloseUp(seed, int(seed)%swarm.CloseUps).FilledIn()
		mesh, err := topology.New(s)
		require.NoError(t, err)
		r := record.New(s, mesh)
		r.CutAfter = 3000
		r.Result, err = run.Run(s, r.Options(scenarios.Options{}))
		require.NoError(t, err)
		for try := range uint64(4) {
			r.Reindex()
			want := check(r)
			r.WidenTopics()
			require.Equal(t, want, check(r), "seed %d", seed)
			findings += len(want)
			for i := sim.Below(seed.Stream("doctor").Draw(sim.Key{N: try}, 0), 200); i < uint64(len(r.Events)); i += 200 {
				if e := &r.Events[i]; e.Kind == trace.EnvelopeDelivered || e.Kind == trace.EnvelopeSent {
					e.Kind = trace.EnvelopeDropped
				}
			}
		}
	}
	assert.Greater(t, findings, 20)
}
