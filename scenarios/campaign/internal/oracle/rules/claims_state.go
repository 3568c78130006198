package rules

import (
	"cmp"
	"maps"
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/machine"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// claimState follows what the trace says about claims, votes and voters. The models of decisions and
// of polls both build on it.
type claimState struct {
	*replay
	nodes  *machine.Table[struct{}, claimNode]
	claims *machine.Table[string, claim]
	voters map[pair]*claimVoter
	anchor trace.Anchors
}

type claimNode struct {
	machine.State
	waiting    []*claim // oldest first
	overloaded bool
	accepted   map[string]*claim // the first one about each fact
	downAt     clock.Time
	decided    int
}

// claim is a claim that a node has received.
type claim struct {
	machine.State
	received *trace.Event
	cited    citedSource
	state    string
	accused  bool // of a false citation
	votes    map[sim.NodeID]*claimVote
	review   machine.Timer // runs at the end of an instant in which something changed
	claimPoll
}

// claimVote is the position of a peer that was asked about a claim.
type claimVote struct {
	knows, agrees bool
	answered      bool
	asked         int
}

// claimVoter is a node's view of a peer.
type claimVoter struct {
	level         trust.Level
	authenticated bool
	ofAge         clock.Time // 0 if it needn't wait
}

const claimTopics = record.LIPMessages | 1<<trace.NodeUp | 1<<trace.Action | 1<<trace.TrustUpdated | 1<<trace.HandshakeCompleted |
	1<<trace.ClaimReceived | 1<<trace.ClaimResolved

func newClaimState(r *replay) *claimState {
	return &claimState{
		replay: r, voters: map[pair]*claimVoter{}, anchor: r.Scenario.Anchors(r.Mesh),
		claims: machine.NewTable[string, claim](r.Machine, "claim", machine.UntilStateLost, nil),
		nodes: machine.NewTable(r.Machine, "claims", machine.UntilStateLost, func(n *claimNode, _ struct{}) {
			n.accepted = map[string]*claim{}
		}),
	}
}

func (m *claimState) node(id sim.NodeID) *claimNode { return m.nodes.Peek(id, struct{}{}) }

func (m *claimState) voter(node, peer sim.NodeID) *claimVoter {
	v := m.voters[pair{node, peer}]
	if v == nil {
		if v = new(claimVoter); m.anchor.Has(node, peer) {
			v.level, v.authenticated = trust.Trusted, true
		}
		m.voters[pair{node, peer}] = v
	}
	return v
}

// waiting returns an undecided claim, or nil.
func (m *claimState) waiting(node sim.NodeID, id string) *claim {
	if c := m.claims.Find(node, id); c != nil && (c.state == "pending" || c.state == "disputed") {
		return m.claims.At(node, id)
	}
	return nil
}

// lip returns the LIP message of an event, or nil unless a built-in node wrote one.
func (m *claimState) lip(e *trace.Event) *bodyText {
	if !record.Concerns(e, record.LIPMessages) || !m.PayloadOf(e).BuiltIn {
		return nil
	}
	return textOf[bodyText](m.replay, e)
}

// track updates the state. It returns the claim that e is about, if any.
func (m *claimState) track(e *trace.Event) (c *claim) {
	n := m.node(e.Node)
	switch e.Kind {
	case trace.NodeDown:
		n.downAt = e.T
	case trace.NodeUp:
		for p, v := range m.voters {
			if p[0] == e.Node && v.ofAge > 0 && v.ofAge >= n.downAt { // it comes of age after the restart
				v.ofAge = max(v.ofAge, e.T)
			}
		}
		if e.Lose >= trace.LoseState {
			maps.DeleteFunc(m.voters, func(p pair, _ *claimVoter) bool { return p[0] == e.Node })
		}
	case trace.Action:
		switch a := m.Obeyed(e).(type) {
		case schema.SetPresence:
			n.overloaded = a.Presence == "overloaded"
		case schema.Override:
			m.voter(e.Node, e.Peer).authenticated = false
		}
	case trace.HandshakeCompleted:
		m.voter(e.Node, e.Peer).authenticated = true
	case trace.TrustUpdated:
		v := m.voter(e.Node, e.Peer)
		v.level, v.authenticated = trust.Level(e.To), v.authenticated || trust.Event(e.Evidence) == trust.Handshake
		if age := m.Scenario.Trust.MinAge; age > 0 {
			v.ofAge = e.T.Add(age)
		}
	case trace.ClaimReceived:
		c = m.claims.At(e.Node, e.Claim)
		c.received, c.state, c.votes = e, "pending", map[sim.NodeID]*claimVote{}
		c.cited, n.waiting = m.citation(e.Source, e.Statement, e.Holds), append(n.waiting, c)
	case trace.ClaimResolved:
		if c = m.waiting(e.Node, e.Claim); c != nil {
			m.resolve(n, c, e.State)
		}
	default:
		return m.trackVote(e)
	}
	return c
}

// citation returns how an honest node cites a source for a statement.
func (m *claimState) citation(uri, fact string, holds bool) citedSource {
	for _, s := range m.Scenario.Knowledge.Sources {
		if s.URI == uri {
			return citedSource{uri, s.Tier, holds && slices.Contains(s.Says, fact)}
		}
	}
	return citedSource{}
}

func (m *claimState) resolve(n *claimNode, c *claim, state string) {
	if c.state = state; state == "disputed" {
		return
	}
	c.review.Cancel()
	c.timer.Cancel()
	n.waiting = slices.DeleteFunc(n.waiting, func(other *claim) bool { return other == c })
	if fact := c.received.Statement; state == "accepted" && n.accepted[fact] == nil {
		n.accepted[fact] = c
	}
	if n.decided++; n.decided > 4096 { // the node may forget claims from here on
		m.Abandon(n.Node())
	}
}

func (m *claimState) trackVote(e *trace.Event) *claim {
	from, heard := record.Heard(e)
	said := m.lip(e)
	if said == nil {
		if heard && record.Concerns(e, record.LIPMessages) { // a message in the wire format may leave open which claim it means
			m.Abandon(e.Node)
		}
		return nil
	}
	c := m.waiting(e.Node, said.ID)
	if c == nil {
		return nil
	}
	if to, says := record.Says(e); says && e.Type == "LIP_FETCH" {
		c.votes[to] = cmp.Or(c.votes[to], &claimVote{})
		return c
	}
	if v := c.votes[from]; v != nil && said.InReplyTo == "LIP_FETCH" {
		v.answered, v.knows, v.agrees = true, e.Type != "LIP_REJECT", said.Holds == c.received.Holds
		return c
	}
	return nil
}
