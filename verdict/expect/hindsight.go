package expect

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/human"
)

// Trust has converged from its last change on, but only the end of the run shows which
// change was the last one. So an expectation that reads trust.converged is evaluated
// twice during the run: once as if trust had not converged yet, and once, by the copy in
// its field converged, as if the last change so far were the final one. A further change
// proves the copy wrong; it then continues with the progress of the original. At the end,
// one of the two was right at every instant.

// updateHindsight corrects the copies that assume convergence, after a change of trust.
func (s *Set) updateHindsight() {
	if len(s.hindsight) == 0 {
		return
	}
	changed := s.world.TrustChanged()
	if changed == s.changed {
		return
	}
	s.changed = changed
	for _, x := range s.hindsight {
		s.correct(x.converged, x)
	}
	s.removeDecided()
}

// correct lets an expectation continue with the progress of its twin, whose assumption was right.
func (s *Set) correct(wrong, right *expectation) {
	decided := wrong.verdict != ""
	wrong.copyProgress(right)
	if decided && wrong.verdict == "" {
		s.watch(wrong)
	}
}

// closeHindsight decides on convergence for the windows of after = "*" that a fault closes at t. If trust had stopped
// changing in time, but needed longer to prove that, the window counts only if trust never changes again.
func (s *Set) closeHindsight(t clock.Time) {
	s.updateHindsight()
	for _, x := range s.hindsight {
		if !x.followsAll || x.from == clock.Never && !x.standing.isWatched() {
			continue
		}
		for _, twin := range []*expectation{x, x.converged} {
			if twin.verdict == "" {
				twin.expire(s, t)
			}
		}
		s.removeDecided()
		switch {
		case s.world.TrustConverged():
			s.correct(x, x.converged)
		case x.verdict == Failed && x.converged.verdict == "":
			x.standing.miss(&x.standing.latest, fmt.Sprintf("trust had not yet proved its convergence after %s "+
				"when the next fault came at %v; move the faults further apart", x.openingFault(), time.Duration(t)))
			x.verdict, x.note = "", ""
			x.failure = nil
			x.cutShort(t)
			s.watch(x)
		}
		s.removeDecided()
	}
}

// boundConvergenceTime makes trust.converged_at_ns a range if a crash ended open work after the last change of a level.
func (s *Set) boundConvergenceTime() {
	m := s.metrics.byPath["trust.converged_at_ns"]
	if m == nil || s.numeric {
		return
	}
	trust := &s.metrics.sum.Trust
	m.bound = &bound{
		work: "crashes that ended unfinished work on trust",
		count: func() int64 {
			if m.undefined() || int64(s.world.TrustChanged()) <= trust.ConvergedAtNS {
				return 0
			}
			return 1
		},
		limits: func(float64) (lo, hi float64) { return float64(trust.ConvergedAtNS), float64(s.world.TrustChanged()) },
	}
}

// chooseHindsight returns the expectation or its copy, whichever was right, now that the
// run has ended at t. The result is vacuous if no trust level ever changed.
func (s *Set) chooseHindsight(x *expectation, t clock.Time) *expectation {
	s.summary()
	trust := &s.metrics.sum.Trust
	if trust.Converged {
		x = x.converged
	}
	x.hypothesis = false
	switch {
	case trust.Transitions == 0:
		x.evaluations, x.failure = 0, nil
		x.vacuous(t, "no trust level ever changed")
	case x.failure != nil:
		if abandoned := s.world.TrustChanged(); trust.Converged && int64(abandoned) > trust.ConvergedAtNS {
			note := fmt.Sprintf("convergence counts from %v, when a crash ended unfinished work on trust", human.Round(time.Duration(abandoned)))
			x.note = strings.TrimPrefix(x.note+"; "+note, "; ")
			x.failure.Note = x.note
		}
		s.report(*x.failure)
	}
	return x
}

// doubtConvergence makes a pass vacuous if no pair of nodes is left whose trust could change,
// because a dead network is quiet too.
func (s *Set) doubtConvergence(x *expectation) {
	if trust := &s.metrics.sum.Trust; x.verdict == Passed && trust.Converged && trust.Met == 0 {
		x.verdict, x.note = Vacuous, noHonestHandshake
	}
}

// ConvergedWithoutTrust reports whether an expectation on the convergence of trust has passed although
// no honest node trusts another, and no expectation checks that. It must be called after End.
func (s *Set) ConvergedWithoutTrust() bool {
	ofConvergence := func(n *name) bool { return isAmong(n.path, "trust.converged trust.converged_at_ns") }
	passed := slices.ContainsFunc(s.all, func(x *expectation) bool {
		return x.verdict == Passed && slices.ContainsFunc(x.cond.names, ofConvergence)
	})
	if !passed || slices.ContainsFunc([]string{"trust.trusted_ratio", "trust.levels.trusted", "trust.levels.probing"}, s.ReadsMetric) {
		return false
	}
	s.summary()
	trust := &s.metrics.sum.Trust
	return trust.Converged && trust.Levels.Trusted == 0
}

// copyProgress copies the progress of another expectation for the same spec. The guard
// has no state between evaluations.
func (x *expectation) copyProgress(other *expectation) {
	x.progress, x.cond.cut = other.progress, other.cond.cut
	x.cond.err, x.cond.doubt, x.cond.last = other.cond.err, other.cond.doubt, skipped // its own last outcome was for other values
	for i, n := range other.cond.names {                                              // the same names, since both have the same text
		x.cond.names[i].evaluated, x.cond.names[i].previous = n.evaluated, n.previous
		x.cond.names[i].falsified = n.falsified
	}
}
