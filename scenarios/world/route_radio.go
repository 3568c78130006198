package world

import (
	"slices"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/mesh"
	"meshsim/sim"
)

// packetKind separates messages from the control packets that neighbours exchange.
type packetKind uint8

const (
	messagePacket packetKind = iota
	controlPacket
)

func kindOf(e *mesh.Envelope) packetKind {
	if e.Control {
		return controlPacket
	}
	return messagePacket
}

// radioObstacle returns why a radio would not send a packet as large as its latest of that kind.
// An empty probe would still fit into a duty cycle that has no room for the real traffic.
func (s *routeSearch) radioObstacle(from, to sim.NodeID, kind packetKind) obstacle {
	if s.w.nodes[from].radio.linkTo(to) == nil {
		return ""
	}
	spent := s.w.dutySpent(s.w.Now(), from, kind)
	s.watch.readDutyCycle(from, kind, spent)
	if spent {
		return dutyCycleSpent
	}
	return ""
}

// dutySpent reports whether a radio's duty cycle has no room at a time, if it sends nothing until then.
func (w *World) dutySpent(at clock.Time, id sim.NodeID, kind packetKind) bool {
	c := w.air
	start := c.Start(max(at, c.medium.SendsUntil(id)))
	return !c.medium.WithinDutyCycle(id, start, start.Add(c.AirTime(w.nodes[id].radio.latestSize[kind])))
}

// yields reports whether a client is sure to hear a router relay the same frame. It then cancels
// its own relay, unless a collision saves it.
func (s *routeSearch) yields(v *visit) bool {
	if s.graph == nil || v.before == nil || s.w.air == nil || !s.graph.Yields(v.node) {
		return false
	}
	hears := func(from, to sim.NodeID) bool {
		if s.w.nodes[from].radio.linkTo(to) == nil {
			return false
		}
		link, why := s.hop(from, to, messagePacket)
		return link.Certain && why == ""
	}
	sender := v.before.node
	return slices.ContainsFunc(s.graph.In(v.node), func(l forwarding.Link) bool {
		router := l.From
		return s.graph.RelaysFirst(router) && router != s.probe.Destination && !slices.Contains(s.path, router) &&
			hears(sender, router) && hears(sender, v.node) && hears(router, v.node)
	})
}
