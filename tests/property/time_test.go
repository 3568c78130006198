package property_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
	"meshsim/tests/generate"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// What happens at the very end still happens; what comes later is in flight.
func TestTheLastInstantCounts(t *testing.T) {
	t.Parallel()
	s := pair(3) // sent at 0, 100 and 200 ms
	for _, c := range []struct {
		duration                  time.Duration
		sent, delivered, inFlight int64
	}{
		{ms(210), 3, 3, 0},
		{ms(210) - 1, 3, 2, 1},
		{ms(200), 3, 2, 1},
		{ms(200) - 1, 2, 2, 0},
		{1, 1, 0, 1},
	} {
		s.Duration = c.duration
		m := scenariotest.Run(t, s, scenarios.Options{}).Metrics
		assert.Equal(t, c.sent, m.Traffic.Sent, c.duration)
		assert.Equal(t, c.delivered, m.Traffic.Delivered, c.duration)
		assert.Equal(t, c.inFlight, m.Traffic.InFlight, c.duration)
		assert.Equal(t, c.inFlight, m.Copies.InFlight, c.duration)
	}
}

// The window of measurement counts messages by when they are sent, its ends
// included. The warm-up applies to copies and links too; the drain does not.
func TestMeasureWindow(t *testing.T) {
	t.Parallel()
	s := pair(10) // sent at 0, 100, … 900 ms
	s.Duration = ms(1000)
	all := scenariotest.Run(t, s, scenarios.Options{})
	for _, c := range []struct {
		warmup, drain          time.Duration
		sent, carried, arrived int64
	}{
		{0, 0, 10, 10, 10}, {1, 0, 9, 9, 10}, {ms(100), 0, 9, 9, 9}, {ms(100) + 1, 0, 8, 8, 9}, {0, ms(100), 10, 10, 10}, {0, ms(100) + 1, 9, 10, 10},
		{ms(500), ms(500), 1, 5, 5}, {ms(600), ms(500), 0, 4, 4},
	} {
		s.Measure = schema.Measure{Warmup: c.warmup, Drain: c.drain}
		result := scenariotest.Run(t, s, scenarios.Options{})
		assert.Equal(t, c.sent, result.Metrics.Traffic.Sent, c)
		assert.Equal(t, c.sent, result.Metrics.Traffic.Delivered, c)
		assert.Equal(t, trace.CopySummary{Created: c.arrived, Delivered: c.arrived}, result.Metrics.Copies, c)
		assert.Equal(t, c.carried, result.Metrics.Links.Transmissions, c)
		assert.Equal(t, c.carried, result.Metrics.Links.By["a->b"].Transmissions, c)
		assert.Equal(t, all.Digest, result.Digest)
	}
}

// A longer run begins as the shorter one: its events and checkpoints go on from
// there.
func TestALongerRunBeginsAsTheShorter(t *testing.T) {
	t.Parallel()
	generate.Check(t, generate.Troubled, func(t *rapid.T, s *schema.Scenario) {
		short, _ := scenariotest.Record(t, s)
		longer := *s
		longer.Duration += time.Second
		long, result := scenariotest.Record(t, &longer)
		require.GreaterOrEqual(t, len(long), len(short))
		require.Equal(t, short, long[:len(short)])
		for _, e := range long[len(short):] {
			require.Greater(t, int64(e.T), int64(s.Duration))
		}
		require.Len(t, result.Checkpoints, int(longer.Duration/time.Second)) // up to 1000
	})
}

// Without chance in it, a mesh that is k times slower does the same k times later.
func TestScaledTime(t *testing.T) {
	t.Parallel()
	generate.Check(t, func(t *rapid.T) *schema.Scenario {
		s := everyPair(t)
		s.Link.Bandwidth = 8 * schema.MbitPerSecond // a byte is a microsecond
		s.Ties = "ordered"                          // a random tie depends on its time
		return s
	}, func(t *rapid.T, s *schema.Scenario) {
		const k = 5
		slow := *s
		slow.Duration *= k
		slow.Link.Bandwidth /= k
		slow.Links = nil
		for _, l := range s.Links {
			latency := schema.Constant(k * l.Latency.Least())
			slow.Links = append(slow.Links, schema.Links{From: l.From, To: l.To, Latency: &latency})
		}
		want, _ := scenariotest.Record(t, s)
		got, _ := scenariotest.Record(t, &slow)
		for i := range want {
			e := &want[i]
			e.T, e.Start, e.Arrive, e.Latency = k*e.T, k*e.Start, k*e.Arrive, k*e.Latency
		}
		require.Equal(t, want, got)
	})
}

// The result of a run says what its events say.
func TestResultAgreesWithTheEvents(t *testing.T) {
	t.Parallel()
	generate.Check(t, generate.Troubled, func(t *rapid.T, s *schema.Scenario) {
		events, result := scenariotest.Record(t, s)
		require.EqualValues(t, len(events), result.Events)
		var taken, bytes int64
		first := map[message]map[string]bool{}
		for _, e := range events {
			if e.Kind == trace.EnvelopeTransmitted && e.Copy == 0 {
				taken++
				bytes += e.Size + s.Link.Header
			}
			if e.Kind == trace.EnvelopeDelivered && !e.Control {
				m := message{e.Flow, e.Origin, e.N}
				if first[m] == nil {
					first[m] = map[string]bool{}
				}
				first[m][gen.ID(int(e.Node))] = true
			}
		}
		var delivered int64
		for _, at := range first {
			delivered += int64(len(at))
		}
		require.Equal(t, delivered, result.Metrics.Traffic.Delivered)
		if cut := cutShort(events); cut > 0 { // those whose turn never came are no transmissions
			require.LessOrEqual(t, result.Metrics.Links.Transmissions, taken)
			require.GreaterOrEqual(t, result.Metrics.Links.Transmissions, taken-cut)
			return
		}
		require.Equal(t, taken, result.Metrics.Links.Transmissions)
		if !slices.ContainsFunc(s.Faults, setsHeader) { // of which events do not tell
			require.Equal(t, bytes, result.Metrics.Links.Bytes)
		}
	})
}

// cutShort counts the packets that had to wait for a link, and were then dropped by an outage.
func cutShort(events []trace.Event) (n int64) {
	for _, e := range events {
		outage := e.Reason == trace.LinkIsDown || e.Reason == trace.Partition || e.Reason == trace.NodeIsDown
		if e.Kind == trace.EnvelopeDropped && outage && events[e.Cause-1].Kind == trace.EnvelopeTransmitted {
			if sent := events[e.Cause-1]; sent.Start > sent.T {
				n++
			}
		}
	}
	return n
}

func setsHeader(f schema.Fault) bool {
	change, ok := f.Kind.(schema.LinkChange)
	return ok && change.Set.Header != nil
}
