package explain

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trace/observe"
	"meshsim/verdict/expect"
)

// Every metric that an expectation can name has an explanation, also when it is 0.
func TestEveryMetricIsExplained(t *testing.T) {
	testsize.FullOnly(t)
	p, err := OfScenario(scenarioNamed(t, "three-nodes"), scenarios.Options{})
	require.NoError(t, err)
	result, err := p.Play(eventSink(func(*trace.Event) {}))
	require.NoError(t, err)
	for _, metric := range append(expect.Metrics(), "traffic.in_time") {
		require.NotNil(t, explainerOf(metric), metric)
		q := &failureExplainer{run: p, result: result}
		assert.NoError(t, q.read(expect.Read{Metric: metric, Of: observe.AllTraffic}, clock.Time(result.SimNS)), metric)
	}
}

func TestEveryMetricCanLookForACounterexample(t *testing.T) {
	testsize.FullOnly(t)
	p, err := OfScenario(scenarioNamed(t, "false-citation"), scenarios.Options{})
	require.NoError(t, err)
	result, err := p.Play(eventSink(func(*trace.Event) {}))
	require.NoError(t, err)
	for _, metric := range expect.Metrics() {
		for _, miss := range []int{-1, 1} {
			q := &failureExplainer{run: p, result: result}
			f := expect.Failure{At: clock.Time(result.SimNS), Reads: []expect.Read{{Metric: metric, Miss: miss}}}
			_, err := q.counterexample(f, false)
			assert.NoError(t, err, metric)
		}
	}
}

// A violation of conservation by one packet is traced through that packet. Any other is about the totals,
// whatever words it uses.
func TestConservationIsExplainedByEnvelopeOrOldestPacket(t *testing.T) {
	p, err := OfScenario(scenarioNamed(t, "three-nodes"), scenarios.Options{})
	require.NoError(t, err)
	var sent trace.Event
	_, err = p.Play(eventSink(func(e *trace.Event) {
		if e.Kind == trace.EnvelopeSent && sent.Seq == 0 {
			sent = e.Clone()
		}
	}))
	require.NoError(t, err)
	for detail, oldest := range map[string]bool{"n0 lost " + sent.ID.String(): true, "an envelope is missing": false} {
		q := &failureExplainer{run: p}
		require.NoError(t, q.invariantCauses(trace.Invariant{Name: "conservation", FirstSeq: sent.Seq, Detail: detail, OfPacket: !oldest}))
		assert.Equal(t, oldest, strings.Contains(strings.Join(q.Answer, "\n"), "the oldest packet"), detail)
		assert.Len(t, q.Accounts, 1, detail)
	}
}
