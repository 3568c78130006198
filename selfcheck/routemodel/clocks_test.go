//go:build full

package routemodel

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// No node of this ring has a steady clock. n1's link fails during its pause, and n0's clock is set back.
const skewedRing = `version = 5
duration = "2s"
topology = { kind = "ring", nodes = 4 }
link = { latency = "10ms" }
node_defaults = { clock_drift_ppm = 50000, clock_offset = "70ms" }
traffic = [{ from = "n3", to = "n1", rate = "40/s", arrivals = "periodic" }]
fault = [
  { kind = "pause", nodes = ["n1"], at = "500ms", until = "900ms" },
  { kind = "link_down", links = ["n1-n2"], at = "600ms", until = "1200ms" },
  { kind = "clock_skew", nodes = ["n0"], at = "700ms", until = "1500ms", offset = "-300ms" },
]
`

// recordOf records a run of skewedRing with some more lines. The run has the given settings, but the record doesn't say so.
func recordOf(t *testing.T, lines string, settings ...string) *record.Run {
	s, err := load.Bytes([]byte(skewedRing+lines), "ring.toml")
	require.NoError(t, err)
	m, err := topology.New(s)
	require.NoError(t, err)
	faulty, err := load.With(s, scenarios.WithSet(settings...))
	require.NoError(t, err)
	r := record.New(s, m)
	r.Result, err = run.Run(faulty, r.Options(scenarios.Options{}))
	require.NoError(t, err)
	return r
}

const (
	distanceVector = `routing = { strategy = "distance_vector", hello_interval = "50ms", advertise_interval = "150ms" }`
	linkState      = `routing = { strategy = "link_state", hello_interval = "50ms" }` + "\n"
	sinkholes      = linkState + `adversary = [
  { behaviour = "sinkhole", nodes = ["n0"], start = "600ms", stop = "1300ms" },
  { behaviour = "sinkhole", nodes = ["n1"], at = "600ms", until = "1300ms" },
]`
)

func TestSkewedAndPausedNodesAreChecked(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		model                func(*record.Run) *finding
		lines, mistake, rule string
	}{
		{Routes, linkState, "node_defaults.clock_drift_ppm=49000", "R18"},
		{Routes, distanceVector, "routing.advertise_interval=200ms", "R19"},
		{Forgeries, sinkholes, "adversary[0].stop=1350ms", "A4"},
		{Forgeries, sinkholes, "adversary[1].until=1350ms", "A4"},
		{Adaptive, `routing = { strategy = "adaptive", ack_timeout = "100ms" }`, "routing.ack_timeout=101ms", "D2"},
		{RateLimit, `routing = { strategy = "flood", rate_limit = "20/s", rate_burst = 2 }`, "node_defaults.clock_drift_ppm=0", "Q1"},
	} {
		require.Nil(t, c.model(recordOf(t, c.lines)), c.lines)
		f := c.model(recordOf(t, c.lines, c.mistake))
		require.NotNil(t, f, c.mistake)
		require.Equal(t, c.rule, f.Rule, f.What)
	}
}

// withTimers returns a copy of a run with the same events, in which edit has replaced each silent routing timer.
func withTimers(r *record.Run, edit func(world.Step) []world.Step) *record.Run {
	edited := record.New(r.Scenario, r.Mesh)
	edited.Result = r.Result
	for i := range r.Events {
		e := r.Events[i].Clone()
		if p := r.PayloadOf(&r.Events[i]); p.Text != "" {
			edited.SetPayload(e.ID, p.Text, p.BuiltIn)
		}
		e.Hint = 0
		edited.Emit(&e)
	}
	for node := range sim.NodeID(len(r.Mesh.Nodes)) {
		for _, step := range r.Inputs(node) {
			steps := []world.Step{step}
			if isRoutingTimer(&step) && step.First == step.End {
				steps = edit(step)
			}
			for _, s := range steps {
				edited.Handled(node, s)
			}
		}
	}
	return edited
}

// The log gives only the order, so the models object to it even if all events are right.
func TestSilentTimersAreChecked(t *testing.T) {
	t.Parallel()
	r := recordOf(t, `routing = { strategy = "adaptive", ack_timeout = "101ms" }`)
	repeated := func(n int) func(world.Step) []world.Step {
		return func(s world.Step) []world.Step {
			if time.Duration(s.T) < 1600*time.Millisecond {
				return []world.Step{s}
			}
			return slices.Repeat([]world.Step{s}, n)
		}
	}
	require.Nil(t, Adaptive(withTimers(r, repeated(1))))
	require.Contains(t, Adaptive(withTimers(r, repeated(0))).What, "does not handle the timeout of a packet")
	require.Contains(t, Adaptive(withTimers(r, repeated(2))).What, "when none is due")
}
