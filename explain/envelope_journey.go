package explain

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/trace"
)

// journey is a sink that follows one message through the stores of a run. It keeps a stay for each
// store, rather than the events of every packet.
type journey struct {
	*eventFormatter
	id  trace.EnvelopeID
	end clock.Time // of the run, or of its trace

	sent       *trace.Event
	stays      []*stay // in the order in which they began
	holders    map[sim.NodeID]*stay
	senders    map[sim.NodeID]sim.NodeID // by node, the neighbour that last sent it the message
	deliveries []trace.Event
	drops      []trace.Event               // except duplicates
	switches   map[sim.NodeID][]clock.Time // by node, the times at which it started and went down, in turn
}

// stay is the time that a message spent in one store.
type stay struct {
	node, from   sim.NodeID // from is NoNode at the origin, or if the trace lacks transmissions
	seq          uint64     // of its store_put
	since, until clock.Time // until is the journey's end while the message is there
	copies, left int32      // at the start, and at the end
}

// journeyOf repeats the run, and returns the journey of a message. It returns nil if no node
// stored the message.
func (p *RecordedRun) journeyOf(id trace.EnvelopeID) (*journey, error) {
	if p.Scenario != nil && !p.Scenario.Routing.Stores() {
		return nil, nil
	}
	j := &journey{eventFormatter: p.formatter(), id: id, holders: map[sim.NodeID]*stay{}, senders: map[sim.NodeID]sim.NodeID{}, switches: map[sim.NodeID][]clock.Time{}}
	if err := p.playUntilPanic(j); err != nil || j.sent == nil || len(j.stays) == 0 {
		return nil, err
	}
	if p.Scenario != nil {
		j.end = clock.Time(p.Scenario.Duration)
	}
	for _, s := range j.waiting() {
		s.until = j.end
	}
	return j, nil
}

// Emit implements trace.Sink.
func (j *journey) Emit(e *trace.Event) {
	j.end = e.T
	if e.Kind == trace.NodeUp || e.Kind == trace.NodeDown {
		j.switches[e.Node] = append(j.switches[e.Node], e.T)
	}
	if j.observe(e); e.ID != j.id {
		return
	}
	switch e.Kind {
	case trace.EnvelopeSent:
		j.sent = new(e.Clone())
	case trace.EnvelopeTransmitted:
		j.senders[e.Peer] = e.Node
	case trace.StorePut:
		j.put(e)
	case trace.EnvelopeDelivered:
		j.deliveries = append(j.deliveries, e.Clone())
	case trace.EnvelopeDropped:
		if e.LeavesStore() {
			j.leave(e)
		}
		if e.Reason != trace.Duplicate && len(j.drops) < maxRecorded {
			j.drops = append(j.drops, e.Clone())
		}
	}
}

func (j *journey) put(e *trace.Event) {
	s := j.holders[e.Node]
	if s == nil {
		s = &stay{node: e.Node, from: sim.NoNode, seq: e.Seq, since: e.T, copies: e.Copies}
		if from, known := j.senders[e.Node]; known {
			s.from = from
		}
		j.stays, j.holders[e.Node] = append(j.stays, s), s
	}
	if s.left = e.Copies; e.LeavesStore() {
		j.leave(e)
	}
}

func (j *journey) leave(e *trace.Event) {
	if s := j.holders[e.Node]; s != nil {
		s.until = e.T
		delete(j.holders, e.Node)
	}
}

// downSince returns the time of the crash, if a node was down after one at a given time.
func (j *journey) downSince(node sim.NodeID, at clock.Time) (since clock.Time, down bool) {
	n, _ := slices.BinarySearch(j.switches[node], at+1)
	if n == 0 || n%2 == 1 {
		return 0, false
	}
	return j.switches[node][n-1], true
}

// waiting returns the stays that have not ended.
func (j *journey) waiting() []*stay {
	return where(j.stays, func(s *stay) bool { return j.holders[s.node] == s })
}

// carriers returns the stays of the packet that a delivery brought, from the origin on.
func (j *journey) carriers(delivery *trace.Event) []*stay {
	var chain []*stay
	path, before := delivery.Path[:len(delivery.Path)-1], delivery.Seq
	for _, s := range slices.Backward(j.stays) {
		if len(path) > 0 && s.node == path[len(path)-1] && s.seq < before {
			chain, path, before = append(chain, s), path[:len(path)-1], s.seq
		}
	}
	slices.Reverse(chain)
	return chain
}

// arrived reports whether a unicast message has reached its destination.
func (j *journey) arrived() bool { return j.sent.Destination != sim.Everyone && len(j.deliveries) > 0 }

