package session

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/rtt"
	"meshsim/sim"
	"meshsim/tests/nodetest"
	"meshsim/trace"
	"meshsim/trust"
)

// TestSessionsCarryInOrder checks that messages arrive once and in order although a
// third of all envelopes are lost.
func TestSessionsCarryInOrder(t *testing.T) {
	k := newSessionNetwork(t, 2, plainSession())
	lost := 0
	k.lose = func(sim.NodeID, sim.NodeID, string) bool { lost++; return lost%3 == 0 }
	var want, got []string
	for i := range 60 {
		k.submit(0, 1, "NOTE")
		k.run(20 * time.Millisecond)
		want = append(want, fmt.Sprintf("n1 n0 deliver NOTE state %d #%d", i, i))
	}
	k.run(time.Minute)
	for _, e := range k.takeSessionEvents() {
		if len(e) > 13 && e[:13] == "n1 n0 deliver" {
			got = append(got, e)
		}
	}
	assert.Equal(t, want, got)
	stats := k.session(0, 1).session.Stats()
	assert.EqualValues(t, 60, stats.Sent)
	assert.Positive(t, stats.Retransmits)
}

// TestMessagesCarriedBySessions checks that answers use the session of the request,
// while broadcasts, messages to the node itself and handshakes use none.
func TestMessagesCarriedBySessions(t *testing.T) {
	echo := func(m *mesh.Envelope) (mesh.Answer, bool) {
		if m.Sign != (mesh.Signature{}) && m.Destination == 1 {
			return mesh.Answer{}, false // it would be an envelope
		}
		return mesh.Answer{Type: "ECHO", Size: 10}, m.Type == "ASK"
	}
	k := newSessionNetwork(t, 2, plainSession(), func() mesh.Protocol { return mesh.NewApplication(echo, "ASK") })
	k.submit(0, 1, "ASK")
	k.run(settleTime)
	assert.Equal(t, []string{
		"n0 n1 offer ASK state 0", "n1 n0 open 0", "n0 n1 open 0", "n1 n0 deliver ASK state 0 #0", "n1 n0 offer ECHO state 0", "n0 n1 deliver ECHO state 0 #0",
	}, k.takeSessionEvents())

	k.submit(0, sim.Everyone, "ASK")
	k.submit(0, 0, "NOTE")
	k.meet(0, 1)
	assert.NotContains(t, k.takeSessionEvents(), "n0 n1 offer ASK state 1", "a broadcast")
	assert.Empty(t, k.takeSessionEvents(), "a handshake")
	k.command(0, mesh.Command{Kind: mesh.Propose, Peer: 1, Facts: []int{0}})
	k.run(time.Second)
	assert.Equal(t, []string{
		"n0 n1 offer FACT_PROPOSE knowledge 0", "n1 n0 deliver FACT_PROPOSE knowledge 0 #0",
		"n1 n0 offer FACT_CONFIRM knowledge 0", "n0 n1 deliver FACT_CONFIRM knowledge 0 #0",
	}, k.takeSessionEvents())
	assert.Equal(t, trust.Trusted, k.hs[1].Trust.Level(0))
}

// TestOverflowOfSessions checks how each overflow policy is recorded.
func TestOverflowOfSessions(t *testing.T) {
	for policy, want := range map[rtt.Overflow][]string{
		rtt.FailFast:   {"n0 n1 overflow state error", "n0 n1 drop NOTE state 1: error"},
		rtt.DropOldest: {"n0 n1 drop NOTE state 0: drop_oldest", "n0 n1 overflow state drop_oldest"},
		rtt.DropNewest: {"n0 n1 overflow state drop_newest", "n0 n1 drop NOTE state 1: drop_newest"},
		rtt.Block:      {"n0 n1 overflow state block", "n0 n1 drop NOTE state 1: timeout"},
	} {
		cfg := plainSession()
		cfg.MaxQueue, cfg.Overflow = 1, policy
		k := newSessionNetwork(t, 2, cfg)
		k.lose = func(sim.NodeID, sim.NodeID, string) bool { return true }
		k.submit(0, 1, "NOTE")
		k.takeSessionEvents()
		k.submit(0, 1, "NOTE")
		k.run(cfg.BlockTimeout - 1)
		if policy == rtt.Block {
			assert.Equal(t, append([]string{"n0 n1 offer NOTE state 1"}, want[:1]...), k.takeSessionEvents(), "it waits")
			k.run(1)
			assert.Equal(t, want[1:], k.takeSessionEvents())
			continue
		}
		assert.Equal(t, append([]string{"n0 n1 offer NOTE state 1"}, want...), k.takeSessionEvents(), policy)
	}
}

