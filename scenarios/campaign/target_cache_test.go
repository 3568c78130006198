package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/verdict/failure"
)

const cachedLine = `version = 5
duration = "2s"
topology = { kind = "line", nodes = 3 }
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "500ms", stop = "1s" }]
expect = [{ name = "arrive", at_end = "traffic.lost == 0" }]`

func arrivalTarget(s *schema.Scenario) (t *target, runs *int) {
	id := failure.Identity{Kind: failure.Expectation, Name: "arrive", Expr: "traffic.lost == 0"}
	t = newTarget(s, failure.Recorded{Identity: id}, nil, nil)
	t.expectation = id
	runs = new(int)
	t.onRun = func() { *runs++ }
	return t, runs
}

func TestARepeatedScenarioRunsOnce(t *testing.T) {
	s := must(load.Bytes([]byte(cachedLine), "line.toml"))
	target, runs := arrivalTarget(s)
	first := target.outcome(s)
	assert.Equal(t, first, target.outcome(s.Clone()), "its events are charged again")
	assert.Empty(t, target.failing(s.Clone(), false))
	assert.Equal(t, 1, *runs)

	tooFewHops := must(load.With(s, scenarios.WithSet("routing.max_hops=1")))
	assert.Equal(t, scenarios.Failed, target.outcome(tooFewHops).Verdict)
	assert.NotEmpty(t, target.failing(tooFewHops.Clone(), false))
}

func TestAnInterruptedRunIsRepeated(t *testing.T) {
	s := must(load.Bytes([]byte(cachedLine), "line.toml", scenarios.WithSet("traffic[0].interval=100us")))
	target, _ := arrivalTarget(s)
	target.maxEvents = 1
	assert.Empty(t, target.outcome(s).Verdict)
	target.maxEvents = 0
	assert.Equal(t, scenarios.Passed, target.outcome(s).Verdict)
}

// flaky routes along a line, or nowhere if state outside the run says so.
type flaky struct {
	self     sim.NodeID
	isBroken *bool
}

func (p flaky) Next(_ mesh.View, _ *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if *p.isBroken {
		return buf
	}
	return append(buf, p.self+1)
}

func TestTheCacheHidesNoCodeThatIsNotDeterministic(t *testing.T) {
	var isBroken bool
	policy := func(env world.NodeEnv) (mesh.ForwardingPolicy, error) { return flaky{env.Self, &isBroken}, nil }
	s := assemble.WithNodes(must(load.Bytes([]byte(cachedLine), "line.toml")), scenarios.Options{NewPolicy: policy})
	target, _ := arrivalTarget(s)
	assert.Equal(t, scenarios.Passed, target.outcome(s.Clone()).Verdict)
	isBroken = true
	assert.Equal(t, scenarios.Failed, target.outcome(s.Clone()).Verdict)
	assert.NotEmpty(t, target.failing(s.Clone(), false))
}
