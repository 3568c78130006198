package export

import (
	"cmp"
	"io"
	"slices"
	"strconv"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

var perfettoFormat = Format{
	Name: "perfetto", Doc: "a timeline of every node, with arrows that follow each envelope", Opens: "ui.perfetto.dev, trace_processor",
	Endings: []string{".pftrace", ".perfetto-trace"}, Binary: true, open: newPerfetto,
}

// perfetto writes a timeline. Each node is a process: its events are on a track of its
// own, and below it are the copies that its links carry, each as long as it is on its
// way, and counters. Arrows lead from a node's event to the copies that it sends, and from
// a copy to what its receiver makes of it.
type perfetto struct {
	packets   packets
	names     []string
	cut       *chosen
	nodes     []timeline
	mesh      timeline          // of what happens to all
	faults    map[string]uint64 // tracks, by name
	started   bool              // the cut's first instant has been reached
	active    []trace.Event     // fault_begin events of the faults that have not ended
	lastTrack uint64
	stores    delivery.Holdings
	plans     *plans[trace.Event]
}

// timeline is what is known of a node.
type timeline struct {
	track    uint64 // 0: it has none yet
	radio    uint64 // track of its frames; 0 if it has none yet
	lanes    []lane
	waiting  []clock.Time // copies in its links' queues, by when they leave: soonest first
	stored   int64        // messages in its store
	counters [counterCount]uint64
	peers    [counterCount]map[sim.NodeID]bool // those that a counter counts
}

// lane is a track of copies that are not on their way at the same time.
type lane struct {
	track uint64
	free  clock.Time
}

// The counters of a node.
const (
	counterQueue = iota
	counterSessions
	counterTrusted
	counterStored
	counterCount
)

var counterNames = [counterCount]string{"copies in queues", "open sessions", "trusted peers", "stored messages"}

// mostLanes is how many copies of a node can be seen on their way at once. Further ones
// are marks.
const mostLanes = 100

func newPerfetto(w io.Writer, r *Run) (encoder, error) {
	p := &perfetto{
		packets: packets{w: w, bySeq: map[uint64]*heldPacket{}}, names: r.Header.Names, cut: r.chosen, nodes: make([]timeline, len(r.Header.Names)),
		faults: map[string]uint64{},
	}
	p.plans = newPlans(p.slice)
	return p, nil
}

// at is the timeline of a node, or of the mesh, whose process it describes at first.
func (p *perfetto) at(id sim.NodeID) *timeline {
	n, name := &p.mesh, "mesh"
	if id >= 0 {
		n, name = &p.nodes[id], p.names[id]
	}
	if n.track == 0 {
		n.track = p.newTrack()
		p.packets.process(n.track, uint64(id+2), name)
	}
	return n
}

// newTrack is the number of a track that is yet to be described.
func (p *perfetto) newTrack() uint64 {
	p.lastTrack++
	return p.lastTrack
}

// Emit writes an event. Events before the cut only update the faults and counters.
func (p *perfetto) Emit(e *trace.Event) {
	if one := p.plans.open[e.Cause]; one != nil && e.Kind == trace.TransmissionRescheduled {
		p.requeue(&one.of, e.T, one.start, e.Start)
	}
	if p.plans.observe(e); e.T > p.cut.until || !p.cut.hasSubject(e) {
		return
	}
	if e.T >= p.cut.from {
		p.start()
	}
	if change := p.stores.Apply(e); change != 0 {
		n := p.at(e.Node)
		n.stored += change
		p.counter(e.Node, counterStored, e.T, n.stored)
	}
	switch e.Kind {
	case trace.EnvelopeTransmitted:
		if p.started {
			p.transmitted(e)
		}
		return
	case trace.RadioFrame:
		if p.started && e.Node >= 0 {
			p.frame(e)
		}
		return
	case trace.FaultBegin, trace.FaultEnd:
		p.fault(e)
		return
	case trace.SessionOpen:
		p.count(e, counterSessions, true)
	case trace.SessionClose:
		p.count(e, counterSessions, false)
	case trace.TrustUpdated:
		p.count(e, counterTrusted, e.To.String() == "trusted")
	case trace.NodeDown:
		p.countNone(e, counterSessions)
	case trace.NodeUp:
		if e.Lose >= trace.LoseState {
			p.countNone(e, counterTrusted)
		}
	}
	if p.started {
		p.happened(e)
	}
}

// start writes, once, the faults and counters as they are at the cut's first instant.
func (p *perfetto) start() {
	if p.started {
		return
	}
	p.started = true
	for i := range p.active {
		p.beginFault(&p.active[i])
	}
	for id := range p.nodes {
		if n := p.nodes[id].stored; n > 0 {
			p.counter(sim.NodeID(id), counterStored, p.cut.from, n)
		}
		for which, peers := range p.nodes[id].peers {
			if len(peers) > 0 {
				p.counter(sim.NodeID(id), which, p.cut.from, int64(len(peers)))
			}
		}
	}
}

// happened writes an event as a mark on its node's track.
func (p *perfetto) happened(e *trace.Event) {
	p.packets.event(e.T, typeInstant, p.at(e.Node).track, e.Kind.String(), p.notesOf(e))
	if e.Kind.OfEnvelope() || e.Kind == trace.StorePut || e.Kind == trace.RadioMissed {
		p.packets.link(e.Seq, e.Cause)
	}
}

// frame writes a radio frame as a slice, for as long as it is on the air.
func (p *perfetto) frame(e *trace.Event) {
	n := p.at(e.Node)
	if n.radio == 0 {
		n.radio = p.newTrack()
		p.packets.track(n.radio, n.track, "radio")
	}
	what := "frame to "
	if e.Ack {
		what = "ack to "
	}
	p.packets.event(e.Start, typeBegin, n.radio, what+nameOf(p.names, e.Peer), p.notesOf(e))
	p.packets.link(e.Seq, e.Cause)
	p.packets.event(e.Arrive, typeEnd, n.radio, "", nil)
}

// transmitted takes a copy that a link has accepted. The copies of a radio frame share the frame's slice.
func (p *perfetto) transmitted(e *trace.Event) {
	if e.ByRadio() && p.packets.alias(e.Seq, e.Cause) {
		return
	}
	if p.plans.add(e, e.Clone()); !e.ByRadio() {
		p.requeue(e, e.T, e.T, e.Start)
	}
}

// slice writes a copy as a slice, from when the link sends it until it arrives or an outage drops it.
// One that is never sent, or never completely, is a mark.
func (p *perfetto) slice(one *plan[trace.Event]) {
	e := &one.of
	e.Start, e.Arrive = one.start, one.arrive
	if one.withdrawn {
		p.requeue(e, one.end, one.start, one.end)
	}
	n := p.at(e.Node)
	i := slices.IndexFunc(n.lanes, func(l lane) bool { return l.free <= e.Start })
	if i < 0 && len(n.lanes) == mostLanes || one.withdrawn || one.end == clock.Never {
		p.happened(e)
		return
	}
	if i < 0 {
		i = len(n.lanes)
		n.lanes = append(n.lanes, lane{track: p.newTrack()})
		p.packets.track(n.lanes[i].track, n.track, "on links")
	}
	n.lanes[i].free = max(one.end, e.Start+1)
	name := e.Type + " to " + nameOf(p.names, e.Peer)
	p.packets.event(e.Start, typeBegin, n.lanes[i].track, name, p.notesOf(e))
	p.packets.link(e.Seq, e.Cause)
	p.packets.event(n.lanes[i].free, typeEnd, n.lanes[i].track, "", nil)
}

// requeue changes the time at which a copy leaves its link's queue. A time up to now means that it isn't there.
func (p *perfetto) requeue(e *trace.Event, now, was, leaves clock.Time) {
	p.dequeue(e.Node, now)
	n := &p.nodes[e.Node]
	before := len(n.waiting)
	if i, found := slices.BinarySearch(n.waiting, was); found {
		n.waiting = slices.Delete(n.waiting, i, i+1)
	}
	if i, _ := slices.BinarySearch(n.waiting, leaves); leaves > now {
		n.waiting = slices.Insert(n.waiting, i, leaves)
	}
	if len(n.waiting) != before {
		p.counter(e.Node, counterQueue, now, int64(len(n.waiting)))
	}
}

// dequeue counts the copies that have left the queues of a node by a time.
func (p *perfetto) dequeue(node sim.NodeID, now clock.Time) {
	for n := &p.nodes[node]; len(n.waiting) > 0 && n.waiting[0] <= now; n.waiting = n.waiting[1:] {
		p.counter(node, counterQueue, n.waiting[0], int64(len(n.waiting)-1))
	}
}

// count counts the event's peer among those of its node, or no longer.
func (p *perfetto) count(e *trace.Event, which int, is bool) {
	peers := &p.at(e.Node).peers[which]
	if (*peers)[e.Peer] == is {
		return
	}
	if *peers == nil {
		*peers = map[sim.NodeID]bool{}
	}
	if is {
		(*peers)[e.Peer] = true
	} else {
		delete(*peers, e.Peer)
	}
	p.counter(e.Node, which, e.T, int64(len(*peers)))
}

// countNone counts none of the peers of the event's node any more.
func (p *perfetto) countNone(e *trace.Event, which int) {
	if peers := p.at(e.Node).peers[which]; len(peers) > 0 {
		clear(peers)
		p.counter(e.Node, which, e.T, 0)
	}
}

// counter writes the value of a node's counter.
func (p *perfetto) counter(node sim.NodeID, which int, t clock.Time, value int64) {
	if !p.started {
		return
	}
	n := p.at(node)
	track := &n.counters[which]
	if *track == 0 {
		*track = p.newTrack()
		p.packets.counter(*track, n.track, counterNames[which])
	}
	p.packets.value(t, *track, value)
}

// fault writes a fault as a slice on a track of its name.
func (p *perfetto) fault(e *trace.Event) {
	if e.Kind == trace.FaultBegin {
		p.active = append(p.active, e.Clone())
		if p.started {
			p.beginFault(e)
		}
		return
	}
	i := slices.IndexFunc(p.active, func(begin trace.Event) bool { return begin.Name == e.Name })
	if i < 0 {
		return // the trace or the cut lacks its beginning
	}
	p.active = slices.Delete(p.active, i, i+1)
	if p.started {
		p.packets.event(e.T, typeEnd, p.faults[e.Name], "", nil)
	}
}

// beginFault opens the slice of a fault, no earlier than the cut.
func (p *perfetto) beginFault(e *trace.Event) {
	track, known := p.faults[e.Name]
	if !known {
		track = p.newTrack()
		p.faults[e.Name] = track
		p.packets.track(track, p.at(sim.NoNode).track, "fault "+e.Name)
	}
	p.packets.event(max(e.T, p.cut.from), typeBegin, track, cmp.Or(e.What, e.Name), p.notesOf(e))
}

// notesOf are the particulars of an event, which Perfetto shows of what is selected.
func (p *perfetto) notesOf(e *trace.Event) [][2]string {
	notes := [][2]string{{"what", trace.Words(p.names, e)}, {"seq", strconv.FormatUint(e.Seq, 10)}}
	if e.Cause != 0 {
		notes = append(notes, [2]string{"cause", strconv.FormatUint(e.Cause, 10)})
	}
	if e.Kind.OfMessage() || e.Kind == trace.RadioFrame || e.Kind == trace.RadioMissed {
		notes = append(notes, [2]string{"id", e.ID.String()})
	}
	return notes
}

func (p *perfetto) close() error {
	p.start()
	p.plans.settle(clock.Never)
	for i := range p.nodes {
		p.dequeue(sim.NodeID(i), clock.Never-1) // those on a stalled link never leave
	}
	p.packets.flush(0)
	return nil
}

func (p *perfetto) notes() []string {
	if p.packets.written < perfettoMuch {
		return nil
	}
	return []string{"the timeline has " + strconv.FormatInt(p.packets.written>>20, 10) +
		" MB; a browser may fail to load it. Reduce it with --from-time, --to-time, --nodes or --kinds, or open it with trace_processor"}
}

// perfettoMuch is a size in bytes at which ui.perfetto.dev is no longer sure to open a file.
const perfettoMuch = 200 << 20
