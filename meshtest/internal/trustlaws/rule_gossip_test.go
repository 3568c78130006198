package trustlaws

import (
	"math"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trust"
)

// gossip scores peers as gossipsub does: capped credit for truths, minus the square of the lies.
// Both counters halve every minute.
type gossip struct {
	trust.StateMachine
	bug   string
	now   func() clock.Time
	peers map[sim.NodeID]*counters
}

type counters struct {
	truths, lies float64
	updated      clock.Time
}

func (g *gossip) score(c *counters) float64 {
	credit := min(c.truths, 4)
	if g.bug == "uncapped" {
		credit = c.truths
	}
	return credit - 10*c.lies*c.lies
}

func (g *gossip) Judge(e trust.Evidence) trust.Level {
	now := g.now()
	if g.bug == "panic" && e.Kind == trust.Decay {
		panic("planted")
	}
	if g.bug == "wallclock" {
		now = e.Now
	}
	c := g.peers[e.Peer]
	if c == nil || e.Kind == trust.Override || g.bug == "reconnect" && e.Kind == trust.Handshake {
		c = &counters{updated: now}
		g.peers[e.Peer] = c
	}
	if g.bug == "busy" && e.Kind == trust.Verified && now-c.updated < clock.Time(time.Minute) { // a truth hides a short pause
		c.updated = now
	}
	left := math.Exp2(-time.Duration(now - c.updated).Minutes())
	c.truths *= left
	if g.bug != "nodecay" {
		c.lies *= left
	}
	c.updated = now

	switch e.Kind {
	case trust.Verified:
		if !e.Repeated {
			c.truths++
		}
	case trust.Conflict:
		c.lies++
		if g.score(c) < -24 {
			return trust.Blocked
		}
		return min(e.Level, trust.Probing)
	}
	return g.StateMachine.Judge(e)
}

var gossipRule = Rule{Promise: func(r Record) error {
	switch {
	case liesWithin(r, 30*time.Second) >= 2:
		return demand(r.Level == trust.Blocked, "two lies in 30 s block")
	case liesWithin(r, 3*time.Minute) <= 1 && r.Warnings == 0:
		return demand(r.Level != trust.Blocked, "rare lies don't block")
	}
	return nil
}}

func newGossip(bug string) newModel {
	shared := map[sim.NodeID]*counters{}
	return func(env world.NodeEnv) trust.Model {
		g := &gossip{bug: bug, now: env.Monotonic, peers: map[sim.NodeID]*counters{}}
		if bug == "shared" {
			g.peers = shared
		}
		return g
	}
}