// TestFullQueueOfClosedSession checks that while a session is closed, a message that
// finds the queue full is dropped instead of waiting for room.
func TestFullQueueOfClosedSession(t *testing.T) {
	cfg := plainSession()
	cfg.MaxQueue, cfg.Overflow = 1, rtt.Block
	k := newSessionNetwork(t, 2, cfg)
	k.open(0, 1)
	k.command(0, mesh.Command{Kind: mesh.Disconnect, Peer: 1})
	k.submit(0, 1, "NOTE")
	k.submit(0, 1, "NOTE")
	assert.Equal(t, []string{
		"n0 n1 close disconnect", "n0 n1 offer NOTE state 0", "n0 n1 offer NOTE state 1", "n0 n1 overflow state block", "n0 n1 drop NOTE state 1: disconnected",
	}, k.takeSessionEvents())
	k.run(settleTime)
	assert.Equal(t, []string{"n1 n0 close peer"}, k.takeSessionEvents(), "and it stays closed")
	k.command(0, mesh.Command{Kind: mesh.Reconnect, Peer: 1})
	k.run(settleTime)
	assert.Equal(t, []string{"n1 n0 open 1", "n0 n1 open 1", "n1 n0 deliver NOTE state 0 #0"}, k.takeSessionEvents())
}

func TestSilenceClosesASession(t *testing.T) {
	k := newSessionNetwork(t, 2, plainSession())
	k.open(0, 1)
	k.lose = func(from, _ sim.NodeID, _ string) bool { return from == 1 }
	k.run(2 * time.Second)
	assert.Equal(t, []string{"n0 n1 silence", "n0 n1 close heartbeat_timeout"}, k.takeSessionEvents())
	k.lose = func(_, _ sim.NodeID, _ string) bool { return false }
	k.run(2 * time.Second)
	assert.Equal(t, []string{"n0 n1 open 1"}, k.takeSessionEvents(), "the other end never noticed")
}

// TestBlockingEndsASession checks that the session with a blocked peer closes: queued
// messages are lost, received ones are not delivered, and no new ones are accepted.
func TestBlockingEndsASession(t *testing.T) {
	cfg := plainSession()
	cfg.ReadInterval = 100 * time.Millisecond
	k := newSessionNetwork(t, 2, cfg)
	k.open(0, 1)
	for range 3 {
		k.submit(1, 0, "NOTE")
	}
	k.run(2 * linkTime)
	k.lose = func(sim.NodeID, sim.NodeID, string) bool { return true }
	k.submit(0, 1, "NOTE")
	k.takeSessionEvents()
	k.block(0, 1)
	k.submit(0, 1, "NOTE")
	k.run(settleTime)
	var own []string
	for _, e := range k.takeSessionEvents() {
		if e[:2] == "n0" {
			own = append(own, e)
		}
	}
	assert.Equal(t, []string{
		"n0 n1 drop NOTE state 3: lost", "n0 n1 close blocked", "n0 n1 offer NOTE state 4", "n0 n1 drop NOTE state 4: blocked",
		"n0 n1 drop NOTE state 1: blocked", "n0 n1 drop NOTE state 2: blocked",
	}, own)
}

