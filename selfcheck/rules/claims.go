package rules

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// claims predicts every decision about a claim, and every LIP message except polls, which rounds
// checks. See docs/spec/protocols.md, "Claims".
func claims(r *replay) *finding {
	if len(r.Scenario.Knowledge.Facts) == 0 || !r.Index.Has(record.LIPMessages) && len(r.Scenario.Actions) == 0 {
		return nil
	}
	return r.followExactly(claimTopics|record.Kinds(trace.NodeDown, trace.Evicted, trace.RequestQueued), func(r *replay) stepFunc {
		m := &claimsModel{claimState: newClaimState(r), duties: newDuties(r, false), knowledge: r.knowledgeAtStart(), renewed: map[sim.NodeID]bool{}, made: map[pair]int{}}
		m.own = machine.NewTable[string, ownClaim](r.Machine, "own claim", machine.UntilStateLost, nil)
		for i := range r.Index.About(record.Kinds(trace.NodeUp)) {
			if e := &r.Events[i]; e.Lose == trace.LoseIdentity {
				m.renewed[e.Node] = true
			}
		}
		return m.take
	})
}

type claimsModel struct {
	*claimState
	*duties
	knowledge *knowledge
	own       *machine.Table[string, ownClaim]
	made      map[pair]int        // claims by sender and receiver; the numbers survive every crash
	renewed   map[sim.NodeID]bool // nodes that replace their key during the run
}

const (
	claimRuleSettings  = "trust.quorum trust.min_age"
	claimQueueSettings = "trust.claims_max trust.claims_overflow"
)

// decidedClaimsKept is how many decided claims a node remembers at least.
const decidedClaimsKept = 4096

func (m *claimsModel) take(e *trace.Event) *finding {
	if f := cmp.Or(m.check(e), m.checkOwn(e)); f != nil {
		return f
	}
	m.reviewAfter(e, m.track(e))
	return nil
}

func (m *claimsModel) check(e *trace.Event) *finding {
	from, heard := record.Heard(e)
	to, says := record.Says(e)
	switch said := m.lip(e); {
	case e.Kind == trace.ClaimReceived:
		got := bodyText{ID: e.Claim, Fact: e.Statement, Holds: e.Holds, citedSource: citedSource{Source: e.Source, Tier: e.Tier}}
		return m.perform("C6", e, reaction{"claim_received", e.Peer, got})
	case e.Kind == trace.ClaimResolved:
		return m.decides(e)
	case e.Kind == trace.TrustUpdated && e.By == "citation":
		return m.accuses(e)
	case said == nil:
	case heard && e.Type == "LIP_FETCH" && said.InReplyTo == "":
		m.oweVote(e, from, said)
	case heard && e.Type == "LIP_EVIDENCE" && said.InReplyTo == "":
		m.receives(e, from, said)
	case says && said.InReplyTo == "LIP_FETCH":
		return m.perform("C8", e, reaction{e.Type, to, *said})
	case says && (said.InReplyTo != "" || e.Type == "CLAIM_PENDING"):
		return m.perform("C9", e, reaction{e.Type, to, *said})
	}
	return nil
}

// receives predicts how a node treats a claim that arrives.
func (m *claimsModel) receives(e *trace.Event, from sim.NodeID, said *bodyText) {
	c := m.claims.At(e.Node, said.ID)
	if c.received != nil && c.received.Peer != from { // another claim, which violates an invariant unless a full queue blocks it
		c = m.claims.At(e.Node, said.ID+" from "+m.Name(from))
	}
	if !m.isFact(said.Fact) {
		want := bodyText{ID: said.ID, Fact: said.Fact, Holds: said.Holds, InReplyTo: e.Type, Decision: "reject", Reason: "unknown"}
		m.owe(&c.State, "C9", "knowledge.facts", e, reaction{"LIP_REJECT", from, want})
		return
	}
	forgotten := !c.undecided() && m.node(e.Node).decided > decidedClaimsKept && m.Causes(e, trace.ClaimReceived)
	if c.received != nil && !forgotten {
		m.oweAnswer(e, c, c.state, said.Fact, said.Holds)
		return
	}
	c.denied = m.knowledge.beliefs[said.Fact][e.Node] == belief{knows: true, holds: !said.Holds}
	c.cited = m.citation(said.Source, said.Fact, said.Holds)
	if c.proven = c.cited.Evidence; !m.PayloadOf(e).BuiltIn { // its evidence may be a copy of the source's signature
		c.cited.Evidence, c.proven = said.Evidence, c.proven && said.Evidence && m.guess(e.Node)
	}
	if m.verdictOn(c, from, 0, 0).state == "" && m.turnsAway(e, from) {
		return
	}
	want := bodyText{ID: said.ID, Fact: said.Fact, Holds: said.Holds, citedSource: citedSource{Source: said.Source, Tier: cmp.Or(c.cited.Tier, "unknown")}}
	m.owe(&c.State, "C1", claimQueueSettings, e, reaction{"claim_received", from, want})
	for effect := range m.CausedBy(e) {
		if effect.Kind == trace.ClaimResolved && effect.Claim == said.ID {
			return // the decision is the answer
		}
	}
	m.owe(&c.State, "C9", "", e, reaction{"CLAIM_PENDING", from, bodyText{ID: said.ID}})
}

