package observe

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// Metrics computes the summary of a run. It is one of the Observers, and gets each
// event after the ledger.
type Metrics struct {
	cfg     MetricsConfig
	ledger  *Ledger
	classOf map[trace.Flow]int32
	names   []string // of the classes, sorted

	entries   []entry
	entryAt   map[trace.Flow]int32
	lastFlow  trace.Flow // of the latest look-up in entryAt, with its result
	lastEntry int32
	rowEntry  int32 // the entry of all rows of flow files; −1: there are several, or none yet
	requests  openRequests
	roster    roster
	dishonest []bool // by node; nil if all are honest

	honestNodes int64
	postponed   map[trace.EnvelopeID]clock.Time // when the messages that wait at paused senders were due
	latestDue   clock.Time                      // of the latest application envelope that was sent
	lastOutcome clock.Time                      // see LastOutcome

	parts       map[sim.NodeID][]*TrafficPart // that have tallies of their own, by origin or NoNode; nil: none
	ownParts    []*TrafficPart                // the same as a list
	partTallies []*tally                      // of those parts, and of totals
	totals      *totals                       // nil until the traffic is first read
	honest      *TrafficPart                  // nil if all nodes are honest
	connected   *TrafficPart                  // likewise
	limits      []time.Duration               // for TrafficPart.InTime
	streams     *streams                      // nil unless FollowPairs was called

	now      clock.Time // of the latest event or call of Advance
	alarm    clock.Time // from then on, an event ends the warm-up or the wait of misses.pending
	warming  bool       // no event has happened since the end of the warm-up
	tracking bool       // the lists of open work are up to date
	ended    bool       // End was called

	// Memory that summaries reuse.
	part        TrafficPart
	partSummary trace.ClassSummary

	warmUp  endedCopies // during the warm-up
	links   trace.LinkSummary
	control trace.ControlSummary

	bytesByType map[string]int64 // of control traffic

	misses       misses
	stranding    stranding
	disturbances disturbances

	protocols
	sessions *Sessions
	opening  pathDelay // of the envelopes that open sessions
	stores   *Stores   // nil if there are none
	radios   *Radios   // likewise

	protocolEvents uint64
	changes        trafficChanges
}

// NewMetrics returns the metrics of a run whose ledger is l.
func NewMetrics(l *Ledger, cfg MetricsConfig) *Metrics {
	m := &Metrics{
		cfg: cfg, ledger: l, classOf: make(map[trace.Flow]int32), entryAt: make(map[trace.Flow]int32),
		roster: roster{up: make([]bool, cfg.Nodes)}, warming: cfg.From > 0,
		protocols: newProtocols(cfg), sessions: NewSessions(cfg.Nodes), bytesByType: make(map[string]int64),
		postponed: make(map[trace.EnvelopeID]clock.Time),
	}
	l.table.onForget = m.attributePending
	for _, c := range cfg.Classes {
		m.names = append(m.names, c.Class)
	}
	slices.Sort(m.names)
	m.names = slices.Compact(m.names)
	for _, c := range cfg.Classes {
		i, _ := slices.BinarySearch(m.names, c.Class)
		m.classOf[c.Flow] = int32(i + 1)
	}
	m.rowEntry = -1
	for _, e := range cfg.Entries {
		m.entryAt[trace.Flow{Name: e.Name}] = m.addEntry(e)
	}
	for _, c := range cfg.Classes {
		m.entries[m.entryOf(c.Flow)].class = m.classOf[c.Flow]
	}
	m.honestNodes = int64(cfg.Nodes)
	if len(cfg.Dishonest) > 0 {
		m.dishonest = make([]bool, cfg.Nodes)
		for _, node := range cfg.Dishonest {
			if !m.dishonest[node] {
				m.honestNodes--
			}
			m.dishonest[node] = true
		}
		m.honest = m.Follow(Part{Node: sim.NoNode, Honest: true})
		m.connected = m.Follow(Part{Node: sim.NoNode, Honest: true, Connected: true})
	}
	return m
}

