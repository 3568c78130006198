//go:build full

package machine

import (
	"cmp"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

type counter struct {
	State
	starts int
	timer  Timer
}

// twoCrashes returns a run in which n0 crashes at 1 s and 3 s, and loses its state the second time.
func twoCrashes(t *testing.T, more string) *record.Run {
	s, err := load.Bytes([]byte(`version = 5
duration = "10s"
topology = { kind = "line", nodes = 2 }
fault = [
  { kind = "crash", nodes = ["n0"], at = "1s", until = "2s", lose = "nothing" },
  { kind = "crash", nodes = ["n0"], at = "3s", until = "4s", lose = "state" },
]
`+more), "crashes.toml")
	require.NoError(t, err)
	mesh, err := topology.New(s)
	require.NoError(t, err)
	r := record.New(s, mesh)
	r.Result, err = run.Run(s, r.Options(scenarios.Options{}))
	require.NoError(t, err)
	return r
}

func isN0(node sim.NodeID) bool { return node == 0 }

func TestRestartsEraseTablesByLifetime(t *testing.T) {
	for lifetime, want := range map[Lifetime][]int{UntilCrash: {1, 1, 1}, UntilStateLost: {1, 2, 1}, UntilIdentityLost: {1, 2, 3}} {
		m := New(twoCrashes(t, ""))
		table := NewTable[sim.NodeID, counter](m, "count for", lifetime, nil)
		var got []int
		require.Nil(t, m.Replay(record.Kinds(trace.NodeUp), isN0, func(e *trace.Event) *record.Finding {
			c := table.At(e.Node, 1)
			c.starts++
			got = append(got, c.starts)
			return nil
		}))
		assert.Equal(t, want, got)
		f := table.Peek(0, 1).Violation("", nil, "")
		assert.Equal(t, "n0's count for n1", f.Subject)
		assert.Len(t, f.History, 3, "the history survives restarts")
	}
}

func TestDeadlines(t *testing.T) {
	const second = clock.Time(time.Second)
	for name, row := range map[string]struct {
		scenario         string
		setAt            clock.Time // the start of n0 at which the timer is set
		earliest, latest clock.Time
		adjusted         bool
		reset, meet      bool // at once
		want             string
	}{
		"missed before a crash":   {latest: second - 1, want: "n0 does not act, which is due by 999.999999ms"},
		"cancelled by a crash":    {latest: second},
		"missed before the end":   {setAt: 4 * second, earliest: 5 * second, latest: 6 * second, want: "n0 does not act, which is due between 5s and 6s"},
		"due at the end":          {setAt: 4 * second, latest: 10 * second},
		"cancelled by a reset":    {setAt: 4 * second, latest: 6 * second, reset: true},
		"met":                     {setAt: 4 * second, latest: 6 * second, meet: true},
		"met early":               {setAt: 4 * second, earliest: 6 * second, latest: 6 * second, meet: true, want: "n0 must act at 6s, but does so at 4s"},
		"adjusted for drift":      {scenario: "node_defaults.clock_drift_ppm = 5", setAt: 4 * second, latest: 6 * second, adjusted: true, want: "n0 does not act, which is due by 6s"},
		"set by a drifting clock": {scenario: "node_defaults.clock_drift_ppm = 5", setAt: 4 * second, latest: 6 * second, want: "n0 does not act, which is due by 5.999990001s"},
		"at once, despite drift":  {scenario: "node_defaults.clock_drift_ppm = 5", setAt: 4 * second, earliest: 4 * second, latest: 4 * second, want: "n0 does not act, which is due at 4s"},
	} {
		t.Run(name, func(t *testing.T) {
			m := New(twoCrashes(t, row.scenario))
			table := NewTable[struct{}, counter](m, "counter", Forever, nil)
			f := m.Replay(record.Kinds(trace.NodeUp), isN0, func(e *trace.Event) *record.Finding {
				if e.T != row.setAt {
					return nil
				}
				c := table.At(e.Node, struct{}{})
				c.Expect(&c.timer, Deadline{Adjusted: row.adjusted, Action: "act", Earliest: row.earliest, Latest: row.latest})
				if row.reset {
					table.Reset(e.Node, struct{}{})
				} else if row.meet {
					return c.timer.Meet(e)
				}
				return nil
			})
			assert.Equal(t, row.want, cmp.Or(f, &record.Finding{}).What)
		})
	}
}
