package mesh

import (
	"meshsim/sim"
	"meshsim/trust"
)

// HandshakeStatus is the state of a handshake with a peer, for inspection.
type HandshakeStatus struct {
	Peer          sim.NodeID
	State         string // idle hello_sent ack_sent established backoff
	Session       uint64 // number shared by both ends while established; else 0
	Incarnation   uint64 // latest known one of the peer; 0: none
	Level         trust.Level
	Authenticated bool // the peer answered a challenge of this node
}

// handshakeStateNames are the names in docs/spec/protocols.md, "Handshake states".
var handshakeStateNames = [hsStates]string{"idle", "hello_sent", "ack_sent", "established", "backoff"}

// Meetings lists the handshakes with all peers that the node had contact with, in key
// order.
func (h *Handshakes) Meetings() []HandshakeStatus {
	var all []HandshakeStatus
	for _, p := range h.peers {
		if p == nil {
			continue
		}
		m := HandshakeStatus{
			Peer: p.peer, State: handshakeStateNames[p.state], Incarnation: p.incarnation,
			Level: h.Trust.Level(p.peer), Authenticated: h.Trust.Authenticated(p.peer),
		}
		if p.state == hsEstablished {
			m.Session = h.session(p)
		}
		all = append(all, m)
	}
	return all
}

// handshakes returns the handshake protocol of the node, or nil if it has none.
func (r *Router) handshakes() *Handshakes {
	for _, p := range r.protocols.all {
		if h, ok := p.(*Handshakes); ok {
			return h
		}
	}
	return nil
}

// Meetings lists the node's handshakes; none if it does not speak the protocol.
func (r *Router) Meetings() []HandshakeStatus {
	if h := r.handshakes(); h != nil {
		return h.Meetings()
	}
	return nil
}

// Peers returns the number of peers that the node knows.
func (r *Router) Peers() int { return len(r.registry.List()) }
