package main

import (
	"math"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trust"
)

// The laws must find bugs that searches of whole meshes miss, given only a rule's promises.
// This file tests laws_test.go, so don't copy it.
func TestLawsFindPlantedBugs(t *testing.T) {
	for bug, want := range map[string]string{
		"nodecay":   "rare mistakes are forgiven",
		"uncapped":  "lies block anyone",
		"wallclock": "clock jumps change nothing",
		"reconnect": "a peer's restart keeps its record",
		"shared":    "the node's restart clears the records",
	} {
		if broken := brokenLaws(gossipRule(bug)); !slices.Contains(broken, want) {
			t.Errorf("%s breaks %q, want %q among them", bug, broken, want)
		}
	}
	if broken := brokenLaws(gossipRule("")); broken != nil {
		t.Errorf("the correct rule breaks %q", broken)
	}
}

func TestLawsFindTheWeaknessOfCredit(t *testing.T) {
	boastful := myRule
	boastful.liesToBlockAnyone, boastful.usesStore = 3, true
	want := []string{"lies block anyone", "the node's restart keeps the records"}
	if broken := brokenLaws(boastful); !slices.Equal(broken, want) {
		t.Errorf("credit breaks %q, want %q", broken, want)
	}
}

// brokenLaws tries as many examples of each promised law as rapid.Check does, but with fixed seeds.
func brokenLaws(r rule) (names []string) {
	for _, l := range r.laws() {
		holds := rapid.Custom(func(t *rapid.T) bool {
			rapid.Bool().Draw(t, "unused") // a generator must draw something
			return l.holds(t)
		})
		for seed := 0; l.promised && seed < 100; seed++ {
			if !holds.Example(seed) {
				names = append(names, l.name)
				break
			}
		}
	}
	return names
}

func gossipRule(bug string) rule {
	shared := map[sim.NodeID]*counters{}
	return rule{
		newModel: func(env world.NodeEnv) (trust.Model, error) {
			g := &gossip{bug: bug, now: env.Monotonic, peers: map[sim.NodeID]*counters{}}
			if bug == "shared" {
				g.peers = shared
			}
			return g, nil
		},
		truthsToTrust: 1, liesToBlockNewcomer: 2, liesToBlockAnyone: 2, liesWithin: 30 * time.Second,
		countsRepeatedLies: true, forgivenAfter: 3 * time.Minute, ignoresRepeatedTruths: true,
	}
}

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
	if g.bug == "wallclock" {
		now = e.Now
	}
	c := g.peers[e.Peer]
	if c == nil || e.Kind == trust.Override || g.bug == "reconnect" && e.Kind == trust.Handshake {
		c = &counters{updated: now}
		g.peers[e.Peer] = c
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
