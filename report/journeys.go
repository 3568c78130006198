package report

import (
	"cmp"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

// Limits that keep a page with journeys small, and its memory bounded.
const (
	maxListed       = 6   // messages per cause
	maxRequested    = 200 // messages that Mesh.Follow adds, besides the first of each text
	maxJourneyMoves = 300 // beyond these, a journey omits duplicates
	maxMainMoves    = 2000
	maxHeldMoves    = 1 << 20 // of all messages that have not ended
)

// moveKind is what happened to a copy. The script knows the kinds by their numbers.
type moveKind uint8

const (
	hopped     moveKind = iota // it crossed a link
	duplicated                 // likewise, but the receiver already had the message
	lostOnLink
	stored
	dropped // by a node
	delivered
	cancelled // a relay that had become unnecessary
)

// move is one step of a journey.
type move struct {
	seq        uint64
	start, end clock.Time // end is Never while the copy is in a store
	node, peer sim.NodeID // peer is the receiver of a hop
	kind       moveKind
	reason     trace.Reason
}

// journey is the part of a message that the page needs to draw it.
type journey struct {
	moves     []move
	omitted   int           // moves beyond the limits
	thinned   int           // moves that the latest call of thin left
	latency   time.Duration // of the latest delivery
	requested bool
	discarded bool // the page is unlikely to list the message
	idle      bool // it has been in journeys.idle
}

// journeys records the moves of all messages, and keeps those of the messages that the page lists. Recording
// costs much less than a second run for the chosen messages.
type journeys struct {
	names  []string
	follow []string
	namer  delivery.Namer

	held  int      // moves in all journeys
	spare [][]move // of discarded journeys

	// The tracker keeps lost messages for long, in case a late copy revives them. Their moves go sooner.
	idle     []*message // that have no copy left since idleAt
	idleAt   clock.Time
	examples map[trace.LossCause]int // such messages that have kept their moves

	lost      map[trace.LossCause]*listed
	underWay  listed     // at the end of the run
	slowest   []*message // slowest first
	requested []*message
	unmatched []string // the texts in follow that have selected nothing
}

// listed is a group of missing deliveries.
type listed struct {
	deliveries int64
	messages   []*message
}

func (l *listed) add(m *message) {
	l.deliveries++
	if len(l.messages) < maxListed && !slices.Contains(l.messages, m) {
		l.messages = append(l.messages, m)
	}
}

func newJourneys(mesh Mesh) *journeys {
	return &journeys{
		names: mesh.Names, follow: mesh.Follow, unmatched: slices.Clone(mesh.Follow),
		lost: map[trace.LossCause]*listed{}, examples: map[trace.LossCause]int{},
	}
}

// sortOutIdle discards the moves of the idle messages whose causes have enough examples. The causes are
// known once the run has passed the instant of the loss.
func (js *journeys) sortOutIdle(measures func(*message) bool) {
	for _, m := range js.idle {
		m.Data.idle = m.Lost() > 0
		var causes []trace.LossCause
		for receiver := range m.Missing() {
			if cause := m.Cause(receiver); m.Data.idle && js.examples[cause] < 2*maxListed && measures(m) && !slices.Contains(causes, cause) {
				causes = append(causes, cause)
				js.examples[cause]++
			}
		}
		if m.Data.idle && causes == nil {
			js.discard(m)
		}
	}
	js.idle = js.idle[:0]
}

func (js *journeys) sent(m *message, e *trace.Event) {
	js.namer.Add(m.Flow, js.names[m.Origin])
	if last := len(js.spare) - 1; last >= 0 {
		m.Data.moves, js.spare = js.spare[last], js.spare[:last]
	}
	selects := func(text string) bool { return delivery.Submits(e, text, js.names) }
	first := slices.ContainsFunc(js.unmatched, selects)
	js.unmatched = slices.DeleteFunc(js.unmatched, selects)
	if first || slices.ContainsFunc(js.follow, selects) && len(js.requested) < maxRequested {
		m.Data.requested, js.requested = true, append(js.requested, m)
	}
}

// record adds an event to the journey of its message.
func (js *journeys) record(m *message, e *trace.Event) {
	j := &m.Data.journey
	if j.discarded {
		return
	}
	if !j.idle && m.Lost() > 0 {
		j.idle, js.idle, js.idleAt = true, append(js.idle, m), e.T
	}
	next, ok := j.follow(e)
	if !ok {
		return
	}
	if len(j.moves) >= max(maxJourneyMoves, 2*j.thinned) {
		js.thin(j)
	}
	if len(j.moves) >= maxMainMoves && next.kind != delivered || js.held >= maxHeldMoves && !j.requested {
		j.omitted++
		return
	}
	j.moves = append(j.moves, next)
	js.held++
}

// follow updates the earlier moves that an event ends, and returns the new move, if there is one.
func (j *journey) follow(e *trace.Event) (next move, ok bool) {
	next = move{seq: e.Seq, start: e.T, end: e.T, node: e.Node, peer: e.Peer, reason: e.Reason}
	switch e.Kind {
	case trace.EnvelopeTransmitted:
		next.kind, next.start, next.end = hopped, max(e.Start, e.T), max(e.Arrive, e.T)
	case trace.EnvelopeDelivered, trace.SessionDeliver:
		next.kind = delivered
	case trace.StorePut:
		if j.updateStay(e) || e.LeavesStore() {
			return next, false
		}
		next.kind, next.end = stored, clock.Never
	case trace.EnvelopeDropped:
		if e.LeavesStore() {
			j.updateStay(e)
		} else if j.endHop(e) || e.Reason == trace.Duplicate {
			return next, false
		}
		if next.kind = dropped; e.Layer == trace.Wire && e.Peer >= 0 && !e.ByReceiver() {
			next.kind = lostOnLink
		} else if e.Reason == trace.Cancelled {
			next.kind = cancelled
		}
	default:
		return next, false
	}
	return next, true
}

// thin removes the duplicates from a long journey, since they are most of a flood and tell least.
func (js *journeys) thin(j *journey) {
	before := len(j.moves)
	j.moves = slices.DeleteFunc(j.moves, func(m move) bool { return m.kind == duplicated || m.kind == cancelled })
	j.thinned, j.omitted, js.held = len(j.moves), j.omitted+before-len(j.moves), js.held-before+len(j.moves)
}

// updateStay reports whether the node of an event holds the message, and ends that stay if the event says so.
func (j *journey) updateStay(e *trace.Event) bool {
	i := slices.IndexFunc(j.moves, func(m move) bool { return m.kind == stored && m.node == e.Node && m.end == clock.Never })
	if i >= 0 && e.LeavesStore() {
		j.moves[i].end = e.T
	}
	return i >= 0
}

// endHop reports whether a drop says that a hop was lost or brought a duplicate, and marks that hop.
func (j *journey) endHop(e *trace.Event) bool {
	i, found := slices.BinarySearchFunc(j.moves, e.Cause, func(m move, seq uint64) int { return cmp.Compare(m.seq, seq) })
	if !found || j.moves[i].kind != hopped {
		return false
	}
	switch hop := &j.moves[i]; {
	case e.Reason == trace.Duplicate:
		hop.kind = duplicated
	case e.Layer == trace.Wire:
		hop.kind, hop.reason, hop.end = lostOnLink, e.Reason, min(hop.end, e.T)
	default:
		return false
	}
	return true
}

// arrived ranks a message that has reached all its receivers.
func (js *journeys) arrived(m *message, measured bool) {
	js.slowest = slices.DeleteFunc(js.slowest, func(other *message) bool { return other == m }) // a node that started late
	rank := len(js.slowest)
	for rank > 0 && js.slowest[rank-1].Data.latency < m.Data.latency {
		rank--
	}
	if measured && rank < maxListed {
		if js.slowest = slices.Insert(js.slowest, rank, m); len(js.slowest) <= maxListed {
			return
		}
		m, js.slowest = js.slowest[maxListed], js.slowest[:maxListed]
	}
	if m.Destination != sim.Everyone || m.Expected == int64(len(js.names)-1) { // otherwise a restarted node may yet get it
		js.discard(m)
	}
}

// ended lists a message under the causes of its missing deliveries.
func (js *journeys) ended(m *message, measured bool) {
	if m.Delivered == m.Expected && slices.Contains(js.slowest, m) {
		return
	}
	kept := false
	for receiver := range m.Missing() {
		if !measured {
			break
		}
		group := &js.underWay
		if m.Lost() > 0 {
			cause := m.Cause(receiver)
			if group = js.lost[cause]; group == nil {
				group = &listed{}
				js.lost[cause] = group
			}
		}
		group.add(m)
		kept = kept || slices.Contains(group.messages, m)
	}
	if !kept {
		js.discard(m)
	}
}

func (js *journeys) discard(m *message) {
	if j := &m.Data.journey; !j.requested && !j.discarded {
		js.held -= len(j.moves)
		if j.moves != nil && len(js.spare) < maxRequested {
			js.spare = append(js.spare, j.moves[:0])
		}
		j.moves, j.discarded = nil, true
	}
}

// Unmatched returns the texts in Mesh.Follow that have selected no message.
func (c *Collector) Unmatched() []string { return c.messages.journeys.unmatched }
