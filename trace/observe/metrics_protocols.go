package observe

import (
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/internal/protocol/msgtype"
	"meshsim/sim"
	"meshsim/trace"
)

// protocols is the part of Metrics that follows handshakes, trust, claims, consent and the shared memory.
type protocols struct {
	peers     *Peers
	memory    *SharedMemory
	claims    *Claims
	transit   *claimTransit
	consent   trace.ConsentSummary
	lastEvent clock.Time // of the latest event that may have opened work
}

func newProtocols(cfg MetricsConfig) protocols {
	p := protocols{peers: NewPeers(cfg), memory: NewSharedMemory(cfg.Nodes, cfg.Records), claims: NewClaims(cfg.Nodes, cfg.Dishonest...)}
	p.transit = newClaimTransit(cfg, p.claims.dishonest)
	p.claims.transit = p.transit
	p.memory.from, p.memory.to = cfg.From, cfg.To
	for _, node := range cfg.Dishonest {
		p.memory.nodes[node].dishonest = true
	}
	return p
}

// OfProtocols reports whether a metric, such as trust.false_blocked, stays the same before the
// end of the run as long as ProtocolEvents does.
func OfProtocols(metric string) bool {
	group, rest, _ := strings.Cut(metric, ".")
	key, _, _ := strings.Cut(rest, ".")
	ofProtocol := slices.Contains([]string{"handshakes", "trust", "memory", "claims", "sessions", "consent"}, group)
	return ofProtocol && !slices.Contains(volatileMetrics, group+"."+key)
}

// volatileMetrics are the metrics of protocols that change with time or with events of envelopes.
var volatileMetrics = []string{
	"handshakes.overdue", "trust.missed_liars", "trust.met_liars", "trust.distrust_ns", "trust.judged_lies", "trust.tolerated_lies",
	"claims.sent", "claims.unsent", "claims.lost", "claims.in_flight", "claims.overdue", "claims.decision_ns", "claims.send_to_decision_ns",
	"claims.honest_unsent", "claims.received", "claims.pending", "claims.disputed", "claims.false_received", "claims.decided_ratio",
	"memory.behind", "memory.sync_latency_ns", "sessions.stalled",
}

// ProtocolEvents returns the number of events so far that are not about envelopes.
func (m *Metrics) ProtocolEvents() uint64 { return m.protocolEvents }

// onProtocol counts an event that is not about an envelope.
func (m *Metrics) onProtocol(e *trace.Event) {
	m.lastEvent = e.T
	if m.peers.Reads(e.Kind) {
		m.peers.Emit(e)
	}
	if m.memory.Reads(e.Kind) {
		m.memory.Emit(e)
	}
	switch e.Kind {
	case trace.ClaimReceived: // transit knows when the claim was sent
		m.transit.onClaim(e)
		m.claims.Emit(e)
	case trace.ClaimResolved: // a decision may make the claim count
		m.claims.Emit(e)
		m.transit.onClaim(e)
	case trace.NodeUp:
		m.claims.Emit(e)
	case trace.RequestQueued, trace.RequestDequeued:
		m.onRequest(e)
	case trace.Introduced:
		m.peers.unintroduced[e.Node].remove(e.Subject)
	case trace.SessionOffer:
		m.onProtocolSent(e, e.Peer)
	case trace.SessionDeliver:
		m.onProtocolArrived(e, e.Peer)
	case trace.SessionDrop:
		m.transit.end(e.ID, e.T, false)
	case trace.NodeDown:
		m.transit.crash(e.Node, e.T)
	}
}

// onControl sees each control envelope that is sent, delivered or dropped, after the ledger.
func (m *Metrics) onControl(e *trace.Event, r *record) {
	switch {
	case e.Kind == trace.EnvelopeSent:
		m.onProtocolSent(e, e.Destination)
		if m.cfg.PlansWithinLimit && e.Destination != sim.Everyone { // no drop would show that the limit stops it
			m.strand(e, r)
		}
	case e.Kind == trace.EnvelopeDelivered:
		m.onProtocolArrived(e, e.Origin)
	case r.open == 0 && e.Type == "LIP_EVIDENCE":
		m.transit.drop(e.ID, e.T)
	}
}

