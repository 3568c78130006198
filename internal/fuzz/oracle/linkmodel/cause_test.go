package linkmodel

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/internal/fuzz/oracle/faultmodel"
	"meshsim/internal/fuzz/oracle/record"
	"meshsim/scenarios"
	"meshsim/sim"
	"meshsim/trace"
)

// n0 overloads its uplink, and n2 its CoDel queue.
const eventful = `version = 1
duration = "3s"
measure = { warmup = "701ms" }
topology = { kind = "line", nodes = 3 }
link = { bandwidth = "100kbit/s" }
links = [{ from = "n2", to = "n1", queue_policy = "codel" }]
node = [{ id = "n0", uplink = "80kbit/s" }]
traffic = [{ from = ["n0", "n2"], to = "n1", rate = "50/s", size = 400 }]
fault = [
  { name = "slow", kind = "link_set", links = ["n0-n1"], at = "1001ms", until = "1501ms", set = { bandwidth = "50kbit/s" } },
  { kind = "crash", nodes = ["n0"], at = "2001ms", until = "2101ms" },
]`

func capture(t *testing.T, text string) Run {
	s, err := scenarios.LoadBytes([]byte(text), "cause.toml")
	require.NoError(t, err)
	mesh, err := s.Mesh()
	require.NoError(t, err)
	r := record.New(s, mesh)
	r.Result, err = s.Run(r.Options(scenarios.Options{}))
	require.NoError(t, err)
	var reports []*trace.Event
	for i := range r.Events {
		if slices.Contains(faultmodel.ReportKinds, r.Events[i].Kind) {
			reports = append(reports, &r.Events[i])
		}
	}
	end := clock.Time(s.Duration)
	return Run{
		Run: r, End: end,
		Schedule: faultmodel.New(faultmodel.Run{Scenario: s, Faults: s.Faults, Mesh: mesh, End: end, Reports: slices.Values(reports)}),
		BuiltIn:  func(sim.NodeID) bool { return true }, Keeps: func(sim.NodeID) bool { return false },
	}
}

// Each case falsifies a value of the real state from some time on, as a faulty step at that time would.
func TestCauseNamesTheStepAfterWhichAValueIsWrong(t *testing.T) {
	r := capture(t, eventful)
	require.Nil(t, Check(r))
	const ms = clock.Time(time.Millisecond)
	first := slices.IndexFunc(r.Events, func(e trace.Event) bool { return e.Kind == trace.EnvelopeTransmitted && e.Node == 0 })
	for _, c := range []struct {
		sender sim.NodeID
		from   clock.Time
		name   string
		value  any
		want   string
	}{
		{0, -1, "delay-only fast path", true, `^when the network is built: on the link n0 → n1, the delay-only fast path is on; expected: off$`},
		{0, 701 * ms, "uplink's rate", 0, `^at 701ms, after the statistics are reset at the end of the warm-up: .* is "unlimited"; expected: "80kbit/s"$`},
		{0, 701 * ms, "uplink's backlog in packets", 0, `^at 701ms, after the statistics are reset .*, the uplink's backlog in packets is 0; expected: \d+$`},
		{0, 1001 * ms, "transmitter's rate", 100_000, `^at 1.001s, after the fault slow \(link_set\) begins: .* rate is "100kbit/s"; expected: "50kbit/s"$`},
		{0, 1501 * ms, "transmitter's busy-until time", clock.Never, `^at 1.501s, after the fault slow \(link_set\) ends: .* is never; expected: \d`},
		{0, 2001 * ms, "uplink's busy-until time", 2500 * ms, `^at 2.001s, after n0 crashes \(#\d+\), .* time is 2.5s; expected: not set$`},
		{0, r.Events[first].T, "uplink's busy-until time", ms, `after a packet of \d+ bytes \(#\d+\) is enqueued for n1: .* the uplink's busy-until time is 1ms`},
		{0, 2050 * ms, "mtu", 5, `^by 2.100999999s, without a step that concerns the link: `},
		{2, 0, "CoDel count", 0, `after the queue is served.*: on the link n2 → n1, the CoDel count is 0; expected: 1$`},
	} {
		samples := r.samples(&record.Finding{Event: &trace.Event{T: r.End, Node: c.sender, Peer: 1}})
		states := r.retrace(samples)
		require.Len(t, states, len(samples))
		require.Empty(t, r.blame(samples, states))
		for i, s := range samples {
			if s.at >= c.from {
				states[i][c.name] = c.value
			}
		}
		assert.Regexp(t, c.want, r.blame(samples, states))
	}
}
