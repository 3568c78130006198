package storemodel

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/fuzz/oracle/record"
	"meshsim/scenarios"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

func TestSearchCauseSaysHowAPathIsWrong(t *testing.T) {
	s, err := scenarios.LoadBytes([]byte(`version = 2
duration = "1s"
ties = "ordered"
topology = { kind = "ring", nodes = 4 }
link = { latency = "10ms" }
routing = { strategy = "contact_graph" }
traffic = [{ from = "n0", to = "n2", rate = "1/s", count = 1, arrivals = "periodic" }]`), "ring.toml")
	require.NoError(t, err)
	m, err := s.Mesh()
	require.NoError(t, err)
	r := record.New(s, m)
	r.Result, err = s.Run(r.Options(scenarios.Options{}))
	require.NoError(t, err)
	var put *trace.Event
	for i := range r.Index.About(record.Kinds(trace.StorePut)) {
		if put = &r.Events[i]; put.Node == 0 {
			break
		}
	}
	assert.Empty(t, WithSearchCause(r, record.Violation("B13", put, "")).Cause)

	for want, ms := range map[string][2]time.Duration{"too early an arrival": {5, 5}, "discards the earliest path": {20, 20}, "breaks a tie": {11, 10}} {
		plan := m.Plan(func(l *topology.MeshLink) time.Duration { // of the links of n1, and of the others
			if l.From == 1 || l.To == 1 {
				return ms[0] * time.Millisecond
			}
			return ms[1] * time.Millisecond
		}, sim.Ranking{})
		assert.Contains(t, searchCause(r, put, plan), want)
	}
}
