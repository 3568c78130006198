package explain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/analysis"
)

// Limits of a history. A related event gets half of maxNodeEvents and no triggers.
const (
	maxTriggers   = 3
	maxNodeEvents = 20
	maxOfType     = 8 // of maxNodeEvents
	maxOfNodeType = 3 // of those, on one node
	maxRestarts   = 10
	maxFaults     = 8
)

// history is a sink that selects, from all events up to a target, the few that a reader needs:
//
//   - the target's nearest triggers, such as the messages that led directly to it
//   - the nodes' own events in its causal past, preferring recent events and rare types
//   - the latest log lines in that past
//   - the latest faults, crashes and restarts, even outside that past, because a fault that
//     prevents a message leaves no causal link
type history struct {
	*eventFormatter
	target   *trace.Event
	pasts    []*pastEvents // of the target, then of the related events
	required []uint64      // the target, its triggers and the related events

	faultKeys map[string]string // by the name of the fault

	shown            map[uint64]*trace.Event
	faults, restarts []*trace.Event
	crashed          map[sim.NodeID]bool
	drops            map[uint64]*faultDrops // by the seq of fault_begin
	counts           map[string]int         // of the events in the pasts, and of faults, by category
}

// faultDrops holds the packets that a fault dropped up to the target.
type faultDrops struct {
	n    int
	from []sim.NodeID // the neighbours whose packets to the target's node it dropped
}

// pastEvents holds the latest node events in the causal past of one event.
type pastEvents struct {
	*analysis.Past
	of     *trace.Event
	limit  int
	latest map[nodeType][]*trace.Event
	counts map[string]int // by category
	logs   logTail
}

type nodeType struct {
	node     sim.NodeID
	category string
}

func newHistory(f *eventFormatter, order *analysis.Causality, target *trace.Event, related []*trace.Event) *history {
	h := &history{
		eventFormatter: f, target: target, required: order.Triggers(target.Seq, maxTriggers),
		shown: map[uint64]*trace.Event{}, crashed: map[sim.NodeID]bool{}, drops: map[uint64]*faultDrops{}, counts: map[string]int{},
	}
	limit := maxNodeEvents
	for _, e := range append([]*trace.Event{target}, related...) {
		h.pasts = append(h.pasts, &pastEvents{order.Past(e.Seq), e, limit, map[nodeType][]*trace.Event{}, map[string]int{}, logTail{}})
		h.required, limit = append(h.required, e.Seq), maxNodeEvents/2
	}
	return h
}

// category groups events for selection, and names them in the list of omissions.
func category(e *trace.Event) string {
	switch {
	case trace.IsLogLine(e):
		return "log"
	case e.Kind == trace.ProgramEvent:
		return fmt.Sprintf("%q", e.What)
	case ofPacket(e) || e.Kind == trace.TransmissionRescheduled || e.Kind == trace.PayloadBytes || e.Kind == trace.StorePut:
		return "packet"
	case isOfFault(e):
		return "fault"
	}
	return e.Kind.String()
}

// Emit implements trace.Sink.
func (h *history) Emit(e *trace.Event) {
	if e.Seq == 0 || e.Seq > h.target.Seq {
		return
	}
	h.observe(e)
	if slices.Contains(h.required, e.Seq) && (e.Kind != trace.NodeUp || e.Seq == h.target.Seq) { // a first start explains nothing
		h.shown[e.Seq] = new(e.Clone())
	}
	h.countDrop(e)
	counted := true
	switch {
	case isOfFault(e):
		h.faults = append(h.faults, new(e.Clone()))
	case e.Kind == trace.NodeDown || e.Kind == trace.NodeUp && h.crashed[e.Node]:
		h.crashed[e.Node] = true
		h.restarts = append(h.restarts, new(e.Clone()))
	default:
		counted = false
		for _, p := range h.pasts {
			if p.Contains(e) {
				counted = true
				p.add(e)
			}
		}
	}
	if counted {
		h.counts[category(e)]++
	}
}

func (h *history) countDrop(e *trace.Event) {
	if e.Kind == trace.FaultBegin {
		h.drops[e.Seq] = &faultDrops{}
	}
	from, to := e.Peer, e.Node
	if e.Layer == trace.Wire && !e.ByReceiver() {
		from, to = to, from
	}
	for _, fault := range e.Because {
		if d := h.drops[fault]; d != nil && e.Kind == trace.EnvelopeDropped {
			if d.n++; to == h.target.Node && from >= 0 && !slices.Contains(d.from, from) {
				d.from = append(d.from, from)
			}
		}
	}
}

func (p *pastEvents) add(e *trace.Event) {
	if category(e) == "packet" || e.Kind.OfMessage() || e.Kind == trace.ProgramAnswer || e.Kind == trace.NodeUp || e.Seq == p.of.Seq {
		return
	}
	if trace.IsLogLine(e) {
		p.logs.add(e)
		return
	}
	key := nodeType{e.Node, category(e)}
	p.latest[key] = lastOf(append(p.latest[key], new(e.Clone())), maxOfNodeType)
	p.counts[key.category]++
}

