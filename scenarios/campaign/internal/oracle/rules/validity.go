package rules

import (
	"fmt"

	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
)

// validity checks that nodes refuse invalid CIP messages, and no others. See docs/protocols.md,
// "Invalid messages".
func validity(r *replay) *finding {
	m := &validityModel{replay: r, peers: map[pair]*heardFrom{}, written: map[string]bool{}, lives: map[sim.NodeID]int64{}, renewed: map[sim.NodeID]bool{}}
	return r.followAll(record.Kinds(trace.NodeUp, trace.Action)|record.SaidCIP|record.HeardCIP|record.Rejections, func(e *trace.Event) *finding {
		if e.Kind == trace.NodeUp {
			m.lives[e.Node], m.renewed[e.Node] = e.Incarnation, m.renewed[e.Node] || e.Lose > trace.LoseState
		}
		if e.Node < 0 || !r.Honest(e.Node) {
			return nil
		}
		return m.take(e)
	})
}

type validityModel struct {
	*replay
	peers   map[pair]*heardFrom
	written map[string]bool // ids and nonces of all messages so far
	lives   map[sim.NodeID]int64
	renewed map[sim.NodeID]bool // it has lost a key
}

// heardFrom is what a node has accepted from a peer.
type heardFrom struct {
	ids         map[string]bool
	pinned      string // fingerprint
	incarnation int64
}

// surelyRemembered is the minimum number of a peer's message ids that a node remembers to detect replays.
const surelyRemembered = 2048

func (m *validityModel) take(e *trace.Event) *finding {
	switch {
	case e.Kind == trace.NodeUp && e.Lose >= trace.LoseState:
		forgetPeers(m.peers, e.Node)
	case m.Overrides(e):
		delete(m.peers, pair{e.Node, e.Peer})
	case e.Kind == trace.EnvelopeDropped && e.Reason == trace.BadSignature:
		if len(m.Scenario.Adversaries) == 0 && !m.renewed[e.Origin] {
			return object(e, "%s rejects the signature of %s, although the message is unaltered and no key was lost", m.Name(e.Node), m.Name(e.Origin))
		}
	}
	_, sends := record.Says(e)
	_, accepts := record.Heard(e)
	if !sends && !accepts && (e.Kind != trace.EnvelopeDropped || !e.Reason.ByHandler()) {
		return nil
	}
	said := m.cip(e)
	switch {
	case said == nil || said.sender < 0 || !m.PayloadOf(e).BuiltIn:
		return nil
	case sends && (m.written[said.id] || said.nonce != "" && m.written[said.nonce]):
		return object(e, "%s sends a %s with the id or nonce of an earlier message", m.Name(e.Node), e.Type)
	case sends:
		m.written[said.id], m.written[said.nonce] = true, true
		return nil
	}
	from := m.peers[pair{e.Node, said.sender}]
	if from == nil {
		from = &heardFrom{ids: map[string]bool{}}
		m.peers[pair{e.Node, said.sender}] = from
	}
	if accepts {
		return m.accepts(e, said, from)
	}
	return m.refuses(e, said, from)
}

func (m *validityModel) accepts(e *trace.Event, said *cipText, from *heardFrom) *finding {
	flaw := ""
	switch age := e.T.Sub(said.timestamp); {
	case age.Abs() > m.Scenario.Trust.Window && m.Steady(e.Node):
		flaw = fmt.Sprintf("is %v old; the window is %v", age, m.Scenario.Trust.Window)
	case from.pinned != "" && from.pinned != said.fingerprint:
		flaw = "does not use the pinned key"
	case m.renewed[said.sender]: // a node remembers ids and incarnations per key
	case from.ids[said.id] && len(from.ids) < surelyRemembered:
		flaw = "is a replay"
	case said.incarnation != 0 && said.incarnation < from.incarnation:
		flaw = "is from an older incarnation"
	}
	if flaw != "" {
		return object(e, "%s accepts a %s from %s that %s", m.Name(e.Node), e.Type, m.Name(said.sender), flaw)
	}
	if from.ids[said.id] = true; e.Type == "HELLO" {
		from.incarnation = max(from.incarnation, said.incarnation)
	}
	if m.Causes(e, trace.HandshakeCompleted) {
		from.pinned = said.fingerprint
	}
	return nil
}

func (m *validityModel) refuses(e *trace.Event, said *cipText, from *heardFrom) *finding {
	founded := true
	switch e.Reason {
	case trace.Stale:
		founded = !m.Steady(e.Node) || e.T.Sub(said.timestamp).Abs() > m.Scenario.Trust.Window || said.incarnation != 0 && said.incarnation < m.lives[said.sender]
	case trace.Replay:
		founded = from.ids[said.id]
	case trace.IdentityConflict:
		founded = m.renewed[said.sender] && from.pinned != said.fingerprint
	}
	if !founded {
		return object(e, "%s rejects a valid %s from %s as %s", m.Name(e.Node), e.Type, m.Name(said.sender), e.Reason)
	}
	return nil
}
