package mesh

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trust"
)

// probation is the time in which a newly trusted peer is too young to vote. It is polled like
// any trusted peer, and its votes are stored.
type probation struct {
	until clock.Time
	timer uint64 // serial of the latest timer; earlier ones are void
}

// startProbation suspends the votes of a trusted peer for a time.
func (j *Judgement) startProbation(c *Context, peer sim.NodeID, length time.Duration) {
	j.h.Trust.SetYoung(peer, true)
	j.serial++
	j.state(peer).probation = probation{c.Now.Add(length), j.serial}
	c.Wake(length, tagAge|j.serial)
}

// resumeProbations sets the timers that a crash cancelled.
func (j *Judgement) resumeProbations(c *Context) {
	if j.MinAge == 0 {
		return
	}
	for _, id := range c.router.RankedNodes(len(j.states)) {
		if j.h.Trust.Young(id) {
			j.startProbation(c, id, max(j.states[id].probation.until.Sub(c.Now), 0))
		}
	}
}

// endProbation lets a peer's stored votes count, unless it lost the node's trust meanwhile.
func (j *Judgement) endProbation(c *Context, timer uint64) {
	peer := sim.NodeID(slices.IndexFunc(j.states, func(f *peerState) bool { return f != nil && f.probation.timer == timer }))
	if !j.h.Trust.Young(peer) {
		return
	}
	j.h.Trust.SetYoung(peer, false)
	j.changes = append(j.changes, levelChange{peer, trust.Trusted})
	j.settle(c)
}
