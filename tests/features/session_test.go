package features_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/world"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testmem"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// lossy is a line of five nodes that talk through sessions over links which lose one copy
// in twenty.
const lossy = `version = 5
name = "lossy"
duration = "60s"
[topology]
kind = "line"
nodes = 5
[link]
latency = "10ms"
loss = "5%"
[session]
enabled = true
[[traffic]]
kind = "requests"
rate = "2/s"
stop = "30s"
`

// Whatever is lost on the way, every message arrives, once and in order, at every seed;
// and the metrics count messages, not segments.
func TestSessionsDeliverEverything(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for seed := range 8 {
		s, err := load.Bytes([]byte(lossy), "lossy.toml", scenarios.WithSet(fmt.Sprintf("seed=%d", seed)))
		require.NoError(t, err)
		r := &scenariotest.Recorder{Kinds: []trace.Kind{trace.SessionOffer, trace.SessionDeliver, trace.SessionDrop}}
		result, err := run.Run(s, scenarios.Options{Sinks: []trace.Sink{r}})
		require.NoError(t, err)
		m := &result.Metrics
		offered, handed := map[trace.EnvelopeID]clock.Time{}, map[trace.EnvelopeID]bool{}
		next := map[string]int64{}
		var sum, longest int64
		for _, e := range r.Events {
			switch e.Kind {
			case trace.SessionOffer:
				offered[e.ID] = e.T
			case trace.SessionDeliver:
				require.False(t, handed[e.ID], "twice")
				handed[e.ID] = true
				require.Equal(t, int64(e.T.Sub(offered[e.ID])), int64(e.Latency))
				way := fmt.Sprint(e.Peer, e.Node, e.Channel, e.Session)
				require.Equal(t, next[way], e.Index, way)
				next[way]++
				sum += int64(e.Latency)
				longest = max(longest, e.SegmentHops)
			case trace.SessionDrop:
				require.Fail(t, "dropped", "%+v", e)
			}
		}
		require.Greater(t, len(offered), 400)
		assert.Equal(t, int64(len(offered)), m.Traffic.Sent)
		assert.Equal(t, int64(len(handed)), m.Traffic.Delivered)
		assert.Equal(t, m.Traffic.Expected, m.Traffic.Delivered)
		assert.Zero(t, m.Traffic.InFlight)
		assert.Equal(t, sum, m.Traffic.LatencyNS.Sum)
		assert.Equal(t, longest, m.Traffic.Hops.Max)
		assert.EqualValues(t, 4, longest)
		assert.Positive(t, m.Drops["loss"])
		assert.Positive(t, m.Sessions.Retransmits)
		assert.GreaterOrEqual(t, m.Sessions.Opened-m.Sessions.Closed, int64(20-8), "nearly all are open at the end")
		for _, i := range result.Invariants {
			assert.Equal(t, scenarios.Passed, i.Verdict, "%s: %s", i.Name, i.Detail)
		}
	}
}

// In steady state no message that goes through a session allocates: segments, messages
// and what is remembered of ids are made many at a time.
func TestSessionsDoNotAllocate(t *testing.T) {
	s, err := load.Bytes([]byte(lossy), "lossy.toml", scenarios.WithSet(`duration="200s"`, `traffic[0].stop="200s"`, `link.loss="1%"`))
	require.NoError(t, err)
	w := scenariotest.World(t, s, scenarios.Options{})
	require.Equal(t, world.Reached, w.Run(clock.Time(100*time.Second)))
	var events uint64
	allocs := testmem.AllocsPerRun(1, func() {
		before := w.Events()
		w.Run(w.Now().Add(25 * time.Second))
		events = w.Events() - before
	})
	require.Greater(t, events, uint64(5_000))
	assert.Less(t, allocs/float64(events), 0.02, "%v allocations in %d events", allocs, events)
	t.Logf("%v allocations in %d events: %.5f each", allocs, events, allocs/float64(events))
}

// A crash ends the sessions of a node. Whatever it loses, nothing comes twice, and who
// restarts is heard again.
func TestSessionsAcrossCrashes(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, lose := range []string{"nothing", "state"} {
		for seed := range 5 {
			s, err := load.Bytes([]byte(lossy), "lossy.toml", scenarios.WithSet(fmt.Sprintf("seed=%d", seed),
				`fault=[{name="down",kind="crash",nodes=["n2","n4"],lose="`+lose+`",at="10s",until="14s"}]`,
				`expect=[{within="session('n2','n4').up and session('n4','n2').up and session('n0','n4').up",after="down",limit="16s"}]`))
			require.NoError(t, err)
			result, err := run.Run(s, scenarios.Options{})
			require.NoError(t, err)
			assert.Equal(t, scenarios.Passed, result.Verdict, "%s %d: %+v", lose, seed, result.Expectations)
			m := &result.Metrics
			assert.Positive(t, m.Sessions.Lost, lose)
			assert.Zero(t, m.Traffic.InFlight, lose)
			assert.Greater(t, m.Traffic.DeliveryRatio, 0.8, lose)
			for _, i := range result.Invariants {
				assert.Equal(t, scenarios.Passed, i.Verdict, "%s: %s", i.Name, i.Detail)
			}
		}
	}
}

// What a node makes of a message that came through a session comes from that message, and
// not from the segment that let it through.
func TestWhatComesOfAMessage(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(lossy), "lossy.toml", scenarios.WithSet(`handshake.auto="all"`, `knowledge.facts=[{id="f",known_by="*"}]`, `session.read_interval="200ms"`,
		`traffic=[{kind="facts",rate="1/s",start="5s"}]`))
	require.NoError(t, err)
	came := map[uint64]trace.Event{}
	verified := 0
	_, err = run.Run(s, scenarios.Options{Sinks: []trace.Sink{scenariotest.SinkFunc(func(e *trace.Event) {
		switch {
		case e.Kind == trace.SessionDeliver:
			came[e.Seq] = e.Clone()
		case e.Kind == trace.TrustUpdated && e.By == "local":
			verified++
			of := came[e.Cause]
			assert.Equal(t, [2]string{"FACT_PROPOSE", fmt.Sprint(e.Peer)}, [2]string{of.Type, fmt.Sprint(of.Peer)}, "%+v", e)
		}
	})}})
	require.NoError(t, err)
	assert.Greater(t, verified, 10)
}
