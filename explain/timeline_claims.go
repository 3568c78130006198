package explain

import (
	"fmt"

	"meshsim/trace"
	"meshsim/trace/observe"
)

// ClaimsStats is what happens to the claims that honest nodes receive in a phase.
type ClaimsStats struct {
	Turns    []string // each claim received or decided, in words
	Received int64
	Decided  []Count // by decision, in order of the first one; "forgotten" means lost in a crash
	Waiting  int64   // pending or disputed at the end of the phase
}

// record counts a claim that was received or decided. gone is how many fewer are
// waiting after the event.
func (t *ClaimsStats) record(s *eventFormatter, e *trace.Event, gone int64) {
	switch e.Kind {
	case trace.ClaimReceived:
		t.Received++
	case trace.ClaimResolved:
		t.Decided = increment(t.Decided, e.State)
	case trace.NodeUp:
		for range gone {
			t.Decided = increment(t.Decided, "forgotten")
		}
		return
	}
	t.Turns = append(t.Turns, fmt.Sprintf("at %v %s", e.T, s.describeClaim(e)))
}

// describeClaim describes what a node does with a claim.
func (s *eventFormatter) describeClaim(e *trace.Event) string {
	node, peer := s.name(e.Node), s.name(e.Peer)
	if e.Kind == trace.ClaimReceived {
		return fmt.Sprintf("%s receives claim %s from %s: %s", node, e.Claim, peer, quoteFact(e.Statement, e.Holds))
	}
	words := fmt.Sprintf("claim %s is %s at %s", e.Claim, e.State, node)
	if len(e.Voices) > 0 {
		words += ", supported by " + s.list(e.Voices, ", ")
	}
	return words
}

// countWaiting returns the number of undecided claims.
func countWaiting(all *observe.Claims) int64 {
	sum := all.Summary()
	return sum.Pending + sum.Disputed
}
