package rules

import (
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// claims applies the claim rules to all undecided claims after every instant, and checks how nodes
// answer queries about claims. See docs/protocols.md, "Claims".
func claims(r *replay) *finding {
	if len(r.Scenario.Knowledge.Facts) == 0 {
		return nil
	}
	m := &claimsModel{judgementModel: newJudgementModel(r), waiting: map[sim.NodeID][]*claim{}, accepted: map[sim.NodeID]map[string]bool{}, overloaded: map[sim.NodeID]bool{}, down: map[sim.NodeID]bool{}}
	o := r.followHonest(trustTopics|record.Kinds(trace.NodeDown, trace.ClaimReceived, trace.ClaimResolved)|record.LIPMessages, func(e *trace.Event) *finding {
		if o := m.settle(e.T); o != nil {
			return o
		}
		return m.take(e)
	})
	if o != nil {
		return o
	}
	for _, last := range slices.Backward(r.Index.Briefs) {
		if last.Node >= 0 && r.Honest(last.Node) {
			return m.settle(last.T)
		}
	}
	return nil
}

// claim is a claim that a node has not yet decided.
type claim struct {
	received *trace.Event
	proven   bool // the cited source confirms it
	state    string
	votes    map[sim.NodeID]bool // by peer: whether it agrees
}

type claimsModel struct {
	*judgementModel
	now        clock.Time
	touched    []sim.NodeID   // nodes at which something may have changed in this instant
	maturing   []*trace.Event // changes to trusted whose peers are still too young to vote, oldest first
	waiting    map[sim.NodeID][]*claim
	accepted   map[sim.NodeID]map[string]bool // values accepted from claims, by node and fact
	overloaded map[sim.NodeID]bool
	down       map[sim.NodeID]bool
}

// settle checks the claims of all instants before now, including those in which a voter came of age.
func (m *claimsModel) settle(now clock.Time) *finding {
	for ; len(m.maturing) > 0; m.maturing = m.maturing[1:] {
		ofAge := m.maturing[0].T.Add(m.Scenario.Trust.MinAge)
		if ofAge > now {
			break
		}
		if o := m.advance(ofAge); o != nil {
			return o
		}
		m.touched = append(m.touched, m.maturing[0].Node)
	}
	return m.advance(now)
}

// advance checks the claims of the previous instant, once time has advanced.
func (m *claimsModel) advance(now clock.Time) *finding {
	if now == m.now {
		return nil
	}
	for _, node := range m.touched {
		if m.down[node] || !m.Steady(node) {
			continue
		}
		if list := m.waiting[node]; len(list) > int(m.Scenario.Trust.ClaimsMax) {
			return object(list[len(list)-1].received, "%d claims are pending at %s; the limit is %d", len(list), m.Name(node), m.Scenario.Trust.ClaimsMax)
		}
		for _, c := range m.waiting[node] {
			if rule, state := m.ruleOf(node, c); state != "" && state != c.state {
				return object(c.received, "the claim %q is %s at %s after %v; rule %d requires %s", c.received.Claim, c.state, m.Name(node), m.now, rule, state)
			}
		}
	}
	m.now, m.touched = now, m.touched[:0]
	return nil
}

// ruleOf returns the first rule that matches, and the resulting state. The state is "" if the claim
// must wait.
func (m *claimsModel) ruleOf(node sim.NodeID, c *claim) (int, string) {
	e := c.received
	sender := m.levels[[2]sim.NodeID{node, e.Peer}]
	same, other, k := m.voices(node, c, true), m.voices(node, c, false), int(m.Scenario.Trust.Quorum)
	switch disputed := c.state == "disputed"; {
	case e.Tier == "blocked" || sender == trust.Blocked:
		return 1, "rejected"
	case m.overloaded[node]:
		return 2, ""
	case disputed && same >= k && other < k:
		return 7, "accepted"
	case disputed && other >= k && same < k:
		return 7, "rejected"
	case other > 0:
		return 3, "disputed"
	case sender != trust.Trusted:
		return 4, ""
	case (e.Tier == "medium" || e.Tier == "high") && c.proven:
		return 5, "accepted"
	case same >= k:
		return 6, "accepted"
	}
	return 0, ""
}

// voices counts the votes for or against a claim from trusted, authenticated peers.
func (m *claimsModel) voices(node sim.NodeID, c *claim, agree bool) (n int) {
	for peer, agrees := range c.votes {
		pair := [2]sim.NodeID{node, peer}
		if agrees == agree && m.mayVote(pair, m.now) && m.proven[pair] { // an override unpins the key
			n++
		}
	}
	return n
}

func (m *claimsModel) take(e *trace.Event) *finding {
	if o := m.judgementModel.take(e); o != nil {
		return nil // the judgements rule reports it
	}
	if !slices.Contains(m.touched, e.Node) {
		m.touched = append(m.touched, e.Node)
	}
	switch e.Kind {
	case trace.NodeDown:
		m.down[e.Node] = true
	case trace.NodeUp:
		if m.down[e.Node] = false; e.Lose >= trace.LoseState {
			delete(m.waiting, e.Node)
			delete(m.accepted, e.Node)
			delete(m.overloaded, e.Node)
		}
	case trace.Action:
		if set, ok := m.Obeyed(e).(schema.SetPresence); ok {
			m.overloaded[e.Node] = mesh.Presence(set.Presence) == mesh.Overloaded
		}
	case trace.TrustUpdated:
		if trust.Level(e.To) == trust.Trusted && m.Scenario.Trust.MinAge > 0 {
			m.maturing = append(m.maturing, e)
		}
	case trace.ClaimReceived:
		m.waiting[e.Node] = append(m.waiting[e.Node], &claim{received: e, proven: m.sourceSays(e), state: "pending", votes: map[sim.NodeID]bool{}})
	case trace.ClaimResolved:
		if n := len(m.waiting[e.Node]); e.State == "dropped" && n > 0 && n <= int(m.Scenario.Trust.ClaimsMax) && !m.down[e.Node] {
			return object(e, "%s drops a claim while %d are pending; the limit is %d", m.Name(e.Node), n, m.Scenario.Trust.ClaimsMax)
		}
		m.resolved(e)
	default:
		if from, ok := record.Heard(e); ok && from >= 0 {
			return m.hears(e, from)
		}
	}
	return nil
}

// sourceSays reports whether the source that a claim cites confirms the claim.
func (m *claimsModel) sourceSays(e *trace.Event) bool {
	return e.Holds && slices.ContainsFunc(m.Scenario.Knowledge.Sources, func(s schema.Source) bool { return s.URI == e.Source && slices.Contains(s.Says, e.Statement) })
}

func (m *claimsModel) resolved(e *trace.Event) {
	list := m.waiting[e.Node]
	i := slices.IndexFunc(list, func(c *claim) bool { return c.received.Claim == e.Claim && c.received.Peer == e.Peer })
	if i < 0 {
		return // the claims invariant reports it
	}
	c := list[i]
	if c.state = e.State; c.state == "disputed" {
		return
	}
	m.waiting[e.Node] = slices.Delete(list, i, i+1)
	if e.State != "accepted" {
		return
	}
	if m.accepted[e.Node] == nil {
		m.accepted[e.Node] = map[string]bool{}
	}
	if _, known := m.accepted[e.Node][c.received.Statement]; !known {
		m.accepted[e.Node][c.received.Statement] = c.received.Holds
	}
}

// hears records a vote on a claim, or checks the response to a query.
func (m *claimsModel) hears(e *trace.Event, from sim.NodeID) *finding {
	if !strings.HasPrefix(e.Type, "LIP_") {
		return nil
	}
	p := textOf[bodyText](m.replay, e)
	if p == nil {
		return nil
	}
	if e.Type == "LIP_FETCH" && m.beliefs[p.Query] != nil {
		return m.answersQuestion(e, from, p.Query, p.Holds)
	}
	if p.InReplyTo != "LIP_FETCH" {
		return nil
	}
	for _, c := range m.waiting[e.Node] {
		if c.received.Claim != p.ID || c.received.Statement != p.Fact {
			continue
		}
		if delete(c.votes, from); e.Type != "LIP_REJECT" {
			c.votes[from] = p.Holds == c.received.Holds
		}
	}
	return nil
}

// answersQuestion checks a node's response to a query about a fact. First-hand knowledge takes
// precedence over accepted claims.
func (m *claimsModel) answersQuestion(e *trace.Event, to sim.NodeID, fact string, holds bool) *finding {
	own := m.beliefs[fact][e.Node]
	if !own.knows {
		own.holds, own.knows = m.accepted[e.Node][fact], false
		_, own.knows = m.accepted[e.Node][fact]
	}
	want := "LIP_REJECT"
	if own.knows {
		if want = "LIP_EVIDENCE"; own.holds != holds {
			want = "LIP_CONFLICT"
		}
	}
	if len(m.Replies(e, to, want)) == 0 {
		return object(e, "%s does not answer the query from %s about %s with %s", m.Name(e.Node), m.Name(to), fact, want)
	}
	return nil
}
