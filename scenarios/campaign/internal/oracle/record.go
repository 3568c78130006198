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

// record is one run as rules see it: its events, and what the protocols of its nodes said
// to each other. It keeps nothing of a run with too many events.
type record struct {
	scenario *scenarios.Scenario
	mesh     *scenarios.Mesh
	result   *scenarios.Result
	analysis.Recording
	full bool

	cutAfter int  // events; the run then ends with its current instant. 0: never
	cut      bool // that has happened

	payloads          []payload
	payloadByEnvelope []int32 // positions in payloads, from 1; 0: none
	buffer            []byte
	texts             strings.Builder
	reader            jsonReader

	index     eventIndex
	effects   effects
	unsteady  []bool // by node; nil: not known yet
	dishonest []bool
	knowledge *knowledge // nil: not known yet

	actions map[uint64]schema.ActionKind // by event, see obeyed; nil: not known yet
}

// effects lists what each event caused, by the number of the event.
type effects struct{ first, next []int32 }

// Emit implements trace.Sink.
func (r *record) Emit(e *trace.Event) {
	switch {
	case r.full, r.cut, e.Seq == 0:
	case r.cutAfter > 0 && len(r.Events) >= r.cutAfter && e.T > r.Events[len(r.Events)-1].T:
		short := *r.scenario // the case has the same one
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

// heard returns who sent the message that an event hands to a protocol: in an envelope of
// its own, or through a session.
func heard(e *trace.Event) (from sim.NodeID, ok bool) {
	switch {
	case e.Kind == trace.SessionDeliver:
		return e.Peer, true
	case e.Kind == trace.EnvelopeDelivered && !e.Segment():
		return e.Origin, true
	}
	return sim.NoNode, false
}

// says returns to whom a node says something with an event, likewise.
func says(e *trace.Event) (to sim.NodeID, ok bool) {
	switch {
	case e.Kind == trace.SessionOffer:
		return e.Peer, true
	case e.Kind == trace.EnvelopeSent && !e.Segment():
		return e.Destination, true
	}
	return sim.NoNode, false
}

// replies lists what a node says to a peer, of one type, because of an event.
func (r *record) replies(e *trace.Event, to sim.NodeID, typ string) (all []*trace.Event) {
	for reply := range r.causedBy(e) {
		if peer, ok := says(reply); ok && peer == to && reply.Type == typ {
			all = append(all, reply)
		}
	}
	return all
}

// options returns those of a run that the record is to keep.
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

// firstEffect returns the number of the first event that an event caused; 0: none.
func (r *record) firstEffect(e *trace.Event) int32 {
	if len(r.effects.first) == 0 {
		r.findEffects()
	}
	return r.effects.first[e.Seq]
}

// findEffects finds the effects of each event. Events are numbered from 1, without gaps.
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

// objection is what a rule says about a run: which event broke it, and how.
type objection struct {
	event *trace.Event
	what  string
}

func object(e *trace.Event, format string, args ...any) *objection {
	return &objection{e, fmt.Sprintf(format, args...)}
}

// followAll hands the events about some topics to a rule, until it objects.
func (r *record) followAll(about topics, take func(*trace.Event) *objection) *objection {
	for i := range r.index.about(about) {
		if o := take(&r.Events[i]); o != nil {
			return o
		}
	}
	return nil
}

// followHonest is followAll for the events of honest nodes.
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

// followSteady is followHonest without the nodes whose clocks are not right.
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

// follow is followHonest for what concerns a node's own dealings: not the copies that it relays,
// nor those that links lose or that come twice.
func (r *record) follow(take func(*trace.Event) *objection) *objection {
	return r.followHonest(everyKind&^kinds(trace.EnvelopeTransmitted, trace.EnvelopeForwarded, trace.EnvelopeDropped)|rejections, take)
}

// prompt returns the event of this instant at the same node that caused an event; nil if it
// was a timer, or the application.
func (r *record) prompt(e *trace.Event) *trace.Event {
	if e.Cause == 0 || r.Events[e.Cause-1].T != e.T || r.Events[e.Cause-1].Node != e.Node {
		return nil
	}
	return &r.Events[e.Cause-1]
}

// causes reports whether an event directly causes one of a kind.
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

// forgetPeers removes all that a node knows of its peers from a table.
func forgetPeers[V any](table map[pair]V, node sim.NodeID) {
	maps.DeleteFunc(table, func(p pair, _ V) bool { return p[0] == node })
}

// jitterOf returns how much a jittered wait may differ, rounding included.
func jitterOf(wait time.Duration, share schema.Ratio) time.Duration {
	return time.Duration(sim.ScaleHalfUp(uint64(wait), uint64(share), uint64(sim.One))) + 2
}

// steady reports whether a node measures time as the run does: its clock is right, and it
// never stands still.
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

// hasFault reports whether the scenario has a fault of a kind.
func (r *record) hasFault(kind string) bool {
	return slices.ContainsFunc(r.scenario.Faults, func(f schema.Fault) bool { return schema.KindName(f.Kind) == kind })
}

// honest reports whether a node is no adversary.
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
