package selfcheck

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/fuzz/oracle"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

func TestMetricLawsSeeWrongNumbers(t *testing.T) {
	t.Parallel()
	warm := must(load.Bytes([]byte(row+"[measure]\nwarmup = \"200ms\"\n"), "warm.toml"))
	whole := ranCase(t, row).Result.Metrics
	for says, change := range map[string]func(*trace.Summary){
		"sessions.stalled is negative": func(s *trace.Summary) { s.Sessions.Stalled = -1 },
		"links.by.n0->n1.drops is neg": func(s *trace.Summary) { s.Links.By["n0->n1"] = trace.LinkDetail{Drops: -1} },
		"traffic.loss is out of range": func(s *trace.Summary) { s.Traffic.Loss = 1.5 },
		"trust.eclipse_ratio is out":   func(s *trace.Summary) { s.Trust.EclipseRatio = 2 },
		"traffic.hops.mean is out":     func(s *trace.Summary) { s.Traffic.Hops.Mean = math.NaN() },
		"delivered + lost + in_flight": func(s *trace.Summary) { s.Traffic.Delivered++ },
		"the sum of lost_by":           func(s *trace.Summary) { s.Traffic.Lost++; s.Traffic.Expected++ },
		"traffic.requests.sent":        func(s *trace.Summary) { s.Traffic.Requests.Answered++ },
		"the sum over flows":           func(s *trace.Summary) { s.Traffic.Sent++ },
		"the sum over classes":         func(s *trace.Summary) { s.Traffic.Classes["more"] = trace.ClassSummary{Sent: 99} },
		"copies.created":               func(s *trace.Summary) { s.Copies.InFlight++ },
		"the sum of drops":             func(s *trace.Summary) { s.Drops["loss"]++ },
		"control + data":               func(s *trace.Summary) { s.Data.Bytes++ },
		"envelope_transmitted events":  func(s *trace.Summary) { s.Links, s.Data = whole.Links, whole.Data },
		"envelope_delivered events":    func(s *trace.Summary) { s.Copies, s.Drops = whole.Copies, whole.Drops },
	} {
		wrong := func(s *schema.Scenario, o scenarios.Options) (*scenarios.Result, error) {
			r := must(run.Run(s, o))
			change(&r.Metrics)
			return r, nil
		}
		laws, _ := oracle.Named(Oracles(), "oracle metrics")
		_, found, _ := oracle.Examine(warm, []oracle.Oracle{laws}, oracle.Options{Simulate: wrong})
		assert.Contains(t, found.Detail, says)
	}
	_, found, _ := oracle.Examine(warm, Oracles(), oracle.Options{})
	assert.Empty(t, found.Detail)
}
