package trustlaws

import (
	"meshsim/clock"
	"meshsim/trust"
)

// checkLevel judges the subject's level after a piece of evidence.
func (n *node) checkLevel(e trust.Evidence, ignored bool) {
	level := n.subject.level
	n.saw[e.Kind] = true
	n.convicted = n.convicted || level == trust.Blocked && !n.saw[trust.Block]
	n.unjudged = n.unjudged || e.Kind == trust.Malicious || e.Kind == trust.Block
	rose := level != e.Level && level >= trust.Trusted
	switch {
	case e.Kind == trust.Malicious && level != trust.Blocked && n.keeps(lawProof):
		n.fail(lawProof, "the peer is %v", level)
	case !rose || n.unjudged:
	case level == trust.Trusted && !n.saw[trust.Verified] && n.keeps(lawNoTrust):
		n.fail(lawNoTrust, "the peer is trusted, by evidence of the kind %v", e.Kind)
	case level == trust.Blocked && !n.saw[trust.Conflict] && n.keeps(lawNoBlock):
		n.fail(lawNoBlock, "the peer is blocked, by evidence of the kind %v", e.Kind)
	}
	if n.Promise == nil || n.unjudged {
		return
	}
	if !ignored {
		e.Now = clock.Time(n.now)
		n.record.add(e)
	}
	if rose || !ignored && (e.Kind == trust.Verified || e.Kind == trust.Conflict) {
		n.checkPromise()
	}
}

// standing is all that a model decides about a peer, from worst to best.
type standing int

const (
	standsBlocked standing = iota
	standsUntrusted
	standsVoteless
	standsTrusted
)

func (s standing) String() string {
	return [...]string{"blocked", "neither trusted nor blocked", "trusted, but without a vote", "trusted"}[s]
}

func (n *node) standing() standing {
	switch p := n.subject; {
	case p.level == trust.Blocked:
		return standsBlocked
	case p.level != trust.Trusted:
		return standsUntrusted
	case n.polled && !n.countsAlone(p.id):
		return standsVoteless
	}
	return standsTrusted
}
