package explain

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/protocol/datagram"
	"meshsim/internal/text/human"
	"meshsim/netmodel"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// Step is one event of an explanation, in words.
type Step struct {
	T       clock.Time `json:"t"`
	Seq     uint64     `json:"seq"` // 0: not an event, but a state at that time
	Text    string     `json:"text"`
	Because []string   `json:"because,omitempty"` // further causes, such as a fault
	Grounds []Step     `json:"grounds,omitempty"` // what the step rests on, such as the messages that convinced a node

	Concurrent bool `json:"concurrent,omitempty"` // in a causal history, the event did not happen before the one explained

	logged  bool   // Text quotes a node's log
	dropped string // the sentence for a drop, and "" for other events
}

// Readable returns Text.
func (s Step) Readable() string { return s.Text }

// eventFormatter puts events into words. It must observe every event first, so that it
// can name the faults behind later ones.
type eventFormatter struct {
	names  []string
	faults map[uint64]string // by number of their fault_begin

	isUnneeded     func(fault string) bool // such a fault is never named as a cause; may be nil
	unneededEvents map[uint64]bool         // the begins and ends of those faults

	blockActions map[uint64]sim.NodeID // the blocked peers, by number of the action's event

	hostOf   func(id string) (program, table string) // nil if the scenario is unknown
	hasRadio map[sim.NodeID]bool                     // likewise

	blockTimeout time.Duration   // of sessions; 0 if the scenario is unknown
	metric       netmodel.Metric // of the routing
	hasPolicy    bool            // custom code chooses next hops for the built-in node
	loops        loopFinder
	blocks       *blockFinder
	movement     movementFinder
	timeouts     timeoutFinder
}

func newEventFormatter(names []string) *eventFormatter {
	return &eventFormatter{
		names: names, faults: map[uint64]string{}, unneededEvents: map[uint64]bool{}, blockActions: map[uint64]sim.NodeID{},
		loops: newLoopFinder(names), blocks: newBlockFinder(names),
		timeouts: newTimeoutFinder(),
	}
}

// formatter returns an eventFormatter that knows the scenario.
func (p *RecordedRun) formatter() *eventFormatter {
	s := newEventFormatter(p.Names)
	s.isUnneeded = p.isUnneeded
	if p.Scenario != nil {
		s.hostOf = assemble.HostIndex(p.Scenario)
		s.blockTimeout = p.Scenario.Session.BlockTimeout
		s.metric = effective.Metric(p.Scenario)
		s.hasRadio = radiosOf(p.Scenario, p.Names)
		s.hasPolicy = assemble.Describe(p.described()).HasPolicy
		s.movement = newMovementFinder(p.Scenario, len(p.Names))
		s.timeouts.helloInterval = p.Scenario.WithDefaults().Routing.Hello
		s.timeouts.deadInterval = effective.DeadInterval(p.Scenario)
		s.loops.readScenario(p)
		s.blocks.readScenario(p, s.loops.next)
	}
	return s
}

func radiosOf(s *schema.Scenario, names []string) map[sim.NodeID]bool {
	if s.Radio == nil {
		return nil
	}
	wired := map[string]bool{}
	for _, n := range s.Nodes {
		wired[n.ID] = n.Radio != nil && !*n.Radio
	}
	hasRadio := map[sim.NodeID]bool{}
	for id, name := range names {
		hasRadio[sim.NodeID(id)] = !wired[name]
	}
	return hasRadio
}

func (s *eventFormatter) observe(e *trace.Event) {
	s.loops.observe(e)
	s.blocks.observe(e)
	s.timeouts.observe(e)
	if e.Kind == trace.Action && e.What == "block" {
		s.blockActions[e.Seq] = e.Peer
	}
	if isOfFault(e) && s.isUnneeded != nil && s.isUnneeded(e.Name) {
		s.unneededEvents[e.Seq] = true
	} else if e.Kind == trace.FaultBegin {
		s.faults[e.Seq] = faultAsCause(e)
	}
}

func isOfFault(e *trace.Event) bool { return e.Kind == trace.FaultBegin || e.Kind == trace.FaultEnd }

func losesState(e *trace.Event) bool { return e.Kind == trace.NodeUp && e.Lose >= trace.LoseState }

// isDelivery reports whether a message arrives, in an envelope or through a session.
func isDelivery(e *trace.Event) bool {
	return e.Kind == trace.EnvelopeDelivered || e.Kind == trace.SessionDeliver
}

// isLoss reports whether a packet is dropped. A duplicate is no loss, since another copy came first.
func isLoss(e *trace.Event) bool {
	return e.Kind == trace.EnvelopeDropped && e.Reason != trace.Duplicate
}

func bySeq(a, b trace.Event) int { return cmp.Compare(a.Seq, b.Seq) }

// faultAsCause describes the fault of an event as a cause of another one.
func faultAsCause(begin *trace.Event) string {
	return fmt.Sprintf("%s, which began at %v", faultName(begin), begin.T)
}