// oweAnswer predicts what a node tells the sender of a claim in a state. It repeats the given statement.
func (m *claimsModel) oweAnswer(e *trace.Event, c *claim, state, fact string, holds bool) {
	first := c.received
	typ, want := "LIP_REJECT", bodyText{ID: first.Claim, Fact: fact, Holds: holds, InReplyTo: "LIP_EVIDENCE", Decision: "reject", Reason: state}
	switch {
	case m.voter(e.Node, first.Peer).level == trust.Blocked, state == "dropped" && m.Scenario.Trust.ClaimsOverflow != "error":
		return
	case state == "accepted":
		typ, want.Decision, want.Reason = "LIP_ACCEPT", "accept", ""
	case state == "pending", state == "disputed":
		typ, want = "CLAIM_PENDING", bodyText{ID: first.Claim}
	}
	m.owe(&c.State, "C9", "", e, reaction{typ, first.Peer, want})
}

// believes returns what a node knows about a fact at first hand, or else from an accepted claim.
func (m *claimsModel) believes(node sim.NodeID, fact string) (knows, holds bool, cited citedSource) {
	if own := m.knowledge.beliefs[fact]; own != nil && own[node].knows {
		return true, own[node].holds, cited
	}
	if c := m.node(node).accepted[fact]; c != nil {
		return true, c.received.Holds, c.cited
	}
	return false, false, cited
}

func (m *claimsModel) oweVote(e *trace.Event, to sim.NodeID, query *bodyText) {
	typ, want := "LIP_EVIDENCE", bodyText{ID: query.ID, Fact: query.Query, Holds: query.Holds, InReplyTo: "LIP_FETCH"}
	switch knows, holds, cited := m.believes(e.Node, query.Query); {
	case !knows:
		typ, want.Decision, want.Reason = "LIP_REJECT", "reject", "unknown"
	case holds != query.Holds:
		typ, want.Holds = "LIP_CONFLICT", holds
	default:
		want.citedSource = cited
	}
	m.owe(&m.nodes.At(e.Node, struct{}{}).State, "C8", "knowledge.facts", e, reaction{typ, to, want})
}

// claimVerdict is the outcome of the claim rules. It is zero if the claim keeps its state.
type claimVerdict struct {
	rule  int64
	state string
}

func (v claimVerdict) String() string {
	if v.state == "" {
		return "no rule changes its state"
	}
	return fmt.Sprintf("rule %d makes it %s", v.rule, v.state)
}

// verdictOn applies the first matching rule, given the votes for and against a claim.
func (m *claimsModel) verdictOn(c *claim, sender sim.NodeID, same, other int) claimVerdict {
	level, k := m.voter(c.Node(), sender).level, int(m.Scenario.Trust.Quorum)
	switch disputed := c.state == "disputed"; {
	case c.cited.Tier == "blocked" || level == trust.Blocked:
		return claimVerdict{1, "rejected"}
	case m.node(c.Node()).overloaded:
	case c.denied:
		return claimVerdict{8, "rejected"}
	case disputed && same >= k && other < k:
		return claimVerdict{7, "accepted"}
	case disputed && other >= k && same < k:
		return claimVerdict{7, "rejected"}
	case other > 0 && !disputed:
		return claimVerdict{3, "disputed"}
	case other > 0, level != trust.Trusted:
	case c.cited.credible() && c.proven:
		return claimVerdict{5, "accepted"}
	case same >= k:
		return claimVerdict{6, "accepted"}
	}
	return claimVerdict{}
}

func (s citedSource) credible() bool { return s.Tier == "medium" || s.Tier == "high" }

// countVotes returns the peers whose votes for one side count, and those whose votes may count: they
// come of age in this instant, unless it is over.
func (m *claimState) countVotes(c *claim, agree, over bool) (sure, maybe []sim.NodeID) {
	for peer, vote := range c.votes {
		switch v := m.voter(c.Node(), peer); {
		case !vote.knows || vote.agrees != agree || v.level != trust.Trusted || !v.authenticated:
		case v.ofAge != 0 && v.ofAge == m.Now() && !over:
			maybe = append(maybe, peer)
		case v.ofAge <= m.Now():
			sure = append(sure, peer)
		}
	}
	slices.Sort(sure)
	return sure, maybe
}

// allows reports whether the rules can have an outcome, and otherwise says what they require.
func (m *claimsModel) allows(c *claim, got claimVerdict, over bool) (bool, string) {
	same, maybeSame := m.countVotes(c, true, over)
	other, maybeOther := m.countVotes(c, false, over)
	for i := range len(maybeSame) + 1 {
		for j := range len(maybeOther) + 1 {
			if m.verdictOn(c, c.received.Peer, len(same)+i, len(other)+j) == got {
				return true, ""
			}
		}
	}
	return false, fmt.Sprintf("%v (votes that count: %d for, %d against; the sender is %v)",
		m.verdictOn(c, c.received.Peer, len(same), len(other)), len(same), len(other), m.voter(c.Node(), c.received.Peer).level)
}

