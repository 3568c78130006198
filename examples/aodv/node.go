package main

import (
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

const (
	maxSeen    = 1 << 16 // envelope ids; the oldest is evicted first
	helloTimer = 0       // any other timer's tag is the sequence number of a request
)

type node struct {
	env     world.NodeEnv
	mistake mistake

	seq         seqno
	routes      []route      // by destination
	discoveries []discovery  // by destination
	lastHeard   []clock.Time // by neighbour
	requests    requestSet
	seen        *mesh.SeenSet

	// These belong to the current step.
	wall clock.Time // dates envelopes, and may jump
	now  clock.Time // monotonic, for timeouts
	out  *mesh.Outbox
}

// newNode is called at the start of a run, and after each crash that loses the node's state.
func newNode(env world.NodeEnv) (mesh.Node, error) {
	mistake, err := readMistake(env.Params)
	if err != nil {
		return nil, err
	}
	n := &node{
		env:         env,
		mistake:     mistake,
		routes:      make([]route, len(env.Names)),
		discoveries: make([]discovery, len(env.Names)),
		lastHeard:   make([]clock.Time, len(env.Names)),
		requests:    requestSet{has: map[requestID]bool{}},
		seen:        env.Memory.Seen(env.Self, maxSeen),
	}
	n.restoreSeqs()
	return n, nil
}

// Step implements mesh.Node.
func (n *node) Step(wall clock.Time, in *mesh.Input, out *mesh.Outbox) {
	n.wall, n.now, n.out = wall, n.env.Monotonic(), out
	switch in.Kind {
	case mesh.Start:
		n.start(in.Tag)
	case mesh.Timer:
		if in.Tag == helloTimer {
			n.tick()
		} else {
			n.requestTimedOut(seqno(in.Tag))
		}
	case mesh.NeighbourDown:
		n.linkBroke(in.From)
	case mesh.Submit:
		n.seen.Add(in.Envelope.ID)
		n.originate(in.Envelope)
	case mesh.Arrive:
		n.receive(in.Envelope, in.From)
	}
}

// start also runs after a crash that keeps the node's memory. Such a crash still discards its
// timers and envelopes, and the loop check forgets its routes.
func (n *node) start(incarnation uint64) {
	clear(n.discoveries)
	for dest := range n.validRoutes {
		n.reportRoute(dest)
	}
	phase := n.env.Draws.Draw(sim.Key{N: incarnation}, 0) % uint64(helloInterval)
	n.out.Wake(time.Duration(phase), helloTimer)
}

func (n *node) receive(e *mesh.Envelope, from sim.NodeID) {
	n.lastHeard[from] = n.now
	if !n.seen.Add(e.ID) {
		n.out.Drop(e, trace.Duplicate)
		return
	}
	if !e.Control {
		n.handleData(e, from)
		return
	}
	n.out.Deliver(e)
	if !n.canSendTo(from) {
		return // it can't be a next hop, and its copy of a request must not hide a later one (RFC 3561, 6.8)
	}
	switch m := decode(e).(type) {
	case *request:
		n.handleRequest(*m, from)
	case *reply:
		n.handleReply(*m, from)
	case routeError:
		n.handleError(m, from)
	}
}

// send sends a control message to neighbours.
func (n *node) send(m message, to ...sim.NodeID) {
	e := n.env.Author.Write(n.wall, nil, m.envelopeType(), sim.Everyone, encode(m))
	e.Control = true
	n.out.Send(e, to)
}
