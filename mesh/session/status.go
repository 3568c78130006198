package session

import (
	"meshsim/mesh"
	"meshsim/sim"
)

// Status implements mesh.Transport.
func (s *Sessions) Status() []mesh.SessionStatus {
	var all []mesh.SessionStatus
	for _, p := range s.peers {
		if p.session != nil {
			all = append(all, mesh.SessionStatus{
				Peer: p.id, State: p.session.State(), Number: p.number, UnderWay: p.session.UnderWay(), Stats: p.session.Stats(),
			})
		}
	}
	return all
}

// State implements mesh.Transport.
func (s *Sessions) State(peer sim.NodeID) string {
	if p := s.find(peer); p != nil {
		return p.session.State()
	}
	return "idle"
}
