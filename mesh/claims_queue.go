package mesh

import "meshsim/sim"

// The limits of ClaimFair.
const (
	reservedClaims = 4 // of each sender, even in a full queue
	stalePauses    = 6 // between rounds of questions, after which a claim may be replaced
)

// turnsAway reports whether a claim is ignored for lack of room, so that its sender repeats it.
func (l *Claims) turnsAway(c *Context, cl *claim) bool {
	senderRetries := l.Overflow == ClaimBlock || l.Overflow == ClaimFair
	if len(l.waiting) < l.Max || !senderRetries || l.ruleOf(cl).to.final() {
		return false
	}
	return l.Overflow == ClaimBlock || !l.makeRoom(c, cl.sender)
}

// makeRoom reports whether a full queue takes another claim of a sender. Only that sender's stale
// claims give way, so a flooder can't displace those of others.
func (l *Claims) makeRoom(c *Context, sender sim.NodeID) bool {
	var held int
	var stale *claim
	for _, cl := range l.waiting {
		if cl.sender != sender {
			continue
		}
		held++
		if stale == nil && cl.cooldowns > stalePauses { // the count includes a pause that has only begun
			stale = cl
		}
	}
	if held < min(reservedClaims, l.Max) {
		return true
	}
	if stale != nil {
		l.move(c, stale, &claimRule{to: claimDropped})
	}
	return stale != nil
}

// overflow drops one claim when the queue is too long.
func (l *Claims) overflow(c *Context, newest *claim) {
	victim := newest
	if l.Overflow == ClaimDropOldest {
		victim = l.waiting[0]
	}
	l.move(c, victim, &claimRule{to: claimDropped})
	l.replyDropped(c, victim)
}

// replyDropped tells the sender that its claim was dropped, if the overflow policy says
// so.
func (l *Claims) replyDropped(c *Context, cl *claim) {
	if l.Overflow == ClaimError {
		l.reply(c, cl, lipClaimRejected, reasonDropped)
	}
}
