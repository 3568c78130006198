package explain

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/sim"
	"meshsim/trace"
)

// ExplainClaim says what happened to a claim at each node that received it: who sent
// it, and by which rule and whose support it was decided. id is its id, or the
// beginning of no other.
func ExplainClaim(p *RecordedRun, id string) (*Explanation, error) {
	var ids []string
	var nodes []sim.NodeID
	var all claimIDs
	if _, err := p.Play(eventSink(func(e *trace.Event) {
		all.note(e)
		if !isClaimEvent(e) || !strings.HasPrefix(e.Claim, id) {
			return
		}
		if !slices.Contains(ids, e.Claim) {
			ids = append(ids, e.Claim)
		}
		if !slices.Contains(nodes, e.Node) {
			nodes = append(nodes, e.Node)
		}
	})); err != nil {
		return nil, err
	}
	switch whole := slices.Contains(ids, id); {
	case len(ids) == 0:
		waits, err := p.waiting(clock.Never, func(r request) bool { return r.claim == id })
		if err != nil {
			return nil, err
		}
		if waits != nil {
			return &Explanation{Question: "what happened to claim " + id, Answer: waits, Accounts: []CausalChain{}, Notes: p.Notes}, nil
		}
		return nil, fmt.Errorf("there is no claim %q in this run; %s", id, all.hint())
	case len(ids) > 1 && !whole:
		return nil, fmt.Errorf("%d claim ids begin with %q, such as %s and %s; give a longer prefix", len(ids), id, ids[0], ids[1])
	case !whole:
		id = ids[0]
	}
	watch, result, err := p.observe(math.MaxInt64, nodes...)
	if err != nil {
		return nil, err
	}
	waits, err := p.whyClaimWaits(id, nodes, result)
	if err != nil {
		return nil, err
	}
	x := &Explanation{Question: "what happened to claim " + id, Accounts: []CausalChain{}}
	for _, node := range nodes {
		t := &trustExplainer{nodeObserver: watch, explained: map[uint64]bool{}}
		if events := t.claimEvents(node, id); len(events) > 0 {
			x.Answer = append(x.Answer, t.name(node)+" "+t.claimStatus(events[len(events)-1]))
			x.Answer = append(x.Answer, waits[t.name(node)]...)
			x.Accounts = append(x.Accounts, t.claimChain(node, events))
		}
	}
	x.Notes = p.Notes
	return x, nil
}

// claimIDs collects the ids of received claims, to help a user who gave a wrong one.
type claimIDs struct {
	seen   map[string]bool
	labels []string // each id with its fact, in order of arrival
}

func (c *claimIDs) note(e *trace.Event) {
	if e.Kind != trace.ClaimReceived || c.seen[e.Claim] {
		return
	}
	if c.seen == nil {
		c.seen = map[string]bool{}
	}
	c.seen[e.Claim] = true
	c.labels = append(c.labels, fmt.Sprintf("%s (%q)", e.Claim, e.Statement))
}

func (c *claimIDs) hint() string {
	const format = "a claim's id is SENDER/RECEIVER/N"
	if len(c.labels) == 0 {
		return format + ", but no node received a claim"
	}
	return format + ", and nodes received " + human.List(c.labels, mostNamed)
}

// whyClaimWaits returns, by node id, what an undecided claim lacks at the end of the
// run.
func (p *RecordedRun) whyClaimWaits(id string, nodes []sim.NodeID, end *scenarios.Result) (map[string][]string, error) {
	if p.Scenario == nil {
		return nil, nil
	}
	names := make([]string, len(nodes))
	for i, node := range nodes {
		names[i] = p.Names[node]
	}
	m, err := run.Inspect(p.Scenario, time.Duration(end.SimNS), names, p.options)
	if err != nil {
		return nil, err
	}
	waits := map[string][]string{}
	for i := range m.Nodes {
		for _, c := range m.Nodes[i].Claims {
			if c.Claim == id {
				waits[m.Nodes[i].ID] = missingVoices(&c)
			}
		}
	}
	return waits, nil
}

