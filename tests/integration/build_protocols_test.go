package integration

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// responder answers each request with an empty payload.
type responder struct{ request, answer string }

func (r responder) Types() []string               { return []string{r.request, r.answer} }
func (responder) Tell(*mesh.Context, *mesh.Input) {}

func (r responder) Take(c *mesh.Context, e *mesh.Envelope, _ sim.NodeID) trace.Reason {
	if e.Type == r.request {
		empty, _ := mesh.ParseOpenPayload(nil, -1)
		c.SubmitMessage(r.answer, empty, e.Origin, e.Flow, e.N)
	}
	return trace.NoReason
}

// TestRoundTripsOfAProtocol checks that naming an answer in the table of message types is
// enough to measure round trips. It borrows two types of a protocol that the nodes don't run,
// so it must not run in parallel.
func TestRoundTripsOfAProtocol(t *testing.T) {
	r := responder{"SEQNO_REQUEST", "DISTANCE_VECTOR"}
	const text = `version = 5
duration = "60s"
[topology]
kind = "line"
nodes = 2
[link]
latency = "10ms"
[session]
enabled = %v
[[traffic]]
kind = "requests"
type = "SEQNO_REQUEST"
from = "n0"
to = "n1"
interval = "100ms"
start = "1s"
count = 50
`
	_, err := load.Bytes(fmt.Appendf(nil, text, false), "x.toml")
	require.ErrorContains(t, err, "reserved for the mesh protocols")

	row := msgtype.Lookup(r.request)
	defer func(old msgtype.Type) { *row = old }(*row)
	row.Request, row.Answer = true, r.answer
	run := func(sessions bool) *scenarios.Result {
		s, err := load.Bytes(fmt.Appendf(nil, text, sessions), "x.toml")
		require.NoError(t, err)
		return scenariotest.Run(t, s, scenarios.Options{
			NewProtocols: func(world.NodeEnv) ([]mesh.Protocol, error) { return []mesh.Protocol{r}, nil },
		})
	}
	requests := run(false).Metrics.Traffic.Requests
	assert.EqualValues(t, 50, requests.Answered)
	assert.EqualValues(t, 20e6, requests.RoundTripNS.Max)
	assert.EqualValues(t, 50, run(true).Metrics.Traffic.Requests.Answered, "with sessions")
}