// isApplication reports whether an envelope counts as application traffic. All other
// traffic is control.
func isApplication(e *trace.Event) bool { return e.Flow.Name != "" }

// onOther counts an event that is not about an envelope.
func (m *Metrics) onOther(e *trace.Event) {
	m.protocolEvents++
	m.onProtocol(e)
	m.disturbances.onEvent(e)
	if m.sessions.Reads(e.Kind) {
		m.onSession(e)
	}
	if e.Kind == trace.NodeUp || e.Kind == trace.NodeDown {
		m.roster.set(e, e.Kind == trace.NodeUp, !m.isDishonest(e.Node))
	}
}

func (m *Metrics) onSent(e *trace.Event, r *record) {
	if !isApplication(e) {
		m.control.Envelopes++
		m.onControl(e, r)
	} else if m.latestDue = m.takeDueTime(e); m.within(m.latestDue) {
		m.onMessageSent(e, r, m.latestDue)
	} else if e.Destination == sim.Everyone && m.misses.annotates { // its receivers are needed for delivery_missed
		m.roster.receivers(e.Origin)
		m.messageOf(r).seq = e.Seq
	}
}

// within reports whether messages submitted at a time are counted.
func (m *Metrics) within(t clock.Time) bool { return t >= m.cfg.From && t <= m.cfg.To }

func (m *Metrics) onTransmitted(e *trace.Event, r *record) {
	if (r.measured || opensSession(e)) && len(e.Because) == 0 && e.Arrive != clock.Never {
		took := e.Arrive.Sub(e.Start)
		if e.RSSI != 0 && m.radios != nil {
			took += m.radios.nodes[e.Node].access
		}
		if r.measured {
			en := &m.entries[r.entry]
			rose := en.noteHop(len(e.Path)-1, took)
			if o := m.cfg.Outages; o != nil && !o.OnLink(e.Node, e.Peer, e.Start, e.Arrive) {
				rose = en.uninterrupted.noteHop(len(e.Path)-1, took) || rose
			}
			if rose {
				m.markEdited(r.entry)
			}
		} else {
			m.opening.noteHop(len(e.Path)-1, took)
		}
	}
	if e.Copy == 0 {
		m.addTransmission(e, m.cfg.Header(e.Node, e.Peer))
	} else if !r.measured { // a duplicate can follow the loss of its original
		m.transit.duplicate(e.ID)
		m.onDrainEnvelope(e, r)
	}
}

// addTransmission counts the envelope of an event on the link from the event's node.
func (m *Metrics) addTransmission(e *trace.Event, header int64) {
	bytes := e.Size + header
	m.links.Transmissions++
	m.links.Bytes += bytes
	if !isApplication(e) {
		m.control.Transmissions++
		m.control.Bytes += bytes
		m.bytesByType[e.Type] += bytes
	}
}

func (m *Metrics) onDelivered(e *trace.Event, r *record) {
	if m.stranding.until != nil {
		m.endStranding(e, r)
	}
	if e.Segment() {
		m.sessions.onSegment(e)
	}
	if e.Destination == sim.Everyone && m.cfg.Stores != nil && r.measured {
		m.noteSpentBroadcast(e, r)
	}
	switch {
	case !isApplication(e):
		m.onControl(e, r)
	case !r.measured:
		m.onDrainEnvelope(e, r)
		if m.within(e.T.Add(-e.Latency)) { // a replay of a message that the ledger has forgotten too
			m.onRedelivery(e)
		}
	case !m.ledger.current.firstDelivery:
		m.onRedelivery(e)
	case !e.Segment():
		m.onFirstDelivery(e, r)
	}
}

