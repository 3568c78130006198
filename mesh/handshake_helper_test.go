package mesh

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// handshakeHarness runs the handshakes of one node. The test plays its peers and the
// time.
type handshakeHarness struct {
	*testing.T
	*Handshakes
	router   *Router
	now      clock.Time
	out      Outbox
	wake     *Act          // the latest timer
	sent     []*cipMessage // since the last takeLog, all to one peer
	eventLog []string      // likewise
	drops    []trace.Reason
}

// Timers of the nodes on a stage, without jitter.
const (
	retryTime   = time.Second
	backoffTime = 10 * time.Second
	window      = 30 * time.Second
	tries       = 3
	rounds      = 2

	selfID = sim.NodeID(3) // its fingerprint is neither the smallest nor the largest
)

// newHandshakeHarness returns node selfID of 4, which knows nobody. Its clock starts
// late enough for earlier timestamps.
func newHandshakeHarness(t *testing.T) *handshakeHarness {
	n := &handshakeHarness{T: t, now: clock.Time(time.Hour)}
	n.Handshakes = n.newNode(identity(4, selfID))
	n.step(Input{Kind: Start, Tag: 1})
	n.takeLog()
	return n
}

// newNode creates the node again, as after a crash that lost its state.
func (n *handshakeHarness) newNode(id Identity) *Handshakes {
	c := config(n.T, selfID, 4, 0, 1, 2)
	h := NewHandshakes(HandshakeConfig{
		Identity: id, Codec: NewCodec(keysOf(4), epoch), Registry: c.Registry, Trust: trust.NewTable(4),
		Retry: retryTime, Tries: tries, Backoff: backoffTime, Rounds: rounds, RetryAfter: 5 * time.Second, Window: window,
		Chance: sim.Seed(1).Stream("node/n003/handshake"),
	}, 4)
	c.Policy, c.Protocols, c.Gate, c.Identity = Direct(), []Protocol{h}, h.Trust, id
	c.Author = NewAuthor(id, sim.Seed(1).Stream("ids"), keysOf(4))
	n.router = newRouter(n.T, c)
	return h
}

func (n *handshakeHarness) step(in Input) {
	n.out.Reset()
	n.router.Step(n.now, &in, &n.out)
	for i := range n.out.Acts {
		switch a := n.out.Acts[i]; a.Kind {
		case ActSend:
			n.sent = append(n.sent, a.Envelope.Payload.(*cipMessage))
		case ActDrop:
			n.drops = append(n.drops, a.Reason)
		case ActWake:
			n.wake = &a
		case ActTell:
			fact := n.out.Facts[a.Tag]
			words := strings.TrimPrefix(fact.Kind.String(), "handshake_")
			if fact.Kind == trace.TrustUpdated {
				words = fmt.Sprint(fact.From, "→", fact.To)
			}
			n.eventLog = append(n.eventLog, words)
		}
	}
}

// wantHandshake makes the node want a handshake.
func (n *handshakeHarness) wantHandshake(peer sim.NodeID) {
	n.step(Input{Kind: Do, From: sim.NoNode, Command: &Command{Kind: WantHandshake, Peer: peer}})
}

// fireTimer fires the latest timer and returns its delay.
func (n *handshakeHarness) fireTimer() time.Duration {
	a := n.wake
	require.NotNil(n.T, a, "no timer")
	n.now = n.now.Add(a.After)
	n.step(Input{Kind: Timer, Tag: a.Tag})
	return a.After
}

// lastSent returns the latest message of a type since the last takeLog.
func (n *handshakeHarness) lastSent(typ string) *cipMessage {
	for i := len(n.sent) - 1; i >= 0; i-- {
		if n.sent[i].typ == typ {
			return n.sent[i]
		}
	}
	require.Failf(n.T, "never said", typ)
	return nil
}

