package rules

import (
	"cmp"
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/selfcheck/machine"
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
	voters *machine.Table[sim.NodeID, claimVoter]

	external map[uint64]*bodyText // interpreted messages, by the number of their delivery
}

type claimNode struct {
	machine.State
	waiting    []*claim // oldest first
	overloaded bool
	accepted   map[string]*claim // the first one about each fact
	decided    int
}

// claim is a claim that a node has received.
type claim struct {
	machine.State
	received *trace.Event
	cited    citedSource
	state    string
	proven   bool // by the source's signature
	denied   bool // by the node's first-hand knowledge
	accused  bool // of a false citation
	votes    map[sim.NodeID]*claimVote
	review   machine.Timer // runs at the end of an instant in which something changed
	claimPoll
}

// claimVote is the position of a peer that was asked about a claim.
type claimVote struct {
	knows, agrees bool
	answered      bool
	delivery      *trace.Event // of its latest answer
	asked         int
	queued        bool   // a question to it waits for its turn
	dueAgain      string // why the peer is due again, although it knew nothing
}

// claimVoter is a node's view of a peer.
type claimVoter struct {
	machine.State
	level         trust.Level
	authenticated bool
	ofAge         clock.Time // when the node ends the peer's probation; 0 if there is none, Never while a crash interrupts it
	ofAgeLocal    clock.Time // when that is due by the node's clock
}

const claimTopics = record.LIPMessages | 1<<trace.NodeUp | 1<<trace.Action | 1<<trace.TrustUpdated | 1<<trace.HandshakeCompleted |
	1<<trace.ClaimReceived | 1<<trace.ClaimResolved

func newClaimState(r *replay) *claimState {
	anchors := assemble.Anchors(r.Scenario, r.Mesh)
	return &claimState{
		replay: r, external: map[uint64]*bodyText{},
		claims: machine.NewTable[string, claim](r.Machine, "claim", machine.UntilStateLost, nil),
		voters: machine.NewTable(r.Machine, "trust in", machine.UntilStateLost, func(v *claimVoter, peer sim.NodeID) {
			if anchors.Has(v.Node(), peer) {
				v.level, v.authenticated = trust.Trusted, true
			}
		}),
		nodes: machine.NewTable(r.Machine, "claims", machine.UntilStateLost, func(n *claimNode, _ struct{}) {
			n.accepted = map[string]*claim{}
		}),
	}
}

func (m *claimState) node(id sim.NodeID) *claimNode { return m.nodes.Peek(id, struct{}{}) }

func (m *claimState) voter(node, peer sim.NodeID) *claimVoter { return m.voters.Peek(node, peer) }

func (m *claimState) isFact(id string) bool {
	return slices.ContainsFunc(m.Scenario.Knowledge.Facts, func(f schema.Fact) bool { return f.ID == id })
}

func (c *claim) undecided() bool { return c.state == "pending" || c.state == "disputed" }

// lip returns the LIP message that a node receives, or that its protocol sends. Otherwise it returns nil.
func (m *claimState) lip(e *trace.Event) *bodyText {
	switch from, heard := record.Heard(e); {
	case !record.Concerns(e, record.LIPMessages):
		return nil
	case m.PayloadOf(e).BuiltIn:
		return textOf[bodyText](m.replay, e)
	case heard && m.external[e.Seq] == nil:
		m.external[e.Seq] = m.interpret(e, from)
	}
	return m.external[e.Seq]
}

// track updates the state. It returns the claim that e is about, if any.
func (m *claimState) track(e *trace.Event) (c *claim) {
	n := m.node(e.Node)
	switch e.Kind {
	case trace.NodeDown:
		for _, v := range m.voters.Of(e.Node) {
			if v.ofAge > 0 && v.ofAge >= e.T { // the crash cancels the timer
				v.ofAge = clock.Never
			}
		}
	case trace.NodeUp:
		for _, v := range m.voters.Of(e.Node) {
			if v.ofAge == clock.Never {
				m.resumeProbation(v, e.T)
			}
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
			v.ofAgeLocal = m.LocalTime(e).Add(age)
			m.resumeProbation(v, e.T)
		}
	case trace.ClaimReceived:
		c = m.claims.At(e.Node, e.Claim)
		c.received, c.state, c.votes, c.accused, c.claimPoll = e, "pending", map[sim.NodeID]*claimVote{}, false, claimPoll{}
		n.waiting = append(n.waiting, c)
	case trace.ClaimResolved:
		if c = m.claims.At(e.Node, e.Claim); c.undecided() {
			m.resolve(n, c, e.State)
		}
	case trace.RequestQueued:
		if e.Type == "LIP_FETCH" && m.claims.Peek(e.Node, e.Claim).undecided() {
			c = m.claims.At(e.Node, e.Claim)
			c.votes[e.Peer] = cmp.Or(c.votes[e.Peer], &claimVote{})
		}
	default:
		return m.trackVote(e)
	}
	return c
}

// resumeProbation computes when the timer fires that ends a voter's probation, if the node sets it now.
func (m *claimState) resumeProbation(v *claimVoter, now clock.Time) {
	due := m.clockNow(v.Node()).Reaches(now, v.ofAgeLocal)
	v.ofAge = m.Unpaused(v.Node(), due)
}

// citation returns how an honest node cites a source for a statement.
func (m *claimState) citation(uri, fact string, holds bool) citedSource {
	for _, s := range m.Scenario.Knowledge.Sources {
		if s.URI == uri {
			return citedSource{uri, s.Tier, holds && slices.Contains(s.Says, fact)}
		}
	}
	if uri != "" {
		return citedSource{Source: uri, Tier: "unknown"}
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
	n.decided++
}

// trackVote applies a poll or a vote, and returns the claim that it is about.
func (m *claimState) trackVote(e *trace.Event) *claim {
	said := m.lip(e)
	if said == nil || !m.claims.Peek(e.Node, said.ID).undecided() {
		return nil
	}
	c := m.claims.At(e.Node, said.ID)
	if to, says := record.Says(e); says && e.Type == "LIP_FETCH" {
		c.votes[to] = cmp.Or(c.votes[to], &claimVote{})
		return c
	}
	from, heard := record.Heard(e)
	if heard && c.votes[from] == nil && said.InReplyTo == "LIP_FETCH" && m.mayHaveSkipped(c, from) && m.guess(e.Node) {
		c.votes[from] = &claimVote{} // the peer answers a question from before a crash
	}
	if v := c.votes[from]; v != nil && said.InReplyTo == "LIP_FETCH" && said.Fact == c.received.Statement {
		v.answered, v.knows, v.agrees = true, e.Type != "LIP_REJECT", said.Holds == c.received.Holds
		v.delivery = e
		return c
	}
	return nil
}
