package rules

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/assemble"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
	"meshsim/trust"
)

// rounds predicts whom a node polls about each waiting claim, and when. See docs/spec/protocols.md, "Claims".
func rounds(r *replay) *finding {
	if !r.Index.Has(record.Kinds(trace.ClaimReceived)) {
		return nil
	}
	return r.followExactly(claimTopics|record.Kinds(trace.NodeDown, trace.RequestQueued)|record.HeardCIP, func(r *replay) stepFunc {
		m := &roundsModel{claimState: newClaimState(r), changedAt: map[sim.NodeID]clock.Time{}, ranking: r.Mesh.Ranking(r.Scenario)}
		m.anchors = assemble.Anchors(r.Scenario, r.Mesh)
		m.peers = machine.NewTable[sim.NodeID, polledPeer](r.Machine, "trust in", machine.UntilStateLost, nil)
		return m.take
	})
}

type roundsModel struct {
	*claimState
	ranking   sim.Ranking
	anchors   observe.Anchors
	changedAt map[sim.NodeID]clock.Time // the latest change of a trust level or a claim's state
	peers     *machine.Table[sim.NodeID, polledPeer]
}

type polledPeer struct {
	machine.State
	renewedAt clock.Time // when it last gave the node a reason to ask again
	ageing    machine.Timer
}

// claimPoll is the state of the poll about a claim.
//
// Timers and the moments at which a node reviews its claims leave no events. If several inputs reach a
// poll in one instant, the trace may therefore not determine its state, and the model checks less.
type claimPoll struct {
	asking, pausing bool
	began, ends     clock.Time   // of the latest round; of that round or the pause
	asked           []sim.NodeID // in the latest round
	next            []sim.NodeID // the candidates that it has not asked, in order
	pauses          int
	sinceRecount    int // rounds that have ended
	timer           machine.Timer

	inputAt  clock.Time
	inputs   int  // in that instant, while no round was running
	decisive bool // one of them changes whom the node asks
	agedAt   clock.Time

	unordered bool // it is unknown how often peers were asked
	uncertain bool // it is also unknown which peers are due, and when
}

const roundSettings = "trust.quorum trust.verify_timeout"

func (m *roundsModel) take(e *trace.Event) *finding {
	_, heard := record.Heard(e)
	if p := m.PayloadOf(e); heard && p.IsCIP {
		m.hearsCIP(e)
		return nil
	}
	if e.Kind == trace.TrustUpdated || e.Kind == trace.ClaimResolved {
		m.changedAt[e.Node] = e.T
	}
	if f := m.checkStaleness(e); f != nil {
		return f
	}
	switch c := m.track(e); {
	case e.Kind == trace.ClaimReceived:
		m.receives(e, c)
	case e.Type == "LIP_FETCH" && e.Kind == trace.RequestQueued:
		said := &bodyText{ID: e.Claim, Query: e.Statement}
		if c != nil {
			said.Holds, c.votes[e.Peer].queued = c.received.Holds, true
		}
		return m.checkQuery(e, c, e.Peer, said)
	case e.Type == "LIP_FETCH" && !heard && m.lip(e) != nil:
		to, _ := record.Says(e)
		if m.Paces() && c != nil {
			return m.checkPacedQuery(e, c, to)
		}
		return m.checkQuery(e, c, to, m.lip(e))
	case c != nil && heard:
		c.input(e.T, true)
		c.uncertain = c.uncertain || c.agedAt == e.T
	case e.Kind == trace.NodeDown:
		for _, c := range m.node(e.Node).waiting {
			c.input(e.T, true)
		}
	case e.Kind == trace.NodeUp:
		m.restarts(e)
	case e.Kind == trace.TrustUpdated:
		m.trustChanges(e)
	case m.Overrides(e):
		m.stirAll(e, e.T, false)
	case e.Kind == trace.Action && e.What == "set_presence":
		m.stirAll(e, e.T, true)
	}
	return nil
}

// receives begins the poll about a new claim.
func (m *roundsModel) receives(e *trace.Event, c *claim) {
	for _, p := range m.peers.Of(e.Node) {
		c.unordered = c.unordered || p.renewedAt == e.T
	}
	m.stir(c, e, e.T, true)
}

