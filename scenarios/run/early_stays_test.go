package run_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/internal/usercode"
	"meshsim/mesh"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/world"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/verdict/expect"
)

// timeline follows convergence as a report does, so every instant is evaluated.
type timeline struct{}

func (timeline) RoutesAre(clock.Time, expect.RouteStates) {}

func (timeline) Emit(*trace.Event) {}

func TestStaysSkipsOnlyEvaluationsThatNobodyReads(t *testing.T) {
	code := assemble.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) { return env.BuiltIn() }}
	listening := code
	listening.Sinks = []trace.Sink{timeline{}}
	var probes, allProbes usercode.Probes
	for seed := range testsize.Pick(4, 24) {
		text := restlessMesh(seed)
		for _, condition := range []string{"routing.converged", "route('n0', 'n2').up and last('2s').traffic.lost < 3"} {
			text += fmt.Sprintf("[[expect]]\nstays = %q\nfrom = '%dms'\n", condition, 7900-130*seed)
		}
		s := loadSchema(t, text)
		want, got := short.with(t, s, listening, new(false)), short.with(t, s, code, new(false))
		assert.Equal(t, want.Expectations, got.Expectations, "seed %d", seed)
		assert.Equal(t, want.Digest, got.Digest, "seed %d", seed)
		probes += got.Probes
		allProbes += want.Probes
	}
	assert.Less(t, probes, allProbes/2)
}
