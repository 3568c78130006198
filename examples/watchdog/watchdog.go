package main

import (
	"encoding/binary"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// When a message goes from A through B to C, its acknowledgement returns in two steps.
const (
	received = "RECEIVED" // from C to B
	relayed  = "RELAYED"  // from B to A
)

// An acknowledgement lowers a neighbour's score by 1, so the score grows if over a third of them are missing.
const (
	missScore    = 2
	suspectScore = 12
	costFactor   = 100 // for the link to a suspect, which remains a last resort
)

// watchdog wraps the built-in node, and checks that its neighbours relay the messages that it gives them.
type watchdog struct {
	inner    mesh.Node
	env      world.NodeEnv
	timeout  time.Duration
	pending  map[uint64]*transfer // by tagOf, until the timeout
	scores   map[sim.NodeID]int
	suspects map[sim.NodeID]bool
}

// transfer records a message that this node has sent or relayed.
type transfer struct {
	previous, next sim.NodeID // previous is sim.NoNode at the origin
	lastHop        bool       // next is the destination, so it has nothing to relay
	acknowledged   bool
}

// newWatchdog returns a node, or nil to keep the built-in one if the parameter watch is false.
func newWatchdog(env world.NodeEnv) (mesh.Node, error) {
	params := struct {
		Watch   bool
		Timeout time.Duration
	}{Watch: true, Timeout: 500 * time.Millisecond}
	if err := env.Params.Decode(&params); err != nil || !params.Watch {
		return nil, err
	}
	inner, err := env.BuiltIn()
	if err != nil {
		return nil, err
	}
	return &watchdog{
		inner: inner, env: env, timeout: params.Timeout,
		pending: map[uint64]*transfer{}, scores: map[sim.NodeID]int{}, suspects: map[sim.NodeID]bool{},
	}, nil
}

// Unwrap implements mesh.Wrapper, so that meshsim can read the inner node's routes.
func (w *watchdog) Unwrap() mesh.Node { return w.inner }

// Step implements mesh.Node.
func (w *watchdog) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	switch {
	case in.Kind == mesh.Start:
		clear(w.pending) // a crash has cancelled the timers that would remove them
		w.inner.Step(now, in, out)
	case in.Kind == mesh.OwnTimer:
		w.expire(now, in.Tag, out)
	case in.Kind == mesh.LinkCost && w.suspects[in.From]:
		w.raiseCost(now, in.From, out) // passing the new cost on would undo the penalty
	case in.Kind == mesh.Arrive && (in.Envelope.Type == received || in.Envelope.Type == relayed):
		w.receiveAck(now, in, out)
	case in.Envelope != nil && !in.Envelope.Control && !in.Envelope.Broadcast():
		w.watch(now, in, out)
	default:
		w.inner.Step(now, in, out)
	}
}

// watch acknowledges a message that was relayed intact, and starts a timer if the inner node sends it on.
func (w *watchdog) watch(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	e := in.Envelope
	previous := sim.NoNode
	if in.Kind == mesh.Arrive {
		previous = in.From
	}
	wasRelayed := len(e.Hops) > 1
	if wasRelayed && w.env.Keyring.Verify(e) {
		w.sendAck(now, received, tagOf(e), previous, out)
	}
	w.inner.Step(now, in, out)
	for _, act := range out.Acts {
		if act.Kind == mesh.ActSend && act.Envelope == e && len(act.To) == 1 {
			w.pending[tagOf(e)] = &transfer{previous: previous, next: act.To[0], lastHop: act.To[0] == e.Destination}
			out.WakeOwn(w.timeout, tagOf(e))
		}
	}
}

// tagOf shortens a message's random id to fit a timer's tag.
func tagOf(e *mesh.Envelope) uint64 { return binary.BigEndian.Uint64(e.ID[:]) }

func (w *watchdog) sendAck(now clock.Time, typ string, tag uint64, to sim.NodeID, out *mesh.Outbox) {
	ack := w.env.Author.Write(now, nil, typ, to, mesh.NewBytes(binary.BigEndian.AppendUint64(nil, tag)))
	ack.Control = true
	out.Send(ack, []sim.NodeID{to})
}

// receiveAck credits the neighbour that relayed a message, or passes the news back if this node relayed it.
func (w *watchdog) receiveAck(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	out.Deliver(in.Envelope)
	data, _ := mesh.BytesOf(in.Envelope.Payload)
	if len(data) != 8 {
		return
	}
	tag := binary.BigEndian.Uint64(data)
	t := w.pending[tag]
	if t == nil || t.next != in.From {
		return
	}
	if in.Envelope.Type == relayed {
		t.acknowledged = true
	} else if t.previous != sim.NoNode {
		w.sendAck(now, relayed, tag, t.previous, out)
	}
}

// expire forgets a transfer, and scores the neighbour that should have relayed it.
func (w *watchdog) expire(now clock.Time, tag uint64, out *mesh.Outbox) {
	t := w.pending[tag]
	delete(w.pending, tag)
	if t == nil || t.lastHop || w.suspects[t.next] {
		return
	}
	if t.acknowledged {
		w.scores[t.next] = max(w.scores[t.next]-1, 0)
		return
	}
	w.scores[t.next] += missScore
	if w.scores[t.next] >= suspectScore {
		w.suspects[t.next] = true
		out.Event("suspected", w.env.Names[t.next])
		w.raiseCost(now, t.next, out)
	}
}

// raiseCost tells the inner node that a link has become slow. Its routing protocol advertises that.
func (w *watchdog) raiseCost(now clock.Time, peer sim.NodeID, out *mesh.Outbox) {
	cost := costFactor * w.env.Costs[slices.Index(w.env.Neighbours, peer)]
	w.inner.Step(now, &mesh.Input{Kind: mesh.LinkCost, From: peer, Cost: cost}, out)
}
