package observe

import (
	"cmp"
	"slices"

	"meshsim/trace"
)

// Effects is a sink that finds the effect of each fault. A copy was affected by a fault
// if an envelope_* event names its fault_begin in because. A route, session or trust
// level was affected if its chain of causes leads to the beginning or end of the fault.
// Any other event with such a chain makes the effect uncertain.
//
// The absence of a message is not an event, so no chain of causes begins there. If a
// partition or crash silences a node, the dropped hellos count, but not the routes that
// other nodes give up when a timer reveals the silence. For the same reason the sink
// leaves FaultEffect.Inputs to the world.
//
// Events of faults, links and nodes in such chains are remembered for the whole run.
// Others are remembered while their seq is among the newest 65 536 and no later event
// has taken their slot.
type Effects struct {
	faults    map[string]int32 // index by name
	effects   []trace.FaultEffect
	permanent []attribution // by seq
	filter    [64]uint64    // a bit for each of those, by the low bits of seq; saves most searches

	// Recent events, by the low bits of seq. Nearly every event is looked up here, so the rest of
	// seq lies apart, where it stays in the processor's cache.
	laps   []uint32 // see slotOf; 0: none
	recent []int32  // the fault
}

// attribution says that an event was caused by a fault.
type attribution struct {
	seq   uint64
	fault int32
}

const recentSize = 1 << 16

// slotOf returns the place of a recent event, and what tells it from others of that place.
func slotOf(seq uint64) (slot int, lap uint32) {
	return int(seq % recentSize), uint32(seq/recentSize) + 1
}

// NewEffects returns a sink for any number of faults.
func NewEffects() *Effects { return &Effects{faults: make(map[string]int32)} }

// Of returns the effect of a fault so far; it is zero if the fault never began.
func (f *Effects) Of(fault string) trace.FaultEffect {
	i, ok := f.faults[fault]
	if !ok {
		return trace.FaultEffect{}
	}
	effect := f.effects[i]
	effect.Uncertain = effect == trace.FaultEffect{Uncertain: true}
	return effect
}

// Began reports whether seq is the fault_begin or fault_end event of a fault, or
// another permanent event caused by it.
func (f *Effects) Began(fault string, seq uint64) bool {
	i, ok := f.find(seq)
	at, known := f.faults[fault]
	return ok && known && i == at
}

// anyFault reports whether any fault has begun. Until then Emit needs to see only fault
// events.
func (f *Effects) anyFault() bool { return len(f.permanent) > 0 }

// Emit counts the event.
func (f *Effects) Emit(e *trace.Event) {
	switch e.Kind {
	case trace.FaultBegin, trace.FaultEnd:
		f.keep(e.Seq, f.index(e.Name))
		return
	}
	if !f.anyFault() {
		return
	}
	if len(e.Because) > 0 && (e.Kind.OfEnvelope() || e.Kind == trace.RadioMissed) {
		f.countBlamed(e)
	}
	fault, ok := f.faultBehind(e)
	if !ok {
		return
	}
	switch e.Kind {
	case trace.LinkUp, trace.LinkDown, trace.NodeUp, trace.NodeDown:
		f.keep(e.Seq, fault)
		return
	case trace.RouteChanged:
		f.effects[fault].Routes++
	case trace.SessionOpen, trace.SessionClose, trace.HeartbeatTimeout, trace.SessionRetransmit, trace.SessionOverflow:
		f.effects[fault].Sessions++
	case trace.TrustUpdated:
		f.effects[fault].Trust++
	default:
		f.effects[fault].Uncertain = true
	}
	f.remember(e.Seq, fault)
}

// keep notes an event for the whole run.
func (f *Effects) keep(seq uint64, fault int32) {
	f.permanent = append(f.permanent, attribution{seq, fault})
	f.filter[seq/64%64] |= 1 << (seq % 64)
}

// remember notes a recent event. The table grows with the run, since most runs of a campaign
// are short.
func (f *Effects) remember(seq uint64, fault int32) {
	i, lap := slotOf(seq)
	if i >= len(f.recent) {
		more := min(2*i+1, recentSize) - len(f.recent)
		f.laps, f.recent = append(f.laps, make([]uint32, more)...), append(f.recent, make([]int32, more)...)
	}
	f.laps[i], f.recent[i] = lap, fault
}

// attributeHop is Emit for both events of a hop, which have no further causes: the second
// one follows from the first.
func (f *Effects) attributeHop(e *trace.Event) {
	if fault, ok := f.faultBehind(e); ok {
		f.effects[fault].Uncertain = true
		for seq := e.Seq; seq <= e.Seq+1; seq++ {
			f.remember(seq, fault)
		}
	}
}

// index returns the index of a fault, adding it when it begins for the first time.
func (f *Effects) index(name string) int32 {
	i, ok := f.faults[name]
	if !ok {
		i = int32(len(f.effects))
		f.faults[name] = i
		f.effects = append(f.effects, trace.FaultEffect{})
	}
	return i
}

// countBlamed counts a copy once for every fault that the event names.
func (f *Effects) countBlamed(e *trace.Event) {
	for n, seq := range e.Because {
		fault, ok := f.find(seq)
		if ok && !slices.ContainsFunc(e.Because[:n], func(before uint64) bool {
			same, ok := f.find(before)
			return ok && same == fault
		}) {
			f.effects[fault].Envelopes++
		}
	}
}

// faultBehind returns the fault to which the causes of an event lead, if any.
func (f *Effects) faultBehind(e *trace.Event) (fault int32, ok bool) {
	if e.Cause == 0 {
		return 0, false
	}
	if i, lap := slotOf(e.Cause); i < len(f.laps) && f.laps[i] == lap {
		return f.recent[i], true
	}
	return f.find(e.Cause)
}

// find looks up a permanent attribution.
func (f *Effects) find(seq uint64) (fault int32, ok bool) {
	if f.filter[seq/64%64]&(1<<(seq%64)) == 0 || seq > f.permanent[len(f.permanent)-1].seq { // as for most causes
		return 0, false
	}
	i, ok := slices.BinarySearchFunc(f.permanent, seq, func(t attribution, seq uint64) int { return cmp.Compare(t.seq, seq) })
	if !ok {
		return 0, false
	}
	return f.permanent[i].fault, true
}
