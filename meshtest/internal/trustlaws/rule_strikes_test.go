package trustlaws

import (
	"errors"
	"slices"

	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trust"
)

// strikes blocks a peer at its third conflict, unless it has a hundred truths for each. It may remember only the
// latest liars, and count only the votes of the two peers with the most truths.
type strikes struct {
	trust.StateMachine
	capacity     int
	elects       bool
	bug          string
	liars        []sim.NodeID
	lies, truths map[sim.NodeID]int
}

func (s strikes) new(world.NodeEnv) trust.Model {
	s.lies, s.truths = map[sim.NodeID]int{}, map[sim.NodeID]int{}
	return &s
}

func (s *strikes) Judge(e trust.Evidence) trust.Level {
	switch {
	case e.Kind == trust.Override:
		s.liars = slices.DeleteFunc(s.liars, func(id sim.NodeID) bool { return id == e.Peer })
		delete(s.lies, e.Peer)
		delete(s.truths, e.Peer)
	case e.Kind == trust.Verified && !e.Repeated:
		s.truths[e.Peer]++
		if s.bug == "overflow" {
			s.truths[e.Peer] = int(uint16(s.truths[e.Peer]))
		}
	case e.Kind == trust.Conflict:
		s.lies[e.Peer]++
		if s.lies[e.Peer] == 1 {
			s.liars = append(s.liars, e.Peer)
		}
		if s.capacity > 0 && len(s.liars) > s.capacity {
			delete(s.lies, s.liars[0])
			s.liars = s.liars[1:]
		}
		if s.lies[e.Peer] >= max(3, s.truths[e.Peer]/100) {
			return trust.Blocked
		}
		return e.Level
	}
	return s.StateMachine.Judge(e)
}

func (s *strikes) Count(votes []trust.Vote) []trust.Vote {
	if !s.elects {
		return votes
	}
	slices.SortFunc(votes, func(a, b trust.Vote) int { return s.truths[b.Peer] - s.truths[a.Peer] })
	if s.bug == "worst" {
		slices.Reverse(votes)
	}
	return votes[:min(len(votes), 2)]
}

var strikesRule = Rule{Promise: func(r Record) error {
	return demand(r.Level != trust.Blocked || 100*(r.Lies+r.Warnings+1) > r.Truths, "a hundred truths pay for a lie")
}, Ignores: func(e trust.Evidence) bool { return e.Repeated && e.Kind == trust.Verified }}

var electionRule = Rule{Except: []string{string(lawVotes)}, Promise: func(r Record) error {
	for _, a := range r.Ballot {
		if slices.ContainsFunc(r.Ballot, func(b Vote) bool { return b.Counted && !a.Counted && a.Truths > b.Truths }) {
			return errors.New("the voters with the most truths count")
		}
	}
	return nil
}}