func (m *Metrics) onDropped(e *trace.Event, r *record) {
	if e.Reason == trace.HopLimit {
		m.onHopLimit(e, r)
	}
	if !isApplication(e) {
		if m.ledger.drops.Counts(e) {
			m.control.Drops++
		}
		m.onControl(e, r)
		return
	}
	if e.Reason != trace.Duplicate && !r.arrived && (r.measured || m.misses.annotates) && m.attributes(e) {
		m.noteStop(e, &r.account)
	}
	if !r.measured {
		m.onDrainEnvelope(e, r)
		return
	}
	r.noteDrop(e.Reason)
	m.disturbances.onEvent(e)
	mayBeAtLimit := len(e.Path)-1 >= m.cfg.HopLimit.Lowest
	if e.Reason == trace.Program && mayBeAtLimit {
		of := m.ownerOf(r.entry, e.Origin, e.Destination)
		m.each(of, func(t *tally, _ *window) { t.ignoredAtLimit++ })
	}
	if e.Reason == trace.Duplicate && (e.Destination == e.Node || e.Destination == sim.Everyone) {
		of := m.ownerOf(r.entry, e.Origin, e.Node)
		of.cutOff = m.CutOff(e.Origin, e.Destination)
		m.each(of, func(t *tally, _ *window) { t.duplicates++ })
	}
}

// Advance tells the metrics the time, which decides which deadlines have passed and which
// messages a window holds.
func (m *Metrics) Advance(now clock.Time) { m.now = now }

// catchUp prepares the traffic metrics for being read at the time of the latest Advance.
func (m *Metrics) catchUp() {
	m.attributePending()
	m.reviewEntries()
}

// discardWarmUp restarts the counters of the network. It is called at the end of the
// warm-up, and whenever they are read before that.
func (m *Metrics) discardWarmUp() {
	m.warmUp = m.ledger.endedCopies
	m.links, m.control, m.sessions.sum = trace.LinkSummary{}, trace.ControlSummary{}, trace.SessionSummary{}
	clear(m.bytesByType)
}

// before prepares for an event at a time.
func (m *Metrics) before(t clock.Time) {
	if m.now = t; t >= m.alarm {
		m.onAlarm()
	}
}

// onAlarm does the work that waits for a later instant. One test in before covers it all, because
// that runs for every event.
func (m *Metrics) onAlarm() {
	if m.now > m.misses.pending.at {
		m.attributePending()
	}
	if m.warming && m.now >= m.cfg.From {
		m.warming = false
		m.discardWarmUp()
	}
	if m.alarm = clock.Never; m.warming {
		m.alarm = m.cfg.From
	}
}

// Summary returns the summary of the run so far.
func (m *Metrics) Summary() trace.Summary {
	s := trace.Summary{Traffic: trace.TrafficSummary{Flows: make(map[string]trace.ClassSummary, len(m.entries))}}
	m.Fill(&s)
	return s
}

// Fill updates a summary in place. It combines FillCounts, FillDrops and FillLatency,
// for readers that need only one of them at every event.
func (m *Metrics) Fill(s *trace.Summary) {
	m.FillCounts(s)
	m.FillDrops(s)
	m.FillLatency(s)
}

// FillCounts updates everything except drops and latencies, in constant time per class.
// Traffic entries are included only if the summary has a map for them.
func (m *Metrics) FillCounts(s *trace.Summary) {
	for _, g := range countGroups {
		m.FillGroup(s, g.key)
	}
}

// countGroups are the parts of a summary that FillCounts updates, by their JSON keys.
var countGroups = []struct {
	key  string
	fill func(*Metrics, *trace.Summary)
}{
	{"traffic", func(m *Metrics, s *trace.Summary) {
		m.fillTraffic(&s.Traffic, (*TrafficPart).fillCounts)
		m.fillConnected(&s.Traffic)
	}},
	{"copies", func(m *Metrics, s *trace.Summary) {
		l, w := m.ledger, &m.warmUp // copies that outlast the warm-up count as created
		s.Copies = trace.CopySummary{Created: l.created - w.delivered - w.dropped, Delivered: l.delivered - w.delivered, Dropped: l.dropped - w.dropped, InFlight: l.open}
	}},
	{"links", func(m *Metrics, s *trace.Summary) { s.Links = m.links }},
	{"control", func(m *Metrics, s *trace.Summary) { s.Control = m.control }},
	{"data", func(m *Metrics, s *trace.Summary) {
		s.Data = trace.DataSummary{Transmissions: m.links.Transmissions - m.control.Transmissions, Bytes: m.links.Bytes - m.control.Bytes}
	}},
	{"control_bytes", (*Metrics).fillControlBytes},
	{"handshakes", (*Metrics).fillHandshakes},
	{"trust", (*Metrics).fillTrust},
	{"claims", (*Metrics).fillClaims},
	{"sessions", (*Metrics).fillSessions},
	{"memory", (*Metrics).fillMemory},
	{"consent", func(m *Metrics, s *trace.Summary) { s.Consent = m.consent }},
	{"store", (*Metrics).fillStore},
	{"mobility", (*Metrics).fillMobility},
	{"radio", (*Metrics).fillRadio},
}