// outcome says in a few lines what became of the message. The obstacles explain a missing delivery.
func (j *journey) outcome(obstacles []string) []string {
	var lines []string
	switch last := len(j.deliveries) - 1; {
	case j.arrived():
		d := &j.deliveries[0]
		lines = append(lines, fmt.Sprintf("%s received it at %v, after %v over %s", j.name(d.Node), d.T, d.Latency, linkCount(len(d.Path)-1)),
			"carried by "+j.carriersText(d))
	case last >= 0:
		d := &j.deliveries[last]
		lines = append(lines, fmt.Sprintf("%s received it; the last was %s at %v", human.PlainPlural(last+1, "node", "nodes"), j.name(d.Node), d.T))
	default:
		lines = append([]string{"it was not delivered"}, obstacles...)
	}
	waiting := j.waiting()
	switch {
	case len(waiting) > 0 && j.arrived():
		lines = append(lines, fmt.Sprintf("at %v, %s a copy: %s", j.end, human.PlainPlural(len(waiting), "store still holds", "stores still hold"), j.nodesText(waiting)))
	case len(waiting) > 0:
		lines = append(lines, fmt.Sprintf("at %v, it still waits in %s: %s", j.end, human.PlainPlural(len(waiting), "store", "stores"), j.nodesText(waiting)))
	case !j.arrived() && len(j.drops) > 0:
		e := &j.drops[len(j.drops)-1]
		lines = append(lines, fmt.Sprintf("no store holds it; its last drop was at %v: %s", e.T, j.dropped(e)))
	}
	if len(j.drops) > 1 || len(j.drops) == 1 && (j.arrived() || len(waiting) > 0) {
		lines = append(lines, "dropped copies: "+j.dropsText())
	}
	return lines
}

// mostNamed bounds the nodes that a line names.
const mostNamed = 5

func (j *journey) nodesText(stays []*stay) string {
	var names []string
	for _, s := range stays {
		names = append(names, j.name(s.node))
	}
	return human.List(names, mostNamed)
}

// carriersText names the carriers of a delivery, each with the time until the next node had the message.
func (j *journey) carriersText(delivery *trace.Event) string {
	var words []string
	next := delivery.T
	for _, s := range slices.Backward(j.carriers(delivery)) {
		words, next = append(words, fmt.Sprintf("%s for %v", j.name(s.node), human.Round(next.Sub(s.since)))), s.since
	}
	slices.Reverse(words)
	return human.List(words, mostNamed)
}

func (j *journey) dropsText() string {
	counts := map[trace.Reason]int{}
	for i := range j.drops {
		counts[j.drops[i].Reason]++
	}
	var words []string
	for _, r := range trace.Reasons() {
		if counts[r] > 0 {
			words = append(words, fmt.Sprintf("%d %s", counts[r], r))
		}
	}
	return strings.Join(words, ", ")
}

// mostJourneySteps bounds the account of a message that did not arrive, or of a broadcast.
const mostJourneySteps = 16

// account lists the steps of the journey. Of a delivered unicast message, it lists only those
// of the packet that arrived.
func (j *journey) account(title string) CausalChain {
	steps := []Step{j.step(j.sent)}
	stays, events, most := j.stays, slices.Concat(j.deliveries, j.drops), mostJourneySteps
	if j.arrived() {
		stays, events, most = j.carriers(&j.deliveries[0]), j.deliveries[:1], maxSteps
	}
	for _, s := range stays {
		steps = append(steps, Step{T: s.since, Seq: s.seq, Text: j.stayText(s)})
	}
	for i := range events {
		step := j.step(&events[i])
		step.Because = j.faultsBehind(&events[i])
		steps = append(steps, step)
	}
	slices.SortFunc(steps, func(a, b Step) int { return int(int64(a.Seq) - int64(b.Seq)) })
	left := max(len(steps)-most, 0)
	if left > 0 {
		steps = slices.Delete(steps, most/2, most/2+left)
	}
	return CausalChain{Title: title, Steps: steps, Left: left}
}

func (j *journey) stayText(s *stay) string {
	text := j.name(s.node) + " stores it"
	if s.from != sim.NoNode {
		text = fmt.Sprintf("%s gets it from %s and stores it", j.name(s.node), j.name(s.from))
	}
	if s.copies > 1 {
		text += fmt.Sprintf(" with %d copies", s.copies)
	}
	switch held := human.Round(s.until.Sub(s.since)); {
	case j.arrived():
		return text
	case j.holders[s.node] == s:
		return fmt.Sprintf("%s; it is still there %v later", text, held)
	default:
		return fmt.Sprintf("%s for %v", text, held)
	}
}
