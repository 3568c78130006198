package trustlaws

import (
	"fmt"
	"math/bits"
	"slices"

	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trust"
)

// core follows CORE (Michiardi and Molva), with the window of observations that proof-of-stake chains use.
//
//   - One truth makes a newcomer trusted.
//   - Three lies among a peer's last eight statements block it. Repeated lies count; repeated truths don't.
//   - Lies with eight new truths between them never block a peer.
//   - Bad news at second hand is ignored, unless it is a proof.
//   - A peer with a lie among its last eight statements has no vote.
//   - Records are on disk, and an override clears that peer's record.
type core struct {
	trust.StateMachine
	bug   string
	store *mesh.Store
}

type window struct{ lied, next, seen, lies int8 }

func (c core) key(peer sim.NodeID) string {
	if c.bug == "prefix" {
		return fmt.Sprint("peer/", int(peer))
	}
	return fmt.Sprint("peer/", int(peer), "/")
}

func (c core) load(peer sim.NodeID) (r window) {
	if b, ok := c.store.Get(c.key(peer) + "window"); ok {
		r = window{int8(b[0]), int8(b[1]), int8(b[2]), int8(b[3])}
	}
	return r
}

func (c core) save(peer sim.NodeID, r window) {
	c.store.Set(c.key(peer)+"window", []byte{byte(r.lied), byte(r.next), byte(r.seen), byte(r.lies)})
}

func (c core) forget(peer sim.NodeID) {
	if c.bug == "unjail" {
		c.save(peer, window{lied: c.load(peer).lied})
		return
	}
	var keys []string
	for k := range c.store.Scan(c.key(peer)) {
		keys = append(keys, k)
	}
	for _, k := range keys {
		c.store.Delete(k)
	}
}

func (c core) observe(peer sim.NodeID, lie bool) window {
	r := c.load(peer)
	bit := int8(1) << r.next
	switch was := r.lied&bit != 0; {
	case lie && !was:
		r.lied |= bit
		r.lies++
	case was && !lie:
		r.lied &^= bit
		if c.bug != "nodecrement" {
			r.lies--
		}
	}
	r.next, r.seen = (r.next+1)%8, min(r.seen+1, 8)
	c.save(peer, r)
	return r
}

func (c core) isConvicted(peer sim.NodeID) bool { return c.load(peer).lies >= 3 }

func (c core) Judge(e trust.Evidence) trust.Level {
	switch {
	case e.Kind == trust.Override:
		c.forget(e.Peer)
	case e.Kind == trust.Handshake && c.bug != "amnesty" && c.isConvicted(e.Peer):
		return trust.Blocked
	case e.Kind == trust.Malicious:
		c.save(e.Peer, window{lies: 3})
	case e.Kind == trust.Verified && !e.Repeated:
		c.observe(e.Peer, false)
	case e.Kind == trust.Conflict && e.By == "warnings" && c.bug != "hearsay":
		return e.Level
	case e.Kind == trust.Conflict:
		if c.observe(e.Peer, true).lies >= 3 {
			return trust.Blocked
		}
		return e.Level
	}
	return c.StateMachine.Judge(e)
}

func (c core) Count(votes []trust.Vote) []trust.Vote {
	tainted := func(v trust.Vote) bool { return c.load(v.Peer).lies > 0 }
	if c.bug == "skip" { // deletes while it iterates, and so skips the next vote
		for i := 0; i < len(votes); i++ {
			if tainted(votes[i]) {
				votes = slices.Delete(votes, i, i+1)
			}
		}
		return votes
	}
	return slices.DeleteFunc(votes, tainted)
}

func (c core) Describe(peer sim.NodeID) string {
	r := c.load(peer)
	return fmt.Sprintf("%d lies among the last %d statements", bits.OnesCount8(uint8(r.lied)), r.seen)
}

func newCore(bug string) newModel {
	return func(env world.NodeEnv) trust.Model { return core{bug: bug, store: env.Store} }
}

var coreRule = Rule{
	Stored:  true,
	Ignores: func(e trust.Evidence) bool { return warning(e) || e.Kind == trust.Verified && e.Repeated },
	Promise: func(r Record) error {
		return demand(MostWithin(r.LiePlaces, 8) >= 3 == (r.Level == trust.Blocked), "three lies among eight statements block, and nothing else")
	},
}
