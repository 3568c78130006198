package trustlaws

import (
	"fmt"
	"slices"
	"time"

	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trust"
)

// bucket gives each peer two tokens, and a new one every 30 s. Every lie costs one. A lie without a token is an
// offence: the first suspends trust for 10 s, the second for 20 s, and the third blocks. A peer without a token
// has no vote. Warnings are ignored.
type bucket struct {
	trust.StateMachine
	env   world.NodeEnv
	peers map[sim.NodeID]account
	bug   string
}

const token = 30 * time.Second

type account struct {
	credit, at, until time.Duration
	offences          int
}

// account returns a peer's account, refilled up to now.
func (m *bucket) account(p sim.NodeID) account {
	now := time.Duration(m.env.Monotonic())
	a, ok := m.peers[p]
	if !ok {
		return account{credit: 2 * token, at: now}
	}
	gain := now - a.at
	if m.bug == "remainder-lost" {
		gain = gain / token * token
	}
	a.credit, a.at = a.credit+gain, now
	if m.bug != "bucket-overflows" {
		a.credit = min(a.credit, 2*token)
	}
	return a
}

func (m *bucket) Judge(e trust.Evidence) trust.Level {
	switch {
	case e.Kind == trust.Override:
		delete(m.peers, e.Peer)
	case warning(e):
		return e.Level
	case e.Kind == trust.Verified:
		a := m.account(e.Peer)
		m.peers[e.Peer] = a
		if a.at < a.until {
			return e.Level
		}
		return promote(e)
	case lie(e):
		a := m.account(e.Peer)
		defer func() { m.peers[e.Peer] = a }()
		if a.credit >= token {
			a.credit -= token
			return e.Level
		}
		a.offences++
		if a.offences == 3 {
			return trust.Blocked
		}
		a.until = a.at + 10*time.Second<<(a.offences-1)
		if m.bug == "no-escalation" {
			a.until = a.at + 10*time.Second
		}
		return demote(e)
	}
	return m.StateMachine.Judge(e)
}

func (m *bucket) Count(votes []trust.Vote) []trust.Vote {
	return slices.DeleteFunc(votes, func(v trust.Vote) bool { return m.account(v.Peer).credit < token })
}

func (m *bucket) Describe(p sim.NodeID) string {
	a := m.account(p)
	return fmt.Sprintf("%.2f tokens, %d offences", float64(a.credit)/float64(token), a.offences)
}

func newBucket(bug string) newModel {
	return func(env world.NodeEnv) trust.Model {
		return &bucket{env: env, peers: map[sim.NodeID]account{}, bug: bug}
	}
}

var bucketRule = Rule{
	Ignores: warning,
	Promise: func(r Record) error {
		switch endsWithTruth := r.Evidence[len(r.Evidence)-1].Kind == trust.Verified; {
		case liesWithin(r, token) >= 5:
			return demand(r.Level == trust.Blocked, "five quick lies block")
		case r.Level == trust.Blocked:
			return demand(r.Lies >= 5 && liesWithin(r, token) > 1, "only five lies block, and some must be quick")
		case liesInLast(r, 10*time.Second) >= 3, liesInLast(r, 20*time.Second) >= 4:
			return demand(r.Level != trust.Trusted, "an offence suspends trust")
		case r.Lies == 2 && liesInLast(r, token) == 2:
			return demand(!r.Votes, "a peer without a token has no vote")
		case endsWithTruth && liesInLast(r, token) == 0:
			return demand(r.Votes, "a truth restores trust")
		}
		return nil
	},
}
