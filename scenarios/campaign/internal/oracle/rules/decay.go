package rules

import (
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/machine"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// decay checks that trust decays after the configured silence, and no earlier.
func decay(r *replay) *finding {
	if r.Scenario.Trust.Decay == 0 {
		return nil
	}
	m, anchors := &decayModel{replay: r, up: make([]bool, len(r.Mesh.Nodes))}, r.Scenario.Anchors(r.Mesh)
	m.peers = machine.NewTable(r.Machine, "trust in", machine.UntilStateLost, func(p *silentPeer, peer sim.NodeID) {
		p.trusted = anchors.Has(p.Node(), peer)
	})
	about := record.Kinds(trace.NodeUp, trace.NodeDown, trace.TrustUpdated, trace.EnvelopeDelivered, trace.EnvelopeForwarded, trace.EnvelopeDropped, trace.StorePut)
	return r.followHonest(about, m.take)
}

type decayModel struct {
	*replay
	peers *machine.Table[sim.NodeID, silentPeer]
	up    []bool // by node
}

// silentPeer tracks how long a node has heard nothing from a peer.
type silentPeer struct {
	machine.State
	trusted bool
	heard   clock.Time
	decay   machine.Timer
}

// dropsAfterAdmission are the reasons for which a node drops only packets that have passed its first checks.
var dropsAfterAdmission = []trace.Reason{trace.Loop, trace.HopLimit, trace.UnknownPeer, trace.NoRoute, trace.UnknownType, trace.Stale, trace.Replay}

func (m *decayModel) take(e *trace.Event) *finding {
	switch e := m.AsForwarded(e); {
	case m.FromStore(e): // the node heard from the origin when it stored the envelope
	case e.Kind == trace.NodeUp:
		m.up[e.Node] = true
		for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
			p := m.peers.At(e.Node, peer)
			p.heard = e.T // the silence starts anew
			m.wait(p)
		}
	case e.Kind == trace.NodeDown, !m.up[e.Node]: // it hears nothing and has no timers
		m.up[e.Node] = false
	case e.Kind == trace.TrustUpdated:
		return m.changes(e, m.peers.At(e.Node, e.Peer))
	case e.Kind == trace.EnvelopeDropped && (e.Layer != trace.Node || e.Reason == trace.Duplicate):
	case e.Kind == trace.EnvelopeDelivered, e.Kind == trace.EnvelopeForwarded, e.Kind == trace.EnvelopeDropped && slices.Contains(dropsAfterAdmission, e.Reason):
		p := m.peers.At(e.Node, e.Origin)
		p.heard = e.T
		m.wait(p)
	case e.Kind == trace.EnvelopeDropped: // before or after the packet counted as a sign of life
		m.wait(m.peers.At(e.Node, e.Origin))
	}
	return nil
}

// wait restarts the timer of a trusted peer.
func (m *decayModel) wait(p *silentPeer) {
	if !p.trusted {
		p.decay.Cancel()
		return
	}
	limit := m.Scenario.Trust.Decay
	p.Expect(&p.decay, machine.Deadline{
		Rule: "T7", Action: "let its trust in a silent peer decay", Settings: "trust.decay",
		Earliest: p.heard.Add(limit), Latest: m.Now().Add(limit),
	})
}

func (m *decayModel) changes(e *trace.Event, p *silentPeer) *finding {
	if trust.Event(e.Evidence) == trust.Decay {
		if !p.decay.Pending() {
			return p.Violation("T7", e, "%s lets its trust in %s decay, although it does not trust that peer", m.Name(e.Node), m.Name(e.Peer))
		}
		if f := p.decay.Meet(e); f != nil {
			f.What += fmt.Sprintf("; it must count the silence from %v, when it last heard %s or started", p.heard, m.Name(e.Peer))
			return f
		}
	}
	p.trusted = trust.Level(e.To) == trust.Trusted
	m.wait(p)
	return nil
}
