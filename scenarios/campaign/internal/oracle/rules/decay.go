package rules

import (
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
	m := &decayModel{replay: r, started: map[sim.NodeID]clock.Time{}}
	m.peers = machine.NewTable[sim.NodeID, silentPeer](r.Machine, "trust in", machine.UntilStateLost, nil)
	about := record.Kinds(trace.NodeUp, trace.TrustUpdated, trace.Action, trace.EnvelopeDelivered, trace.EnvelopeForwarded, trace.EnvelopeDropped, trace.StorePut)
	return r.followSteady(about, m.take)
}

type decayModel struct {
	*replay
	peers   *machine.Table[sim.NodeID, silentPeer]
	started map[sim.NodeID]clock.Time
}

// silentPeer tracks how long a node has heard nothing from a peer.
type silentPeer struct {
	machine.State
	trusted bool
	heard   clock.Time
	decay   machine.Timer
}

func (m *decayModel) take(e *trace.Event) *finding {
	switch e := m.AsForwarded(e); {
	case m.FromStore(e): // the node heard from the origin when it stored the envelope
	case e.Kind == trace.NodeUp:
		m.started[e.Node] = e.T
		for _, p := range m.peers.Of(e.Node) {
			m.wait(p)
		}
	case e.Kind == trace.TrustUpdated:
		return m.changes(e, m.peers.At(e.Node, e.Peer))
	case e.Kind == trace.EnvelopeDelivered, e.Kind == trace.EnvelopeForwarded:
		p := m.peers.At(e.Node, e.Origin)
		p.heard = e.T
		m.wait(p)
	case e.Kind == trace.EnvelopeDropped && e.Layer == trace.Node: // a dropped packet may or may not count as a sign of life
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
		Earliest: max(p.heard, m.started[p.Node()]).Add(limit), Latest: m.Now().Add(limit),
	})
}

func (m *decayModel) changes(e *trace.Event, p *silentPeer) *finding {
	if trust.Event(e.Evidence) == trust.Decay {
		if !p.trusted { // an anchor
			p.trusted = true
			m.wait(p)
		}
		if f := p.decay.Meet(e); f != nil {
			return f
		}
	}
	p.trusted = trust.Level(e.To) == trust.Trusted
	m.wait(p)
	return nil
}
