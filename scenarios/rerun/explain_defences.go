package rerun

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/schema"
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

// defenceState describes a peer's strikes, and the votes by it or about it that min_age holds back.
func defenceState(state *world.State, peer string, rules *schema.Trust) (lines []string) {
	d := peerRecord(state, peer)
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
	}
	for _, w := range d.Warnings {
		if !w.Used {
			tooYoung("the warning by", w.By)
		}
	}
	return lines
}

// avoidedNeighbours lists the neighbours that the senders on a path block at a time, and why.
func (p *RecordedRun) avoidedNeighbours(path []string, at clock.Time) (CausalChain, error) {
	chain := CausalChain{Title: "blocked neighbours that the route avoids"}
	m, err := p.Scenario.Mesh()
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
