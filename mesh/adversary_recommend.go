package mesh

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
)

// FalseRecommender is a node that introduces other nodes to every peer that it has met,
// or warns of them without evidence.
//
// No evidence exposes it: an introduction costs its giver nothing, and no rule says
// that a warning was wrong.
type FalseRecommender struct {
	adversary
	kind     CommandKind // Introduce or Warn
	subjects []sim.NodeID
	told     map[[2]sim.NodeID]struct{} // peer and subject
}

// recommendInterval is how often FalseRecommender and Sybil look for new peers to talk
// to.
const recommendInterval = clock.Second

// NewFalseRecommender makes a node introduce the subjects to its peers, or warn of
// them.
func NewFalseRecommender(r *Router, when Span, kind CommandKind, subjects []sim.NodeID) *FalseRecommender {
	subjects = slices.Clone(subjects)
	r.ranking.Shuffle(subjects)
	return &FalseRecommender{newAdversary(r, when), kind, subjects, make(map[[2]sim.NodeID]struct{})}
}

// Step implements Node.
func (a *FalseRecommender) Step(now clock.Time, in *Input, out *Outbox) {
	if !a.ownsTimer(in) {
		a.inner.Step(now, in, out)
		if span := a.recurrence(now); in.Kind == Start && now < span.To {
			out.Wake(max(span.From.Sub(now), 0), a.tag)
		}
		return
	}
	if a.active(now) {
		a.recommend(now, out)
	}
	switch span := a.recurrence(now); {
	case a.Every > 0 && now < span.From:
		out.Wake(span.From.Sub(now), a.tag)
	case a.Every > 0: // don't miss the next recurrence, however short
		out.Wake(min(recommendInterval, span.From.Add(a.Every).Sub(now)), a.tag)
	case now < a.To:
		out.Wake(recommendInterval, a.tag)
	}
}

// recommend sends each authenticated peer the recommendations that it has not had yet.
func (a *FalseRecommender) recommend(now clock.Time, out *Outbox) {
	for _, m := range a.rankedMeetings() {
		for _, subject := range a.subjects {
			about := [2]sim.NodeID{m.Peer, subject}
			if _, told := a.told[about]; told || !m.Authenticated || subject == m.Peer || subject == a.self {
				continue
			}
			a.told[about] = struct{}{}
			a.deceiving = &fabrication{a, about}
			a.Router.Step(now, &Input{Kind: Do, From: sim.NoNode, Command: &Command{Kind: a.kind, Peer: m.Peer, Subject: subject}}, out)
			a.deceiving = nil
		}
	}
}
