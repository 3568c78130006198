package meter

import (
	"time"

	"meshsim/clock"
	"meshsim/internal/core/outage"
	"meshsim/internal/core/usercode"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// maxStreams limits the memory, of which a stream takes up to 2 kB, and more at high rates. A run with more pairs leaves the check unknown.
const maxStreams = 1_000_000

// recentDrops is the least number of messages whose drops the meter remembers until their delivery_missed events.
const recentDrops = 1 << 14

// Config describes a run.
type Config struct {
	World   *world.Config
	Names   []string // of the nodes
	Faults  []world.Fault
	Entries []Entry // the traffic to time
}

// Entry describes a traffic entry.
type Entry struct {
	Name    string
	Flow    trace.Flow // as in events, but without the name of a row
	Windows []Window   // one, or one for each row of its file
	Probe   outage.Probe

	Poisson, Broadcasts bool
}

// Window says when and how often a node sends to one other.
type Window struct {
	Start, Stop clock.Time
	Interval    time.Duration // the mean time between two messages
}

// lastsFrom reports whether enough messages follow a time to show an outage.
func (w Window) lastsFrom(t clock.Time) bool { return w.Stop.Sub(t)/MinMessages >= w.Interval }

// entry is the state of an Entry.
type entry struct {
	Entry
	measuredFrom clock.Time
	byPair       map[uint64]*stream
	streams      []*stream // in the order of their first messages
	truncated    bool      // it has pairs beyond maxStreams

	randomLoss frequency // among the typical messages
	misses     frequency // the sum of those of its streams

	hitPeriod int        // the latest period in which a silent failure dropped one of its packets that had a detour
	hitAt     clock.Time // the first such drop in that period
	silentFor time.Duration
}

// Meter is a sink that measures outages.
type Meter struct {
	Config
	Ideal bool // nodes get their routes from the whole topology; that is known only once they exist

	paths   *paths
	entries []*entry
	byFlow  map[trace.Flow]*entry
	streams int

	lastFlow  trace.Flow // consecutive events often have the same one
	lastEntry *entry

	schedule    []change
	applied     int // of the schedule
	nodeChanges []change
	period      int        // it rises with each change, which restarts the clock
	changed     clock.Time // when the period began
	disturbed   bool       // a fault has begun

	dropped [2]map[trace.EnvelopeID]droppedMessage // the newer and the older generation
}

// droppedMessage has what a delivery_missed event lacks.
type droppedMessage struct {
	entry  *entry
	origin sim.NodeID
}

// New returns a meter for a run that has not begun.
func New(c Config) *Meter {
	m := &Meter{Config: c, paths: newPaths(c.World), schedule: scheduleOf(&c), byFlow: map[trace.Flow]*entry{}, period: 1}
	for _, given := range c.Entries {
		e := &entry{Entry: given, measuredFrom: c.World.Metrics.From, byPair: map[uint64]*stream{}}
		m.entries, m.byFlow[e.Flow] = append(m.entries, e), e
	}
	m.dropped[0] = map[trace.EnvelopeID]droppedMessage{}
	return m
}

func init() { usercode.MarkBuiltIn(new(Meter)) }

// Reads implements trace.Selective.
func (m *Meter) Reads(k trace.Kind) bool {
	switch k {
	case trace.NodeUp, trace.NodeDown, trace.EnvelopeSent, trace.EnvelopeDelivered, trace.EnvelopeDropped,
		trace.SessionOffer, trace.SessionDeliver:
		return true
	}
	return false
}

// ReadsAnnotations implements trace.AnnotatedSink. Only delivery_missed says why a flood missed a receiver.
func (m *Meter) ReadsAnnotations() {}

// Emit implements trace.Sink.
func (m *Meter) Emit(e *trace.Event) {
	switch {
	case e.Kind == trace.NodeUp || e.Kind == trace.NodeDown:
		m.nodeChanges = append(m.nodeChanges, change{at: e.T, begins: e.Kind == trace.NodeUp, node: e.Node})
		m.apply(&m.nodeChanges[len(m.nodeChanges)-1])
	case e.Kind == trace.DeliveryMissed:
		m.onMissed(e)
	case e.Flow.Name != "":
		if of := m.entryOf(e.Flow); of != nil {
			m.advance(e.T)
			m.onMessage(of, e)
		}
	}
}

func (m *Meter) entryOf(f trace.Flow) *entry {
	if f != m.lastFlow {
		if m.lastFlow = f; f.IsRow {
			f.Name = ""
		}
		m.lastEntry = m.byFlow[f]
	}
	return m.lastEntry
}

func (m *Meter) advance(now clock.Time) {
	for ; m.applied < len(m.schedule) && m.schedule[m.applied].at <= now; m.applied++ {
		m.apply(&m.schedule[m.applied])
	}
}

func (m *Meter) apply(c *change) {
	m.paths.apply(c)
	m.period, m.changed = m.period+1, max(m.changed, c.at)
	m.disturbed = m.disturbed || c.span != nil
}

func (m *Meter) onMessage(of *entry, e *trace.Event) {
	switch {
	case e.Kind == trace.EnvelopeDropped:
		m.onDrop(of, e)
	case e.Kind == trace.SessionOffer:
		m.send(of, e, e.Node, e.Peer)
	case e.Kind == trace.SessionDeliver:
		m.arrive(of, e, e.Peer)
	case e.Segment(): // sessions report the messages in their segments
	case e.Kind == trace.EnvelopeSent && e.Destination == sim.Everyone:
		for to := range sim.NodeID(len(m.Names)) {
			m.send(of, e, e.Origin, to)
		}
	case e.Kind == trace.EnvelopeSent:
		m.send(of, e, e.Origin, e.Destination)
	case e.Kind == trace.EnvelopeDelivered && (e.Destination == e.Node || e.Destination == sim.Everyone):
		m.arrive(of, e, e.Origin)
	}
}

func pairKey(from, to sim.NodeID) uint64 { return uint64(uint32(from))<<32 | uint64(uint32(to)) }

func (m *Meter) isNode(n sim.NodeID) bool { return n >= 0 && int(n) < len(m.Names) }

func (m *Meter) send(of *entry, e *trace.Event, from, to sim.NodeID) {
	inWarmUp := e.T < of.measuredFrom
	if inWarmUp && !m.disturbed || from == to || !m.isNode(from) || !m.isNode(to) {
		return
	}
	s := of.byPair[pairKey(from, to)]
	if s == nil {
		if m.streams == maxStreams {
			of.truncated = true
			return
		}
		s = &stream{entry: of, from: from, to: to}
		of.byPair[pairKey(from, to)], of.streams = s, append(of.streams, s)
		m.streams++
	}
	path := m.paths.between(from, to)
	if inWarmUp { // the figure omits it, but an outage that outlasts the warm-up is longer than it seems
		path = min(path, weakPath)
	}
	isTypical := path >= weakPath && m.paths.impairments == 0
	if isTypical {
		of.randomLoss.trials++
	}
	if of.hitPeriod == m.period {
		of.silentFor = max(of.silentFor, e.T.Sub(of.hitAt))
	}
	s.send(message{id: e.ID, sent: e.T, period: m.period, path: path, isTypical: isTypical, attacker: sim.NoNode})
}

func (m *Meter) arrive(of *entry, e *trace.Event, from sim.NodeID) {
	if s := of.byPair[pairKey(from, e.Node)]; s != nil {
		s.arrive(arrival{e.T, e.Latency, m.period}, m.changed)
	}
}

// onDrop notes why a packet was lost. If the message took several paths, onMissed corrects that.
func (m *Meter) onDrop(of *entry, e *trace.Event) {
	if e.Reason == trace.Duplicate {
		return
	}
	obstacle := m.paths.obstacle(e.Node, e.Peer)
	if obstacle != nil {
		m.noteHit(of, e, obstacle.harm)
	}
	if e.Segment() || obstacle == nil && !isRandom(e.Reason) && e.Reason != trace.Adversary {
		return
	}
	if len(m.dropped[0]) == recentDrops {
		m.dropped = [2]map[trace.EnvelopeID]droppedMessage{{}, m.dropped[0]}
	}
	m.dropped[0][e.ID] = droppedMessage{of, e.Origin}
	m.blame(of.byPair[pairKey(e.Origin, e.Destination)], e)
}

func (m *Meter) onMissed(e *trace.Event) {
	d, found := m.dropped[0][e.ID]
	if !found {
		d, found = m.dropped[1][e.ID]
	}
	for i := 0; found && i < len(e.Voices); i++ {
		m.blame(d.entry.byPair[pairKey(d.origin, e.Voices[i])], e)
	}
}

// blame makes a drop the cause of a message's loss. The stream may be nil.
func (m *Meter) blame(s *stream, drop *trace.Event) {
	if s == nil {
		return
	}
	lost := s.find(drop.ID)
	if lost == nil {
		return
	}
	lost.obstacle, lost.random, lost.attacker = nil, false, sim.NoNode
	if drop.Reason == trace.Adversary {
		lost.attacker = drop.Node
	}
	if obstacle := m.paths.obstacle(drop.Node, drop.Peer); obstacle != nil {
		lost.obstacle = obstacle.span
	} else {
		lost.random = isRandom(drop.Reason)
	}
}

// noteHit records that a failure has dropped a packet, if it put the routing's detection to the test.
func (m *Meter) noteHit(of *entry, e *trace.Event, h harm) {
	isSilent := h == silent || h == crashes && !m.Ideal
	if of.hitPeriod == m.period || !isSilent || e.T < of.measuredFrom || !m.isNode(e.Origin) {
		return
	}
	hasDetour := func(to sim.NodeID) bool { return to != e.Origin && m.paths.between(e.Origin, to) == steadyPath }
	isHit := m.isNode(e.Destination) && hasDetour(e.Destination)
	if e.Destination == sim.Everyone { // some node behind the failure must still be reachable
		for _, l := range m.paths.graph.Out(e.Node) {
			isHit = isHit || m.paths.obstacle(l.From, l.To) != nil && hasDetour(l.To)
		}
	}
	if isHit {
		of.hitPeriod, of.hitAt = m.period, e.T
	}
}
