package cli

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// The values of params.mistake. None of them shows in a run without faults.
const (
	secondTimer = "second_timer" // a neighbour's return starts another hello timer
	keepsDetour = "keeps_detour" // a working route is kept although a shorter one exists
	leaksEntry  = "leaks_entry"  // each loss of a neighbour leaves an entry behind
	armedFlag   = "armed_flag"   // the flag of the failover timer survives a restart, unlike the timer
)

const (
	helloTimer = iota
	failoverTimer
)

const (
	helloInterval = time.Second
	helloTimeout  = 1500 * time.Millisecond
	failoverDelay = 900 * time.Millisecond
)

// A vectorNode routes by the distances in its neighbours' hellos. The number of nodes stands for infinity.
type vectorNode struct {
	env    world.NodeEnv
	params struct{ Mistake string }

	vectors   map[sim.NodeID][]byte // of the neighbours that are up
	lastHeard map[sim.NodeID]clock.Time
	distance  []byte
	next      []sim.NodeID
	leaked    int
	isArmed   bool // whether the failover timer is running
	seen      *mesh.SeenSet
}

var vectorRouting = scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) {
	n := &vectorNode{
		env:       env,
		vectors:   map[sim.NodeID][]byte{},
		lastHeard: map[sim.NodeID]clock.Time{},
		distance:  make([]byte, len(env.Names)),
		next:      make([]sim.NodeID, len(env.Names)),
		seen:      env.Memory.Seen(env.Self, 1<<16),
	}
	return n, env.Params.Decode(&n.params)
}}

func (n *vectorNode) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	switch {
	case in.Kind == mesh.Start:
		if n.params.Mistake != armedFlag {
			n.isArmed = false
		}
		n.tick(now, out)
	case in.Kind == mesh.Timer && in.Tag == helloTimer:
		n.tick(now, out)
	case in.Kind == mesh.Timer:
		n.failOver()
	case in.Kind == mesh.NeighbourDown:
		n.armFailover(out)
	case in.Kind == mesh.Submit || in.Kind == mesh.Arrive:
		n.receive(in.Envelope, in.From, out)
	}
}

func (n *vectorNode) tick(now clock.Time, out *mesh.Outbox) {
	for peer := range n.vectors {
		if n.isSilent(peer) {
			n.armFailover(out)
		}
	}
	n.chooseRoutes()
	hello := n.env.Author.Write(now, nil, "HELLO", sim.Everyone, mesh.NewBytes(slices.Clone(n.distance)))
	hello.Control = true
	out.Send(hello, n.env.Neighbours)
	out.Report("entries", float64(len(n.distance)+len(n.vectors)+n.leaked))
	out.Wake(helloInterval, helloTimer)
}

func (n *vectorNode) isSilent(peer sim.NodeID) bool {
	return n.env.Monotonic().Sub(n.lastHeard[peer]) > helloTimeout
}

// armFailover gives a suspect neighbour a moment to return.
func (n *vectorNode) armFailover(out *mesh.Outbox) {
	if !n.isArmed {
		n.isArmed = true
		out.Wake(failoverDelay, failoverTimer)
	}
}

func (n *vectorNode) failOver() {
	n.isArmed = false
	for peer := range n.vectors {
		if n.isSilent(peer) {
			delete(n.vectors, peer)
			if n.params.Mistake == leaksEntry {
				n.leaked++
			}
		}
	}
}

func (n *vectorNode) chooseRoutes() {
	for dest := range n.distance {
		current := n.vectors[n.next[dest]]
		if n.params.Mistake == keepsDetour && current != nil && n.hasRoute(dest) && current[dest] < n.distance[dest] {
			continue
		}
		n.distance[dest] = byte(len(n.distance))
		for _, peer := range n.env.Neighbours {
			if vector := n.vectors[peer]; vector != nil && vector[dest]+1 < n.distance[dest] {
				n.distance[dest] = vector[dest] + 1
				n.next[dest] = peer
			}
		}
	}
	n.distance[n.env.Self] = 0
}

func (n *vectorNode) hasRoute(dest int) bool { return int(n.distance[dest]) < len(n.distance) }

func (n *vectorNode) receive(e *mesh.Envelope, from sim.NodeID, out *mesh.Outbox) {
	switch {
	case !n.seen.Add(e.ID):
		out.Drop(e, trace.Duplicate)
	case e.Control:
		out.Deliver(e)
		_, wasHeard := n.lastHeard[from]
		if n.params.Mistake == secondTimer && wasHeard && n.vectors[from] == nil {
			out.Wake(helloInterval, helloTimer)
		}
		n.vectors[from], _ = mesh.BytesOf(e.Payload)
		n.lastHeard[from] = n.env.Monotonic()
		n.chooseRoutes()
	case e.Destination == n.env.Self:
		out.Deliver(e)
	case len(e.Hops) >= n.env.HopLimit(e):
		out.Drop(e, trace.HopLimit)
	case e.Broadcast() || !n.hasRoute(int(e.Destination)):
		out.Drop(e, trace.NoRoute)
	default:
		out.Send(e, []sim.NodeID{n.next[e.Destination]})
	}
}
