package selfcheck

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/scenarios/load"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// All nodes get the same inputs while they are paused. n1 resumes, n2 crashes before, and n3 stays paused.
const inputsDuringPauses = `version = 5
duration = "4s"
topology = { kind = "star", nodes = 4 }
action = [
  { at = "1s", node = "n1", kind = "block", peer = "n0" },
  { at = "1s", node = "n2", kind = "block", peer = "n0" },
  { at = "1s", node = "n3", kind = "block", peer = "n0" },
]
fault = [
  { kind = "pause", nodes = ["n1", "n2"], at = "0s", until = "3s" },
  { kind = "pause", nodes = "n3", at = "0s" },
  { kind = "crash", nodes = ["n1", "n2", "n3"], at = "100ms", until = "200ms" },
  { kind = "link_down", links = [["n0", "n1"], ["n0", "n2"], ["n0", "n3"]], at = "1500ms", until = "2s" },
  { kind = "crash", nodes = "n2", at = "2500ms" },
  { kind = "crash", nodes = "n1", at = "3500ms" },
]`

func TestInputThatAPauseLoses(t *testing.T) {
	t.Parallel()
	p := &tape{t: t, scenario: must(load.Bytes([]byte(inputsDuringPauses), "pauses.toml"))}
	p.run()
	require.Empty(t, p.objection("outages"))
	all := p.inputs[1]
	for event, kind := range inputKinds {
		p.inputs[1] = slices.DeleteFunc(slices.Clone(all), func(s world.Step) bool { return s.Kind == kind })
		require.Contains(t, p.objection("outages"), "n1 does not handle this "+event.String()+" event at 3s")
	}
}

func TestModelsNeedTheWholeLog(t *testing.T) {
	t.Parallel()
	p := announcing(t)
	ranWith("registry.announce_interval=1h")(p)
	require.NotEmpty(t, p.objection("registry"))
	p.inputs[0] = []world.Step{{ID: 2*sim.MaxInstant + 1, Kind: mesh.Timer}}
	c, _ := p.examine()
	require.Empty(t, c.record.Inputs(0))
	require.Empty(t, p.objection("registry"))
	require.Empty(t, p.objection("outages"))
}
