package rules

import (
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/assemble"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// decay checks that trust decays after the configured silence, and no earlier.
func decay(r *replay) *finding {
	if r.Scenario.Trust.Decay == 0 {
		return nil
	}
	m, anchors := &decayModel{replay: r, up: make([]bool, len(r.Mesh.Nodes))}, assemble.Anchors(r.Scenario, r.Mesh)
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
	// The node last heard the peer between these times, by its own clock.
	heard, heardBy clock.Time
	heardAt        clock.Time // the true time of the latest certain sign of life
	decay          machine.Timer
}

// dropsAfterAdmission are the reasons for which a node drops only packets that have passed its first checks.
var dropsAfterAdmission = []trace.Reason{trace.Loop, trace.HopLimit, trace.UnknownPeer, trace.NoRoute, trace.UnknownType, trace.Stale, trace.Replay}

func (m *decayModel) take(e *trace.Event) *finding {
	m.latest = e
	switch e := m.AsForwarded(e); {
	case m.FromStore(e): // the node heard from the origin when it stored the envelope
	case e.Kind == trace.EnvelopeForwarded && e.Injected: // such as the answer to a duplicate, which is no sign of life
	case e.Kind == trace.NodeUp:
		start := m.HandledIn(e)
		m.up[e.Node] = start != nil
		for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
			if p := m.peers.At(e.Node, peer); start != nil {
				m.hears(p, m.ClockIn(e.Node, start), start.T, true) // the silence starts anew
			}
		}
	case e.Kind == trace.NodeDown, !m.up[e.Node]: // it hears nothing and has no timers
		m.up[e.Node] = false
	case e.Kind == trace.TrustUpdated:
		return m.changes(e, m.peers.At(e.Node, e.Peer))
	case e.Kind == trace.EnvelopeDropped && (e.Layer != trace.Node || e.Reason == trace.Duplicate || record.ArrivesExpired(e)):
	case e.Kind == trace.EnvelopeDelivered, e.Kind == trace.EnvelopeForwarded, e.Kind == trace.EnvelopeDropped && slices.Contains(dropsAfterAdmission, e.Reason):
		m.hears(m.peers.At(e.Node, e.Origin), m.Clock(e.Node, e), e.T, true)
	case e.Kind == trace.EnvelopeDropped: // before or after the packet counted as a sign of life
		m.hears(m.peers.At(e.Node, e.Origin), m.Clock(e.Node, e), e.T, false)
	}
	return nil
}

// hears applies a sign of life, or what may be one, and restarts the timer of a trusted peer.
func (m *decayModel) hears(p *silentPeer, c *record.Clock, t clock.Time, surely bool) {
	now := c.Local.At(t)
	if p.heard, p.heardBy = min(p.heard, now), max(p.heardBy, now); surely {
		p.heard, p.heardBy = now, now
		p.heardAt = t
	}
	if p.decay.Cancel(); p.trusted {
		m.expectDecay(p, c.Reaches(t, p.heardBy.Add(m.Scenario.Trust.Decay)), m.latest)
	}
}

// expectDecay requires trust to decay when the silence has lasted for trust.decay (T7).
func (m *decayModel) expectDecay(p *silentPeer, due clock.Time, since *trace.Event) {
	node, limit := p.Node(), m.Scenario.Trust.Decay
	due = m.Unpaused(node, due)
	p.Expect(&p.decay, machine.Deadline{Latest: due, Adjusted: true, Then: func() *finding {
		// A skew may have set the clock back. It also leaves the pending timer as the earlier clock set it,
		// which was at most a fifth too slow.
		if c := m.ClockAt(node, due); c.Adjusted >= 0 {
			period, silentEnough := limit+limit/4+1, c.Reaches(due, p.heardBy.Add(limit))
			// The next timer notices the jump, and the silence starts anew.
			silentEnough = min(silentEnough, m.Unpaused(node, c.Adjusted.Add(period)).Add(period))
			if later := max(silentEnough, c.Adjusted.Add(period)); later > due {
				m.expectDecay(p, later, since)
				return nil
			}
		}
		return p.Violation("T7", since, "%s does not let its trust in a silent peer decay, which is due by %v", m.Name(node), due).
			Given("trust.decay").Since(since)
	}})
}

func (m *decayModel) changes(e *trace.Event, p *silentPeer) *finding {
	if trust.Event(e.Evidence) == trust.Decay {
		if !p.decay.Pending() {
			return p.Violation("T7", e, "%s lets its trust in %s decay, although it does not trust that peer", m.Name(e.Node), m.Name(e.Peer))
		}
		if silence := m.LocalTime(e).Sub(m.silentSince(p, e)); silence < m.Scenario.Trust.Decay {
			return p.Violation("T7", e, "%s lets its trust in %s decay after only %v; it must count the silence from %v, %s",
				m.Name(e.Node), m.Name(e.Peer), silence, p.heard, "when it last heard that peer or started").Given("trust.decay")
		}
	}
	p.trusted = trust.Level(e.To) == trust.Trusted
	m.hears(p, m.Clock(e.Node, e), e.T, false)
	return nil
}

// silentSince returns the earliest local time from which a node may count a peer's silence. That includes
// any time to which its clock has since been set back.
func (m *decayModel) silentSince(p *silentPeer, e *trace.Event) clock.Time {
	since := p.heard
	for c := m.Clock(e.Node, e); c.Adjusted >= p.heardAt; c = m.ClockAt(e.Node, c.Adjusted-1) {
		since = min(since, c.Local.At(c.Adjusted))
	}
	return since
}
