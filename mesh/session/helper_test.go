package session

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"meshsim/mesh"
	"meshsim/rtt"
	"meshsim/sim"
	"meshsim/tests/nodetest"
	"meshsim/trace"
	"meshsim/trust"
)

// sessionNetwork is a full mesh of nodes that shake hands and use sessions, with links of 10 ms.
type sessionNetwork struct {
	nodes    []*mesh.Router
	sessions []*Sessions
	hs       []*mesh.Handshakes
	gates    []*gate
	engine   sim.Engine[pendingInput]
	lose     func(from, to sim.NodeID, typ string) bool
	events   []string // since the last takeSessionEvents, such as "n0 n1 open 0"
	n        int64    // messages submitted
}

// pendingInput is an input that waits for its time.
type pendingInput struct {
	node sim.NodeID
	in   mesh.Input
}

// gate is a node's trust table, with further peers that the test has blocked.
type gate struct {
	*trust.Table
	blocked nodetest.Blocked
}

func (g *gate) Blocked(id sim.NodeID) bool { return g.blocked.Blocked(id) || g.Table.Blocked(id) }

const linkTime = 10 * time.Millisecond

// plainSession returns a configuration without randomness.
func plainSession() rtt.Config {
	c := rtt.Default()
	c.Heartbeat = 250 * time.Millisecond // keeps the tests short
	c.HeartbeatTimeout = time.Second
	c.Jitter = 0
	return c
}

// newSessionNetwork returns n nodes. The further protocols come before the sessions.
func newSessionNetwork(t *testing.T, n int, cfg rtt.Config, further ...func() mesh.Protocol) *sessionNetwork {
	k := &sessionNetwork{lose: func(_, _ sim.NodeID, _ string) bool { return false }}
	keys := nodetest.Keys(n)
	ids, ring := mesh.NewIdentities(1, keys, nil)
	facts := &mesh.Facts{All: []mesh.Fact{{ID: "f", Domain: "d", Known: slices.Repeat([]mesh.Belief{mesh.Right}, n)}}}
	for id := range sim.NodeID(n) {
		var others []sim.NodeID
		for other := range sim.NodeID(n) {
			if other != id {
				others = append(others, other)
			}
		}
		c := nodetest.Config(t, id, n, others...)
		g := &gate{Table: trust.NewTable(n)}
		h := mesh.NewHandshakes(mesh.HandshakeConfig{
			Identity: ids[id], Codec: mesh.NewCodec(keys, nodetest.Epoch), Registry: c.Registry, Trust: g.Table,
			Retry: time.Second, Tries: 3, Backoff: time.Second, Rounds: 2, RetryAfter: 5 * time.Second, Window: 30 * time.Second,
			Judgement: mesh.JudgementConfig{Facts: facts, Local: true, K: 2, VerifyTimeout: 5 * time.Second, Expire: time.Minute},
			Chance:    sim.Seed(1).Stream("node/" + keys[id] + "/handshake"),
		}, n)
		s := New(Config{
			Session: cfg, Identity: ids[id], Names: keys, Registry: c.Registry, Chance: sim.Seed(1).Stream("node/" + keys[id] + "/session"),
		})
		c.Gate, c.Identity, c.Keyring = g, ids[id], ring
		c.Author = mesh.NewAuthor(ids[id], sim.Seed(1).Stream("envelope/id"), keys)
		c.Protocols = []mesh.Protocol{h}
		for _, newProtocol := range further {
			c.Protocols = append(c.Protocols, newProtocol())
		}
		c.Protocols = append(c.Protocols, s)
		k.nodes = append(k.nodes, nodetest.NewRouter(t, c))
		k.sessions = append(k.sessions, s)
		k.hs = append(k.hs, h)
		k.gates = append(k.gates, g)
		k.restart(id, 1)
	}
	return k
}

// step runs one step of a node and carries out the result.
func (k *sessionNetwork) step(id sim.NodeID, in mesh.Input) {
	var out mesh.Outbox
	k.nodes[id].Step(k.engine.Now(), &in, &out)
	k.perform(id, &out)
}

// act lets the test act in the context of a node's sessions.
func (k *sessionNetwork) act(id sim.NodeID, do func(*mesh.Context)) {
	var out mesh.Outbox
	do(k.nodes[id].ContextOf(k.sessions[id], k.engine.Now(), &out))
	k.perform(id, &out)
}

func (k *sessionNetwork) perform(id sim.NodeID, out *mesh.Outbox) {
	for _, a := range out.Acts {
		switch a.Kind {
		case mesh.ActSend:
			for _, to := range a.To {
				if !k.lose(id, to, a.Envelope.Type) {
					e := *a.Envelope
					e.Hops = append(slices.Clone(e.Hops), to)
					k.engine.At(k.engine.Now().Add(linkTime), pendingInput{to, mesh.Input{Kind: mesh.Arrive, From: id, Envelope: &e}})
				}
			}
		case mesh.ActWake:
			k.engine.At(k.engine.Now().Add(a.After), pendingInput{id, mesh.Input{Kind: mesh.Timer, Tag: a.Tag}})
		case mesh.ActTell, mesh.ActOffer, mesh.ActHand:
			k.recordSession(id, out.Facts[a.Tag])
		}
	}
}

// run lets time pass.
func (k *sessionNetwork) run(span time.Duration) {
	k.engine.Run(sim.Limit{Until: k.engine.Now().Add(span)}, func(p *pendingInput) { k.step(p.node, p.in) })
}

func (k *sessionNetwork) command(id sim.NodeID, c mesh.Command) {
	k.step(id, mesh.Input{Kind: mesh.Do, Command: &c})
}

// meet makes two nodes shake hands, and lets a second pass.
func (k *sessionNetwork) meet(a, b sim.NodeID) {
	k.command(a, mesh.Command{Kind: mesh.WantHandshake, Peer: b})
	k.run(time.Second)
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
	e := &mesh.Envelope{
		ID: nodetest.ID(uint64(k.n)), Type: typ, Origin: from, Destination: to, Size: 100, Key: sim.Key{Source: 7, N: uint64(k.n)},
		Flow: trace.Flow{Name: "t"}, N: k.n, Created: k.engine.Now(), Sent: k.engine.Now(),
	}
	k.n++
	k.step(from, mesh.Input{Kind: mesh.Submit, From: sim.NoNode, Envelope: e})
}

// session returns a node's session with a peer.
func (k *sessionNetwork) session(at, with sim.NodeID) *sessionPeer {
	return k.sessions[at].find(with)
}

// block makes a node block a peer, as evidence would.
func (k *sessionNetwork) block(at, peer sim.NodeID) {
	k.gates[at].blocked = append(k.gates[at].blocked, peer)
	k.act(at, func(c *mesh.Context) { k.sessions[at].TrustChanged(c, peer) })
}

// open opens the session between two nodes and discards the events.
func (k *sessionNetwork) open(a, b sim.NodeID) {
	k.command(a, mesh.Command{Kind: mesh.Reconnect, Peer: b})
	k.run(5 * linkTime)
	k.takeSessionEvents()
}

// restart restarts a node after a crash that lost nothing.
func (k *sessionNetwork) restart(id sim.NodeID, incarnation uint64) {
	k.step(id, mesh.Input{Kind: mesh.Start, Tag: incarnation})
}

const settleTime = 3 * time.Second
