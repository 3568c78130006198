package swarm

import (
	"time"

	"meshsim/scenarios/schema"
)

// sessions may enable sessions, usually with settings that make them overflow, close and reopen
// within the run. It also lets operators disconnect some.
func (w *swarm) sessions() {
	if !w.has("session.enabled") {
		return
	}
	if w.sessionEnds() == 0 {
		w.stream()
	}
	s := &w.s.Session
	s.Enabled = true
	w.sessionQueue(s)
	w.sessionTimes(s)
	w.factor("session.congestion", func(d *draws) {
		middle := bySize(w, 500*time.Millisecond, 300*time.Millisecond)
		s.RTOMin, s.RTOMax = d.duration(5*time.Millisecond, middle), d.duration(middle, 10*middle)
		s.FastRetransmit, s.Congestion = new(d.chance(50)), w.wordOf("session.congestion")
	})
	w.factor("action.kind=disconnect", bySize(w, w.disconnections, w.hangUps))
}

// sessionQueue generates the queue, window and segment sizes, and the overflow policy.
func (w *swarm) sessionQueue(s *schema.Session) {
	if w.has("session.overflow") {
		d := w.drawsFor("session/queue")
		s.MaxQueue, s.Overflow = int64(pick(d, 1, 2, d.between(1, 40))), w.wordOf("session.overflow")
		s.BlockTimeout = d.duration(time.Millisecond, w.s.Duration/4)
	}
	if w.has("session.window") {
		d := w.drawsFor("session/window")
		s.Window = int64(pick(d, 1, 2, 3, d.between(1, 64)))
	}
	if w.has("session.mtu") {
		s.MTU = int64(w.drawsFor("session/mtu").between(600, 1000))
	}
	if w.has("session.read_interval") {
		s.ReadInterval = w.drawsFor("session/read").duration(time.Microsecond, 20*time.Millisecond)
	}
}

// maxHeartbeats limits the number of heartbeat packets.
const maxHeartbeats = 2 * maxCopies

// sessionTimes generates the heartbeat and reconnect timers. The heartbeat timeout leaves time for
// the first response. The more sessions are possible, the longer the heartbeat interval. Many
// scenarios get the default timeout, or both defaults.
func (w *swarm) sessionTimes(s *schema.Session) {
	d := w.drawsFor("session/times")
	s.Heartbeat = max(d.duration(20*time.Millisecond, 500*time.Millisecond), w.s.Duration*time.Duration(w.sessionEnds()*w.copiesPerMessage())/maxHeartbeats)
	s.Heartbeat = min(s.Heartbeat, time.Hour/4) // for long runs with radios
	s.HeartbeatTimeout = 2*s.Heartbeat + d.duration(200*time.Millisecond, 2*time.Second)
	s.ReconnectMin, s.ReconnectMax = d.duration(10*time.Millisecond, 200*time.Millisecond), d.duration(200*time.Millisecond, 2*time.Second)
	s.Jitter, s.OnReconnect = d.share(0, 30), w.wordOf("session.on_reconnect")
	switch pick(w.drawsFor("session/defaults"), "both", "both", "timeout", "neither", "neither") {
	case "both":
		if s.Heartbeat <= 10*time.Second { // a longer one keeps a long run within its budget
			s.Heartbeat = 0
			s.HeartbeatTimeout = 0
		}
	case "timeout":
		s.HeartbeatTimeout = 0
	}
}

// sessionEnds returns an upper bound on the number of session endpoints.
func (w *swarm) sessionEnds() int {
	n, ends := len(w.mesh.Nodes), 0
	for _, t := range w.s.Traffic {
		sources, peers := n, min(n-1, int(max(1, t.Count)))
		if k := len(t.From.IDs) + int(t.From.Random); k > 0 {
			sources = k
		}
		switch {
		case t.File != "":
			sources, peers = maxFlowRows, 1
		case t.To.How == schema.ToAll:
			peers = 0
		case t.To.How == schema.ToEach:
			peers = n - 1
		case t.To.How == schema.ToNodes:
			peers = len(t.To.IDs)
		}
		ends += 2 * sources * peers
	}
	return min(ends, n*(n-1))
}

// copiesPerMessage estimates the number of packets per unicast message.
func (w *swarm) copiesPerMessage() int {
	if floodsAll(w.s.Routing.Strategy) {
		return len(w.mesh.Links) + len(w.mesh.Nodes)
	}
	return 6 // approximate length of a path
}

// disconnections generates actions that disconnect sessions, preferably those with traffic. Most
// sessions are reconnected later.
func (w *swarm) disconnections(d *draws) {
	nodes := w.mesh.Nodes
	for range d.between(1, 4) {
		at := d.below(len(nodes))
		node, peer := nodes[at].ID, nodes[(at+1+d.below(len(nodes)-1))%len(nodes)].ID
		if t := pick(d, w.s.Traffic...); len(t.From.IDs) > 0 && t.From.IDs[0] != peer {
			node = t.From.IDs[0]
		}
		if t := pick(d, w.s.Traffic...); len(t.To.IDs) > 0 && t.To.IDs[0] != node {
			peer = t.To.IDs[0]
		}
		when := d.duration(0, w.s.Duration)
		w.s.Actions = append(w.s.Actions, schema.Action{At: when, Node: node, Kind: schema.Disconnect{Peer: peer}})
		if d.chance(75) {
			w.s.Actions = append(w.s.Actions, schema.Action{At: when + d.duration(1, w.s.Duration/2), Node: node, Kind: schema.Reconnect{Peer: peer}})
		}
	}
}
