package rules

import (
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/selfcheck/cipmodel"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// ownClaim is a claim that a node has made.
type ownClaim struct {
	machine.State
	reaction
	open        bool       // the node may still retry it
	sent        int        // times since the node started
	sentBlocked bool       // a try has followed the latest block, which doesn't stop one that waits for its turn
	keptUntil   clock.Time // from then on, the node may have given up
	retry       machine.Timer
	dueFrom     clock.Time // the earliest time of that retry
	sources     []string   // that it may cite, while it waits for its first turn
}

const claimRetrySettings = "handshake.retry handshake.tries handshake.backoff handshake.rounds"

// checkOwn checks the claims that a node makes, and their retries.
func (m *claimsModel) checkOwn(e *trace.Event) *finding {
	from, heard := record.Heard(e)
	to, says := record.Says(e)
	switch said := m.lip(e); {
	case e.Kind == trace.Action:
		if a, ok := m.Obeyed(e).(schema.Claim); ok {
			if want, knows := m.newClaim(e.Node, e.Peer, a.Fact, a.Source); knows {
				m.owe(&m.node(e.Node).State, "C10", "action", e, m.asMade(want))
			}
		}
	case e.Kind == trace.RequestQueued && e.What == record.QueuedClaim:
		return m.queuesClaim(e)
	case e.Kind == trace.Evicted && e.Name == trace.EvictedClaims:
		return m.evictsOwn(e)
	case e.Kind == trace.NodeDown, e.Kind == trace.NodeUp, e.Kind == trace.TrustUpdated && trust.Level(e.To) == trust.Blocked:
		for _, o := range m.own.Of(e.Node) {
			m.interrupt(e, o)
		}
	case said == nil || said.InReplyTo == "LIP_FETCH" || e.Type == "LIP_FETCH":
	case says && e.Type == "LIP_EVIDENCE":
		return m.sendsOwn(e, reaction{e.Type, to, *said}, said)
	case heard && e.Type != "LIP_EVIDENCE":
		if o := m.answered(e, from, said); o != nil && o.peer == from {
			o.open = false
			o.retry.Cancel()
		}
	}
	return nil
}

// answered returns the node's own claim that a message answers, or nil.
func (m *claimsModel) answered(e *trace.Event, from sim.NodeID, said *bodyText) *ownClaim {
	switch {
	case e.Type == "CLAIM_PENDING", said.ID != "" && m.isFact(said.Fact):
		return m.own.At(e.Node, said.ID)
	case said.ID == "":
		for _, o := range m.own.Of(e.Node) {
			if o.open && o.peer == from && (e.T < o.keptUntil || m.guess(e.Node)) {
				return o
			}
		}
	}
	return nil
}

// newClaim returns a node's next claim to a peer, and whether it knows the fact.
func (m *claimsModel) newClaim(node, to sim.NodeID, fact, source string) (reaction, bool) {
	knows, holds, _ := m.believes(node, fact)
	id := fmt.Sprintf("%s/%s/%d", m.Name(node), m.Name(to), m.made[pair{node, to}]+1)
	cited := m.citation(source, fact, holds)
	secondHand := knows && !m.knowledge.beliefs[fact][node].knows
	if secondHand && !cited.Evidence {
		cited = citedSource{}
	}
	return reaction{"LIP_EVIDENCE", to, bodyText{ID: id, Fact: fact, Holds: holds, citedSource: cited}}, knows
}

func (m *claimsModel) sendsOwn(e *trace.Event, got reaction, said *bodyText) *finding {
	o := m.own.At(e.Node, said.ID)
	blocked, prompt := m.voter(e.Node, got.peer).level == trust.Blocked, m.trigger(e)
	switch {
	case o.sources != nil && o.open:
		if f := m.settlesClaim(e, o, got); f != nil {
			return f
		}
	case o.fields == nil:
		if f := m.makesClaim(e, o, got, said.Fact); f != nil {
			return f
		}
	case !o.open:
		return o.Violation("C11", e, "%s sends the claim %s again, although it was answered or given up", m.Name(e.Node), said.ID).Given(claimRetrySettings)
	case blocked && o.sent > 0 && (prompt == nil || prompt.Kind != trace.NodeUp) && (!m.Paces() || o.sentBlocked):
		return o.Violation("C11", e, "%s retries the claim %s, although it blocks the receiver", m.Name(e.Node), said.ID)
	case o.sent > 0 && m.Stalls.Certain(e.Node, o.peer, o.dueFrom, e.T):
		return o.Violation("C11", e, "%s retries the claim %s, although its session is stalled", m.Name(e.Node), said.ID)
	case got != o.reaction:
		m.owe(&o.State, "C11", "", e, o.reaction)
		return m.perform("C11", e, got)
	default:
		if f := o.retry.Meet(e); f != nil {
			return f
		}
	}
	o.reaction, o.open, o.sent, o.keptUntil = got, true, o.sent+1, clock.Never
	o.sources, o.sentBlocked = nil, blocked
	next := m.nextTry(e, o.sent)
	if blocked {
		o.keptUntil = e.T
	}
	m.expectRetry(e, o, next)
	return nil
}

// nextTry returns when a node retries a claim that it has sent so many times. A backoff begins
// when the last try of a round has timed out. Each wait has a jitter of 10 %.
func (m *claimsModel) nextTry(e *trace.Event, sent int) record.Window {
	h, tries := &m.Scenario.Handshake, int(m.Scenario.Handshake.Tries)
	wait := h.Retry << ((sent - 1) % tries)
	next := m.Fires(e.Node, record.Window{Earliest: e.T, Latest: e.T}, wait, wait/10+2*time.Nanosecond)
	if sent%tries == 0 {
		backoff := cipmodel.Pause(h, int64(sent/tries-1))
		next = m.Fires(e.Node, next, backoff, backoff/10+2*time.Nanosecond)
	}
	return next
}

// makesClaim checks a new claim against the action or traffic that asks for it.
func (m *claimsModel) makesClaim(e *trace.Event, o *ownClaim, got reaction, fact string) *finding {
	if prompt := m.trigger(e); prompt == nil || prompt.Kind != trace.Action {
		m.oweToTraffic(e, o, got, fact)
	} else if a, ok := m.Obeyed(prompt).(schema.Claim); ok {
		o.sources = []string{a.Source}
	}
	m.made[pair{e.Node, got.peer}]++
	return m.perform("C10", e, got)
}

// oweToTraffic predicts a claim of the traffic, preferring an entry that explains the given one.
func (m *claimsModel) oweToTraffic(e *trace.Event, o *ownClaim, got reaction, fact string) {
	var want reaction
	for i := range m.Scenario.Traffic {
		t := &m.Scenario.Traffic[i]
		k, ok := t.Kind.(schema.Claims)
		if !ok {
			continue
		}
		switch next, knows := m.newClaim(e.Node, got.peer, m.factInTurn(e, t, k.Domain, fact), k.Source); {
		case knows && m.asMade(next) == got:
			want, o.sources = got, append(o.sources, k.Source)
		case knows && want != got:
			want = m.asMade(next)
		}
	}
	if want.fields != nil {
		m.owe(&o.State, "C10", "traffic", e, want)
	}
}

// factInTurn returns the fact that an arrival of traffic is about, or "" if the node knows none at first hand.
// If the number of the arrival is unknown, the claimed fact is as good as any.
func (m *claimsModel) factInTurn(e *trace.Event, t *schema.Traffic, domain, claimed string) string {
	var known []string
	for _, f := range m.Scenario.Knowledge.Facts {
		if m.knowledge.beliefs[f.ID][e.Node].knows && (domain == "" || f.Domain == domain) {
			known = append(known, f.ID)
		}
	}
	slices.Sort(known)
	since := e.T.Sub(m.FirstArrival(t, e.Node))
	switch {
	case known == nil:
		return ""
	case t.Arrivals == "poisson" || t.File != "" || since < 0,
		m.Clock(e.Node, e).Resumed == e.T: // it may have arrived at any time of the pause
		return known[max(slices.Index(known, claimed), 0)]
	case t.Interval != 0:
		return known[int(since/t.Interval)%len(known)]
	}
	period, arrivals := t.Rate.Gap()
	return known[sim.ScaleHalfUp(uint64(since), arrivals, period)%uint64(len(known))]
}

func (m *claimsModel) expectRetry(e *trace.Event, o *ownClaim, due record.Window) {
	o.dueFrom = due.Earliest
	if o.sent == 0 {
		due.Latest = m.LatestTurn(e.Node, due.Latest)
	} else {
		due.Latest = m.AfterStalls(e.Node, o.peer, due)
		due.Latest = m.LatestRetry(e.Node, o.peer, due.Latest)
	}
	o.Expect(&o.retry, machine.Deadline{
		Rule: "C11", Action: "retry an unanswered claim", Settings: claimRetrySettings,
		Earliest: due.Earliest, Latest: due.Latest, Adjusted: true,
		Then: func() *finding {
			if o.open = false; o.keptUntil <= m.Now() {
				return nil
			}
			return o.Violation("C11", e, "%s does not retry its unanswered claim %s by %v", m.Name(e.Node), o.fields.(bodyText).ID, m.Now()).Given(claimRetrySettings)
		},
	})
}

// interrupt applies a block, a crash or a restart to a claim.
func (m *claimsModel) interrupt(e *trace.Event, o *ownClaim) {
	switch {
	case !o.open:
	case e.Kind == trace.NodeUp:
		o.Note(e)
		o.sent = 0
		m.expectRetry(e, o, record.Window{Earliest: e.T, Latest: e.T})
	case e.Kind == trace.NodeDown && e.T < o.keptUntil:
		o.keptUntil = clock.Never
	case e.Kind == trace.TrustUpdated && e.Peer == o.peer:
		o.keptUntil = min(o.keptUntil, e.T)
		o.sentBlocked = false // a retry may have begun to wait since an earlier block was lifted
	}
}

// evictsOwn checks that a node gives up its oldest claim only when it has too many.
func (m *claimsModel) evictsOwn(e *trace.Event) *finding {
	var open []*ownClaim
	for _, o := range m.own.Of(e.Node) {
		if o.open {
			open = append(open, o)
		}
	}
	if len(open) < 1024 {
		return record.Violation("C11", e, "%s evicts a claim of its own, although only %d are unanswered", m.Name(e.Node), len(open))
	}
	for _, o := range open[:len(open)-1023] { // all but one of these were given up already
		o.keptUntil = e.T
	}
	return nil
}
