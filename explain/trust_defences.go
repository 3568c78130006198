package explain

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"meshsim/clock"
	"meshsim/internal/text/trustmark"
	"meshsim/mesh"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// strikes lists the strikes that blocked a peer, if the last of its trust changes is such a block.
func (t *trustExplainer) strikes(changes []*trace.Event) (lines []string) {
	if len(changes) == 0 || changes[len(changes)-1].By != "strikes" {
		return nil
	}
	if last := changes[len(changes)-1]; t.otherModel || last.Detail != "" {
		return nil // a strike need not change the level, so the list would have gaps
	}
	causes := func(e *trace.Event) []uint64 { return append([]uint64{e.Cause}, e.Because...) }
	counted := causes(changes[len(changes)-1])
	for _, e := range changes {
		isCounted := slices.ContainsFunc(causes(e), func(seq uint64) bool { return slices.Contains(counted, seq) })
		if isCounted && (e.By == "contradiction" || e.By == "citation") {
			lines = append(lines, fmt.Sprintf("strike %d at %v (event %d): %s", len(lines)+1, e.T, e.Seq, t.reason(e)))
		}
	}
	return lines
}

// defenceState describes the proofs against a peer, its strikes, and the votes by it or about it that don't count.
func defenceState(state *world.State, peer string, rules *schema.Trust) (lines []string) {
	d := peerRecord(state, peer)
	lines = ProofLines(&d)
	if n := len(d.StrikesNS); n > 0 && d.Trust != "blocked" {
		lines = append(lines, fmt.Sprintf("its latest strike, at %v, was number %d of %d", clock.Time(d.StrikesNS[n-1]), n, rules.Strikes))
	}
	tooYoung := func(what, voter string) {
		if from := peerRecord(state, voter).VotesFromNS; from != 0 {
			lines = append(lines, fmt.Sprintf("%s %s does not count until %v: %s has trusted %s for less than min_age (%s)",
				what, voter, clock.Time(from), state.ID, voter, schema.FormatDuration(rules.MinAge)))
		}
	}
	tooYoung("a vote by", peer)
	for i := range d.Kept {
		for _, voter := range d.Kept[i].TooYoung {
			tooYoung(fmt.Sprintf("the vote on %q by", d.Kept[i].Statement), voter)
		}
		lines = append(lines, uncountedVotes(fmt.Sprintf("the vote on %q", d.Kept[i].Statement), d.Kept[i].Uncounted)...)
	}
	for _, w := range d.Warnings {
		if !w.Used {
			tooYoung("the accusation by", w.By)
		}
	}
	return append(lines, uncountedVotes("the accusation", d.UncountedWarnings)...)
}

// ignoredProof says that a node has not blocked a peer despite a valid proof, or returns "".
func ignoredProof(node string, d mesh.PeerRecord) string {
	isExcused := slices.ContainsFunc(d.FailedProofs, func(p mesh.ProofRecord) bool { return p.Outcome == mesh.ProofExcused })
	if !isExcused || d.Trust == "blocked" {
		return ""
	}
	return fmt.Sprintf("%s received a valid proof against %s, but its trust model did not block for it", node, d.Peer)
}

// uncountedVotes says why votes of trusted peers don't count. It abridges the list, since Sybils come in dozens.
func uncountedVotes(what string, votes []mesh.UncountedVote) (lines []string) {
	const shown = 3
	for _, v := range votes[:min(shown, len(votes))] {
		lines = append(lines, fmt.Sprintf("%s by %s does not count: %s", what, v.Peer, trustmark.WhyUncounted(v.Shared, v.With)))
	}
	if len(votes) > shown {
		lines[shown-1] += fmt.Sprintf("; inspect lists %d more", len(votes)-shown)
	}
	return lines
}

func isUncounted(votes []mesh.UncountedVote, peer string) bool {
	return slices.ContainsFunc(votes, func(v mesh.UncountedVote) bool { return v.Peer == peer })
}

// avoidedNeighbours lists the neighbours that the senders on a path block at a time, and why.
func (p *RecordedRun) avoidedNeighbours(path []string, at clock.Time) (CausalChain, error) {
	chain := CausalChain{Title: "blocked neighbours that the route avoids"}
	m, err := topology.New(p.Scenario)
	if err != nil {
		return chain, err
	}
	senders := m.Named(path)
	watch, _, err := p.observe(at, senders...)
	if err != nil {
		return chain, err
	}
	t := &trustExplainer{nodeObserver: watch}
	for i := range m.Links {
		from, to := m.Links[i].From, m.Links[i].To
		if !slices.Contains(senders, from) {
			continue
		}
		if e := t.blockOf(from, to); e != nil {
			chain.Steps = append(chain.Steps, Step{T: e.T, Seq: e.Seq, Text: fmt.Sprintf("%s blocks its neighbour %s: %s", t.name(from), t.name(to), t.reason(e))})
		}
	}
	slices.SortFunc(chain.Steps, func(a, b Step) int { return cmp.Compare(a.Seq, b.Seq) })
	return chain, nil
}

// blockOf returns the event in which a node blocked a peer, or nil if it does not block it.
func (t *trustExplainer) blockOf(node, peer sim.NodeID) *trace.Event {
	changes := t.trustChanges(node, peer, math.MaxUint64)
	if n := len(changes); n > 0 && trust.Level(changes[n-1].To) == trust.Blocked {
		return changes[n-1]
	}
	return nil
}
