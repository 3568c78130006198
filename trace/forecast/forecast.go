// Package forecast predicts whether trust between honest nodes would still grow if a run went on
// and its messages arrived.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Any growth has a first step, so it is enough to apply one round of the rules of trust to the levels that
// the run has reached. The closure of those rules would promise too much: it assumes that every
// node runs, is honest, and tells every destination all its facts.
package forecast

import (
	"cmp"
	"iter"

	"meshsim/clock"
	"meshsim/sim"
)

// Outlook is the result of a forecast.
type Outlook struct {
	Grows      bool // Node's level for Peer would rise
	Node, Peer sim.NodeID
	Step       string // a phrase to print between their names

	// Doubt names something that may change a level, but can't be predicted. It may be empty.
	Doubt string
}

// IsFinal reports whether no level can change any more.
func (o Outlook) IsFinal() bool { return !o.Grows && o.Doubt == "" }

// Message is a scheduled statement or start of a handshake.
type Message struct {
	To   sim.NodeID
	Fact int // of a statement
	Due  clock.Time
}

// Schedule yields all of a node's messages until now, and enough later ones to include each
// combination of receiver and fact that is still to come.
type Schedule func(origin sim.NodeID, now clock.Time) iter.Seq[Message]

// Rules is what a scenario says about the growth of trust.
type Rules struct {
	Handshakes, Statements Schedule

	Knows    [][]bool // by fact and node: the node knows the truth first-hand
	Mistaken []bool   // by node: it is wrong about some fact

	Local    bool // first-hand knowledge verifies a statement
	Quorum   int  // the votes that verify a statement; 0 if votes don't count
	Disjoint bool // votes count only if their paths are disjoint
	Needed   int  // the distinct verified facts that make a peer trusted
	Decay    bool

	MeetsOnContact bool // nodes shake hands with new neighbours, and may get some after the run
	RestartsLater  bool // a node may restart after the run
	CustomModel    bool
	CustomNodes    bool
	Unscheduled    bool // honest nodes may make statements that Statements lacks
}

// Opinion is a node's view of a peer. Its level is unknown unless one of the first three fields is set.
type Opinion struct {
	Probing, Trusted, Blocked bool

	Met     bool // the peer is authenticated, or an anchor
	Fell    bool // the level fell, and has not risen since
	Accused bool // a conflict has counted against the peer
}

func (o Opinion) isUnknown() bool { return !o.Probing && !o.Trusted && !o.Blocked }

// State is what a run has reached.
type State struct {
	Now           clock.Time
	Up, Dishonest []bool       // by node
	Holders       []sim.NodeID // the nodes that know any peer
	Opinion       func(node, peer sim.NodeID) Opinion
	WasUp         func(node sim.NodeID, at clock.Time) bool
	Handshakes    [][2]sim.NodeID // the nodes of each unfinished handshake
}

// search looks for the first step.
type search struct {
	rules   *Rules
	state   State
	outlook Outlook

	willMeet map[[2]sim.NodeID]bool // nodes and their unauthenticated peers, if a handshake is to come
	votes    map[sim.NodeID][]votes // by node and fact; filled on demand
}

// Outlook returns the forecast for a run with these rules.
func (r *Rules) Outlook(state State) Outlook {
	s := &search{rules: r, state: state, willMeet: map[[2]sim.NodeID]bool{}, votes: map[sim.NodeID][]votes{}}
	s.checkHandshakes()
	for author := range s.nodes() {
		s.checkStatements(author)
	}
	if r.MeetsOnContact && s.hasStrangers() {
		s.doubt("later contacts")
	}
	if r.RestartsLater {
		s.doubt("later restarts")
	}
	if r.Decay {
		s.doubt("trust.decay")
	}
	for node := range sim.NodeID(len(r.Mistaken)) {
		if r.Mistaken[node] && s.isActive(node) {
			s.doubt("mistaken nodes (wrong_at)")
		}
	}
	return s.outlook
}

// nodes yields the running honest nodes until a step is found.
func (s *search) nodes() iter.Seq[sim.NodeID] {
	return func(yield func(sim.NodeID) bool) {
		for node := range sim.NodeID(len(s.state.Up)) {
			if s.outlook.Grows || s.isActive(node) && !yield(node) {
				return
			}
		}
	}
}

func (s *search) isActive(node sim.NodeID) bool { return s.state.Up[node] && !s.state.Dishonest[node] }

// canTalk reports whether two distinct nodes are honest and running, and neither blocks the other.
func (s *search) canTalk(a, b sim.NodeID) bool {
	if a == b || !s.isActive(a) || !s.isActive(b) {
		return false
	}
	return !s.state.Opinion(a, b).Blocked && !s.state.Opinion(b, a).Blocked
}

func (s *search) grow(node sim.NodeID, step string, peer sim.NodeID) {
	if o := &s.outlook; !o.Grows {
		o.Grows, o.Node, o.Step, o.Peer = true, node, step, peer
	}
}

func (s *search) doubt(cause string) { s.outlook.Doubt = cmp.Or(s.outlook.Doubt, cause) }

func (s *search) checkHandshakes() {
	for _, open := range s.state.Handshakes {
		s.expectHandshake(open[0], open[1])
	}
	for node := range s.nodes() {
		for m := range s.rules.Handshakes(node, s.state.Now) {
			if m.Due > s.state.Now {
				s.expectHandshake(node, m.To)
			}
		}
	}
}

// expectHandshake notes that two nodes will authenticate each other.
func (s *search) expectHandshake(a, b sim.NodeID) {
	if !s.canTalk(a, b) {
		return
	}
	for _, pair := range [...][2]sim.NodeID{{a, b}, {b, a}} {
		switch o := s.state.Opinion(pair[0], pair[1]); {
		case o.isUnknown() && s.rules.CustomNodes:
			s.doubt("custom nodes")
		case o.isUnknown():
			s.grow(pair[0], "has yet to complete a handshake with", pair[1])
		case !o.Met:
			s.willMeet[pair] = true
		}
	}
}

// hasStrangers reports whether any node has yet to authenticate a peer.
func (s *search) hasStrangers() bool {
	count := sim.NodeID(len(s.state.Up))
	for node := range count {
		for peer := range count {
			if s.canTalk(node, peer) && !s.state.Opinion(node, peer).Met {
				return true
			}
		}
	}
	return false
}
