//go:build full

package storemodel

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

// capture runs a line of three nodes in which n0 sends n2 a message at 1 s and at 4 s. The model must accept the run.
func capture(t *testing.T, more string) *record.Run {
	s, err := load.Bytes([]byte(`version = 5
duration = "10s"
topology = { kind = "line", nodes = 3 }
link = { latency = "10ms" }
routing = { strategy = "epidemic" }
traffic = [{ from = "n0", to = "n2", interval = "3s", start = "1s", count = 2, arrivals = "periodic" }]
`+more), "line.toml")
	require.NoError(t, err)
	m, err := topology.New(s)
	require.NoError(t, err)
	r := record.New(s, m)
	r.Result, err = run.Run(s, r.Options(scenarios.Options{}))
	require.NoError(t, err)
	require.Nil(t, Check(r, nil, nil))
	return r
}

// n0 sets its expiry timer for 5 s, and then evicts the message for one that expires later. So the timer
// leaves no event. The pause postpones it to 6 s.
const silentTimer = `store = { size = 1, lifetime = "4s", retry = "300ms" }
`

func TestSilentTimerMustFireOnTime(t *testing.T) {
	for name, c := range map[string]struct {
		fault string
		due   time.Duration
	}{
		"steady": {"", 5 * time.Second},
		"paused": {`fault = [{ kind = "pause", nodes = "n0", at = "4500ms", until = "6s" }]`, 6 * time.Second},
		"skewed": {`fault = [{ kind = "clock_skew", nodes = "n0", at = "3s", offset = "-500ms" }]`, 5 * time.Second},
	} {
		for mistake, edit := range map[string]func(*world.Step){
			"missing":             func(s *world.Step) { s.Kind = mesh.LinkCost },
			"early":               func(s *world.Step) { s.T-- },
			"late":                func(s *world.Step) { s.T++ },
			"set in another step": func(s *world.Step) { s.SetIn++ },
		} {
			if name == "paused" && mistake == "early" { // a paused node takes no steps, which the oracle outages checks
				continue
			}
			t.Run(name+" "+mistake, func(t *testing.T) {
				r := capture(t, silentTimer+c.fault)
				steps := r.Inputs(0)
				i := slices.IndexFunc(steps, func(s world.Step) bool {
					return s.Kind == mesh.Timer && s.T == clock.Time(c.due) && s.First == s.End
				})
				require.GreaterOrEqual(t, i, 0)
				edit(&steps[i])
				f := Check(r, nil, nil)
				require.NotNil(t, f)
				assert.Equal(t, ruleLifetime, f.Rule)
				assert.Contains(t, f.What, " at "+clock.Time(c.due).String())
			})
		}
	}
}

// The packet that a delayer holds back leaves no event, but it still answers the delayer's want.
func TestOffersOfADelayerAreChecked(t *testing.T) {
	r := capture(t, `adversary = [{ behaviour = "delay", nodes = "n1", by = "3s" }]`)
	i := slices.IndexFunc(r.Events, func(e trace.Event) bool {
		return e.Kind == trace.EnvelopeSent && e.Node == 1 && e.Type == offer && e.T > clock.Time(4*time.Second)
	})
	require.GreaterOrEqual(t, i, 0)
	r.SetPayload(r.Events[i].ID, `{"seqno":1}`, true)
	f := Check(r, nil, nil)
	require.NotNil(t, f)
	assert.Equal(t, ruleOffers, f.Rule)
}
