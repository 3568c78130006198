package rerun

import (
	"fmt"
	"slices"

	"meshsim/internal/human"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// spread is a sink that finds out how far a flood on radios came, and what stopped it.
type spread struct {
	*airLog
	id      trace.EnvelopeID
	maxHops int // 0 if unknown

	sent     *trace.Event
	radiated bool                    // a frame of it was for all hearers
	hops     map[sim.NodeID]int      // the nodes that had it, with the hops that it took
	queued   map[sim.NodeID]bool     // the nodes that sent or forwarded it
	onAir    map[sim.NodeID]bool     // those that committed a frame
	kept     map[sim.NodeID]string   // why a node sent no frame
	lost     map[sim.NodeID][]string // by receiver, why its packets were lost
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
	s := &spread{airLog: a, id: id, hops: map[sim.NodeID]int{}, queued: map[sim.NodeID]bool{}, onAir: map[sim.NodeID]bool{}, kept: map[sim.NodeID]string{}, lost: map[sim.NodeID][]string{}}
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
		fallthrough
	case trace.EnvelopeForwarded:
		s.queued[e.Node] = s.queued[e.Node] || e.Copies > 0
		fallthrough
	case trace.EnvelopeDelivered:
		s.reach(e)
	case trace.RadioFrame:
		s.onAir[e.Node], s.radiated = true, s.radiated || e.Peer == sim.Everyone
	case trace.EnvelopeDropped:
		s.drop(e)
	}
}

func (s *spread) reach(e *trace.Event) {
	if _, had := s.hops[e.Node]; !had {
		s.hops[e.Node] = len(e.Path) - 1
	}
}

func (s *spread) drop(e *trace.Event) {
	if e.Reason == trace.Duplicate {
		return
	}
	text := fmt.Sprintf("%s (#%d)", s.dropped(e), e.Seq)
	if cause := s.cause(e); cause != "" {
		text += ", because of " + cause
	}
	switch {
	case e.Layer == trace.Wire && e.Peer == sim.Everyone:
		s.kept[e.Node] = text
	case e.Reason == trace.HopLimit || e.Reason == trace.NoRoute || e.Reason == trace.Adversary:
		s.reach(e)
		s.kept[e.Node] = text
	case e.Layer == trace.Wire && !e.ByReceiver():
		s.lost[e.Peer] = append(s.lost[e.Peer], text)
	default:
		s.lost[e.Node] = append(s.lost[e.Node], text)
	}
}

// lines explains the unreached nodes next to those that had the envelope. A destination comes first.
func (s *spread) lines() []string {
	to := s.sent.Destination
	if _, arrived := s.hops[to]; arrived {
		return nil
	}
	var missed []string
	var frontier []sim.NodeID
	relays := s.failedRelays()
	for i := range s.names {
		node := sim.NodeID(i)
		if _, had := s.hops[node]; had {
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

// failedRelays returns, by node, the lost packets and the neighbours that had the envelope but sent no frame.
func (s *spread) failedRelays() map[sim.NodeID][]string {
	relays := s.lost
	if s.mesh == nil {
		return relays
	}
	for i := range s.mesh.Links {
		l := &s.mesh.Links[i]
		_, had := s.hops[l.From]
		if had && !s.onAir[l.From] && s.radioLink(l.From, l.To, s.sent.T) != nil {
			relays[l.To] = append(relays[l.To], s.silence(l.From))
		}
	}
	return relays
}

// silence says why a node that had the envelope sent no frame.
func (s *spread) silence(node sim.NodeID) string {
	switch name := s.name(node); {
	case s.mesh.Nodes[node].Role == "mute" && node != s.sent.Origin:
		return name + " is mute, so it never relays"
	case s.kept[node] != "":
		return s.kept[node]
	case s.queued[node]:
		return name + " still has it in its radio queue at the end"
	case s.hops[node] >= s.maxHops:
		return fmt.Sprintf("%s does not relay it: it got it after %s, which is routing.max_hops", name, linkCount(s.hops[node]))
	default:
		return name + " does not relay it"
	}
}