// FillGroup updates one part of a summary by its JSON key, such as "trust", without latencies.
// The key "traffic.latency_ns" updates the latencies and round trips of the traffic.
func (m *Metrics) FillGroup(s *trace.Summary, key string) {
	if m.warming {
		m.discardWarmUp()
	}
	switch key {
	case "drops":
		m.FillDrops(s)
	case "traffic.latency_ns":
		m.fillTraffic(&s.Traffic, (*TrafficPart).fillTimes)
	}
	for _, g := range countGroups {
		if g.key == key {
			g.fill(m, s)
		}
	}
}

// FillLatency updates the latencies, which takes a search of the histograms.
func (m *Metrics) FillLatency(s *trace.Summary) {
	m.fillTraffic(&s.Traffic, (*TrafficPart).fillTimes)
	m.fillProtocolTimes(s)
	m.fillRadioWaits(s)
}

// FillDrops updates the drops per reason.
func (m *Metrics) FillDrops(s *trace.Summary) {
	if m.warming {
		m.discardWarmUp()
	}
	if s.Drops == nil {
		s.Drops = make(map[string]int64, trace.ReasonCount)
	}
	for r := trace.Loss; r < trace.ReasonCount; r++ {
		possible := r.Subject() == trace.OfStores && m.cfg.Stores != nil || r.Subject() == trace.OfRadios && m.cfg.Radio != nil
		if n := m.ledger.reasons[r] - m.warmUp.reasons[r]; r < trace.BufferFull || n > 0 || possible {
			s.Drops[r.String()] = n
		} else {
			delete(s.Drops, r.String()) // it may have occurred during the warm-up
		}
	}
}

// fillTraffic applies fill to the total, to each class and entry, and to the honest traffic.
func (m *Metrics) fillTraffic(s *trace.TrafficSummary, fill func(*TrafficPart, *trace.ClassSummary)) {
	m.catchUp()
	p, c := &m.part, &m.partSummary
	*p = TrafficPart{metrics: m, entry: -1}
	fill(p, &s.ClassSummary)
	if s.Classes == nil {
		s.Classes = make(map[string]trace.ClassSummary, len(m.names))
	}
	for i, name := range m.names {
		p.class, *c = int32(i+1), s.Classes[name]
		fill(p, c)
		s.Classes[name] = *c
	}
	p.class = 0
	for i := 0; s.Flows != nil && i < len(m.entries); i++ {
		if name := m.entries[i].Name; name != "" {
			p.entry, *c = int32(i), s.Flows[name]
			fill(p, c)
			s.Flows[name] = *c
		}
	}
	if m.honest != nil {
		if s.Honest == nil {
			s.Honest = new(trace.ClassSummary)
		}
		m.honest.review()
		fill(m.honest, s.Honest)
	}
}

// fillConnected updates s.Connected. Without adversaries it copies the totals, which must be up to date.
func (m *Metrics) fillConnected(s *trace.TrafficSummary) {
	c := &s.ClassSummary
	if m.connected != nil {
		c = &m.partSummary
		m.connected.review()
		m.connected.fillCounts(c)
	}
	s.Connected = trace.ConnectedSummary{Expected: c.Expected, Delivered: c.Delivered, Undecided: c.Undecided, DeliveryRatio: c.DeliveryRatio}
}