// hearsCIP notices a valid answer to a challenge, which the node confirms every time.
func (m *roundsModel) hearsCIP(e *trace.Event) {
	if e.Type != "HELLO_ACK" && e.Type != "STATE_UPDATE" {
		return
	}
	for effect := range m.CausedBy(e) {
		if peer, says := record.Says(effect); says && effect.Type == "STATE_UPDATE" && m.Confirms(e, peer) {
			m.voter(e.Node, peer).authenticated = true
			m.renew(e, peer, e.T)
		}
	}
}

func (m *roundsModel) trustChanges(e *trace.Event) {
	p := m.peers.At(e.Node, e.Peer)
	if trust.Level(e.To) != trust.Trusted && p.renewedAt == e.T { // perhaps before the node reviewed its claims
		for _, c := range m.node(e.Node).waiting {
			c.uncertain = c.uncertain || len(c.votes) > 0
		}
	}
	m.renew(e, e.Peer, e.T)
	if p.ageing.Cancel(); trust.Level(e.To) == trust.Trusted && m.Scenario.Trust.MinAge > 0 {
		m.awaitAge(e, e.Peer)
	}
}

// awaitAge renews the polls just before the instant in which a peer comes of age.
func (m *roundsModel) awaitAge(e *trace.Event, peer sim.NodeID) {
	p, at := m.peers.Peek(e.Node, peer), m.voter(e.Node, peer).ofAge
	p.Expect(&p.ageing, machine.Deadline{Latest: at - 1, Adjusted: true, Then: func() *finding {
		for _, c := range m.node(e.Node).waiting {
			c.agedAt = at
		}
		m.renew(e, peer, at)
		return nil
	}})
}

// renew applies news about a peer. If the node trusts it, all peers that knew nothing are due again.
func (m *roundsModel) renew(e *trace.Event, peer sim.NodeID, at clock.Time) {
	v := m.voter(e.Node, peer)
	renews := v.level == trust.Trusted && v.authenticated
	m.stirAll(e, at, renews)
	if renews {
		m.peers.Peek(e.Node, peer).renewedAt = at
		for _, c := range m.node(e.Node).waiting {
			c.forgetIgnorance("news about a trusted peer")
		}
	}
}

// restarts begins a new round for each claim.
func (m *roundsModel) restarts(e *trace.Event) {
	waiting, renews := m.node(e.Node).waiting, false
	if e.Lose != trace.LoseNothing {
		return
	}
	for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
		v := m.voter(e.Node, peer)
		renews = renews || v.level == trust.Trusted && v.authenticated
		if v.level == trust.Trusted && v.ofAge > e.T {
			m.awaitAge(e, peer)
		} else if v.level == trust.Trusted && v.ofAge == e.T {
			m.peers.Peek(e.Node, peer).renewedAt = e.T
		}
	}
	for _, c := range waiting {
		c.Note(e)
		if renews {
			c.forgetIgnorance("the restart")
		}
		c.unordered = c.unordered || !c.asking || m.Scenario.Trust.MinAge > 0
		c.uncertain = c.uncertain || !c.asking && !c.pausing && len(c.votes) > 0
		c.asking, c.pausing, c.asked, c.next = false, false, nil, nil
		m.stir(c, e, e.T, true)
	}
}

func (c *claim) forgetIgnorance(why string) {
	for _, v := range c.votes {
		if !v.knows {
			v.answered, v.asked, v.dueAgain = false, 0, why
		}
	}
}

// whyDue says why a peer that the node trusts is due for a poll.
func (c *claim) whyDue(peer sim.NodeID) string {
	switch v := c.votes[peer]; {
	case v == nil:
		return "it trusts that peer and has never asked it"
	case v.knows:
		return "the path of that peer's vote overlapped another"
	case v.dueAgain != "" && v.asked == 0:
		return "that peer has not voted and is due again after " + v.dueAgain
	}
	return "that trusted peer has not answered"
}

// input counts the inputs of an instant, including the poll's timer.
func (c *claim) input(at clock.Time, decisive bool) {
	if c.asking && at < c.ends {
		return
	}
	if c.inputAt != at {
		c.inputAt, c.inputs, c.decisive = at, 0, false
	}
	c.inputs, c.decisive = c.inputs+1, c.decisive || decisive
	if len(c.votes) > 0 && decisive && c.ends == at || len(c.votes) > 0 && c.decisive && c.inputs > 1 {
		c.uncertain = true
	}
}

