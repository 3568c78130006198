package routing

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/tests/nodetest"
	"meshsim/trace"
)

// rig runs one protocol of node 1 of 10, whose neighbours 2, 3 and 5 are played by the
// test. The links to them cost 20, 30 and 50 ms.
type rig struct {
	t        *testing.T
	router   *mesh.Router
	keyring  *mesh.Keyring
	gate     nodetest.Blocked
	at       clock.Time
	sent     uint64      // envelopes sent by other nodes
	messages []string    // sent since resetLog, as "n002 n003 TYPE JSON"
	routes   []string    // recorded since resetLog, as "n007 over n002 40ms #1"
	wakes    []mesh.Act  // timers since resetLog
	dead     []deadTimer // that have not fired yet

	resending bool // the resend timer is set
}

type deadTimer struct {
	due clock.Time
	tag uint64
}

const (
	rigHello   = 100 * time.Millisecond
	rigRefresh = 5 // ticks between two full advertisements
)

func rigConfig() Config {
	return Config{
		Self: 1, Names: nodetest.Keys(10), Neighbours: []sim.NodeID{2, 3, 5},
		Costs: []time.Duration{20 * time.Millisecond, 30 * time.Millisecond, 50 * time.Millisecond},
		Hello: rigHello, Dead: 4 * rigHello, Advertise: rigRefresh * rigHello, Chance: sim.Seed(1).Stream("node/n001/hello"),
	}
}

// newRig returns the node before its first start.
func newRig(t *testing.T, p mesh.Protocol, with ...func(*mesh.Config)) *rig {
	g := &rig{t: t}
	cfg := nodetest.Config(t, 1, 10, 2, 3, 5)
	cfg.Protocols, cfg.Gate = []mesh.Protocol{p}, &g.gate
	for _, change := range with {
		change(&cfg)
	}
	g.keyring = cfg.Keyring
	g.router = nodetest.NewRouter(t, cfg)
	return g
}

func (g *rig) step(in mesh.Input) {
	var out mesh.Outbox
	g.router.Step(g.at, &in, &out)
	for _, a := range out.Acts {
		switch a.Kind {
		case mesh.ActSend:
			e := a.Envelope
			require.True(g.t, e.Control && e.Broadcast() && g.keyring.Verify(e))
			require.Equal(g.t, int64(len(e.Payload.AppendJSON(nil))), e.Size)
			names := make([]string, len(a.To))
			for i, to := range a.To {
				names[i] = nodetest.Keys(10)[to]
			}
			g.messages = append(g.messages, fmt.Sprintf("%s %s %s", strings.Join(names, " "), e.Type, e.Payload.AppendJSON(nil)))
		case mesh.ActTell:
			g.routes = append(g.routes, routeInWords(&out.Facts[a.Tag]))
		case mesh.ActWake:
			g.wakes = append(g.wakes, a)
			g.resending = g.resending || a.Tag == tagResend
			if a.Tag >= tagDead {
				g.dead = append(g.dead, deadTimer{g.at.Add(a.After), a.Tag})
			}
		}
	}
}

func routeInWords(e *trace.Event) string {
	if e.Next == sim.NoNode {
		return nodetest.Keys(10)[e.Destination] + " lost"
	}
	return fmt.Sprintf("%s over %s %v #%d", nodetest.Keys(10)[e.Destination], nodetest.Keys(10)[e.Next], time.Duration(e.Metric), e.Seqno)
}

func (g *rig) start(incarnation uint64) {
	g.step(mesh.Input{Kind: mesh.Start, From: sim.NoNode, Tag: incarnation})
}
func (g *rig) settle() { g.step(mesh.Input{Kind: mesh.Timer, Tag: tagSettle}) }

// wait lets time pass, and fires the dead timers that are due.
func (g *rig) wait(d time.Duration) {
	g.at = g.at.Add(d)
	timers := g.dead
	g.dead = nil
	for _, timer := range timers {
		if timer.due <= g.at {
			g.step(mesh.Input{Kind: mesh.Timer, Tag: timer.tag})
		} else {
			g.dead = append(g.dead, timer)
		}
	}
}

// ticks lets n ticks pass, each with all its resends.
func (g *rig) ticks(n int) {
	for range n {
		g.wait(rigHello)
		g.step(mesh.Input{Kind: mesh.Timer, Tag: tagTick})
		for g.resending {
			g.resending = false
			g.step(mesh.Input{Kind: mesh.Timer, Tag: tagResend})
		}
	}
}

func (g *rig) link(kind mesh.InputKind, to sim.NodeID) { g.step(mesh.Input{Kind: kind, From: to}) }

// receive delivers a message and returns why it was refused, if it was.
func (g *rig) receive(from sim.NodeID, typ string, p mesh.SealedPayload) {
	g.sent++
	e := &mesh.Envelope{
		ID: nodetest.ID(g.sent), Type: typ, Origin: from, Destination: sim.Everyone, Hops: []sim.NodeID{1},
		Payload: p, Size: p.Size(), Control: true,
	}
	nodetest.Identity(10, from).Sign(e)
	g.step(mesh.Input{Kind: mesh.Arrive, Envelope: e, From: from})
}

// hello delivers a hello that lists the given nodes as heard.
func (g *rig) hello(from sim.NodeID, seqno uint64, heard ...sim.NodeID) {
	p := &helloPayload{names: nodetest.Keys(10), seqno: seqno, heard: heard}
	payload.Finish(p, nil)
	g.receive(from, typeHello, p)
}

// makeAdjacent makes neighbours adjacent, and resets the log.
func (g *rig) makeAdjacent(neighbours ...sim.NodeID) {
	for _, n := range neighbours {
		g.hello(n, 1, 1)
	}
	g.settle()
	g.resetLog()
}

// keepAdjacent lets time pass while neighbours stay adjacent.
func (g *rig) keepAdjacent(ticks int, neighbours ...sim.NodeID) {
	for range ticks {
		for _, n := range neighbours {
			g.sent++
			g.hello(n, 1<<20+g.sent, 1)
		}
		g.ticks(1)
	}
}

func (g *rig) resetLog() { g.messages, g.routes, g.wakes = nil, nil, nil }

// messagesOf returns the sent messages of a type, without the type.
func (g *rig) messagesOf(typ string) []string {
	var of []string
	for _, s := range g.messages {
		if to, json, ok := strings.Cut(s, " "+typ+" "); ok {
			of = append(of, to+" "+json)
		}
	}
	return of
}