// missingVoices says what a claim lacks.
func missingVoices(c *mesh.WaitingClaim) (why []string) {
	if c.Rule > 0 && c.State != "disputed" {
		why = append(why, "  pending because "+claimRules[c.Rule])
	}
	why = append(why, fmt.Sprintf("  %d of %s%s, %s%s", len(c.Agree), human.PlainPlural(c.Needs, "confirmation", "confirmations"), inParentheses(c.Agree),
		human.PlainPlural(len(c.Contradict), "contradiction", "contradictions"), inParentheses(c.Contradict)))
	why = append(why, uncountedVotes("  the vote", c.Uncounted)...)
	if len(c.TooYoung) > 0 {
		why = append(why, "  voted, but trusted for less than min_age: "+strings.Join(c.TooYoung, ", "))
	}
	if len(c.NotAnswered) > 0 {
		why = append(why, "  asked, no answer yet: "+strings.Join(c.NotAnswered, ", "))
	}
	return why
}

func isClaimEvent(e *trace.Event) bool {
	return e.Kind == trace.ClaimReceived || e.Kind == trace.ClaimResolved
}

// claimEvents returns the events of a claim at a node.
func (b *nodeObserver) claimEvents(node sim.NodeID, id string) (events []*trace.Event) {
	for i := range b.events {
		if e := &b.events[i]; isClaimEvent(e) && e.Node == node && e.Claim == id {
			events = append(events, e)
		}
	}
	return events
}

// claimRules are the rules for claims (docs/spec/protocols.md, Claims), by the number in
// events.
var claimRules = [...]string{
	1: "its source's tier or its sender is blocked",
	2: "the node is overloaded",
	3: "a trusted peer contradicts it",
	4: "its sender is not trusted",
	5: "its source has tier medium or high and supports it",
	6: "enough other trusted peers agree",
	7: "only one side of the dispute has enough trusted peers",
	8: "the node knows at first hand that it is false",
}

// claimStatus says where a claim stands after an event.
func (t *trustExplainer) claimStatus(e *trace.Event) string {
	if e.Kind == trace.ClaimReceived {
		return fmt.Sprintf("received it at %v and has not decided yet", e.T)
	}
	what := fmt.Sprintf("%s it at %v", e.State, e.T)
	if e.State == "disputed" {
		what = fmt.Sprintf("has considered it disputed since %v", e.T)
	}
	return what + t.claimReason(e)
}

// claimReason gives the rule and the votes by which a claim was resolved, as the end of a sentence.
func (s *eventFormatter) claimReason(e *trace.Event) (text string) {
	switch {
	case e.State == "dropped":
		text = ", because the claim queue was full"
	case e.Rule > 0 && e.Rule < int64(len(claimRules)):
		text = ", because " + claimRules[e.Rule]
	}
	if len(e.Voices) > 0 {
		text += " (" + s.list(e.Voices, ", ") + ")"
	}
	return text
}

// claimChain describes the events of a claim at one node.
func (t *trustExplainer) claimChain(node sim.NodeID, events []*trace.Event) CausalChain {
	a := CausalChain{Title: "at " + t.name(node), Steps: []Step{}}
	for _, e := range events {
		step := Step{T: e.T, Seq: e.Seq, Grounds: t.grounds(e, "LIP_", 0)}
		if e.Kind == trace.ClaimReceived {
			step.Text = fmt.Sprintf("%s receives it from %s: %s%s (tier %s)", t.name(node), t.name(e.Peer), quoteFact(e.Statement, e.Holds), citation(e.Source), e.Tier)
			if e.Source == "" {
				step.Text = fmt.Sprintf("%s receives it from %s: %s, without a source", t.name(node), t.name(e.Peer), quoteFact(e.Statement, e.Holds))
			}
			if turns := t.trustChanges(node, e.Peer, e.Seq); len(turns) > 0 {
				step.Grounds = append(step.Grounds, t.explainChange(turns[len(turns)-1], 1))
			}
		} else {
			step.Text = t.name(node) + " " + t.claimStatus(e)
		}
		a.Steps = append(a.Steps, step)
	}
	return a
}
