package rerun

import (
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/internal/human"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// spread is a sink that finds out how far a flood on radios came, and what stopped it.
type spread struct {
	*airLog
	id      trace.EnvelopeID
	maxHops int // 0 if unknown

	sent     *trace.Event
	radiated bool // a frame of it was for all hearers
	holders  map[sim.NodeID]*holder
	underWay map[topology.Ends]bool  // by each link that took a copy, whether the copy is still on it
	lost     map[sim.NodeID][]string // by receiver, why its copies were lost
}

// holder is a node that had the envelope.
type holder struct {
	since         clock.Time
	hops          int
	queued, onAir bool   // it passed the envelope on, and its radio committed a frame
	dropped       string // why it sent no frame
}

// Limits of the nodes that are explained, and of the neighbours of each.
const maxUnreached, maxRelays = 3, 5

// unreached says why a flood on radios missed its destination, or some nodes of a broadcast.
// It returns nil for other messages.
func (p *RecordedRun) unreached(id trace.EnvelopeID) ([]string, error) {
	a, err := p.airLog()
	if a == nil || err != nil {
		return nil, err
	}
	s := &spread{airLog: a, id: id, holders: map[sim.NodeID]*holder{}, underWay: map[topology.Ends]bool{}, lost: map[sim.NodeID][]string{}}
	if p.Scenario != nil {
		s.maxHops = int((*schema.Scenario)(p.Scenario).WithDefaults().Routing.MaxHops)
	}
	if err := p.playUntilPanic(s); err != nil || s.sent == nil || !s.radiated {
		return nil, err
	}
	return s.lines(), nil
}

// Emit implements trace.Sink.
func (s *spread) Emit(e *trace.Event) {
	if s.airLog.Emit(e); e.ID != s.id {
		return
	}
	switch e.Kind {
	case trace.EnvelopeSent:
		s.sent = new(e.Clone())
		s.holder(e).queued = true
	case trace.EnvelopeForwarded:
		s.holder(e).queued = e.Copies > 0
	case trace.EnvelopeDelivered:
		s.holder(e)
	case trace.RadioFrame:
		if e.Peer == sim.Everyone {
			s.holder(e).onAir, s.radiated = true, true
		}
	case trace.EnvelopeTransmitted:
		s.underWay[topology.Ends{From: e.Node, To: e.Peer}] = true
	case trace.EnvelopeDropped:
		if e.Reason != trace.Duplicate {
			s.drop(e)
		}
	}
}

// holder notes that the node of an event has the envelope.
func (s *spread) holder(e *trace.Event) *holder {
	if s.holders[e.Node] == nil {
		s.holders[e.Node] = &holder{since: e.T, hops: len(e.Path) - 1}
	}
	return s.holders[e.Node]
}

func (s *spread) drop(e *trace.Event) {
	text := fmt.Sprintf("%s (#%d)", s.dropped(e), e.Seq)
	if cause := s.cause(e); cause != "" {
		text += ", because of " + cause
	}
	link := topology.Ends{From: e.Peer, To: e.Node}
	switch {
	case e.Layer == trace.Wire && e.Peer == sim.Everyone, e.Reason == trace.HopLimit, e.Reason == trace.NoRoute, e.Reason == trace.Adversary:
		s.holder(e).dropped = text
		return
	case e.Layer == trace.Wire && !e.ByReceiver():
		link = topology.Ends{From: e.Node, To: e.Peer}
	}
	s.underWay[link], s.lost[link.To] = false, append(s.lost[link.To], text)
}

// lines explains the unreached nodes next to those that had the envelope. A destination comes first.
func (s *spread) lines() []string {
	to := s.sent.Destination
	if s.holders[to] != nil {
		return nil
	}
	var missed []string
	var frontier []sim.NodeID
	relays := s.failedRelays()
	for i := range s.names {
		node := sim.NodeID(i)
		if s.holders[node] != nil {
			continue
		}
		if missed = append(missed, s.name(node)); node == to && relays[node] != nil {
			frontier = slices.Insert(frontier, 0, node)
		} else if relays[node] != nil {
			frontier = append(frontier, node)
		}
	}
	if missed == nil {
		return nil
	}
	lines := []string{fmt.Sprintf("the flood did not reach %s: %s", human.PlainPlural(len(missed), "node", "nodes"), abbreviated(missed))}
	for _, node := range frontier[:min(maxUnreached, len(frontier))] {
		lines = append(lines, s.name(node)+" did not get it from its neighbours:")
		for _, r := range relays[node][:min(maxRelays, len(relays[node]))] {
			lines = append(lines, "  "+r)
		}
		if more := len(relays[node]) - maxRelays; more > 0 {
			lines = append(lines, fmt.Sprintf("  and %d more", more))
		}
	}
	if beyond := len(missed) - len(frontier); beyond > 0 && s.mesh != nil {
		lines = append(lines, human.PlainPlural(beyond, "unreached node has", "unreached nodes have")+" no link from a node that had it")
	}
	return lines
}

// failedRelays returns, by node, what happened on the links from the nodes that had the envelope.
func (s *spread) failedRelays() map[sim.NodeID][]string {
	relays := s.lost
	if s.mesh == nil {
		return relays
	}
	for i := range s.mesh.Links {
		l := &s.mesh.Links[i]
		h, from, to := s.holders[l.From], s.name(l.From), s.name(l.To)
		switch underWay, taken := s.underWay[topology.Ends{From: l.From, To: l.To}]; {
		case underWay:
			relays[l.To] = append(relays[l.To], "the copy from "+from+" is still under way at the end")
		case taken || h == nil || s.link(l.From, l.To, h.since) == nil:
		case h.onAir || h.queued && !l.Radio:
			relays[l.To] = append(relays[l.To], from+" passed it on without a copy for "+to+": their link was down or cut, or "+to+" was not selected")
		default:
			relays[l.To] = append(relays[l.To], s.silence(l.From, h))
		}
	}
	return relays
}

// silence says why a node that had the envelope sent no frame.
func (s *spread) silence(node sim.NodeID, h *holder) string {
	switch name := s.name(node); {
	case s.mesh.Nodes[node].Role == "mute" && node != s.sent.Origin:
		return name + " is mute, so it never relays"
	case h.dropped != "":
		return h.dropped
	case h.queued:
		return name + " still has it in its radio queue at the end"
	case h.hops >= s.maxHops:
		return fmt.Sprintf("%s does not relay it: it got it after %s, which is routing.max_hops", name, linkCount(h.hops))
	default:
		return name + " does not relay it"
	}
}
