package mesh

import "meshsim/sim"

// ContactMistakes records how users' code has misused contacts in a run. A nil Mistakes records nothing.
type ContactMistakes struct {
	Stray *StrayMessage // the first one, or nil

	withoutList map[sim.NodeID]bool
}

// StrayMessage is a control message to a node that is never a neighbour of its sender.
type StrayMessage struct {
	Type     string
	From, To sim.NodeID
}

// NoteStray records a stray message.
func (m *ContactMistakes) NoteStray(s StrayMessage) {
	if m != nil && m.Stray == nil {
		m.Stray = new(s)
	}
}

// NoteMissingList records that a node has created a router without its List.
func (m *ContactMistakes) NoteMissingList(node sim.NodeID) {
	if m == nil {
		return
	}
	if m.withoutList == nil {
		m.withoutList = map[sim.NodeID]bool{}
	}
	m.withoutList[node] = true
}

// LacksList reports whether a node has created a router without its List.
func (m *ContactMistakes) LacksList(node sim.NodeID) bool { return m != nil && m.withoutList[node] }
