package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/explain"
	"meshsim/internal/text/human"
)

// maxSuspects bounds how many suspects are described one by one.
const maxSuspects = 3

// trustStats describes who began to trust whom, and who was found out.
func (p *printer) trustStats(t *explain.TrustStats) {
	if t.Gained > 0 {
		p.Line("  %s is the first node to trust a peer (%s), at %v: %s.", t.First.Node, t.First.Peer, at(t.First.T), t.First.Why)
		if t.Gained > 1 {
			p.Line("  Trust is established %s, most recently by %s in %s at %v.", times(t.Gained), t.Last.Node, t.Last.Peer, at(t.Last.T))
		}
		p.Line("  %s", trustSummary(t))
	}
	if t.Faded > 0 {
		p.Line("  Trust in a silent peer decays %s.", times(t.Faded))
	}
	for i := range t.Suspects[:min(maxSuspects, len(t.Suspects))] {
		p.suspect(&t.Suspects[i])
	}
	if more := len(t.Suspects) - maxSuspects; more > 0 {
		p.Line("  … and %d more suspects.", more)
	}
}

func trustSummary(t *explain.TrustStats) string {
	node := "honest node"
	if t.AllHonest {
		node = "node"
	}
	if t.Everyone {
		return fmt.Sprintf("From %v on, every %s trusts every other node.", at(t.Since), node)
	}
	return fmt.Sprintf("At the end of the phase, %ss trust their peers in %s of %s ordered pairs.", node, human.Count(t.Pairs), human.Count(t.Of))
}

// suspect describes in order of time how a node was found out, or slandered.
func (p *printer) suspect(s *explain.Suspect) {
	type sentence struct {
		t     int64
		words func(who string) string
	}
	var all []sentence
	if d := &s.FirstDoubt; s.Doubts > 0 {
		all = append(all, sentence{int64(d.T), func(who string) string {
			return fmt.Sprintf("%s is the first to lower its trust in %s, at %v: %s.", d.Node, who, at(d.T), d.Why)
		}})
	}
	if f := &s.First; s.Blocks > 0 {
		all = append(all, sentence{int64(f.T), func(who string) string {
			return fmt.Sprintf("%s is the first to block %s, at %v: %s.", f.Node, who, at(f.T), f.Why)
		}})
	}
	if w := &s.FirstWarning; s.Warnings > 0 {
		all = append(all, sentence{int64(w.T), func(who string) string {
			return fmt.Sprintf("%s %s: the first of %s reaches %s from %s at %v.", warners(s.Warners), who, console.Plural(s.Warnings, "accusation"), w.Node, w.Peer, at(w.T))
		}})
	}
	if l := &s.Last; s.Blocks > 1 {
		all = append(all, sentence{int64(l.T), func(who string) string {
			return fmt.Sprintf("%s is the last to block %s, at %v: %s.", l.Node, who, at(l.T), l.Why)
		}})
	}
	slices.SortStableFunc(all, func(a, b sentence) int { return cmp.Compare(a.t, b.t) })
	who := s.Name + " (an adversary)"
	if s.Honest {
		who = s.Name + " (an honest node)"
	}
	for _, next := range all {
		p.Line("  %s", next.words(who))
		who = s.Name
	}
	if s.Blocks > 0 {
		p.Line("  %s is blocked %s (%s). At the end of the phase, %d of %d honest nodes block it.", who, times(s.Blocks), counts(s.By), s.Blockers, s.Of)
	}
}

// at rounds a time of the run like a duration.
func at[T ~int64](t T) time.Duration { return console.Short(int64(t)) }

func warners(names []string) string {
	if len(names) == 1 {
		return names[0] + " accuses"
	}
	return strings.Join(console.Abridged(names, 4), ", ") + " accuse"
}

// claimsStats describes what happened to claims.
func (p *printer) claimsStats(t *explain.ClaimsStats) {
	for _, turn := range console.Abridged(t.Turns, 4) {
		p.Line("  %s", turn)
	}
	if len(t.Turns) == 0 && len(t.Decided) == 0 && t.Waiting == 0 {
		return
	}
	var words []string
	if t.Received > 0 {
		words = append(words, human.Count(t.Received)+" received")
	}
	for _, d := range t.Decided {
		words = append(words, human.Count(d.N)+" "+d.What)
	}
	words = append(words, human.Count(t.Waiting)+" undecided at the end of the phase")
	p.Line("  Claims: %s.", strings.Join(words, ", "))
}

func times(n int64) string {
	if n == 1 {
		return "once"
	}
	return human.Count(n) + " times"
}
