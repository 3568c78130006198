package cli

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// carryingFlooder is a whole node that floods each unicast message in packets of its own.
type carryingFlooder struct {
	env  world.NodeEnv
	seen map[trace.EnvelopeID]bool
}

func (n carryingFlooder) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	m := in.Envelope
	about := func() trace.Payload { return trace.Payload{ID: m.ID, Type: m.Type, Flow: m.Flow, N: m.N} }
	switch in.Kind {
	case mesh.Submit:
		out.Offer(m, trace.Event{Kind: trace.SessionOffer, Peer: m.Destination, Payload: about()})
	case mesh.Arrive:
		out.Deliver(m)
		m = m.Payload.(*carriedBroadcast).message
	default:
		return
	}
	if n.seen[m.ID] {
		return
	}
	n.seen[m.ID] = true
	if m.Destination == n.env.Self {
		out.Hand(m, trace.Event{Kind: trace.SessionDeliver, Peer: m.Origin, Payload: about()})
		return
	}
	for _, to := range n.env.Neighbours {
		packet := n.env.Author.Write(now, nil, "PACKET", to, &carriedBroadcast{mesh.NewBytes(m.ID[:]), m})
		packet.Control = true
		out.Send(packet, []sim.NodeID{to})
	}
}

var carryingFlooders = scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) {
	return carryingFlooder{env, map[trace.EnvelopeID]bool{}}, nil
}}

const carriedRing = `version = 5
name = "s"
duration = "40s"
topology = { kind = "ring", nodes = 4 }
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "1s" }]
`

func TestACutTimesTheFailoverOfCarriedMessages(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", carriedRing+`expect = [{ at_end = "traffic.outage_ns <= '12s'" }]`)
	search := func(status int, faults string) string {
		got := withCode(carryingFlooders, strings.Fields(outageSearch+"--faults="+faults)...)
		require.Equal(t, status, got.status, got.stdout+got.stderr)
		return got.stdout + got.stderr
	}
	assert.NotContains(t, search(exitPassed, "permanent_cut"), "untimed_failover")
	assert.Contains(t, search(exitVacuous, "partition"), "untimed_failover")
}

func TestExplainNamesNoSessionForACarriedMessage(t *testing.T) {
	scenario(t, "s.toml", carriedRing+`fault = [{ kind = "isolate", nodes = "n2", at = "10s" }]
expect = [{ at_end = "traffic.availability == 1" }]`)
	require.Equal(t, exitFailed, withCode(carryingFlooders, "run", "s.toml").status)
	explanation := withCode(carryingFlooders, "explain", "s-1.fail.toml").stdout
	assert.Contains(t, explanation, "the first packets that were dropped while it was under way")
	assert.NotContains(t, explanation, "session")
	assert.NotContains(t, explanation, "segment")
}

// silentRelay floods messages, and ignores those that have no hop left.
const silentRelay = `from meshnode import Node, run


class Relay(Node):
    def on_forward(self, m):
        if len(m.hops) < self.max_hops:
            self.forward(m, "*")


run(Relay)
`

func TestAProgramThatIgnoresMessagesProvesNoHopLimit(t *testing.T) {
	testsize.FullOnly(t)
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("python3 is not installed")
	}
	scenario(t, "s.toml", `version = 5
duration = "10s"
topology = { kind = "line", nodes = 3 }
routing.max_hops = 1
node_defaults.exec = ["python3", "relay.py"]
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "1s", count = 3 }]
expect = [{ at_end = "traffic.out_of_hops == 0" }]`)
	outputOf(t, exitPassed, "external new .")

	require.NoError(t, os.WriteFile("relay.py", []byte(silentRelay), 0o644))
	assert.Contains(t, outputOf(t, exitVacuous, "run s.toml"), "give drop a reason")

	withReason := strings.Replace(silentRelay, `"*")`, `"*")`+"\n        else:\n            self.drop('hop_limit')", 1)
	require.NoError(t, os.WriteFile("relay.py", []byte(withReason), 0o644))
	assert.Contains(t, outputOf(t, exitFailed, "run s.toml --no-rerun"), "traffic.out_of_hops = 3")
}