// selected returns the events with the lowest product of age and frequency of their type. A burst
// of rare events, such as an election, thus outlasts the routine events that follow it. If the
// nodes emit events of their own, those of the built-in protocols are skipped.
func (p *pastEvents) selected() []*trace.Event {
	all := slices.Concat(slices.Collect(maps.Values(p.latest))...)
	if slices.ContainsFunc(all, func(e *trace.Event) bool { return e.Kind == trace.ProgramEvent }) {
		all = where(all, func(e *trace.Event) bool { return e.Kind == trace.ProgramEvent || e.Kind == p.of.Kind })
	}
	cost := func(e *trace.Event) float64 {
		return float64(p.of.T.Sub(e.T)+time.Millisecond) * float64(p.counts[category(e)])
	}
	slices.SortFunc(all, func(a, b *trace.Event) int { return cmp.Or(cmp.Compare(cost(a), cost(b)), cmp.Compare(b.Seq, a.Seq)) })
	var first, rest []*trace.Event // every type appears once before any appears twice
	taken := map[string]int{}
	for _, e := range all {
		switch taken[category(e)]++; {
		case taken[category(e)] == 1:
			first = append(first, e)
		case taken[category(e)] <= maxOfType:
			rest = append(rest, e)
		}
	}
	all = append(first, rest...)
	return all[:min(p.limit, len(all))]
}

// selectedFaults returns the latest crashes and restarts, the last of each node involved, and the
// latest other faults, of which those still active come first.
func (h *history) selectedFaults() []*trace.Event {
	chosen := slices.Clone(lastOf(h.restarts, maxRestarts))
	for _, p := range h.pasts {
		chosen = append(chosen, lastOf(where(h.restarts, func(e *trace.Event) bool { return e.Node == p.of.Node && e.Seq <= p.of.Seq }), 2)...)
	}
	crashes, ended := map[uint64]bool{}, map[uint64]bool{} // by seq
	for _, e := range h.restarts {
		crashes[e.Cause] = true
	}
	for _, e := range h.faults {
		ended[e.Cause] = true
	}
	others := where(h.faults, func(e *trace.Event) bool { return !crashes[e.Seq] && !crashes[e.Cause] })
	active := where(others, func(e *trace.Event) bool { return e.Kind == trace.FaultBegin && !ended[e.Seq] })
	return slices.Concat(chosen, lastOf(others, maxFaults), lastOf(active, maxFaults))
}

func lastOf[T any](list []T, n int) []T { return list[max(0, len(list)-n):] }

// chain returns the selected events in order.
func (h *history) chain() CausalChain {
	chosen := h.selectedFaults()
	for _, p := range h.pasts {
		chosen = slices.Concat(chosen, p.selected(), p.logs.latest(maxLogLines*p.limit/maxNodeEvents, p.of.Node))
	}
	for _, e := range chosen {
		h.shown[e.Seq] = e
	}
	c := CausalChain{Title: "causal history", Steps: []Step{}}
	for _, seq := range slices.Sorted(maps.Keys(h.shown)) {
		e := h.shown[seq]
		step := h.step(e)
		step.Text = h.standalone(e) + h.faultDetail(e)
		step.Concurrent = e.Node != sim.NoNode && h.target.Node != sim.NoNode && !h.pasts[0].Contains(e)
		c.Steps = append(c.Steps, step)
		h.counts[category(e)]--
	}
	c.Omitted = omissions(h.counts)
	return c
}

// maxSenders limits the senders named for one fault.
const maxSenders = 5

// faultDetail names the fault behind a crash, or describes a fault that begins and the packets
// that it dropped.
func (h *history) faultDetail(e *trace.Event) string {
	if i := slices.IndexFunc(h.faults, func(f *trace.Event) bool { return f.Seq == e.Cause }); i >= 0 && e.Kind == trace.NodeDown {
		return " (" + faultName(h.faults[i]) + ")"
	}
	d := h.drops[e.Seq]
	if d == nil { // not the beginning of a fault
		return ""
	}
	text := ""
	if keys := h.faultKeys[e.Name]; keys != "" {
		text = " (" + human.ClipBytes(keys, maxDetailBytes) + ")"
	}
	if d.n == 0 {
		return text
	}
	text += "; it drops " + human.PlainPlural(d.n, "packet", "packets")
	if n := len(d.from); n > maxSenders {
		text += fmt.Sprintf(", including some to %s from %d neighbours", h.name(h.target.Node), n)
	} else if n > 0 {
		text += fmt.Sprintf(", including some to %s from %s", h.name(h.target.Node), h.list(slices.Sorted(slices.Values(d.from)), ", "))
	}
	return text
}

// omissions counts the omitted events by category, most frequent first.
func omissions(counts map[string]int) []OmittedEvents {
	var all []OmittedEvents
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		if counts[name] > 0 {
			all = append(all, OmittedEvents{name, int64(counts[name])})
		}
	}
	slices.SortStableFunc(all, func(a, b OmittedEvents) int { return cmp.Compare(b.Count, a.Count) })
	return all
}

// standalone describes an event to a reader who is not following one packet.
func (s *eventFormatter) standalone(e *trace.Event) string {
	switch {
	case e.Kind == trace.EnvelopeSent:
		return fmt.Sprintf("%s sends %s to %s (envelope %.8s)", s.name(e.Node), e.Type, s.name(e.Destination), e.ID)
	case e.Kind.OfEnvelope():
		return fmt.Sprintf("%s from %s to %s: %s", e.Type, s.name(e.Origin), s.name(e.Destination), s.sentence(e))
	case onAir(e):
		return fmt.Sprintf("envelope %.8s: %s", e.ID, s.sentence(e))
	case e.Kind == trace.ProgramEvent && !trace.IsLogLine(e):
		return strings.TrimSpace(fmt.Sprintf("%s: %s %s", s.name(e.Node), e.What, human.ClipBytes(e.Detail, maxDetailBytes)))
	}
	return s.sentence(e)
}

// maxDetailBytes limits the quoted detail of a node's own event or of a fault.
const maxDetailBytes = 120
