package oracle

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/internal/core/inputlog"
	"meshsim/internal/fuzz/swarm"
	"meshsim/internal/testkit/testsize"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/sim"
	"meshsim/trace"
)

func TestSessionDiagnosisIsSilentOnCorrectRuns(t *testing.T) {
	t.Parallel()
	segments := named(t, "segments")
	examined := 0
	for seed := sim.Seed(1); examined < testsize.Pick(6, 60); seed++ {
		for i := range swarm.CloseUps {
			s := swarm.DraftCloseUp(seed, i).FilledIn()
			if !s.Session.Enabled {
				continue
			}
			examined++
			c, f, _ := Examine(s, nil, Options{OutcomeOnly: true})
			require.Empty(t, f.Detail)
			c.Result.Stuck = "a loop" // makes the model compare the state of every end
			require.Empty(t, segments.Check(c), "seed %d, close-up %d", seed, i)
			require.Empty(t, c.record.TakePanics(), "seed %d, close-up %d", seed, i)
			Release(c)
		}
	}
}

// The model is shown an old acknowledgement in place of a new one, so the two states part silently.
func TestSessionDiagnosisNamesTheFirstWrongState(t *testing.T) {
	t.Parallel()
	p := &tape{t: t, scenario: must(scenarios.LoadBytes([]byte("version = 1\n"+sessionPair+`duration = "2s"
link = { latency = "10ms" }
session = { enabled = true, rto_min = "50ms" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100ms", count = 4 }]`), "acks.toml"))}
	p.run()
	old := p.find("envelope_delivered node=n0 type=RTT_ACK #3").ID
	change("envelope_delivered node=n0 type=RTT_ACK #5", func(e *trace.Event) { e.ID = old })(p)
	require.Regexp(t, `^n0 does not retransmit .*\ncause: after #\d+ at .*RTT_ACK.*, n0's credit from the peer \(send.credit\) for n1 is \d+; expected: \d+\n`, p.objection("segments"))
}

// The run ends with a step just before a deadline, as one does whose timer is always set too short.
func TestStuckSessionNamesItsTimer(t *testing.T) {
	t.Parallel()
	p := &tape{t: t, scenario: must(scenarios.LoadBytes([]byte("version = 1\n"+sessionPair+`duration = "999999900ns"
link = { latency = "2s" }
session = { enabled = true, reconnect_min = "1s", jitter = "0%" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "999999500ns", count = 2 }]`), "spin.toml"))}
	p.run()
	p.result.Stuck = "a loop"
	withTimerOf := func(owner mesh.Protocol) string {
		c := p.asCase()
		end := clock.Time(p.result.SimNS)
		c.record.Handled(0, inputlog.Step{ID: sim.MaxInstant, T: end, Kind: mesh.Timer, Owner: owner,
			First: uint64(len(c.Events) + 1), End: uint64(len(c.Events) + 1)})
		return named(t, "segments").Check(c)
	}
	require.Regexp(t, `^n0 keeps setting the timer of its session with n1 for less than`, withTimerOf(new(mesh.Sessions)))
	require.Empty(t, withTimerOf(new(mesh.Announcer)), "another protocol spins")
}
