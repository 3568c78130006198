package rules

import (
	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
)

// registry checks that nodes forward envelopes only to peers in their registry, drop none for such
// peers as unknown, and announce themselves on schedule. See docs/protocols.md, "Peers".
func registry(r *replay) *finding {
	noDrops := r.Result.Metrics.Drops["unknown_peer"] == 0 && r.Scenario.Measure.Warmup == 0 // metrics omit the warm-up
	if g := r.Scenario.Registry; g.Start == "all" && g.Announce == 0 && noDrops {
		return nil
	}
	m := &registryModel{replay: r, met: map[pair]clock.Time{}, introduced: map[pair]bool{}, announced: map[sim.NodeID]clock.Time{}}
	about := record.Kinds(trace.NodeUp, trace.Introduced, trace.EnvelopeSent, trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.StorePut) | record.Rejections
	return r.followSteady(about, m.take)
}

type registryModel struct {
	*replay
	met        map[pair]clock.Time // when the node last heard from the peer
	introduced map[pair]bool       // takes effect once the introducer is trusted
	announced  map[sim.NodeID]clock.Time
}

func (m *registryModel) take(e *trace.Event) *finding {
	switch e := m.AsForwarded(e); {
	case m.FromStore(e): // the node consulted its registry when it stored the envelope
	case e.Kind == trace.NodeUp && e.Lose >= trace.LoseState:
		forgetPeers(m.met, e.Node)
		forgetPeers(m.introduced, e.Node)
	case e.Kind == trace.Introduced:
		m.introduced[pair{e.Node, e.Subject}] = true
	case e.Kind == trace.EnvelopeDelivered && (e.Type == "ANNOUNCE" || e.Type == "RTT_OPEN"):
		m.met[pair{e.Node, e.Origin}] = e.T
	case e.Kind == trace.EnvelopeDelivered && e.Type == "HELLO" && m.cip(e) != nil:
		m.met[pair{e.Node, m.cip(e).sender}] = e.T
	case e.Kind == trace.EnvelopeDropped && e.Reason == trace.UnknownPeer:
		if surely, _ := m.knows(e); surely {
			return object(e, "%s drops an envelope for %s, which is in its registry", m.Name(e.Node), m.Name(e.Destination))
		}
	case (e.Kind == trace.EnvelopeSent || e.Kind == trace.EnvelopeForwarded) && e.Copies > 0 && e.Destination >= 0 && !isControl(e):
		if _, maybe := m.knows(e); !maybe {
			return object(e, "%s forwards an envelope for %s, which is not in its registry", m.Name(e.Node), m.Name(e.Destination))
		}
	}
	return m.announces(e)
}

// knows reports whether an envelope's destination is certainly, or possibly, in the node's registry.
func (m *registryModel) knows(e *trace.Event) (surely, maybe bool) {
	g, of := &m.Scenario.Registry, pair{e.Node, e.Destination}
	if _, linked := m.Mesh.Find(e.Node, e.Destination); g.Start == "all" || g.Start == "neighbours" && linked {
		return true, true
	}
	at, met := m.met[of]
	silence := e.T.Sub(at)
	return met && (g.Expire == 0 || silence < g.Expire), met && (g.Expire == 0 || silence <= g.Expire) || m.introduced[of]
}

// announces checks the time since a node's last announcement whenever it sends anything.
func (m *registryModel) announces(e *trace.Event) *finding {
	every := m.Scenario.Registry.Announce
	switch since := e.T.Sub(m.announced[e.Node]); {
	case every == 0:
	case e.Kind == trace.NodeUp:
		if m.announced[e.Node] = e.T; len(m.Replies(e, sim.Everyone, "ANNOUNCE")) == 0 {
			return object(e, "%s does not announce itself at startup", m.Name(e.Node))
		}
	case e.Kind != trace.EnvelopeSent || m.Prompt(e) != nil:
	case since > every+every/10+1, e.Type == "ANNOUNCE" && since < every-every/10-1:
		return object(e, "%s last announced itself %v ago; expected: every %v ± 10 %%", m.Name(e.Node), since, every)
	case e.Type == "ANNOUNCE":
		m.announced[e.Node] = e.T
	}
	return nil
}
