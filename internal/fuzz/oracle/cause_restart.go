package oracle

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/fuzz/oracle/record"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

// restartCause describes the first start of a node that erases something which only a loss of state may
// erase (X1). It returns "" if there is none.
func restartCause(steps []*record.Step) string {
	for _, s := range steps {
		// A node may also settle polls and claims as it starts.
		if s.After == nil || slices.ContainsFunc(s.Events, func(e *trace.Event) bool { return e.Kind == trace.TrustUpdated || e.Kind == trace.ClaimResolved }) {
			continue
		}
		kept := durableState(s.After)
		if lost := slices.DeleteFunc(durableState(s.Before), func(item string) bool { return slices.Contains(kept, item) }); len(lost) > 0 {
			return fmt.Sprintf("as it starts at #%d, %s erases %s, which a restart must keep", s.Events[0].Seq, s.After.ID, strings.Join(lost[:min(len(lost), 2)], " and "))
		}
	}
	return ""
}

// durableState lists what a node keeps across a crash that loses nothing.
func durableState(s *world.State) (items []string) {
	add := func(has bool, format string, args ...any) {
		if has {
			items = append(items, fmt.Sprintf(format, args...))
		}
	}
	for _, p := range s.Dossiers {
		add(p.Fingerprint != "", "the pinned key of %s", p.Peer)
		add(len(p.Warnings) > 0, "the warnings about %s", p.Peer)
		add(len(p.Said) > 0, "the statements of %s", p.Peer)
		add(len(p.Proofs) > 0, "the verified facts of %s", p.Peer)
		add(len(p.Kept) > 0, "the open polls about %s", p.Peer)
		add(len(p.Introductions) > 0, "the waiting introductions by %s", p.Peer)
		add(len(p.StrikesNS) > 0, "the strikes of %s", p.Peer)
		add(p.Caught, "its evidence against %s", p.Peer)
	}
	for _, h := range s.Meetings {
		add(h.Incarnation > 0, "the newest incarnation of %s", h.Peer)
	}
	for _, c := range s.Claims {
		add(true, "the waiting claim %s", c.Claim)
		add(len(c.Agree)+len(c.Contradict) > 0, "the votes on the claim %s", c.Claim)
	}
	if s.Knows != nil {
		add(len(s.Knows.Flows) > 0, "the estimates of adaptive routing")
	}
	return items
}

// firstUse says whether a finding is about the first use of a state since its node restarted. That is when
// a value shows which the restart wrongly kept or erased.
func firstUse(r *record.Run, f *record.Finding) string {
	for _, e := range slices.Backward(f.History) {
		if e.Kind == trace.NodeUp && e.Lose != trace.NoLose && e.Seq < f.Event.Seq {
			return fmt.Sprintf("this is the first use of %s since the restart at #%d (lose = %v), which may have kept or erased the wrong state", f.Subject, e.Seq, e.Lose)
		}
		if e.T < f.Event.T {
			break
		}
	}
	return ""
}
