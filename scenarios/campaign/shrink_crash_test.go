package campaign

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// fragileProtocol panics if a link goes down.
type fragileProtocol struct{}

func (fragileProtocol) Types() []string { return nil }

func (fragileProtocol) Take(*mesh.Context, *mesh.Envelope, sim.NodeID) trace.Reason {
	return trace.NoReason
}

func (fragileProtocol) Tell(_ *mesh.Context, in *mesh.Input) {
	if in.Kind == mesh.NeighbourDown {
		panic("no neighbour")
	}
}

// earlyCrash returns a scenario that crashes at its first fault, and a count of its runs.
func earlyCrash(t *testing.T) (*schema.Scenario, *int) {
	s, err := load.Bytes([]byte(`version = 5
duration = "10s"
topology = { kind = "ring", nodes = 4 }
routing.strategy = "direct"
traffic = [{ from = "n0", to = "n1", rate = "5/s" }]
fault = [
  { kind = "pause", nodes = "n2", at = "3s", until = "4s" },
  { kind = "link_down", links = "n0-n1", at = "1s", until = "2s" },
  { kind = "pause", nodes = "n3", at = "5s", until = "6s" },
  { kind = "pause", nodes = "n1", at = "7s", until = "8s" },
]`), "crash.toml")
	require.NoError(t, err)
	runs := new(int)
	return assemble.WithNodes(s, scenarios.Options{NewProtocols: func(env world.NodeEnv) ([]mesh.Protocol, error) {
		if env.Self == 0 {
			*runs++
		}
		return []mesh.Protocol{fragileProtocol{}}, nil
	}}), runs
}

func TestShrinkingACrashBeginsWithTheLaterFaults(t *testing.T) {
	s, _ := earlyCrash(t)
	shrunk := must(Shrinker{Attempts: 1}.Shrink(s))
	require.Len(t, shrunk.Scenario.Faults, 1)
	assert.Equal(t, time.Second, shrunk.Scenario.Faults[0].At)
}

func TestShrinkingACrashKeepsDirectAndRunsNoOracle(t *testing.T) {
	s, runs := earlyCrash(t)
	s.Record = &schema.Record{Failure: string(SignatureOf(run.Run(s, scenarios.Options{})))} // a recorded crash may need an oracle
	shrunk := must(Shrinker{}.Shrink(s))
	assert.Equal(t, "direct", shrunk.Scenario.Routing.Strategy)
	assert.LessOrEqual(t, *runs, 5*shrunk.Attempts, "oracles would repeat each run that passes")
}
