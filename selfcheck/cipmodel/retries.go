package cipmodel

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/assemble"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// Retries checks when nodes resend proposals, introductions and warnings. See docs/spec/protocols.md,
// "Facts". Relayed proposals are left out, because their polls decide when they stop.
func Retries(run *record.Run, read Reader) *record.Finding {
	r := newReplay(run, read)
	m := &retryModel{replay: r, forgiven: map[forgiveness]bool{}}
	m.peers = machine.NewTable[sim.NodeID, retryPeer](r.Machine, "requests to", machine.UntilStateLost, nil)
	r.OnGreeting(func(e *trace.Event) { m.hurry(e, e.Peer) })
	about := record.Kinds(trace.NodeUp, trace.TrustUpdated, trace.Evicted, trace.RouteChanged, trace.HandshakeStarted, trace.RequestQueued)
	return r.Replay(about|record.SaidCIP|record.HeardCIP, r.Honest, m.take)
}

type retryModel struct {
	*replay
	peers    *machine.Table[sim.NodeID, retryPeer]
	jitter   jitterWatch
	forgiven map[forgiveness]bool
}

// forgiveness is a node and the subject of its override.
type forgiveness struct {
	node    sim.NodeID
	subject string
}

type retryPeer struct {
	machine.State
	blocked  bool
	evicted  bool // with pacing: the node has dropped a request, and the model can't tell which
	requests map[retryKey]*retryRequest
	pending  []*retryRequest // those with a retry left, oldest first
}

// retryKey identifies a request. A node can relay one introduction to a peer several times, but
// only the retries of one request share the step that caused them. Endless requests have no step, since
// a sign of life changes it. Nor do paced ones.
type retryKey struct {
	token string
	hops  int64
	step  uint64
}

type retryRequest struct {
	Schedule
	said  *Message // in the first try
	ids   []string // of the messages so far
	retry machine.Timer
	due   clock.Time // without jitter
	width clock.Time // of the interval that jitter allows

	ended    string       // why there is no further retry
	since    *trace.Event // the latest try, or what ended the request
	doubted  bool         // the node may have dropped it
	restated bool         // its next message may begin a new request
	merged   bool         // several requests have its key, so none is checked
}

func (m *retryModel) take(e *trace.Event) *finding {
	switch said := m.cip(e); {
	case e.Kind == trace.NodeUp:
		for _, p := range m.peers.Of(e.Node) {
			p.end(e, "a restart", func(*retryRequest) bool { return true })
		}
	case e.Kind == trace.TrustUpdated:
		p := m.peers.At(e.Node, e.Peer)
		p.blocked = trust.Level(e.To) == trust.Blocked
		p.end(e, "blocking it", func(*retryRequest) bool { return p.blocked })
	case e.Kind == trace.Evicted:
		if e.Name == trace.EvictedRequests {
			m.evicts(m.peers.At(e.Node, e.Peer))
		}
	case e.Kind == trace.RequestQueued:
		if e.What == record.QueuedStatement {
			m.queuesStatement(e)
		}
	case m.ShowsLife(e):
		m.hurry(e, e.Destination)
	case m.startsOverride(e):
		m.forgiven[forgiveness{e.Node, m.Name(e.Peer)}] = true
		for _, p := range m.peers.Of(e.Node) {
			p.letRunOut("warn", m.Name(e.Peer))
		}
	case said == nil || said.Sender < 0:
	case e.Kind == trace.EnvelopeDelivered || e.Kind == trace.SessionDeliver:
		m.gets(e, said)
		m.hurry(e, said.Sender)
	case said.Request != "" && !said.Relays && said.Sender == e.Node && m.PayloadOf(e).BuiltIn:
		to, _ := record.Says(e)
		return m.sends(e, said, to)
	}
	return nil
}

// queuesStatement applies a paced statement, which may replace earlier ones, or restate one that has ended.
func (m *retryModel) queuesStatement(e *trace.Event) {
	p := m.peers.At(e.Node, e.Peer)
	m.supersede(p, e.Statement)
	if m.followsProof(e) {
		for _, q := range p.requests {
			q.restated = q.restated || q.said.Goal == "" && q.said.About == e.Statement && (q.ended != "" || p.evicted)
		}
	}
}

