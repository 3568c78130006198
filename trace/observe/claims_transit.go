package observe

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// claimTransit follows claims to honest nodes from their first message, or their request_queued, until their decision.
// Events don't say which claim a message carries; Metrics.NameClaim does. A message without a name
// counts as a claim of its own.
type claimTransit struct {
	from      clock.Time // end of the warm-up
	to        clock.Time // start of the drain
	dishonest []bool
	hasQueue  []bool // by node: it has recorded a claim_received
	lastFetch uint64 // number of the latest event that delivered a LIP_FETCH

	claims   map[claimKey]*sentClaim
	messages map[trace.EnvelopeID]*sentClaim // those in flight
	offered  [][]trace.EnvelopeID            // by sender: messages offered to sessions, some of which have ended
	queued   [][]*sentClaim                  // by sender: claims that waited for their turn, some of which have left
	young    []*sentClaim                    // claims of the drain, oldest first, until they are old enough to judge

	dropped   trace.EnvelopeID // lost at droppedAt, unless a duplicate follows; zero if there is none
	droppedAt clock.Time

	named       trace.EnvelopeID // by the latest NameClaim
	name        string
	lastArrival uint64 // number of the latest event that delivered a message in flight
	lastArrived *sentClaim

	// For a Restart.
	keepsAll bool
	all      []*sentClaim
	lastEnd  clock.Time // when a claim last ended, or was due in vain

	claimCounts
}

// claimCounts is about the measured claims.
type claimCounts struct {
	arrived, lost, inFlight int64
	unsent, honestUnsent    int64
	missing                 openWork // claims of honest senders that are in flight or lost
	outOfHops               openWork // those of them of which the hop limit has stopped a message
	decision                durations
}

type claimKey struct {
	nodePair
	id string
}

// sentClaim is a claim with all its retries.
type sentClaim struct {
	honest           bool       // its sender is
	sent             clock.Time // its first message
	ended            bool       // a retry or a new receipt may take that back
	endedInWarmUp    bool       // likewise
	young            bool       // it is from the drain, not final, and too young to judge
	open             int        // messages in flight
	queued           bool       // its first message waits for its turn
	unsent           bool       // it was queued, and no message has had its name
	named            bool       // a message has had its name
	received         bool       // its receiver has recorded it
	metLimit         bool       // the hop limit has stopped one of its messages
	arrived, decided bool
}

// measured reports whether the claim counts in the metrics.
func (cl *sentClaim) measured() bool { return !cl.endedInWarmUp && !cl.young }

func newClaimTransit(cfg MetricsConfig, dishonest []bool) *claimTransit {
	return &claimTransit{
		from: cfg.From, to: cfg.To, dishonest: dishonest, claims: make(map[claimKey]*sentClaim), messages: make(map[trace.EnvelopeID]*sentClaim),
		offered: make([][]trace.EnvelopeID, cfg.Nodes), queued: make([][]*sentClaim, cfg.Nodes), hasQueue: make([]bool, cfg.Nodes),
	}
}

// NameClaim says which claim a LIP_EVIDENCE carries, before the event that sends or offers it.
func (m *Metrics) NameClaim(message trace.EnvelopeID, claim string) {
	m.transit.named, m.transit.name = message, claim
}

// UnsentClaim counts a claim whose sender was not running when it was due.
func (m *Metrics) UnsentClaim(sender, receiver sim.NodeID, due clock.Time) {
	m.transit.lastEnd = max(m.transit.lastEnd, due)
	if !m.within(due) || m.isDishonest(receiver) {
		return
	}
	m.transit.unsent++
	if !m.isDishonest(sender) {
		m.transit.honestUnsent++
	}
}

// newClaim returns a claim that is first sent or queued with an event. The caller counts it.
func (c *claimTransit) newClaim(e *trace.Event) *sentClaim {
	cl := &sentClaim{honest: !c.dishonest[e.Node], sent: e.T, young: e.T > c.to}
	if cl.young {
		c.young = append(c.young, cl)
	}
	if c.keepsAll {
		c.all = append(c.all, cl)
	}
	return cl
}

// reopen returns the claim of a claim_received, or nil, and when it was first sent. The claim has not ended yet.
func (c *claimTransit) reopen(e *trace.Event) (cl *sentClaim, sent clock.Time) {
	cl = c.claims[claimKey{nodePair{e.Peer, e.Node}, e.Claim}]
	if cl == nil {
		return nil, e.T
	}
	cl.ended = false
	if cl.endedInWarmUp {
		cl.endedInWarmUp = false
		c.count(cl, +1)
	}
	return cl, cl.sent
}

