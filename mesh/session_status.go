package mesh

import (
	"meshsim/rtt"
	"meshsim/sim"
)

// SessionStatus is the state of a session with a peer, for inspection.
type SessionStatus struct {
	Peer     sim.NodeID
	State    string // idle opening open suspended
	Number   uint64 // shared by both ends, of the current or latest session; 0: there was none
	UnderWay int    // messages sent and not acknowledged
	rtt.Stats
}

// Looks lists the node's sessions, by peer.
func (s *Sessions) Looks() []SessionStatus {
	var all []SessionStatus
	for _, p := range s.peers {
		if p.session != nil {
			all = append(all, SessionStatus{p.id, p.session.State(), p.number, p.session.UnderWay(), p.session.Stats()})
		}
	}
	return all
}

// Sessions lists the node's sessions; none if it does not use them.
func (r *Router) Sessions() []SessionStatus {
	if r.sessions == nil {
		return nil
	}
	return r.sessions.Looks()
}
