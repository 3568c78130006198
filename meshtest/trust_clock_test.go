package meshtest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trust"
)

// slots blocks a peer at its third conflict in one period of a clock.
type slots struct {
	trust.StateMachine
	slotOf func(trust.Evidence) int64
	peers  map[sim.NodeID]slot
}

type slot struct{ number, conflicts int64 }

func (m slots) Judge(e trust.Evidence) trust.Level {
	if e.Kind == trust.Override {
		delete(m.peers, e.Peer)
	}
	if e.Kind != trust.Conflict {
		return m.StateMachine.Judge(e)
	}
	current := m.peers[e.Peer]
	if number := m.slotOf(e); number != current.number {
		current = slot{number: number}
	}
	current.conflicts++
	m.peers[e.Peer] = current
	if current.conflicts >= 3 {
		return trust.Blocked
	}
	return e.Level
}

// A stopwatch returns the time that a rule divides into periods.
type stopwatch func(env world.NodeEnv, created clock.Time, e trust.Evidence) clock.Time

func monotonic(env world.NodeEnv, _ clock.Time, _ trust.Evidence) clock.Time { return env.Monotonic() }
func wallClock(_ world.NodeEnv, _ clock.Time, e trust.Evidence) clock.Time   { return e.Now }
func uptime(env world.NodeEnv, created clock.Time, _ trust.Evidence) clock.Time {
	return env.Monotonic() - created
}

func checkSlots(t *testing.T, period time.Duration, read stopwatch) *recorder {
	o := scenarios.Options{NewTrust: func(env world.NodeEnv) (trust.Model, error) {
		created := env.Monotonic()
		slotOf := func(e trust.Evidence) int64 { return int64(read(env, created, e)) / int64(period) }
		return slots{slotOf: slotOf, peers: map[sim.NodeID]slot{}}, nil
	}}
	return try(t, func(r *recorder) { meshtest.CheckTrust(r, o, meshtest.TrustRule{}) })
}

func TestClockLawAllowsPeriodsThatDivideAWeek(t *testing.T) {
	testsize.FullOnly(t)
	const week = 7 * 24 * time.Hour
	for _, period := range []time.Duration{700 * time.Millisecond, 10 * time.Second, time.Hour, week} {
		for _, read := range []stopwatch{monotonic, uptime} {
			r := checkSlots(t, period, read)
			assert.False(t, r.failed, "%v: %s", period, &r.log)
		}
	}
}

func TestClockLawSaysWhatItAllows(t *testing.T) {
	testsize.FullOnly(t)
	if testsize.FewDraws() {
		t.Skip("too few histories to break the law")
	}
	for _, r := range []*recorder{checkSlots(t, 11*time.Second, monotonic), checkSlots(t, 10*time.Second, wallClock)} {
		assert.Contains(t, r.log.String(), `breaks the law "the clock changes nothing"`)
		assert.Contains(t, r.log.String(), "periods that divide a week")
	}
}