// conclude handles a claim that becomes final at its receiver. cl may be nil.
func (c *claimTransit) conclude(cl *sentClaim, t clock.Time) {
	c.lastEnd = max(c.lastEnd, t)
	if cl == nil {
		return
	}
	cl.ended = true
	if cl.young || t < c.from {
		c.count(cl, -1)
		cl.young = false
		cl.endedInWarmUp = t < c.from
		c.count(cl, +1)
	}
}

// noteEnd follows the end of a message or of a wait. Once a claim is received, only its receiver can end it.
func (c *claimTransit) noteEnd(cl *sentClaim, t clock.Time) {
	if !cl.received && (cl.arrived || cl.open == 0) {
		c.lastEnd = max(c.lastEnd, t)
		cl.ended = true
		cl.endedInWarmUp = t < c.from
	}
}

// mature lets the claims of the drain count that were first sent before a time.
func (c *claimTransit) mature(cutoff clock.Time) {
	for len(c.young) > 0 && c.young[0].sent < cutoff {
		if cl := c.young[0]; cl.young {
			cl.young = false
			c.count(cl, +1)
		}
		c.young = c.young[1:]
	}
}

// count adds a claim to the counts, or subtracts it.
func (c *claimTransit) count(cl *sentClaim, sign int64) {
	switch {
	case !cl.measured():
		return
	case cl.arrived:
		c.arrived += sign
	case cl.open > 0 || cl.queued:
		c.inFlight += sign
	default:
		c.lost += sign
	}
	missing := cl.honest && !cl.arrived
	if missing {
		c.missing.change(cl.sent, sign)
	}
	if missing && cl.metLimit {
		c.outOfHops.change(cl.sent, sign)
	}
	if !cl.decided && (missing || cl.arrived) { // no decision is due on a lie that was kept out
		c.decision.open.change(cl.sent, sign)
	}
}

// queue handles a claim that begins to wait for its turn.
func (c *claimTransit) queue(e *trace.Event) {
	if e.Peer >= 0 && !c.dishonest[e.Peer] {
		cl := c.newClaim(e)
		cl.queued = true
		cl.unsent = true
		c.claims[claimKey{nodePair{e.Node, e.Peer}, e.Claim}] = cl
		c.queued[e.Node] = append(c.queued[e.Node], cl)
		c.count(cl, +1)
	}
}

// loseQueued loses a claim if it still waits. Like any lost claim, it is in flight again if the node
// sends it after all. cl may be nil.
func (c *claimTransit) loseQueued(cl *sentClaim, t clock.Time) {
	if cl != nil && cl.queued {
		c.count(cl, -1)
		cl.queued = false
		c.noteEnd(cl, t)
		c.count(cl, +1)
	}
}

// send handles a LIP_EVIDENCE that is sent or offered to a session. One that answers a
// LIP_FETCH is a vote, not a claim.
func (c *claimTransit) send(e *trace.Event, to sim.NodeID) {
	if e.Cause != 0 && e.Cause == c.lastFetch || to >= 0 && c.dishonest[to] {
		return
	}
	c.countDropped()
	key, named := claimKey{nodePair{e.Node, to}, c.name}, c.named == e.ID
	cl := c.claims[key]
	if named && cl != nil {
		c.count(cl, -1)
	} else {
		cl = c.newClaim(e)
	}
	if !cl.arrived && !cl.received { // a retry takes a loss back
		cl.ended = false
		cl.endedInWarmUp = false
	}
	if named {
		c.claims[key] = cl
	}
	cl.open++
	cl.queued, cl.unsent, cl.named = false, false, named
	c.count(cl, +1)
	c.messages[e.ID] = cl
	switch {
	case to == sim.Everyone: // nodes refuse a claim that is not addressed to them
		c.end(e.ID, e.T, false)
	case e.Kind == trace.SessionOffer:
		ids := c.offered[e.Node]
		if len(ids) == cap(ids) { // prune only before growing, for constant amortized time
			ids = slices.DeleteFunc(ids, func(id trace.EnvelopeID) bool { return c.messages[id] == nil })
			ids = slices.Grow(ids, len(ids))
		}
		c.offered[e.Node] = append(ids, e.ID)
	}
}