// TestPeerRestartEndsSession checks that a restart of the peer ends the session for
// good, and the handshake with it.
func TestPeerRestartEndsSession(t *testing.T) {
	k := newSessionNetwork(t, 2, plainSession())
	k.meet(0, 1)
	k.open(0, 1)
	require.Equal(t, "established", k.hs[0].Meetings()[0].State)
	first := k.session(0, 1).number
	require.Equal(t, first, k.session(1, 0).number, "both ends call it the same")

	k.lose = func(_, to sim.NodeID, _ string) bool { return to == 1 }
	k.submit(0, 1, "NOTE")
	k.lose = func(_, _ sim.NodeID, _ string) bool { return false }
	k.restart(1, 2)
	k.takeSessionEvents()
	k.submit(1, 0, "NOTE")
	k.run(100 * time.Millisecond)
	assert.Equal(t, []string{
		"n1 n0 offer NOTE state 1", "n0 n1 drop NOTE state 0: lost", "n0 n1 close reborn", "n0 n1 open 0", "n1 n0 open 0", "n0 n1 deliver NOTE state 1 #0",
	}, k.takeSessionEvents())
	assert.NotEqual(t, first, k.session(0, 1).number)
	assert.Equal(t, k.session(0, 1).number, k.session(1, 0).number)
	m := k.hs[0].Meetings()[0]
	assert.Equal(t, "established", m.State, "it was its own wish, so it shakes hands again")
	assert.EqualValues(t, 2, m.Incarnation)
	k.run(settleTime)
	assert.Equal(t, "established", k.hs[1].Meetings()[0].State, "with the current incarnation")
}

// TestPeerWithNewKeyGetsNewSession checks that messages queued for the old key are
// lost.
func TestPeerWithNewKeyGetsNewSession(t *testing.T) {
	k := newSessionNetwork(t, 3, plainSession())
	k.open(0, 1)
	k.lose = func(sim.NodeID, sim.NodeID, string) bool { return true }
	k.submit(0, 1, "NOTE")
	k.takeSessionEvents()
	k.session(0, 1).key = nodetest.Identity(3, 2).Public() // as if the node had pinned another key since
	k.submit(0, 1, "NOTE")
	assert.Equal(t, []string{"n0 n1 offer NOTE state 1", "n0 n1 drop NOTE state 0: lost", "n0 n1 close override"}, k.takeSessionEvents())
	assert.Same(t, k.nodes[0].Pinned(1), k.session(0, 1).session.Name().To)
}

// TestRefusedSegments checks which segments are refused, and the recorded reasons.
func TestRefusedSegments(t *testing.T) {
	k := newSessionNetwork(t, 3, plainSession())
	k.open(0, 1)
	good := rtt.Segment[*mesh.PublicKey, *mesh.Envelope]{Kind: rtt.Data, Name: k.session(0, 1).session.Name(), Attempt: 1, Echo: 1, Message: &mesh.Envelope{Type: "NOTE"}, Size: 1, Credit: 256}
	for name, c := range map[string]struct {
		change func(g *segment)
		want   trace.Reason
	}{
		"as it should be":    {func(*segment) {}, trace.NoReason},
		"another key":        {func(g *segment) { g.Name.From = nodetest.Identity(3, 2).Public() }, trace.IdentityConflict},
		"beyond the window":  {func(g *segment) { g.Seq = 1 << 20 }, trace.Replay},
		"an older session":   {func(g *segment) { g.Name.Number = 0 }, trace.Stale},
		"an older existence": {func(g *segment) { g.Name.FromIncarnation = 0 }, trace.Stale},
	} {
		g := good
		c.change(&g)
		var out mesh.Outbox
		context := k.nodes[1].ContextOf(k.sessions[1], k.engine.Now(), &out)
		e := &mesh.Envelope{Type: "RTT_DATA", Origin: 0, Destination: 1, Payload: &rttSegment{g: g}, Hops: []sim.NodeID{1}}
		assert.Equal(t, c.want, k.sessions[1].Take(context, e, 0), name)
	}
	var out mesh.Outbox
	context := k.nodes[1].ContextOf(k.sessions[1], k.engine.Now(), &out)
	for name, e := range map[string]*mesh.Envelope{
		"no segment":  {Type: "RTT_DATA", Origin: 0, Destination: 1},
		"a broadcast": {Type: "RTT_OPEN", Origin: 0, Destination: sim.Everyone, Payload: &rttSegment{g: good}},
		"from itself": {Type: "RTT_OPEN", Origin: 1, Destination: 1, Payload: &rttSegment{g: good}},
	} {
		assert.Equal(t, trace.UnknownType, k.sessions[1].Take(context, e, 0), name)
	}
}