func (m *roundsModel) stirAll(e *trace.Event, at clock.Time, decisive bool) {
	for _, c := range m.node(e.Node).waiting {
		m.stir(c, e, at, decisive)
	}
}

// stir applies an input after which the node must begin a round, if it can.
func (m *roundsModel) stir(c *claim, e *trace.Event, at clock.Time, decisive bool) {
	if c.input(at, decisive); !c.asking || at >= c.ends {
		m.settleAt(c, &c.review, e, at)
	}
}

// settleAt checks at the end of an instant that no poll is missing, and begins a pause if one is due.
func (m *roundsModel) settleAt(c *claim, timer *machine.Timer, e *trace.Event, at clock.Time) {
	c.Expect(timer, machine.Deadline{Latest: at, Adjusted: true, Then: func() *finding {
		who, t, rule := m.Name(e.Node), &m.Scenario.Trust, "C4"
		m.allowForStalls(c)
		if c.uncertain {
			return nil
		}
		if c.began == at && len(c.next) > 0 && len(c.asked) < 2*int(t.Quorum) {
			return c.Violation(rule, e, "%s polls %d of up to %d peers about the claim %s, and omits %s, although %s", who, len(c.asked), 2*t.Quorum, c.received.Claim, m.Name(c.next[0]), c.whyDue(c.next[0])).Given(roundSettings)
		}
		if c.pausing {
			rule = "C5"
		}
		m.expire(c, at)
		if c.uncertain || c.asking || m.node(e.Node).overloaded {
			return nil
		}
		if due := m.candidates(c); len(due) > 0 {
			if c.hasVoted(due[0]) {
				rule = "C12"
			}
			return c.Violation(rule, e, "%s does not poll %s about the claim %s at %v, although no round is running and %s", who, m.Name(due[0]), c.received.Claim, at, c.whyDue(due[0])).Given(roundSettings)
		}
		for _, v := range c.votes {
			if !v.knows && !c.pausing {
				m.beginPause(c, e, at)
			}
		}
		if !c.pausing && len(m.overlapping(c, at)) > 0 {
			m.beginPause(c, e, at)
		}
		return nil
	}})
}

// beginPause begins a pause between two rounds.
func (m *roundsModel) beginPause(c *claim, e *trace.Event, at clock.Time) {
	own, pause := m.ClockAt(e.Node, at), m.Scenario.Trust.VerifyTimeout<<min(c.pauses, 4)
	wait := m.RetryWait(e.Node, own.Local.At(at), pause)
	ends := m.Fires(e.Node, record.Window{Earliest: at, Latest: at}, wait, 0)
	// The clock may change in this instant: its drift, or the reading that selects the jitter.
	c.uncertain = c.uncertain || m.Unpaused(e.Node, ends.Earliest) != ends.Latest || wait != pause && own.Adjusted == at
	c.pausing, c.ends, c.pauses = true, ends.Latest, c.pauses+1
	m.settleAt(c, &c.timer, e, c.ends)
}

// expire ends a round or pause whose time is up.
func (m *roundsModel) expire(c *claim, now clock.Time) {
	if now >= c.ends {
		m.recount(c, now)
		if c.pausing {
			c.forgetIgnorance("the end of a pause between rounds")
		}
		c.asking, c.pausing = false, false
	}
}

// candidates returns the peers that a new round may ask, in order.
func (m *roundsModel) candidates(c *claim) (due []sim.NodeID) {
	node, sender := c.Node(), c.received.Peer
	vote := func(peer sim.NodeID) *claimVote { return cmp.Or(c.votes[peer], &claimVote{}) }
	for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
		mayBeDue := c.uncertain && (!c.hasVoted(peer) || m.Recounts())
		if peer != node && peer != sender && m.voter(node, peer).level == trust.Trusted && (mayBeDue || !vote(peer).answered) {
			due = append(due, peer)
		}
	}
	ranking := m.rank(c)
	slices.SortFunc(due, func(a, b sim.NodeID) int { return cmp.Or(vote(a).asked-vote(b).asked, ranking.Compare(a, b)) })
	return due
}

func (m *roundsModel) rank(c *claim) sim.Ranking {
	return m.ranking.Of(c.Node()).Of(c.received.Peer).For(sim.Hash(c.received.Statement))
}

