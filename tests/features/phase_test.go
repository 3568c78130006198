package features_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

func TestARandomPhaseShiftsEachSource(t *testing.T) {
	const nodes = 40
	_, events := scenariotest.Events(t, `version = 5
duration = "1m"
topology = { kind = "star", nodes = 41 }
traffic = [{ from = { all_but = ["n0"] }, to = "n0", arrivals = "periodic", phase = "random", interval = "10s", start = "5s", count = 3 }]`)
	first, phases, late := map[sim.NodeID]clock.Time{}, map[time.Duration]bool{}, 0
	for _, e := range events {
		switch phase := time.Duration(e.T) - 5*time.Second; {
		case e.Kind != trace.EnvelopeSent:
		case e.N > 0:
			assert.Equal(t, time.Duration(e.N)*10*time.Second, e.T.Sub(first[e.Node]))
		default:
			assert.True(t, phase >= 0 && phase < 10*time.Second, "phase %v", phase)
			first[e.Node], phases[phase] = e.T, true
			late += int(phase / (5 * time.Second))
		}
	}
	assert.Len(t, phases, nodes)
	assert.InDelta(t, nodes/2, late, nodes/4)
}