// takeLog returns what was sent, recorded and refused since the last call.
func (n *handshakeHarness) takeLog() string {
	var words []string
	for _, m := range n.sent {
		typ := m.typ
		if typ == typeStateUpdate && m.answer != nil {
			typ = "proof"
		}
		words = append(words, typ)
	}
	words = append(words, n.eventLog...)
	for _, r := range n.drops {
		words = append(words, "drop "+r.String())
	}
	n.sent, n.eventLog, n.drops = nil, nil, nil
	return strings.Join(words, ", ")
}

// fakePeer is a peer whose messages the test chooses.
type fakePeer struct {
	Identity
	on          *handshakeHarness
	incarnation uint64
	author      *Author
	said        uint64
}

func newFakePeer(n *handshakeHarness, id Identity) *fakePeer {
	return &fakePeer{Identity: id, on: n, incarnation: 1, author: NewAuthor(id, sim.Seed(2).Stream("ids"), keysOf(4))}
}

// freshToken returns an unused token.
func (p *fakePeer) freshToken() (t token) {
	p.said++
	t[0], t[1], t[8] = byte(p.said), byte(p.said>>8), byte(p.ID)+1
	return t
}

// message returns a valid message of a type; with may alter it before it is signed.
func (p *fakePeer) message(typ string, content cipPayload, with ...func(*cipMessage)) *cipMessage {
	m := &cipMessage{
		codec: p.on.Codec, id: p.freshToken().asID(), typ: typ, timestamp: p.on.now, sender: p.ID, key: p.public, receiver: selfID,
		state: AgentState{Presence: Focused, LRI: 50}, cipPayload: content,
	}
	for _, w := range with {
		w(m)
	}
	m.signature = p.signText(m.appendSigned(nil))
	payload.Finish(m, nil)
	return m
}

// deliver delivers a message in an envelope of this peer.
func (p *fakePeer) deliver(m *cipMessage) {
	e := &Envelope{Type: m.typ, Destination: selfID, Payload: m, Size: m.Size()}
	p.author.issue(e, p.on.now)
	e.Hops = []sim.NodeID{selfID}
	p.on.step(Input{Kind: Arrive, Envelope: e, From: p.ID})
}

func (p *fakePeer) hello(with ...func(*cipMessage)) *cipMessage {
	return p.message(typeCIPHello, cipPayload{nonce: p.freshToken(), challenge: p.freshToken(), incarnation: p.incarnation}, with...)
}

// ack returns a valid answer to a HELLO of the node.
func (p *fakePeer) ack(hello *cipMessage, with ...func(*cipMessage)) *cipMessage {
	return p.message(typeHelloAck, cipPayload{
		nonce: p.freshToken(), challenge: p.freshToken(), incarnation: p.incarnation, inReplyTo: hello.nonce, answer: p.answerTo(hello),
	}, with...)
}

// proof returns a valid answer to a HELLO_ACK of the node.
func (p *fakePeer) proof(ack *cipMessage, with ...func(*cipMessage)) *cipMessage {
	return p.message(typeStateUpdate, cipPayload{inReplyTo: ack.nonce, answer: p.answerTo(ack)}, with...)
}

func (p *fakePeer) answerTo(m *cipMessage) []byte {
	return p.signText(challengeText(m.challenge.String(), p.on.Codec.names, p.ID, selfID))
}

// reply returns a message that refers to one of the node's by its id.
func (p *fakePeer) reply(typ string, to *cipMessage, decision string) *cipMessage {
	return p.message(typ, cipPayload{inReplyTo: to.id, decision: decision, retryAfterMS: 5000})
}

// smaller returns a node whose fingerprint is below that of selfID.
func smaller(t *testing.T) Identity { return byFingerprint(t, true) }

// larger returns a node whose fingerprint is above that of selfID.
func larger(t *testing.T) Identity { return byFingerprint(t, false) }

func byFingerprint(t *testing.T, below bool) Identity {
	for _, id := range []sim.NodeID{0, 1, 2} {
		if p := identity(4, id); p.public.less(identity(4, selfID).public) == below {
			return p
		}
	}
	require.Fail(t, "choose other keys")
	return Identity{}
}