// decides checks a change of a claim's state, and predicts the answer to its sender.
func (m *claimsModel) decides(e *trace.Event) *finding {
	c, t, who := m.claims.At(e.Node, e.Claim), &m.Scenario.Trust, m.Name(e.Node)
	if !c.undecided() {
		return c.Violation("C2", e, "%s makes the claim %s %s, although it isn't waiting", who, e.Claim, e.State)
	}
	if e.State != "disputed" {
		m.oweAnswer(e, c, e.State, c.received.Statement, c.received.Holds)
	}
	if e.State == "dropped" {
		if m.isFair() {
			return m.perform("C7", e, droppedClaimOf(c.received.Peer))
		}
		queue := m.node(e.Node).waiting
		victim := queue[len(queue)-1]
		if t.ClaimsOverflow == "drop_oldest" {
			victim = queue[0]
		}
		if len(queue) <= int(t.ClaimsMax) {
			return c.Violation("C7", e, "%s drops the claim %s, although only %d are waiting", who, e.Claim, len(queue)).Given(claimQueueSettings)
		} else if c != victim {
			return c.Violation("C7", e, "%s drops the claim %s, but its policy selects %s", who, e.Claim, victim.received.Claim).Given(claimQueueSettings)
		}
		return nil
	}
	if ok, why := m.allows(c, claimVerdict{e.Rule, e.State}, false); !ok {
		return c.Violation("C3", e, "%s makes the claim %s %s by rule %d, but %s", who, e.Claim, e.State, e.Rule, why).Given(claimRuleSettings).Since(c.received)
	}
	var sure, maybe []sim.NodeID
	if e.Rule != 1 && e.Rule != 5 && e.Rule != 8 {
		sure, maybe = m.countVotes(c, e.State == "accepted", false)
	}
	if got := slices.DeleteFunc(slices.Clone(e.Voices), func(p sim.NodeID) bool { return slices.Contains(maybe, p) }); !slices.Equal(got, sure) {
		return c.Violation("C3", e, "%s bases its decision about the claim %s on other voters than the %d whose votes count", who, e.Claim, len(sure)).Given(claimRuleSettings)
	}
	return nil
}

// miscited reports whether a claim's citation is evidence that the node has yet to use.
func (c *claim) miscited() bool { return !c.accused && c.cited.credible() && !c.proven }

func (m *claimsModel) accuses(e *trace.Event) *finding {
	for _, c := range m.node(e.Node).waiting {
		if c.received.Peer == e.Peer && c.miscited() && m.voter(e.Node, e.Peer).authenticated {
			c.accused = true
			return nil
		}
	}
	return record.Violation("C1", e, "%s holds a citation against %s, although no waiting claim has a new false citation by an authenticated sender", m.Name(e.Node), m.Name(e.Peer)).Given("knowledge.sources")
}

// reviewAfter schedules a review of the claim that an event is about, or of all claims if it changes
// the node's trust or presence.
func (m *claimsModel) reviewAfter(e *trace.Event, about *claim) {
	affected := m.node(e.Node).waiting
	switch {
	case about != nil && !about.undecided():
		return
	case about != nil:
		affected = []*claim{about}
	case record.Kinds(e.Kind)&claimTopics == 0:
		return
	}
	for _, c := range affected {
		m.reviewAt(c, e, e.T)
	}
}

// reviewAt checks at the end of an instant that nothing is left to do about a claim, and again when
// the next voter comes of age.
func (m *claimsModel) reviewAt(c *claim, e *trace.Event, at clock.Time) {
	c.Expect(&c.review, machine.Deadline{Latest: at, Adjusted: true, Then: func() *finding {
		who, id, sender := m.Name(e.Node), c.received.Claim, c.received.Peer
		if ok, why := m.allows(c, claimVerdict{}, true); !ok {
			rule := "C3"
			if at > e.T {
				rule = "T22"
			}
			return c.Violation(rule, e, "%s leaves the claim %s %s at %v, but %s", who, id, c.state, at, why).Given(claimRuleSettings).Since(c.received)
		}
		if c.miscited() && m.voter(e.Node, sender).authenticated && !m.renewed[sender] {
			return c.Violation("C1", e, "%s holds no conflict against %s, whose claim %s cites %s for something that it doesn't say", who, m.Name(sender), id, c.cited.Source).Given("knowledge.sources").Since(c.received)
		}
		if queue := m.node(e.Node).waiting; len(queue) > int(m.Scenario.Trust.ClaimsMax) && !m.isFair() {
			return c.Violation("C7", e, "%s lets %d claims wait, which exceeds the limit", who, len(queue)).Given(claimQueueSettings)
		}
		next := clock.Never
		for peer := range c.votes {
			if ofAge := m.voter(e.Node, peer).ofAge; ofAge > at {
				next = min(next, ofAge)
			}
		}
		if next != clock.Never {
			m.reviewAt(c, e, next)
		}
		return nil
	}})
}