// supersede applies a new statement to the earlier ones about its fact.
func (m *retryModel) supersede(p *retryPeer, fact string) {
	p.letRunOut("", fact)
	for _, q := range p.pending {
		q.doubted = q.doubted || m.Paces() && q.said.Goal == "" && q.said.About == fact
	}
}

// followsProof reports whether the answer to a challenge prompts an event. See the oracle statements.
func (m *retryModel) followsProof(e *trace.Event) bool {
	prompt := m.Prompt(e)
	return prompt != nil && m.cip(prompt) != nil && m.cip(prompt).Answer != ""
}

// evicts doubts the request that a full list drops, unless it drops a relayed proposal.
func (m *retryModel) evicts(p *retryPeer) {
	p.evicted = m.Paces()
	kept := slices.DeleteFunc(slices.Clone(p.pending), func(q *retryRequest) bool { return q.doubted })
	if len(kept) > 0 {
		Victim(m.Run, kept, func(q *retryRequest) (bool, bool) { return q.said.Goal == "warn", q.Endless }).doubted = true
	}
}

// Victim returns the request that a full list evicts. The requests are in order of age.
func Victim[R any](run *record.Run, requests []R, classify func(R) (warns, endless bool)) R {
	if run.UsesProofs() {
		for _, wantEndless := range []bool{false, true} {
			for _, r := range requests {
				if warns, endless := classify(r); !warns && endless == wantEndless {
					return r
				}
			}
		}
	}
	return requests[0]
}

func (m *retryModel) gets(e *trace.Event, said *Message) {
	p := m.peers.Find(e.Node, said.Sender)
	switch {
	case p == nil:
	case !m.PayloadOf(e).BuiltIn: // an external answer need not name its request
		for _, q := range p.pending {
			q.doubted = true
		}
	case said.InReplyTo != "":
		p.end(e, "the answer", func(q *retryRequest) bool { return slices.Contains(q.ids, said.InReplyTo) })
	}
}

// hurry applies a peer's sign of life.
func (m *retryModel) hurry(e *trace.Event, peer sim.NodeID) {
	p := m.peers.Peek(e.Node, peer)
	for _, q := range p.pending {
		if q.Hurry() {
			m.expectRetry(e, peer, q, m.Scenario.Handshake.Retry, 0)
		}
	}
}

// letRunOut limits the rounds of the requests about a fact or subject. Proposals have no goal.
func (p *retryPeer) letRunOut(goal, about string) {
	for _, q := range p.pending {
		if q.said.Goal == goal && q.said.About == about {
			q.Endless = false
		}
	}
}

// end stops the retries of some pending requests.
func (p *retryPeer) end(e *trace.Event, why string, which func(*retryRequest) bool) {
	p.pending = slices.DeleteFunc(p.pending, func(q *retryRequest) bool {
		if !which(q) {
			return false
		}
		p.Note(e)
		q.retry.Cancel()
		q.ended, q.since = why, e
		return true
	})
}

// stepOf returns the number of the event that caused the step in which a node emits e. A timer has
// the cause of the step that set it.
func (m *retryModel) stepOf(e *trace.Event) uint64 {
	for e.Cause > 0 {
		if k := m.Index.Briefs[e.Cause-1].Kind; k != trace.EnvelopeDelivered && k != trace.SessionDeliver && k != trace.SessionDrop {
			break
		}
		e = &m.Events[e.Cause-1]
	}
	return e.Cause
}

