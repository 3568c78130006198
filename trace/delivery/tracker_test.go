package delivery_test

import (
	"math"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/fuzz/swarm"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/generate"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

type message = delivery.Message[struct{}]

// outcome has the numbers that both a tracker and the metrics of a run know.
type outcome struct {
	Sent, Expected, Delivered, InFlight, Lost, Duplicates, MeanLatency, MaxHops int64
	LostBy                                                                      trace.Losses
}

// agree runs a scenario, and checks that a tracker counts what its metrics count.
func agree(t require.TestingT, s *schema.Scenario) outcome {
	mesh, err := topology.New(s)
	require.NoError(t, err)
	measured := func(m *message) bool {
		return time.Duration(m.Sent) >= s.Measure.Warmup && time.Duration(m.Sent) <= s.Duration-s.Measure.Drain
	}
	var got outcome
	var inSessions bool
	var latency delivery.Durations
	tracker := delivery.NewTracker(len(mesh.Nodes), 1<<14, delivery.Hooks[struct{}]{
		OnDelivered: func(m *message, e *trace.Event) {
			if measured(m) {
				latency.Add(e.T.Sub(m.Sent))
				got.MaxHops = max(got.MaxHops, delivery.Hops(e))
			}
		},
		OnEnded: func(m *message) {
			require.Len(t, slices.Collect(m.Missing()), int(m.Expected-m.Delivered))
			inSessions = inSessions || m.InSession // a message of the warm-up may have later segments
			if measured(m) {
				got.Sent++
				got.Expected += m.Expected
				got.Delivered += m.Delivered
				got.InFlight += m.InFlight()
				got.Lost += m.Lost()
				got.Duplicates += m.Duplicates
				if m.Lost() > 0 {
					for receiver := range m.Missing() {
						got.LostBy[m.Cause(receiver)]++
					}
				}
			}
		},
	})
	r, err := run.Run(s, scenarios.Options{Sinks: []trace.Sink{tracker}, NoDigest: true})
	require.NoError(t, err)
	tracker.Finish()
	got.MeanLatency = int64(latency.Mean())
	m := r.Metrics.Traffic
	if inSessions { // the metric also counts duplicate segments, which the tracker does not follow
		m.Duplicates = got.Duplicates
	}
	require.Equal(t, outcome{m.Sent, m.Expected, m.Delivered, m.InFlight, m.Lost, m.Duplicates, m.LatencyNS.Mean, m.Hops.Max, m.LostBy}, got)
	return got
}

func builtIn(t *testing.T, name string) *schema.Scenario {
	s, err := load.File(nil, name)
	require.NoError(t, err)
	return s
}

func TestAgreesWithTheMetricsOfBuiltIns(t *testing.T) {
	testsize.FullOnly(t)
	for i, e := range load.Library() {
		t.Run(e.Name, func(t *testing.T) {
			if i%8 != 3 {
				testsize.ExtraExample(t)
			}
			agree(t, builtIn(t, e.Name))
		})
	}
}

func TestAgreesWithTheMetricsOfTroubledMeshes(t *testing.T) {
	generate.Check(t, generate.Troubled, func(t *rapid.T, s *schema.Scenario) { agree(t, s) })
}

// These scenarios also have sessions, adversaries and requests.
func TestAgreesWithTheMetricsOfFuzzedScenarios(t *testing.T) {
	testsize.FullOnly(t)
	for seed := range sim.Seed(testsize.Pick(15, 150)) {
		agree(t, swarm.Draw(seed))
	}
}

func TestAgreesWithTheMetricsOfStores(t *testing.T) {
	for seed, found := sim.Seed(0), 0; found < testsize.Pick(2, 40); seed++ {
		if s := swarm.Draw(seed); s.Routing.Stores() {
			agree(t, s)
			found++
		}
	}
}

func TestDuplicatesOfAFloodAreNotTheCause(t *testing.T) {
	testsize.FullOnly(t)
	s := builtIn(t, "abilene-partition")
	s.Routing.Strategy = "flood"
	got := agree(t, s)
	assert.EqualValues(t, 1105, got.LostBy.Of(trace.LossCause(trace.Partition)))
	assert.Zero(t, got.LostBy.Of(trace.LossCause(trace.Duplicate)))
}

func event(kind trace.Kind, id byte, node, destination sim.NodeID) *trace.Event {
	return &trace.Event{Kind: kind, Node: node, Peer: destination, Payload: trace.Payload{
		ID: trace.EnvelopeID{id}, Destination: destination, Path: []sim.NodeID{0, node}, Copies: 2, Flow: trace.Flow{Name: "t"},
	}}
}

func TestReceiversOfABroadcast(t *testing.T) {
	var m *message
	tracker := delivery.NewTracker(70, 1, delivery.Hooks[struct{}]{OnSent: func(sent *message, _ *trace.Event) { m = sent }})
	for _, node := range []sim.NodeID{0, 1, 2, 69} {
		tracker.Emit(&trace.Event{Kind: trace.NodeUp, Node: node})
	}
	tracker.Emit(event(trace.EnvelopeSent, 1, 0, sim.Everyone))
	tracker.Emit(event(trace.EnvelopeDelivered, 1, 1, sim.Everyone))
	assert.Equal(t, []int64{3, 1, 2, 0}, []int64{m.Expected, m.Delivered, m.InFlight(), m.Lost()})
	tracker.Emit(&trace.Event{Kind: trace.NodeUp, Node: 5})
	tracker.Emit(event(trace.EnvelopeDelivered, 1, 5, sim.Everyone))
	assert.Equal(t, []int64{4, 2, 0, 2}, []int64{m.Expected, m.Delivered, m.InFlight(), m.Lost()}, "a late starter stands in for nobody")
	assert.Equal(t, []sim.NodeID{2, 69}, slices.Collect(m.Missing()))
	assert.Equal(t, trace.Unreached, m.MainCause())
}

func TestOnlyEndedMessagesAreForgotten(t *testing.T) {
	var ended []byte
	tracker := delivery.NewTracker(2, 2, delivery.Hooks[struct{}]{OnEnded: func(m *message) { ended = append(ended, m.ID[0]) }})
	for id := range byte(6) {
		tracker.Emit(event(trace.EnvelopeSent, id, 0, 1))
		for range min(id, 2) { // 0 and 1 keep a copy
			tracker.Emit(event(trace.EnvelopeDelivered, id, 1, 1))
		}
	}
	assert.Equal(t, []byte{2, 3}, ended)
	tracker.Finish()
	assert.Equal(t, []byte{2, 3, 0, 1, 4, 5}, ended)
}

func TestMeanDoesNotOverflow(t *testing.T) {
	var d delivery.Durations
	assert.Zero(t, d.Mean())
	for i := range time.Duration(5) {
		d.Add(math.MaxInt64 - i)
	}
	assert.EqualValues(t, int64(math.MaxInt64-2), d.Mean())
}

func TestCauseOfLoss(t *testing.T) {
	for _, c := range []struct {
		drops []trace.Reason
		want  trace.Reason
	}{
		{[]trace.Reason{trace.Loss, trace.Partition}, trace.Partition},
		{[]trace.Reason{trace.Partition, trace.Duplicate}, trace.Partition},
		{[]trace.Reason{trace.Partition, trace.NoRoute}, trace.Partition},
		{[]trace.Reason{trace.NoRoute, trace.Duplicate}, trace.NoRoute},
		{[]trace.Reason{trace.Duplicate, trace.Duplicate}, trace.Duplicate},
	} {
		var m *message
		tracker := delivery.NewTracker(3, 1, delivery.Hooks[struct{}]{OnSent: func(sent *message, _ *trace.Event) { m = sent }})
		tracker.Emit(event(trace.EnvelopeSent, 1, 0, 2))
		for _, reason := range c.drops {
			drop := event(trace.EnvelopeDropped, 1, 1, 2)
			drop.Reason = reason
			tracker.Emit(drop)
		}
		assert.EqualValues(t, 1, m.Lost())
		assert.Equal(t, trace.LossCause(c.want), m.MainCause(), c.drops)
	}
}
