package mesh

import (
	"fmt"
	"testing"
	"time"

	"meshsim/rtt"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// sessionNetwork is a trustNetwork whose nodes use sessions.
type sessionNetwork struct {
	*trustNetwork
	events []string // since the last takeSessionEvents, such as "n0 n1 open 0"
	n      int64    // messages submitted
}

// plainSession returns a configuration without randomness.
func plainSession() rtt.Config {
	c := rtt.Default()
	c.Heartbeat = 250 * time.Millisecond // keeps the tests short
	c.HeartbeatTimeout = time.Second
	c.Jitter = 0
	return c
}

func newSessionNetwork(t *testing.T, n int, cfg rtt.Config, facts *Facts, own func(sim.NodeID, *JudgementConfig), more ...func(*Config)) *sessionNetwork {
	with := func(c *Config) {
		c.Protocols = append(c.Protocols, NewSessions(SessionConfig{
			Session: cfg, Identity: c.Identity, Names: keysOf(n), Registry: c.Registry,
			Chance: sim.Seed(1).Stream("node/" + keysOf(n)[c.Self] + "/session"),
		}))
	}
	k := &sessionNetwork{trustNetwork: newTrustNetwork(t, n, facts, own, append(more, with)...)}
	k.watch = k.recordSession
	return k
}

func (k *sessionNetwork) recordSession(id sim.NodeID, f trace.Event) {
	text := fmt.Sprintf("n%d n%d ", id, f.Peer)
	switch f.Kind {
	case trace.SessionOpen:
		text += fmt.Sprintf("open %d", f.Reconnects)
	case trace.SessionClose:
		text += "close " + f.Why
	case trace.HeartbeatTimeout:
		text += "silence"
	case trace.SessionOverflow:
		text += fmt.Sprintf("overflow %s %s", f.Channel, f.Policy)
	case trace.SessionOffer:
		text += fmt.Sprintf("offer %s %s %d", f.Type, f.Channel, f.N)
	case trace.SessionDeliver:
		text += fmt.Sprintf("deliver %s %s %d #%d", f.Type, f.Channel, f.N, f.Index)
	case trace.SessionDrop:
		text += fmt.Sprintf("drop %s %s %d: %s", f.Type, f.Channel, f.N, f.Why)
	default:
		return
	}
	k.events = append(k.events, text)
}

// takeSessionEvents returns the session events since the last call.
func (k *sessionNetwork) takeSessionEvents() []string {
	defer func() { k.events = nil }()
	return k.events
}

// submit makes a node's application send a message. Messages are numbered from 0.
func (k *sessionNetwork) submit(from, to sim.NodeID, typ string) {
	e := &Envelope{
		ID: idOf(uint64(k.n)), Type: typ, Origin: from, Destination: to, Size: 100, Key: sim.Key{Source: 7, N: uint64(k.n)},
		Flow: trace.Flow{Name: "t"}, N: k.n, Created: k.engine.Now(), Sent: k.engine.Now(),
	}
	k.n++
	k.step(from, Input{Kind: Submit, From: sim.NoNode}, e)
}

// session returns a node's session with a peer.
func (k *sessionNetwork) session(at, with sim.NodeID) *sessionPeer {
	return k.nodes[at].sessions.find(with)
}

// block makes a node block a peer, as evidence would.
func (k *sessionNetwork) block(at, peer sim.NodeID) {
	h := k.hs[at]
	var out Outbox
	c := k.nodes[at].protocols.context(0, k.engine.Now(), &out)
	h.judgement.applyEvidence(c, peer, trust.Malicious, byEquivocation, nil)
	k.perform(at, &out)
}

// open opens the session between two nodes and discards the events.
func (k *sessionNetwork) open(a, b sim.NodeID) {
	k.command(a, Command{Kind: Reconnect, Peer: b})
	k.run(5 * linkTime)
	k.takeSessionEvents()
}

// restart restarts a node after a crash that lost nothing.
func (k *sessionNetwork) restart(id sim.NodeID, incarnation uint64) {
	k.step(id, Input{Kind: Start, Tag: incarnation}, nil)
}

const settleTime = 3 * time.Second