// crash loses the messages in the sessions of a node, and the claims that wait there.
func (c *claimTransit) crash(node sim.NodeID, t clock.Time) {
	for _, id := range c.offered[node] {
		c.end(id, t, false)
	}
	c.offered[node] = nil
	for _, cl := range c.queued[node] {
		c.loseQueued(cl, t)
	}
	c.queued[node] = nil
}

// drop handles the end of a message's last copy. The loss is counted later, because a link
// transmits a duplicate only after it has lost the original.
func (c *claimTransit) drop(id trace.EnvelopeID, t clock.Time) {
	c.countDropped()
	c.dropped = id
	c.droppedAt = t
}

// meetLimit notes that the hop limit has stopped a message. It reports whether the message is a claim.
func (c *claimTransit) meetLimit(id trace.EnvelopeID) bool {
	cl := c.messages[id]
	if cl == nil {
		return false
	}
	c.count(cl, -1)
	cl.metLimit = true
	c.count(cl, +1)
	return true
}

// duplicate handles a duplicate that a link made.
func (c *claimTransit) duplicate(id trace.EnvelopeID) {
	if id == c.dropped {
		c.dropped = trace.EnvelopeID{}
	}
}

func (c *claimTransit) countDropped() {
	if c.dropped != (trace.EnvelopeID{}) {
		c.end(c.dropped, c.droppedAt, false)
		c.dropped = trace.EnvelopeID{}
	}
}

// arrive handles the delivery of a message.
func (c *claimTransit) arrive(e *trace.Event) {
	c.lastArrival, c.lastArrived = e.Seq, c.messages[e.ID]
	// A full queue may ignore the claim, so it arrives only with claim_received. Programs never record that event.
	cl := c.lastArrived
	mayBeIgnored := cl != nil && cl.named && !cl.received && c.hasQueue[e.Node]
	c.end(e.ID, e.T, !mayBeIgnored)
}

// end counts a message as arrived or lost, if it is in flight.
func (c *claimTransit) end(id trace.EnvelopeID, t clock.Time, arrived bool) {
	cl := c.messages[id]
	if cl == nil {
		return
	}
	delete(c.messages, id)
	c.count(cl, -1)
	cl.open--
	if !cl.arrived {
		cl.arrived = arrived
		c.noteEnd(cl, t)
	}
	c.count(cl, +1)
}

// onClaim handles a claim_received, which names the claim of a message that had no name, or a
// claim_resolved.
func (c *claimTransit) onClaim(e *trace.Event) {
	key := claimKey{nodePair{e.Peer, e.Node}, e.Claim}
	cl, state := c.claims[key], claimStateOf(e.State)
	if e.Kind == trace.ClaimReceived && cl != nil && cl.unsent { // its message had no name, and has been counted
		c.count(cl, -1)
		cl.queued = false
		cl.young = false // or it would count again when it matures
		cl.ended = true  // or at a restart
		delete(c.claims, key)
		cl = nil
	}
	c.hasQueue[e.Node] = true
	switch {
	case e.Kind == trace.ClaimReceived && cl != nil:
		c.receive(cl)
	case e.Kind == trace.ClaimReceived && e.Cause == c.lastArrival:
		c.claims[key] = c.lastArrived
	case e.Kind == trace.ClaimReceived || cl == nil || cl.decided:
	case state == ClaimAccepted || state == ClaimRejected:
		c.count(cl, -1)
		cl.decided = true
		if cl.measured() {
			c.decision.finished.Add(int64(e.T.Sub(cl.sent)))
		}
		c.count(cl, +1)
	}
}

// receive lets a claim arrive, if its own message has just been delivered.
func (c *claimTransit) receive(cl *sentClaim) {
	cl.received = true
	if !cl.arrived && cl == c.lastArrived {
		c.count(cl, -1)
		cl.arrived = true
		c.count(cl, +1)
	}
}

func (c *claimTransit) fill(s *trace.ClaimSummary, grace time.Duration, now clock.Time) {
	c.countDropped()
	s.Lost, s.InFlight, s.Overdue = c.lost, c.inFlight, c.missing.olderThan(grace, now)
	s.HonestUnsent = c.honestUnsent
	s.Sent, s.Unsent = c.arrived+s.Lost+s.InFlight, c.unsent
}

func (c *claimTransit) decisionTimes(grace time.Duration, now clock.Time) trace.LatencySummary {
	c.countDropped()
	return c.decision.summary(grace, now)
}
