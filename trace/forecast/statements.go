package forecast

import (
	"slices"

	"meshsim/sim"
)

// stated says when an author tells a node a fact. It may do so both in the past and in the future.
type stated uint8

const (
	never    stated = 0
	inPast   stated = 1
	inFuture stated = 2
)

// votes counts the peers that could confirm a fact for a node.
type votes struct {
	honest      int // that the node trusts
	adversaries int // that it doesn't block; they may become trusted without a change between honest nodes
}

// checkStatements looks for a node that an author's statements will convince.
func (s *search) checkStatements(author sim.NodeID) {
	var told map[sim.NodeID][]stated // by node and fact; most authors never need it
	toldTo := func(node sim.NodeID) []stated {
		if told == nil {
			told = s.statementsOf(author)
		}
		return told[node]
	}
	for _, node := range s.state.Holders {
		if !s.canTalk(node, author) {
			continue
		}
		switch o := s.state.Opinion(node, author); {
		case o.Trusted && s.rules.CustomModel && slices.Contains(toldTo(node), inFuture): // it may judge a new fact in any way
			s.doubt("the custom trust model")
		case !o.Probing:
		case s.rules.CustomNodes:
			s.doubt("custom nodes")
		case s.rules.CustomModel:
			s.doubt("the custom trust model")
		case s.rules.Mistaken[node] || s.rules.Mistaken[author]: // the result depends on the order of statements
		case o.Met || s.willMeet[[2]sim.NodeID{node, author}]:
			var facts []stated
			if s.couldConvince(author, node) {
				facts = toldTo(node)
			}
			s.checkPair(node, author, facts)
		}
	}
}

// couldConvince reports whether a node can verify enough of the facts that an author knows. If not,
// the author's schedule is irrelevant. With random receivers, reading it can cost more than the run.
func (s *search) couldConvince(author, node sim.NodeID) bool {
	count := 0
	for fact, knows := range s.rules.Knows {
		if verifiable, _ := s.canVerify(node, fact); verifiable && knows[author] {
			count++
		}
	}
	return count >= s.rules.Needed
}

func (s *search) statementsOf(author sim.NodeID) map[sim.NodeID][]stated {
	told := map[sim.NodeID][]stated{}
	for m := range s.rules.Statements(author, s.state.Now) {
		when := inFuture
		if m.Due <= s.state.Now {
			if !s.state.WasUp(author, m.Due) {
				continue
			}
			when = inPast
		}
		if told[m.To] == nil {
			told[m.To] = make([]stated, len(s.rules.Knows))
		}
		told[m.To][m.Fact] |= when
	}
	return told
}

// checkPair decides whether a node will verify enough of the facts that an author tells it.
func (s *search) checkPair(node, author sim.NodeID, told []stated) {
	o := s.state.Opinion(node, author)
	certain, possible, lastDoubt := 0, 0, ""
	for fact, when := range told {
		isSpent := when == inPast && o.Fell
		if when == never || isSpent {
			continue
		}
		verifiable, doubt := s.canVerify(node, fact)
		switch {
		case !verifiable:
			continue
		case o.Accused: // only a fact that has never verified the author counts
			doubt = "statements by falsely accused nodes"
		}
		possible++
		if doubt == "" {
			certain++
		} else {
			lastDoubt = doubt
		}
	}
	switch {
	case certain >= s.rules.Needed:
		s.grow(node, "has yet to verify a scheduled statement of", author)
	case possible >= s.rules.Needed:
		s.doubt(lastDoubt)
	case s.rules.Unscheduled:
		s.doubt("statements that custom code or submit actions make")
	}
}

// canVerify reports whether a node can confirm a fact. If that is uncertain, doubt says what it depends on.
func (s *search) canVerify(node sim.NodeID, fact int) (verifiable bool, doubt string) {
	r := s.rules
	if r.Local && r.Knows[fact][node] {
		return true, ""
	}
	if r.Quorum == 0 {
		return false, ""
	}
	switch v := s.votesFor(node)[fact]; {
	case v.honest+v.adversaries < r.Quorum:
		return false, ""
	case v.honest < r.Quorum:
		return true, "the votes of adversaries"
	case r.Disjoint && r.Quorum > 1:
		return true, "disjoint votes"
	}
	return true, ""
}

// votesFor returns the votes that a node can get for each fact.
func (s *search) votesFor(node sim.NodeID) []votes {
	if known := s.votes[node]; known != nil {
		return known
	}
	byFact := make([]votes, len(s.rules.Knows))
	for voter := range sim.NodeID(len(s.state.Up)) {
		o := s.state.Opinion(node, voter)
		isHonestVoter := o.Trusted && s.canTalk(node, voter)
		isAdversary := s.state.Dishonest[voter] && s.state.Up[voter] && !o.Blocked
		for fact, knows := range s.rules.Knows {
			if knows[voter] && isHonestVoter {
				byFact[fact].honest++
			} else if knows[voter] && isAdversary {
				byFact[fact].adversaries++
			}
		}
	}
	s.votes[node] = byFact
	return byFact
}
