package campaign_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// roster pings its neighbours, and reports how many of them it has heard lately.
type roster struct {
	env       world.NodeEnv
	heardAt   map[sim.NodeID]clock.Time
	ticks     int
	misses    int  // ticks at which a neighbour was missing
	staysMute bool // the planted bug: it doesn't ping after a restart
	isMute    bool
}

func (r *roster) Types() []string { return []string{"PING"} }

func (r *roster) Take(c *mesh.Context, e *mesh.Envelope, _ sim.NodeID) trace.Reason {
	r.heardAt[e.Origin] = c.Now
	return trace.NoReason
}

func (r *roster) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind == mesh.Start {
		r.isMute = r.staysMute && c.Now > 0
	} else if in.Kind != mesh.Timer {
		return
	}
	var heard int
	for _, n := range r.env.Neighbours {
		if at, ok := r.heardAt[n]; ok && c.Now.Sub(at) < 500*time.Millisecond {
			heard++
		} else if ok {
			r.misses++
		}
	}
	if !r.isMute {
		ping, _ := mesh.ParseOpenPayload(nil, 20)
		c.SendControl("PING", ping, r.env.Neighbours)
	}
	r.ticks++
	c.Report("heard", float64(heard))
	c.Report("misses", float64(r.misses))
	c.Report("phase", float64(r.ticks%7))
	c.Wake(200*time.Millisecond, 0)
}

// fuzzRoster searches with generated crashes, beside a partition of the scenario's own.
func fuzzRoster(t *testing.T, staysMute bool, expectations ...string) *campaign.Report {
	code := scenarios.Options{NewProtocols: func(env world.NodeEnv) ([]mesh.Protocol, error) {
		return []mesh.Protocol{&roster{env: env, heardAt: map[sim.NodeID]clock.Time{}, staysMute: staysMute}}, nil
	}}
	s, err := load.Bytes([]byte(`duration = "10s"
topology = { kind = "full", nodes = 3 }
fuzz.kinds = ["crash"]
fault = [{ name = "split", kind = "partition", groups = [["n0"], ["*"]], at = "1s", until = "2s" }]
expect = [{ `+strings.Join(expectations, " }, { ")+` }]`), "roster.toml", scenarios.WithNodes(code))
	require.NoError(t, err)
	c := campaign.Campaign{Scenario: (*scenarios.Scenario)(s), Nodes: code, Seed: 1, Runs: 3, Faults: true, FailFast: true, Workers: 1}
	r, err := c.Run()
	require.NoError(t, err)
	return r
}

const (
	hearsAll      = `"all(nodes, program(#).heard == 2)"`
	hearsAllAtEnd = "at_end = " + hearsAll
)

func TestReportsOfProgramsAreJudgedAfterTheFaults(t *testing.T) {
	testsize.FullOnly(t)
	for _, check := range []string{
		`eventually = ` + hearsAll + `, by = "500ms"`,
		`within = ` + hearsAll + `, after = "split", limit = "500ms"`,
		`settles = ` + hearsAll + `, by = "2.5s"`,
	} {
		healthy := fuzzRoster(t, false, check)
		assert.Empty(t, healthy.Signatures, check)
		assert.False(t, healthy.Undecided(), "%s: %s", check, healthy.Vacuity())

		broken := fuzzRoster(t, true, check)
		require.Len(t, broken.Signatures, 1, check)
		assert.Contains(t, broken.Signatures[0].Hints[0], afterFaults, check)
	}
}

func TestMomentsAreJudgedOnlyWithoutGeneratedFaults(t *testing.T) {
	testsize.FullOnly(t)
	for _, condition := range []string{
		"program('n0').heard == 0 and fault('split').active",
		"program('n0').heard == 0 and program('n0').misses > 0",
		"all(nodes, program(#).misses > 0)", // it stays true, unless a generated crash resets it
	} {
		check := `eventually = "` + condition + `"`
		r := fuzzRoster(t, false, check+`, by = "2s"`, hearsAllAtEnd)
		assert.Empty(t, r.Signatures, condition)
		assert.False(t, r.Undecided(), "%s: %s", condition, r.Vacuity())

		late := fuzzRoster(t, false, check+`, by = "1.1s"`, hearsAllAtEnd)
		require.Len(t, late.Signatures, 1, condition)
		assert.Contains(t, late.Signatures[0].Hints[0], withoutFaults, condition)
	}
}

func TestSearchThatJudgesOnlyMomentsIsVacuous(t *testing.T) {
	r := fuzzRoster(t, true, `eventually = "program('n0').heard == 0 and fault('split').active"`)
	assert.Empty(t, r.Signatures)
	assert.Contains(t, r.Vacuity(), "--judge all")
}

func TestIntermittentConditionHasNoFairTest(t *testing.T) {
	r := fuzzRoster(t, false, `eventually = "program('n0').phase == 3"`)
	assert.Empty(t, r.Signatures)
	assert.Contains(t, r.Vacuity(), "holds only at times")
}
