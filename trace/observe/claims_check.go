package observe

import (
	"fmt"
	"slices"

	"meshsim/trace"
)

// claimSteps are the states that may follow each state. Accepted, rejected and dropped
// are final.
var claimSteps = [claimStateCount][]ClaimState{
	ClaimPending:  {ClaimAccepted, ClaimRejected, ClaimDisputed, ClaimDropped},
	ClaimDisputed: {ClaimAccepted, ClaimRejected, ClaimDropped},
}

// claimRules are the rules of docs/spec/protocols.md, "Claims", that lead to each state. 0
// stands for a full queue.
var claimRules = [claimStateCount][]int64{
	ClaimAccepted: {5, 6, 7},
	ClaimRejected: {1, 7, 8},
	ClaimDisputed: {3},
	ClaimDropped:  {0},
}

// ClaimCheck checks that honest nodes lose no claim and resolve each one by the rules,
// so that received = pending + accepted + rejected + disputed + dropped after every
// event. A node that restarts without its state starts over.
type ClaimCheck struct {
	trace.ViolationLog
	claims *Claims // before the current event
	levels *Peers
	quorum int
}

// NewClaimCheck returns the checker of "claims" for a quorum of at least 1. levels must
// get each event before the checker does.
func NewClaimCheck(levels *Peers, names []string, quorum int) *ClaimCheck {
	return &ClaimCheck{ViolationLog: trace.NewViolationLog("claims", names), claims: NewClaims(len(names)), levels: levels, quorum: quorum}
}

// Reads implements Selective.
func (c *ClaimCheck) Reads(k trace.Kind) bool { return c.claims.Reads(k) }

// Emit checks an event of a claim.
func (c *ClaimCheck) Emit(e *trace.Event) {
	if !c.Reads(e.Kind) || c.levels.dishonest[e.Node] {
		return
	}
	if e.Kind != trace.NodeUp {
		c.Evaluations++
		if problem := c.violation(e); problem != "" {
			c.Violated(e.T, e.Seq, func() string {
				return fmt.Sprintf("%s at %s for claim %q: %s", e.Kind, c.NodeNames[e.Node], e.Claim, problem)
			})
		}
	}
	c.claims.Emit(e)
}

// violation describes what is wrong with an event, or returns "".
func (c *ClaimCheck) violation(e *trace.Event) string {
	known := c.claims.claim(e.Node, e.Claim, e.Peer)
	to := claimStateOf(e.State)
	switch {
	case e.Kind == trace.ClaimReceived && known.state != NoClaim && known.sender == e.Peer:
		return "the claim was already received"
	case e.Kind == trace.ClaimReceived:
		return ""
	case known.state == NoClaim:
		return "the claim was never received"
	case known.sender != e.Peer:
		return fmt.Sprintf("the claim came from %s, not from %s", trace.NodeName(c.NodeNames, known.sender), trace.NodeName(c.NodeNames, e.Peer))
	case !slices.Contains(claimSteps[known.state], to):
		return fmt.Sprintf("the state can't change from %s to %q", known.state, e.State)
	case !slices.Contains(claimRules[to], e.Rule):
		return fmt.Sprintf("rule %d can't result in %s", e.Rule, to)
	}
	return c.ruleViolation(e, known)
}

// ruleViolation describes why the stated rule does not apply to a claim, or returns "".
func (c *ClaimCheck) ruleViolation(e *trace.Event, known claim) string {
	sender := c.levels.Level(e.Node, e.Peer)
	switch e.Rule {
	case 1:
		if known.tier != "blocked" && sender != trace.TrustBlocked {
			return fmt.Sprintf("neither the source (tier %s) nor the sender (%s) is blocked", known.tier, sender)
		}
	case 5, 6:
		if sender != trace.TrustTrusted {
			return fmt.Sprintf("the sender is %s, not trusted", sender)
		}
		if e.Rule == 5 && known.tier != "medium" && known.tier != "high" {
			return fmt.Sprintf("the source has tier %s, below medium", known.tier)
		}
	}
	if e.Rule == 6 || e.Rule == 7 {
		return voicesViolation(c.levels, c.NodeNames, e, c.quorum)
	}
	return ""
}
