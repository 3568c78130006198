package mesh

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
)

// An adversary that is honest again sends none of its pending deceptions. It drops each one when that is due,
// because nothing wakes a liar at the end of its span.

// fabrication is a recommendation that an adversary has made up.
type fabrication struct {
	by    *FalseRecommender
	about [2]sim.NodeID // the peer and the subject
}

// retract reports whether the adversary has given it up. If it becomes active again, it makes up a new one.
func (f *fabrication) retract(now clock.Time) bool {
	if f.by.active(now) {
		return false
	}
	delete(f.by.told, f.about)
	return true
}

// isLie reports whether a statement contradicts the node's first-hand knowledge.
func isLie(c *Context, facts *Facts, s statement) bool {
	truth, knows := facts.All[s.fact].Known[c.router.self].holds()
	return knows && s.holds != truth
}

// isFormerLie reports whether a statement is a lie that the node no longer tells.
func isFormerLie(c *Context, facts *Facts, view TrustView, to sim.NodeID, s statement) bool {
	if !isLie(c, facts, s) {
		return false
	}
	holds, _ := view.Says(c, to, s.fact)
	return holds != s.holds
}

// retract stops a request if it is a deception that the node has given up. It reports whether it has ever done so.
func (j *Judgement) retract(c *Context, a *pendingRequest) bool {
	switch s := a.payload.fact; {
	case a.poll != nil: // the statement is another node's
		return false
	case a.stopped:
	case a.baseless != nil:
		a.stopped = a.baseless.retract(c.Now)
	case s != nil && !s.draft && isLie(c, j.Facts, statement{s.fact, s.holds}):
		doubt(a) // the node may give it up at any time
		a.stopped = isFormerLie(c, j.Facts, j, a.peer, statement{s.fact, s.holds})
	}
	return a.stopped
}

// retract drops one of the node's claims if it is a lie that the node has given up, and reports that.
func (l *Claims) retract(c *Context, o *ownClaim) bool {
	if o.draft || !isFormerLie(c, l.Facts, l.Trusts, o.to, o.message.statement) {
		return false
	}
	l.own = slices.DeleteFunc(l.own, func(other *ownClaim) bool { return other == o })
	return true
}