func (s *eventFormatter) name(id sim.NodeID) string {
	switch id {
	case sim.Everyone:
		return "everyone"
	case sim.NoNode:
		return "the network"
	}
	return s.names[id]
}

// list joins the names of nodes.
func (s *eventFormatter) list(ids []sim.NodeID, between string) string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = s.name(id)
	}
	return strings.Join(names, between)
}

// step returns an event as a step of an explanation.
func (s *eventFormatter) step(e *trace.Event) Step {
	step := Step{T: e.T, Seq: e.Seq, Text: s.sentence(e), logged: trace.IsLogLine(e)}
	if isLoss(e) || e.Kind == trace.SessionDrop {
		step.dropped = step.Text
	}
	for _, seq := range e.Because {
		if fault, known := s.faults[seq]; known {
			step.Because = append(step.Because, fault)
		} else if !s.unneededEvents[seq] {
			step.Because = append(step.Because, fmt.Sprintf("#%d", seq))
		}
	}
	return step
}

// faultsBehind describes the faults among the further causes of an event.
func (s *eventFormatter) faultsBehind(e *trace.Event) (faults []string) {
	for _, seq := range e.Because {
		if fault, known := s.faults[seq]; known {
			faults = append(faults, fault)
		}
	}
	return faults
}

func (s *eventFormatter) sentence(e *trace.Event) string {
	if e.Kind == trace.SessionDrop {
		described := *e
		described.Why = s.sessionDropReason(e)
		e = &described
	}
	node, peer := s.name(e.Node), s.name(e.Peer)
	switch e.Kind {
	case trace.EnvelopeSent:
		return fmt.Sprintf("%s sends it to %s%s", node, s.name(e.Destination), s.neighbours(" via", e))
	case trace.EnvelopeForwarded:
		if e.Copies == 0 {
			return node + " keeps it" + attackText(e)
		}
		if last := len(e.Path) - 1; e.Injected && last > 0 && e.Path[last-1] == e.Peer { // the copy that has just arrived
			return node + " relays it again" + attackText(e)
		}
		if e.Injected {
			return node + " injects a copy of it" + s.neighbours(" to", e) + attackText(e)
		}
		return node + " forwards it" + s.neighbours(" to", e) + attackText(e)
	case trace.EnvelopeTransmitted:
		return s.transmitted(e)
	case trace.EnvelopeDelivered:
		what := "it"
		if e.Copy != 0 && (e.Type == datagram.OfHost || e.Type == datagram.OfProgram) {
			what = "a link's duplicate of a datagram"
		}
		return fmt.Sprintf("%s receives %s, %v after it was sent, over %s", node, what, e.Latency, linkCount(len(e.Path)-1)) + attackText(e)
	case trace.EnvelopeDropped:
		return s.dropped(e)
	case trace.RadioFrame:
		return s.frameSentence(e)
	case trace.RadioMissed:
		return s.missedSentence(e)
	case trace.StorePut:
		if !e.LeavesStore() {
			return node + " stores it"
		}
	case trace.ClaimResolved:
		return fmt.Sprintf("%s: claim %s from %s is %s", node, e.Claim, peer, e.State) + s.claimReason(e)
	}
	if trace.IsLogLine(e) {
		return s.logText(e)
	}
	place := ""
	if e.Node != sim.NoNode {
		if place = node; e.Peer != sim.NoNode {
			place += " → " + peer
		}
		place += ": "
	}
	if report, ok := s.routeReport(e); ok {
		return place + s.reportWords(report)
	}
	return place + s.words(e)
}

// words is trace.Words, with what only the scenario can tell.
func (s *eventFormatter) words(e *trace.Event) string {
	changesLink := e.Kind == trace.LinkDown || e.Kind == trace.LinkUp
	hasNoFault := e.Cause == 0 && e.T > 0
	switch {
	case e.Kind == trace.RouteChanged && e.Next != sim.NoNode:
		return fmt.Sprintf("route to %s now via %s, %s", s.name(e.Destination), s.name(e.Next), s.routeMetric(e))
	case changesLink && s.movement.field != nil && hasNoFault:
		return trace.Words(s.names, e) + ", because of movement"
	case e.Kind == trace.NodeUp && e.Lose != trace.NoLose && s.isHost(e.Node):
		return hostRestart(e)
	}
	return trace.Words(s.names, e)
}

func (s *eventFormatter) routeMetric(e *trace.Event) string {
	cost := s.metric.Format(time.Duration(e.Metric))
	if s.metric == netmodel.ByLatency { // a bare duration would read like the time of the event
		return "metric " + cost
	}
	return cost
}

// hostRestart describes the restart of a host. Its event tells only what the built-in
// node lost, but the program always loses its memory.
func hostRestart(e *trace.Event) string {
	lost := "its memory and unsynced files"
	if e.Lose == trace.LoseIdentity {
		lost = "its memory, files and identity"
	}
	return fmt.Sprintf("host restarted (incarnation %d), lost %s", e.Incarnation, lost)
}

