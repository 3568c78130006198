package observe

import (
	"maps"
	"math/bits"

	"meshsim/trace"
)

// Restart replaces the metrics of a finished run with those of a longer run, whose warm-up ends with the first one.
// The ledger, the invariants and the state of the protocols go on, so each event is observed only once.
//
// Both runs measure the last instant of the first. Restart keeps what the second needs of that instant, and is
// impossible if it can't reproduce the metrics of a separate run exactly.
type Restart struct {
	Metrics *Metrics // of the longer run; they see no event before Apply

	recorder *Recorder
	first    *Metrics
	before   *counters // just before the shared instant; nil until Mark
	instant  sharedInstant
}

// counters has what the metrics count after a warm-up, apart from traffic and claims.
type counters struct {
	copies      endedCopies
	links       trace.LinkSummary
	control     trace.ControlSummary
	bytesByType map[string]int64
	protocols   protocolCounters
}

type protocolCounters struct {
	handshakes trace.HandshakeSummary
	consent    trace.ConsentSummary
	sessions   trace.SessionSummary

	convinced, oscillations, accusations, timedBlocks, syncs int64
}

func (m *Metrics) protocolCounters() protocolCounters {
	p := m.peers
	return protocolCounters{
		handshakes: p.handshakes.ended, consent: m.consent, sessions: m.sessions.sum,
		convinced: p.trust.Convinced, oscillations: p.trust.Oscillations, accusations: p.trust.FalseAccusations,
		timedBlocks: p.TimedBlocks(), syncs: m.memory.sync.finished.count,
	}
}

// PlanRestart must be called before the first event. The run must have neither stores nor radios. cfg must have the
// same nodes, adversaries and traffic entries as the current metrics.
func (h *Recorder) PlanRestart(cfg MetricsConfig) *Restart {
	first := h.observers.Metrics
	first.transit.keepsAll = true
	return &Restart{Metrics: NewMetrics(NewLedger(cfg.Nodes, 1), cfg), recorder: h, first: first}
}

// Mark must be called just before the last instant of the first run.
func (r *Restart) Mark() {
	m := r.first
	if m.warming || len(m.postponed) > 0 {
		return
	}
	r.before = &counters{m.ledger.endedCopies, m.links, m.control, maps.Clone(m.bytesByType), m.protocolCounters()}
	r.instant.listen(r.recorder)
}

// Possible reports, after the first run has ended, whether Apply would be exact.
func (r *Restart) Possible() bool {
	m, cfg := r.first, &r.Metrics.cfg
	switch {
	case r.before == nil, cfg.To < cfg.From, len(m.postponed) > 0:
		return false
	case r.before.protocols != m.protocolCounters(), m.transit.lastEnd >= cfg.From:
		return false
	case m.stranding.mayHaveStranded: // that depends on the delays of measured messages
		return false
	case m.sessions.held != nil && len(m.entries) > len(m.cfg.Entries): // sessions create entries during a warm-up too
		return false
	}
	return r.instant.isRepeatable(m)
}

// Apply makes the recorder continue with the new metrics, and with these sinks instead of its own.
func (r *Restart) Apply(sinks ...trace.Sink) {
	m, first := r.Metrics, r.first
	m.ledger = first.ledger
	m.ledger.table.unmeasure()
	m.ledger.table.onForget = m.attributePending
	m.protocols = first.protocols
	m.protocols.restart(m.cfg)
	m.sessions = first.sessions
	m.sessions.restart()

	m.now = first.now
	m.warming = false
	m.roster = first.roster
	m.opening = first.opening
	m.protocolEvents = first.protocolEvents + 1
	m.stranding.lastCarrier = first.stranding.lastCarrier
	m.disturbances = first.disturbances
	m.disturbances.latestDrop = 0

	r.instant.repeat(m)
	m.countSince(r.before, first)
	r.recorder.observers.Metrics = m
	r.recorder.setSinks(sinks)
}

// countSince sets the counters of the network to what other metrics have counted since an earlier time.
func (m *Metrics) countSince(earlier *counters, other *Metrics) {
	m.warmUp = earlier.copies
	m.links = trace.LinkSummary{
		Transmissions: other.links.Transmissions - earlier.links.Transmissions,
		Bytes:         other.links.Bytes - earlier.links.Bytes,
	}
	m.control = trace.ControlSummary{
		Envelopes:     other.control.Envelopes - earlier.control.Envelopes,
		Transmissions: other.control.Transmissions - earlier.control.Transmissions,
		Bytes:         other.control.Bytes - earlier.control.Bytes,
		Drops:         other.control.Drops - earlier.control.Drops,
	}
	for name, bytes := range other.bytesByType { //meshsim:allow maprange: each key is independent of the others
		m.bytesByType[name] = bytes - earlier.bytesByType[name]
	}
}

// unmeasure makes every known envelope one of the warm-up.
func (t *recordTable) unmeasure() {
	for place := range t.places {
		if !t.pastAt(place).forgotten {
			a := t.accountAt(place)
			*a = account{id: a.id, consumed: a.consumed, older: a.older, marks: a.marks, arrived: a.arrived, place: a.place}
		}
	}
	for i := range t.records {
		t.records[i].contributes = 0
	}
}

func (p *protocols) restart(cfg MetricsConfig) {
	p.consent = trace.ConsentSummary{}
	p.peers.restart(cfg)
	p.memory.restart(cfg)
	p.claims.restart()
	p.transit.restart(cfg)
}

func (p *Peers) restart(cfg MetricsConfig) {
	p.cfg = cfg
	p.handshakes.from = cfg.From
	p.handshakes.ended = trace.HandshakeSummary{}
	p.distrust.finished = Histogram{}
	p.trust.Convinced = 0
	p.trust.Oscillations = 0
	p.trust.FalseAccusations = 0
	p.trust.Converged = false
	p.trust.ConvergedAtNS = 0
}

// restart also counts the records of the first run's drain.
func (s *SharedMemory) restart(cfg MetricsConfig) {
	s.from, s.to = cfg.From, cfg.To
	s.sync.finished = Histogram{}
	s.measured = len(s.published)
	for i := range s.nodes {
		n := &s.nodes[i]
		s.count(n, -1)
		n.received = 0
		for _, word := range n.has {
			n.received += int64(bits.OnesCount64(word))
		}
		s.count(n, +1)
	}
}

// restart counts only the claims that have not ended.
func (c *Claims) restart() {
	clear(c.falseAcceptedFrom)
	*c = Claims{nodes: c.nodes, dishonest: c.dishonest, transit: c.transit, falseAcceptedFrom: c.falseAcceptedFrom}
	for node, n := range c.nodes {
		for i := range n.received {
			cl := &n.received[i]
			cl.measured = false
			c.measure(cl, !cl.ended && !c.dishonest[node])
		}
	}
}

// restart counts only the claims that have not ended.
func (c *claimTransit) restart(cfg MetricsConfig) {
	c.from, c.to = cfg.From, cfg.To
	c.claimCounts = claimCounts{}
	for _, cl := range c.all {
		cl.young = false
		cl.endedInWarmUp = cl.ended
		c.count(cl, +1)
	}
	c.young, c.all, c.keepsAll = nil, nil, false
}

func (s *Sessions) restart() {
	s.sum = trace.SessionSummary{}
	s.fair = fairness{bytes: make(map[nodePair]float64)}
	clear(s.givenUp)
	for i := range s.held {
		h := &s.held[i]
		h.measured = false
		h.ofProtocol = false
		h.owner = owner{origin: h.origin}
	}
}