// onProtocolSent handles a message that a node sends in an envelope or offers to a session.
func (m *Metrics) onProtocolSent(e *trace.Event, to sim.NodeID) {
	if !msgtype.IsStatement(e.Type) {
		return
	}
	switch e.Type {
	case "FACT_PROPOSE":
		m.peers.onProposal(e.Node, to, e.T)
	case "LIP_EVIDENCE":
		m.transit.send(e, to)
	}
	m.lastEvent = e.T
	m.peers.OnStatement(e.Node, e.T)
}

// onProtocolArrived handles a message that an envelope or a session delivers.
func (m *Metrics) onProtocolArrived(e *trace.Event, from sim.NodeID) {
	switch e.Type {
	case "FACT_CONFIRM", "FACT_CHALLENGE", "FACT_REJECT":
		m.peers.onAnswer(e.Node, from)
	case "FACT_PROPOSE":
		m.peers.onProposalArrived(e.Node, from)
	case "LIP_FETCH":
		m.transit.lastFetch = e.Seq
	case "LIP_EVIDENCE":
		m.transit.arrive(e)
	}
}

// Peers returns the current state of trust and handshakes.
func (m *Metrics) Peers() *Peers { return m.peers }

// Claims returns the current state of claims.
func (m *Metrics) Claims() *Claims {
	m.matureClaims()
	return m.claims
}

// matureClaims brings the claims of the drain up to date. It must precede any reading of claims.
func (m *Metrics) matureClaims() { m.claims.mature(m.readingTime() - clock.Time(m.cfg.Grace)) }

// readingTime returns the time at which ages are measured. Callers of Summary need not have
// called Advance, and no age may be negative.
func (m *Metrics) readingTime() clock.Time { return max(m.now, m.lastEvent) }

// NextProtocolChange returns when time alone may next change a count of handshakes, claims or records, or clock.Never.
// That is when one of them becomes overdue, or old enough to count. Call Advance first.
func (m *Metrics) NextProtocolChange() clock.Time {
	m.matureClaims()
	grace, now := m.cfg.Grace, m.readingTime()
	next := clock.Never
	for _, work := range []*openWork{&m.peers.handshakes.pending, &m.transit.missing, &m.memory.lacking} {
		next = min(next, work.nextOlderThan(grace, now))
	}
	for _, times := range []*durations{&m.claims.decision, &m.transit.decision, &m.memory.sync} {
		next = min(next, times.nextCensored(grace, now))
	}
	if young := m.transit.young; len(young) > 0 {
		next = min(next, young[0].sent.Add(grace+1))
	}
	if young := m.claims.young; len(young) > 0 {
		next = min(next, young[0].began.Add(grace+1))
	}
	return next
}

func (m *Metrics) fillHandshakes(s *trace.Summary) {
	s.Handshakes = m.peers.handshakes.summary(m.cfg.Grace, m.readingTime())
}

func (m *Metrics) fillTrust(s *trace.Summary) { s.Trust = m.peers.counts(s.Trust) }

func (m *Metrics) fillClaims(s *trace.Summary) {
	m.matureClaims()
	c := &s.Claims
	fromReceipt, fromSending := c.DecisionNS, c.SendToDecisionNS
	*c = m.claims.Summary()
	c.DecisionNS, c.SendToDecisionNS = fromReceipt, fromSending
	m.transit.fill(c, m.cfg.Grace, m.readingTime())
	c.Due = c.Received + c.Overdue + c.HonestUnsent
	c.DecidedRatio = trace.Ratio(c.Accepted+c.Rejected, c.Due)
}

func (m *Metrics) fillMemory(s *trace.Summary) {
	m.memory.fill(&s.Memory, m.cfg.Grace, m.readingTime())
}

func (m *Metrics) fillProtocolTimes(s *trace.Summary) {
	m.matureClaims()
	now := m.readingTime()
	s.Memory.SyncLatencyNS = m.memory.sync.summary(m.cfg.Grace, now)
	s.Claims.DecisionNS = m.claims.decision.summary(m.cfg.Grace, now)
	s.Claims.SendToDecisionNS = m.transit.decisionTimes(m.cfg.Grace, now)
	s.Trust.DistrustNS = m.peers.distrustTimes(now)
}