// TestMessageOfUnsupportedProtocol checks a message of a protocol that the receiver
// does not speak.
func TestMessageOfUnsupportedProtocol(t *testing.T) {
	k := newSessionNetwork(t, 2, plainSession())
	p := &rttSegment{g: rtt.Segment[*mesh.PublicKey, *mesh.Envelope]{Name: rtt.Name[*mesh.PublicKey]{From: nodetest.Identity(2, 0).Public(), To: nodetest.Identity(2, 1).Public()}}}
	p.render(&payload.Writer{Text: nil, Keep: true})
	k.act(0, func(c *mesh.Context) { c.Send("LIP_FETCH", p, 1) })
	k.run(settleTime)
	assert.Contains(t, k.takeSessionEvents(), "n1 n0 drop LIP_FETCH knowledge 0: unknown_type")
}

// TestSessionsWithClockSetBack checks that timers fire exactly once when the clock is
// set back.
func TestSessionsWithClockSetBack(t *testing.T) {
	s := &Sessions{}
	at := func(now time.Duration) time.Duration {
		return time.Duration(s.clock(&mesh.Context{Now: clock.Time(now)}))
	}
	s.Restart(clock.Time(time.Hour), 1)
	assert.Equal(t, time.Duration(0), at(time.Hour))
	assert.Equal(t, time.Second, at(time.Hour+time.Second))
	assert.Equal(t, time.Second, at(time.Minute))
	assert.Equal(t, 2*time.Second, at(time.Minute+time.Second))
}

// TestSegmentSizeAndRegistration checks that a segment includes the size of its
// message, and that a peer that opens a session becomes known.
func TestSegmentSizeAndRegistration(t *testing.T) {
	k := newSessionNetwork(t, 2, plainSession())
	m := &mesh.Envelope{Type: "NOTE", Size: 100}
	name := rtt.Name[*mesh.PublicKey]{From: nodetest.Identity(2, 0).Public(), To: nodetest.Identity(2, 1).Public()}
	var w payload.Writer
	omitted, _ := (&rttSegment{g: segment{Name: name, Kind: rtt.Data, Message: m}}).render(&w)
	assert.EqualValues(t, 100, omitted)
	omitted, _ = (&rttSegment{g: segment{Name: name}}).render(&w)
	assert.Zero(t, omitted)
	known := k.sessions[1].Registry
	known.Remove(0)
	k.open(0, 1)
	assert.True(t, known.Has(0))
	assert.Equal(t, "open", k.nodes[0].Sessions()[0].State)
}

// startSender is a protocol that sends node 1 a message whenever its node restarts.
type startSender struct{}

func (startSender) Types() []string { return nil }

func (startSender) Take(*mesh.Context, *mesh.Envelope, sim.NodeID) trace.Reason {
	return trace.NoReason
}

func (startSender) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind == mesh.Start && in.Tag > 1 {
		c.SubmitMessage("MESSAGE", mesh.NewBytes(nil), 1, trace.Flow{}, 99)
	}
}

// A message sent at the instant of a restart goes into a new session, even if its protocol
// comes before the sessions.
func TestMessageSentAtRestart(t *testing.T) {
	t.Parallel()
	k := newSessionNetwork(t, 2, plainSession(), func() mesh.Protocol { return startSender{} })
	k.open(0, 1)
	k.restart(0, 2)
	require.NotNil(t, k.session(0, 1))
	k.run(settleTime)
	assert.Contains(t, k.takeSessionEvents(), "n1 n0 deliver MESSAGE state 99 #0")
	assert.EqualValues(t, 1, k.session(0, 1).session.Stats().Sent)
}