func (m *retryModel) sends(e *trace.Event, said *Message, to sim.NodeID) *finding {
	p, key := m.peers.At(e.Node, to), retryKey{said.Request, said.Hops, m.stepOf(e)}
	endless, proposes := said.Goal != "introduce", e.Type == "FACT_PROPOSE"
	if endless || m.Paces() {
		key.step = 0
	}
	q := p.requests[key]
	restates := endless && proposes && !m.Paces() && m.followsProof(e)
	switch {
	case q == nil, restates, q.restated:
		p.end(e, "", func(o *retryRequest) bool { return o == q })
		if proposes {
			m.supersede(p, said.About)
		}
		// A step that blocks the peer may still send to it before it drops the requests.
		q = &retryRequest{doubted: p.blocked && (e.Cause == 0 || m.Events[e.Cause-1].Kind != trace.Action)}
		q.said = said
		q.Endless = endless
		q.merged = m.Paces() && said.Goal == "warn" && m.forgiven[forgiveness{e.Node, said.About}] // perhaps while it waited
		q.doubted = q.doubted || q.merged
		if p.requests == nil {
			p.requests = map[retryKey]*retryRequest{}
		}
		p.requests[key], p.pending = q, append(p.pending, q)
	case q.merged, (!q.retry.Due() || m.Paces()) && m.mayRelayAgain(said):
		p.end(e, "", func(o *retryRequest) bool { return o == q })
		q.merged = true
		return nil
	case q.ended != "":
		return p.Violation("K6", e, "%s resends its %s to %s after %s", m.Name(e.Node), e.Type, m.Name(to), q.ended).Given("handshake.tries handshake.rounds").Since(q.since)
	case q.retry.Pending() && !q.retry.Due():
		return q.retry.Meet(e)
	case e.Kind == trace.SessionOffer && m.Stalls.Certain(e.Node, to, q.due-q.width/2, e.T):
		return p.Violation("K6", e, "%s resends its %s to %s, although their session is stalled", m.Name(e.Node), e.Type, m.Name(to)).Since(q.since)
	case m.showsJitter(e) && m.jitter.constant(e.T-q.due, q.width):
		return p.Violation("K6", e, "%s resends its %s to %s without random jitter", m.Name(e.Node), e.Type, m.Name(to)).Given("handshake.jitter")
	}
	wait, pause := q.Try(&m.Scenario.Handshake)
	q.ids, q.since = append(q.ids, said.ID), e
	if q.Last {
		p.end(e, "the last try", func(o *retryRequest) bool { return o == q })
		return nil
	}
	m.expectRetry(e, to, q, wait, pause)
	return nil
}

// mayRelayAgain reports whether a node may relay an introduction twice with the same cause. The end of a probation has
// the cause of an earlier step. A custom model may trust a peer in the very handshake that reveals its restart.
// With pacing, causes don't identify requests.
func (m *retryModel) mayRelayAgain(said *Message) bool {
	isRelayed := said.Hops > 0 && said.Hops < m.Scenario.Trust.IntroductionHops
	return isRelayed && (m.Paces() || m.Scenario.Trust.MinAge > 0 || assemble.Describe(m.Scenario).ChangesTrust)
}

// expectRetry expects the next try after a timeout and a pause, which may be 0.
func (m *retryModel) expectRetry(e *trace.Event, to sim.NodeID, q *retryRequest, wait, pause time.Duration) {
	p, c := m.peers.Peek(e.Node, to), &m.Scenario.Handshake
	due := fires(m.Run, e.Node, record.Window{Earliest: e.T, Latest: e.T}, wait, JitterOf(wait, c.Jitter))
	if pause > 0 { // the backoff is a second timer, which the node sets when the first fires
		due = fires(m.Run, e.Node, due, pause, JitterOf(pause, c.Jitter))
	}
	q.width = due.Latest - due.Earliest
	q.due = due.Earliest + q.width/2
	if q.since.Kind == trace.SessionOffer {
		due.Latest = m.AfterStalls(e.Node, to, due)
	}
	d := machine.Deadline{
		Rule: "K6", Action: "resend an unanswered request", Settings: handshakeSettings,
		Earliest: due.Earliest, Latest: m.LatestRetry(e.Node, to, due.Latest), Adjusted: true,
	}
	d.Then = func() *finding {
		if q.doubted || p.evicted {
			p.end(e, "omitting a retry", func(o *retryRequest) bool { return o == q })
			return nil
		}
		return p.Violation("K6", e, "%s does not resend its unanswered %s to %s, which is due between %v and %v after message %d",
			m.Name(e.Node), q.since.Type, m.Name(to), d.Earliest, d.Latest, len(q.ids)).Given(handshakeSettings)
	}
	p.Expect(&q.retry, d)
}