func (s *eventFormatter) isHost(id sim.NodeID) bool {
	if s.hostOf == nil {
		return false
	}
	program, _ := s.hostOf(s.names[id])
	return program != ""
}

// attackText describes what an adversary does to the message.
func attackText(e *trace.Event) string {
	switch e.Misdeed {
	case trace.Altered:
		return ", altered"
	case trace.Delayed:
		return fmt.Sprintf(", after delaying it by %v", e.Kept)
	case trace.Withheld:
		return "; as an adversary, it does not forward it"
	}
	return ""
}

// neighbours says how many neighbours a message goes to, if there are any. A radio sends
// one frame however many neighbours hear it, so there the count would mislead.
func (s *eventFormatter) neighbours(preposition string, e *trace.Event) string {
	if e.Copies == 0 || s.hasRadio[e.Node] {
		return ""
	}
	return preposition + " " + human.PlainPlural(int(e.Copies), "neighbour", "neighbours")
}

func linkCount(n int) string { return human.PlainPlural(n, "hop", "hops") }

// transmitted says how long a copy waits for a link and how long it takes.
func (s *eventFormatter) transmitted(e *trace.Event) string {
	if e.ByRadio() {
		return fmt.Sprintf("%s's frame has %s dBm at %s", s.name(e.Node), decibels(e.RSSI), s.name(e.Peer))
	}
	text := fmt.Sprintf("%s transmits it to %s: ", s.name(e.Node), s.name(e.Peer))
	wait := time.Duration(e.Start - e.T)
	if e.Copy != 0 {
		text, wait = fmt.Sprintf("the link %s → %s duplicates it: ", s.name(e.Node), s.name(e.Peer)), 0
	}
	if e.Arrive == clock.Never {
		return text + "it waits, because the link's rate is 0"
	}
	if wait > 0 {
		text += fmt.Sprintf("%v in the queue, ", wait)
	}
	if e.Arrive > e.Start {
		text += fmt.Sprintf("%v on the link, ", time.Duration(e.Arrive-e.Start))
	}
	return text + fmt.Sprintf("due at %v", e.Arrive)
}

// dropped says why a copy was dropped.
func (s *eventFormatter) dropped(e *trace.Event) string {
	if text := s.radioLoss(e); text != "" {
		return text
	}
	node, peer := s.name(e.Node), s.name(e.Peer)
	link := node + " → " + peer
	hops := len(e.Path) - 1
	switch e.Reason {
	case trace.Loss:
		return "lost on " + link + " (random loss)"
	case trace.BurstLoss:
		return "lost on " + link + " (burst loss)"
	case trace.QueueFull:
		if e.ByReceiver() {
			return "dropped: the downlink queue of " + node + " is full"
		}
		return "dropped: the queue of " + link + " is full"
	case trace.MTU:
		return fmt.Sprintf("dropped on %s: %d bytes exceed the MTU", link, e.Size)
	case trace.Corrupt:
		return fmt.Sprintf("%s drops it: it arrived corrupted from %s", node, peer)
	case trace.Partition:
		return "lost on " + link + ": a partition separates the two nodes"
	case trace.LinkIsDown:
		return "lost on " + link + ": the link is down"
	case trace.NodeIsDown:
		if e.Layer == trace.Wire {
			return "lost: " + node + " crashes before sending it to " + peer
		}
		if e.LeavesStore() && len(e.Path) > 1 {
			return "lost: " + node + " crashes and loses its store"
		}
		return "lost: it arrives at " + node + ", which is down"
	case trace.HopLimit:
		return fmt.Sprintf("%s drops it: the hop limit is reached after %s", node, linkCount(hops)) + s.loopNote(s.loops.ofDrop(e))
	case trace.Loop:
		return fmt.Sprintf("%s drops it: it has already passed through its destination %s", node, s.name(e.Destination))
	case trace.NoRoute:
		if loop := s.loops.ofDrop(e); loop != nil {
			return fmt.Sprintf("%s drops it: its route to %s leads back", node, s.name(e.Destination)) + s.loopNote(loop)
		}
		if s.hasPolicy && hops > 0 {
			return fmt.Sprintf("%s drops it: no next hop to %s is usable and unvisited", node, s.name(e.Destination))
		}
		return fmt.Sprintf("%s drops it: there is no route to %s", node, s.name(e.Destination))
	case trace.UnknownPeer:
		return fmt.Sprintf("%s drops it: %s is an unknown peer", node, s.name(e.Destination))
	case trace.Blocked:
		return node + " drops it: the origin, previous hop or destination is blocked"
	case trace.Duplicate:
		return node + " drops it as a duplicate" + s.loopNote(s.loops.ofDrop(e))
	case trace.BadSignature:
		return node + " drops it: the signature is invalid"
	case trace.RateLimited:
		return node + " drops it: " + peer + " has exceeded the rate limit"
	case trace.BufferFull:
		return node + " drops it: its store is full"
	case trace.Adversary:
		return node + ", an adversary, drops it"
	}
	return fmt.Sprintf("%s drops it: %s", node, strings.ReplaceAll(e.Reason.Doc(), "`", ""))
}
