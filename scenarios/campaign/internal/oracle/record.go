package oracle

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/analysis"
)

// record is a captured run, as the rules see it: its events and the payloads of its protocol
// messages. It keeps nothing if the run has more than maxEvents events.
type record struct {
	scenario *scenarios.Scenario
	mesh     *scenarios.Mesh
	result   *scenarios.Result
	analysis.Recording
	full bool

	cutAfter int  // after this many events, finish the current instant and stop; 0 for no limit
	cut      bool // the run was stopped by cutAfter

	payloads          []payload
	payloadByEnvelope []int32 // index into payloads + 1, or 0 if there is none
	buffer            []byte
	texts             strings.Builder
	reader            jsonReader

	index     eventIndex
	effects   effects
	unsteady  []bool // by node; nil until first needed
	dishonest []bool
	knowledge *knowledge // nil until first needed

	actions map[uint64]schema.ActionKind // by event number (see obeyed); nil until first needed
}

// effects holds a linked list of each event's direct effects, indexed by event number.
type effects struct{ first, next []int32 }

// Emit implements trace.Sink.
func (r *record) Emit(e *trace.Event) {
	switch {
	case r.full, r.cut, e.Seq == 0:
	case r.cutAfter > 0 && len(r.Events) >= r.cutAfter && e.T > r.Events[len(r.Events)-1].T:
		short := *r.scenario // a copy, so that the original stays unchanged
		short.Duration = time.Duration(r.Events[len(r.Events)-1].T)
		r.cut, r.scenario = true, &short
	case len(r.Events) >= maxEvents:
		r.full, r.Events = true, r.Events[:0]
		r.index.reset()
	default:
		if len(r.Events) == cap(r.Events) {
			r.grow()
		}
		r.addToIndex(e)
		r.Recording.Emit(e)
	}
}

func (r *record) addToIndex(e *trace.Event) {
	envelope := r.index.envelope(&e.ID)
	r.index.add(e, envelope, r.payloadIn(envelope))
}

// heard returns the sender of the message that an event delivers to a protocol, either in its own
// envelope or through a session.
func heard(e *trace.Event) (from sim.NodeID, ok bool) {
	switch {
	case e.Kind == trace.SessionDeliver:
		return e.Peer, true
	case e.Kind == trace.EnvelopeDelivered && !e.Segment():
		return e.Origin, true
	}
	return sim.NoNode, false
}

// says returns the recipient of the message that an event sends, either in its own envelope or
// through a session.
func says(e *trace.Event) (to sim.NodeID, ok bool) {
	switch {
	case e.Kind == trace.SessionOffer:
		return e.Peer, true
	case e.Kind == trace.EnvelopeSent && !e.Segment():
		return e.Destination, true
	}
	return sim.NoNode, false
}

// replies returns the messages of one type that a node sends to a peer in response to an event.
func (r *record) replies(e *trace.Event, to sim.NodeID, typ string) (all []*trace.Event) {
	for reply := range r.causedBy(e) {
		if peer, ok := says(reply); ok && peer == to && reply.Type == typ {
			all = append(all, reply)
		}
	}
	return all
}

// options extends o so that the record captures the run.
func (r *record) options(o scenarios.Options) scenarios.Options {
	o.Sinks = append(o.Sinks, r)
	o.OnSent, o.OnOffered = r.hear, r.hear
	stop := o.Stop
	o.Stop = func() bool { return r.cut || stop != nil && stop() }
	return o
}

// causedBy iterates over the events that an event caused directly, in order.
func (r *record) causedBy(e *trace.Event) iter.Seq[*trace.Event] {
	return func(yield func(*trace.Event) bool) {
		for i := r.firstEffect(e); i > 0 && yield(&r.Events[i-1]); i = r.effects.next[i] {
		}
	}
}

// firstEffect returns the number of the first event that e caused, or 0 if there is none.
func (r *record) firstEffect(e *trace.Event) int32 {
	if len(r.effects.first) == 0 {
		r.findEffects()
	}
	return r.effects.first[e.Seq]
}

// findEffects builds the lists of effects. Events are numbered from 1, without gaps.
func (r *record) findEffects() {
	briefs := r.index.briefs
	f := effects{zeroed(r.effects.first, len(briefs)+1), zeroed(r.effects.next, len(briefs)+1)}
	for i := len(briefs); i > 0; i-- {
		cause := briefs[i-1].cause
		f.next[i], f.first[cause] = f.first[cause], int32(i)
	}
	r.effects = f
}

func (r *record) name(id sim.NodeID) string {
	if id < 0 {
		return "the mesh"
	}
	return r.mesh.Nodes[id].ID
}

// isRadio reports whether there is a radio link from one node to another.
func (r *record) isRadio(from, to sim.NodeID) bool {
	if r.mesh.Radio == nil {
		return false
	}
	l := r.mesh.Link(from, to)
	return l != nil && l.Radio
}

