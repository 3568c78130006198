package world

import (
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// briefWait is the longest wait for a wire that is no sign of load. Ignoring such packets keeps the meter off the hot path.
// An overload soon causes longer waits, or drops.
const briefWait = 10 * time.Millisecond

// LoadSource is a traffic entry or a class of custom messages or, if Flow is zero, a type of message.
type LoadSource struct {
	Flow trace.Flow // without the number of a row
	Type string
}

// Load is what one source offered to a wire or to the channel at a node, after the warm-up.
type Load struct {
	Source  int // index in LoadSources
	Packets int64
	Amount  int64 // bytes for a wire, nanoseconds of air time for the channel

	// First and Last are times of submission, so a burst stays short however much queues spread it out.
	First, Last clock.Time
}

func (l *Load) add(other Load) {
	if l.Packets == 0 {
		l.First = other.First
	}
	l.Packets += other.Packets
	l.Amount += other.Amount
	l.First = min(l.First, other.First)
	l.Last = max(l.Last, other.Last)
}

// loadMeter counts loads by source and place. A place is a link or, if both ends are the same node, the channel there.
type loadMeter struct {
	sources  []LoadSource
	bySource map[LoadSource]loadsByPlace
}

type loadsByPlace map[netmodel.Ends]*Load

func (m *loadMeter) of(e *mesh.Envelope) loadsByPlace {
	source := LoadSource{Flow: e.Flow}
	if e.Flow.IsRow {
		source.Flow.Name = ""
	} else if e.Flow.Name == "" {
		source.Type = e.Type
	}
	loads := m.bySource[source]
	if loads == nil {
		if m.bySource == nil {
			m.bySource = map[LoadSource]loadsByPlace{}
		}
		loads = loadsByPlace{}
		m.bySource[source] = loads
		m.sources = append(m.sources, source)
	}
	return loads
}

func (p loadsByPlace) count(from, to sim.NodeID, e *mesh.Envelope, amount int64) {
	place := netmodel.Ends{From: from, To: to}
	load := p[place]
	if load == nil {
		load = new(Load)
		p[place] = load
	}
	load.add(Load{Packets: 1, Amount: amount, First: e.Sent, Last: e.Sent})
}

// at returns the loads of some places, summed by source.
func (m *loadMeter) at(places ...netmodel.Ends) (all []Load) {
	for i, source := range m.sources {
		sum, loads := Load{Source: i}, m.bySource[source]
		for _, place := range places {
			if load := loads[place]; load != nil {
				sum.add(*load)
			}
		}
		if sum.Packets > 0 {
			all = append(all, sum)
		}
	}
	return all
}

// metersLoad excludes the last instant of the warm-up, which a sequel shares with the run before it.
func (w *World) metersLoad() bool { return w.engine.Now() > w.config.Metrics.From }

// mayHaveWaited reports whether the copy in w.verdict, which a link took, is a sign of load. The verdict doesn't
// show all waits in a mesh with uplinks or downlinks, so there every copy counts.
func (w *World) mayHaveWaited() bool {
	return w.hasAccessLinks || w.verdict.Start-w.engine.Now() > clock.Time(briefWait)
}

// meterWire counts a copy that was handed to a link.
func (w *World) meterWire(from, to sim.NodeID, e *mesh.Envelope) {
	if w.metersLoad() {
		w.loads.of(e).count(from, to, e, e.Size+w.net.Header(from, to))
	}
}

// meterAir counts the first try of an envelope at its sender and at the nodes that hear it. Retries and
// acknowledgements don't count, since they are what a load causes.
func (w *World) meterAir(o *outgoing, hearers []hearer) {
	if o.try > 0 || !w.metersLoad() {
		return
	}
	loads, air := w.loads.of(o.envelope), int64(w.air.AirTime(o.envelope.Size))
	loads.count(o.radio.node, o.radio.node, o.envelope, air)
	for i := range hearers {
		node := hearers[i].link.to
		loads.count(node, node, o.envelope, air)
	}
}

// LoadSources returns the sources of all loads.
func (w *World) LoadSources() []LoadSource { return w.loads.sources }

// ChannelLoads returns the frames that a node sent, heard, or could not send for lack of room.
func (w *World) ChannelLoads(node sim.NodeID) []Load {
	return w.loads.at(netmodel.Ends{From: node, To: node})
}

// QueueLoads returns the packets that waited in a queue or found no room there, and possibly others that passed it.
func (w *World) QueueLoads(q *Queue) []Load {
	var links []netmodel.Ends
	for from := range sim.NodeID(len(w.nodes)) {
		if from != q.From && q.From != sim.NoNode {
			continue
		}
		for _, to := range w.net.Neighbours(from) {
			if to == q.To || q.To == sim.NoNode {
				links = append(links, netmodel.Ends{From: from, To: to})
			}
		}
	}
	return w.loads.at(links...)
}
