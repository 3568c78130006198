package explain

import (
	"cmp"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// frame is a radio_frame event, with what other events say about it.
type frame struct {
	seq                uint64
	id                 trace.EnvelopeID
	kind               string // the type of its envelope; "" if the trace lacks it
	from, to           sim.NodeID
	commit, start, end clock.Time
	ack                bool
	receivers          []reception
}

// reception is the level of a frame at a node that gets a copy.
type reception struct {
	node  sim.NodeID
	level int32
}

// recent is a map that keeps at least the latest maxRecent entries.
type recent[K comparable, V any] struct{ young, old map[K]V }

// maxRecent is far above the number of frames that can be on the air, or waiting, in a usable mesh.
const maxRecent = 1 << 15

func (r *recent[K, V]) put(key K, value V) {
	if r.young == nil || len(r.young) == maxRecent {
		r.old, r.young = r.young, map[K]V{}
	}
	r.young[key] = value
}

func (r *recent[K, V]) get(key K) V {
	if value, ok := r.young[key]; ok {
		return value
	}
	return r.old[key]
}

// airLog follows the frames of a run, so that it can describe those that an event refers to.
type airLog struct {
	*eventFormatter
	mesh *topology.Mesh // nil if only a trace is known

	types    recent[trace.EnvelopeID, string]
	frames   recent[uint64, *frame] // by seq
	lastHour [][]*frame             // by sender; only its last two frames unless there is a duty cycle
}

// airLog returns an empty log, or nil if the run is known to have no radios.
func (p *RecordedRun) airLog() (*airLog, error) {
	a := &airLog{eventFormatter: p.formatter(), lastHour: make([][]*frame, len(p.Names))}
	if p.Scenario == nil {
		return a, nil
	}
	if p.Scenario.Radio == nil {
		return nil, nil
	}
	var err error
	a.mesh, err = topology.New(p.Scenario)
	return a, err
}

// Emit implements trace.Sink.
func (a *airLog) Emit(e *trace.Event) {
	a.observe(e)
	switch {
	case e.Kind == trace.EnvelopeSent || e.Kind == trace.EnvelopeForwarded:
		a.types.put(e.ID, e.Type)
	case e.Kind == trace.RadioFrame:
		f := &frame{seq: e.Seq, id: e.ID, kind: a.types.get(e.ID), from: e.Node, to: e.Peer, commit: e.T, start: e.Start, end: e.Arrive, ack: e.Ack}
		a.frames.put(e.Seq, f)
		own := append(a.lastHour[e.Node], f)
		for len(own) > 2 && (!a.hasDutyCycle() || e.T.Sub(own[0].end) >= time.Hour) {
			own = own[1:]
		}
		a.lastHour[e.Node] = own
	case e.ByRadio():
		if f := a.frames.get(e.Cause); f != nil {
			f.receivers = append(f.receivers, reception{e.Peer, e.RSSI})
		}
	}
}

func (a *airLog) hasDutyCycle() bool { return a.mesh != nil && a.mesh.Radio.DutyCycle < sim.One }

// lastFrame returns the latest of a node's last two frames that passes a test, or nil. A radio
// commits at most one frame while another is on the air.
func (a *airLog) lastFrame(node sim.NodeID, test func(*frame) bool) *frame {
	for _, f := range slices.Backward(lastOf(a.lastHour[node], 2)) {
		if test(f) {
			return f
		}
	}
	return nil
}

// endingAt returns the frame of a node that ends at a time, or nil.
func (a *airLog) endingAt(node sim.NodeID, t clock.Time) *frame {
	return a.lastFrame(node, func(f *frame) bool { return f.end == t })
}

// radioLink returns the radio link between two nodes if it is up at a time, or nil. It ignores faults.
func (a *airLog) radioLink(from, to sim.NodeID, t clock.Time) *topology.MeshLink {
	l, linked := a.mesh.Find(from, to)
	if !linked || !l.Radio {
		return nil
	}
	first, planned := slices.BinarySearchFunc(a.mesh.Contacts, 0, func(c world.Contact, _ int) int { return cmp.Or(int(c.From-from), int(c.To-to)) })
	for _, c := range a.mesh.Contacts[first:] {
		if c.From != from || c.To != to {
			break
		}
		if c.Start <= t && t < c.End {
			return l
		}
	}
	if planned {
		return nil
	}
	return l
}

// level returns the level of a frame at a node, in thousandths of a dBm, and whether it is known.
func (a *airLog) level(f *frame, at sim.NodeID) (int32, bool) {
	if i := slices.IndexFunc(f.receivers, func(r reception) bool { return r.node == at }); i >= 0 {
		return f.receivers[i].level, true
	}
	if a.mesh != nil {
		if l := a.radioLink(f.from, at, f.commit); l != nil {
			return int32(a.mesh.Level(l, f.commit)), true
		}
	}
	return 0, false
}

// strongest returns the strongest frame at a node among the last frames that pass a test, or nil.
func (a *airLog) strongest(at sim.NodeID, test func(*frame) bool) (best *frame) {
	var top int32
	for node := range a.lastHour {
		if f := a.lastFrame(sim.NodeID(node), test); f != nil {
			if level, heard := a.level(f, at); heard && (best == nil || level > top) {
				best, top = f, level
			}
		}
	}
	return best
}

// other returns the frame that an event names among its further causes, or nil.
func (a *airLog) other(e *trace.Event) *frame {
	for _, seq := range e.Because {
		if f := a.frames.get(seq); f != nil {
			return f
		}
	}
	return nil
}

// hidden reports whether the sender of the later of two frames was out of range of the other.
// It requires a.mesh.
func (a *airLog) hidden(f, g *frame) bool {
	if f.seq > g.seq {
		f, g = g, f
	}
	return a.radioLink(f.from, g.from, f.commit) == nil
}