// objection is a violation of a rule: the violating event and a description.
type objection struct {
	event *trace.Event
	what  string
}

func object(e *trace.Event, format string, args ...any) *objection {
	return &objection{e, fmt.Sprintf(format, args...)}
}

// followAll passes the events in the given topics to take, until it returns a violation.
func (r *record) followAll(about topics, take func(*trace.Event) *objection) *objection {
	for i := range r.index.about(about) {
		if o := take(&r.Events[i]); o != nil {
			return o
		}
	}
	return nil
}

// followHonest is like followAll, but only for the events of honest nodes.
func (r *record) followHonest(about topics, take func(*trace.Event) *objection) *objection {
	for i, b := range r.index.about(about) {
		if b.node < 0 || !r.honest(b.node) {
			continue
		}
		if o := take(&r.Events[i]); o != nil {
			return o
		}
	}
	return nil
}

// followSteady is like followHonest, but also skips nodes with clock skew or pauses.
func (r *record) followSteady(about topics, take func(*trace.Event) *objection) *objection {
	for i, b := range r.index.about(about) {
		if b.node < 0 || !r.honest(b.node) || !r.steady(b.node) {
			continue
		}
		if o := take(&r.Events[i]); o != nil {
			return o
		}
	}
	return nil
}

// follow is like followHonest for all topics, except link transmissions, forwarded packets, link
// losses and duplicates.
func (r *record) follow(take func(*trace.Event) *objection) *objection {
	return r.followHonest(everyKind&^kinds(trace.EnvelopeTransmitted, trace.EnvelopeForwarded, trace.EnvelopeDropped)|rejections, take)
}

// prompt returns the cause of e, if that happened at the same node and instant. It returns nil if a
// timer or the application caused e.
func (r *record) prompt(e *trace.Event) *trace.Event {
	if e.Cause == 0 || r.Events[e.Cause-1].T != e.T || r.Events[e.Cause-1].Node != e.Node {
		return nil
	}
	return &r.Events[e.Cause-1]
}

// causes reports whether e directly causes an event of kind k in the same instant.
func (r *record) causes(e *trace.Event, k trace.Kind) bool {
	for i := r.firstEffect(e); i > 0; i = r.effects.next[i] {
		if effect := &r.index.briefs[i-1]; effect.kind == k && effect.t == e.T {
			return true
		}
	}
	return false
}

// pair is a node and one of its peers.
type pair = [2]sim.NodeID

// forgetPeers deletes a node's entries for all its peers from a table.
func forgetPeers[V any](table map[pair]V, node sim.NodeID) {
	maps.DeleteFunc(table, func(p pair, _ V) bool { return p[0] == node })
}

// jitterOf returns the most by which jitter and rounding can change a wait.
func jitterOf(wait time.Duration, share schema.Ratio) time.Duration {
	return time.Duration(sim.ScaleHalfUp(uint64(wait), uint64(share), uint64(sim.One))) + 2
}

// steady reports whether a node's clock always shows the run's time, without skew or pauses.
func (r *record) steady(node sim.NodeID) bool {
	if r.unsteady == nil {
		r.findUnsteady()
	}
	return !r.unsteady[node]
}

func (r *record) findUnsteady() {
	s := r.scenario
	all := s.NodeDefaults.ClockOffset != 0 || s.NodeDefaults.ClockDrift != 0 || r.hasFault("pause") || r.hasFault("clock_skew")
	own := map[string]bool{}
	for _, n := range s.Nodes {
		own[n.ID] = n.ClockOffset != nil || n.ClockDrift != nil
	}
	for _, n := range r.mesh.Nodes {
		r.unsteady = append(r.unsteady, all || own[n.ID] || own[n.Host])
	}
}

// hasFault reports whether the scenario has a fault of the given kind.
func (r *record) hasFault(kind string) bool {
	return slices.ContainsFunc(r.scenario.Faults, func(f schema.Fault) bool { return schema.KindName(f.Kind) == kind })
}

// honest reports whether a node is neither an adversary nor a Sybil identity.
func (r *record) honest(node sim.NodeID) bool {
	if r.dishonest == nil {
		r.findDishonest()
	}
	return !r.dishonest[node]
}

func (r *record) findDishonest() {
	r.dishonest = make([]bool, len(r.mesh.Nodes))
	for _, a := range r.result.Adversaries {
		for _, id := range a.Nodes {
			if node, ok := r.mesh.Lookup(id); ok {
				r.dishonest[node] = true
			}
		}
	}
	for i, n := range r.mesh.Nodes {
		r.dishonest[i] = r.dishonest[i] || n.Host != ""
	}
}

// isSegment reports whether an envelope belongs to a session.
func isSegment(e *trace.Event) bool { return strings.HasPrefix(e.Type, "RTT_") }