// checkQuery checks one question of a round.
func (m *roundsModel) checkQuery(e *trace.Event, c *claim, to sim.NodeID, said *bodyText) *finding {
	who := m.Name(e.Node)
	late, changed := m.sendsLate(e)
	switch {
	case c == nil && changed:
		return nil
	case c == nil:
		return m.claims.At(e.Node, said.ID).Violation("C4", e, "%s polls %s about the claim %s, which isn't waiting", who, m.Name(to), said.ID)
	case late:
		c.unordered, c.uncertain = true, c.uncertain || c.inputAt == e.T && c.inputs > 1
	}
	m.allowForStalls(c)
	distrusted := changed && m.voter(e.Node, to).level != trust.Trusted // perhaps only after the node had chosen it
	c.uncertain = c.uncertain || distrusted
	wrong := func(rule, why string, args ...any) *finding {
		if m.Recounts() && c.hasVoted(to) {
			rule = "C12"
		}
		return c.Violation(rule, e, "%s polls %s about the claim %s, but %s", who, m.Name(to), said.ID, fmt.Sprintf(why, args...)).Given(roundSettings)
	}
	if c.asked == nil || c.began != e.T {
		if c.asking && e.T < c.ends {
			return wrong("C4", "the previous round lasts until %v", c.ends)
		}
		m.expire(c, e.T)
		if c.pausing && !c.uncertain && len(m.candidates(c)) == 0 {
			return wrong("C5", "the pause lasts until %v", c.ends)
		}
		m.beginRound(e, c)
	}
	if why := m.checkQuestion(c, to, said, late, distrusted); why != "" {
		return wrong("C4", "%s", why)
	}
	return nil
}

// sendsLate reports whether a question may be out of order, and whether the node's state may have changed
// since it was decided. A store sends at the end of the step, after the questions that it can't take.
func (m *roundsModel) sendsLate(e *trace.Event) (late, changed bool) {
	stores := m.Scenario.Routing.Stores() && e.Kind != trace.RequestQueued
	changed = stores && m.changedAt[e.Node] == e.T
	return changed || stores && m.Scenario.Registry.Start != "all", changed
}

// beginRound applies the first question of a round.
func (m *roundsModel) beginRound(e *trace.Event, c *claim) {
	wait := m.RetryWait(e.Node, m.LocalTime(e), m.Scenario.Trust.VerifyTimeout)
	ends := m.Unpaused(e.Node, m.Clock(e.Node, e).After(e.T, wait))
	c.unordered = c.unordered || c.uncertain || c.inputAt == e.T && c.inputs > 1
	c.asking, c.pausing, c.began, c.ends, c.asked, c.next = true, false, e.T, ends, nil, m.candidates(c)
	m.settleAt(c, &c.review, e, e.T)
	m.settleAt(c, &c.timer, e, c.ends)
}

// checkQuestion adds a question to the current round, or says why the node must not ask it.
func (m *roundsModel) checkQuestion(c *claim, to sim.NodeID, said *bodyText, late, distrusted bool) string {
	first := slices.IndexFunc(c.next, func(p sim.NodeID) bool {
		return !c.unordered || p == to || c.votes[p] == nil && !late && !m.mayHaveSkipped(c, p) && m.rank(c).Less(p, to)
	})
	switch i := slices.Index(c.next, to); {
	case *said != bodyText{ID: said.ID, Query: c.received.Statement, Holds: c.received.Holds}:
		return "the question doesn't repeat the claim's statement"
	case m.node(c.Node()).overloaded:
		return "it is overloaded"
	case m.Stalls.Certain(c.Node(), to, m.Now(), m.Now()):
		return "their session is stalled"
	case len(c.asked) >= 2*int(m.Scenario.Trust.Quorum):
		return fmt.Sprintf("it has already asked %d peers in this round", len(c.asked))
	case distrusted:
		c.asked = append(c.asked, to)
	case i < 0 && c.votes[to].asked > 0:
		return "that peer has answered, or isn't trusted any more"
	case i < 0:
		return "that peer is the sender, has voted or isn't trusted"
	case first != i:
		return fmt.Sprintf("%s comes first, by how often it was asked and then by rank", m.Name(c.next[first]))
	default:
		c.votes[to].asked++
		c.asked, c.next = append(c.asked, to), slices.Delete(c.next, i, i+1)
	}
	return ""
}
