package explain

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/delivery"
	"meshsim/trace/observe"
)

// Phase is a part of a run between two changes from outside: a fault begins or ends, an
// adversary starts or stops, an operator acts. Messages count in the phase in which
// they were sent, everything else in the phase in which it happens.
type Phase struct {
	From, To  clock.Time
	Faults    []string // active ones, such as: partition "split"
	Misdeeds  []string // active adversaries, such as: adversary n9 (lie)
	Events    []string // other changes, in words
	Sent      int64    // messages
	Expected  int64    // deliveries: one per message, or per other node for a broadcast
	Delivered int64
	Latency   time.Duration // mean of those delivered
	Slowest   time.Duration // longest latency of those delivered
	Hops      float64       // mean of those delivered
	Drops     []Count       // by reason, those that occurred; with sessions, of messages, not of segments
	Peers     []Count       // handshakes, trust and similar, by event type, those that occurred
	Trust     TrustStats
	Claims    ClaimsStats
	Sessions  SessionsStats
}

// peerEvents are the event types of Phase.Peers, in order.
var peerEvents = []trace.Kind{
	trace.HandshakeStarted, trace.HandshakeCompleted, trace.HandshakeFailed, trace.HandshakeDeferred, trace.Introduced, trace.TrustUpdated, trace.MemoryUpdated,
}

// Count is how often something occurred.
type Count struct {
	What string
	N    int64
}

// Timeline is a run in phases.
type Timeline struct {
	About  []string // the comment at the top of the scenario
	Nodes  []string
	Phases []Phase
	Result *scenarios.Result
}

// BuildTimeline runs the scenario and divides the run into phases.
func BuildTimeline(s *schema.Scenario, o scenarios.Options) (*Timeline, error) {
	m, err := topology.New(s)
	if err != nil {
		return nil, err
	}
	n := newPhaseCollector(m.IDs(), assemble.Anchors(s, m), assemble.Misconducts(s, m), clock.Time(s.Duration))
	n.hostOf = assemble.HostIndex(s)
	o.Sinks = []trace.Sink{n}
	r, err := run.Checked(s, o)
	if err != nil {
		return nil, err
	}
	return &Timeline{About: s.Comment, Nodes: n.names, Phases: n.finish(clock.Time(r.SimNS)), Result: r}, nil
}

// phaseCollector is a sink that sorts events into phases.
type phaseCollector struct {
	*eventFormatter
	phases   []*phaseBuilder
	changes  []adversaryChange // of adversaries, still to come
	messages *delivery.Tracker[sentMessage]
	held     int64 // messages in sessions

	trust  trustTracker
	claims *observe.Claims
}

// sentMessage is what a timeline adds to an application message.
type sentMessage struct {
	phase *phaseBuilder // in which it was sent
	held  bool          // it counts in phaseCollector.held
}

type phaseMessage = delivery.Message[sentMessage]

// adversaryChange is when adversaries start or stop misbehaving.
type adversaryChange struct {
	t    clock.Time
	ends bool
	who  string
}

func newPhaseCollector(names []string, anchors observe.Anchors, misconducts []assemble.AdversarySchedule, end clock.Time) *phaseCollector {
	n := &phaseCollector{eventFormatter: newEventFormatter(names)}
	n.messages = delivery.NewTracker(len(names), math.MaxInt, delivery.Hooks[sentMessage]{
		OnSent: n.sent, OnDelivered: n.delivered, OnEvent: n.followMessage,
		OnEnded: func(m *phaseMessage) { m.Data.phase.Expected += m.Expected },
	})
	var dishonest []sim.NodeID
	for _, m := range misconducts {
		dishonest = append(dishonest, m.Nodes...)
		who := fmt.Sprintf("%s %s (%s)", adversaryWord(len(m.Nodes)), n.list(m.Nodes, ", "), m.Behaviour)
		for len(m.Nodes) > 0 {
			n.changes = append(n.changes, adversaryChange{m.From, false, who})
			if m.To != clock.Never {
				n.changes = append(n.changes, adversaryChange{m.To, true, who})
			}
			if m.Every == 0 || m.From.Add(m.Every) > end {
				break
			}
			m.From, m.To = m.From.Add(m.Every), m.To.Add(m.Every)
		}
	}
	slices.SortStableFunc(n.changes, func(a, b adversaryChange) int { return cmp.Compare(a.t, b.t) })
	n.trust = newTrustTracker(n.eventFormatter, anchors, dishonest)
	n.claims = observe.NewClaims(len(names), dishonest...)
	n.startPhase(0)
	return n
}

func adversaryWord(n int) string {
	if n == 1 {
		return "adversary"
	}
	return "adversaries"
}

// phaseBuilder is a phase under construction.
type phaseBuilder struct {
	Phase
	latency delivery.Durations
	hops    int64
	drops   map[trace.Reason]int64
	kinds   map[trace.Kind]int64

	suspects map[sim.NodeID]int     // indices in Trust.Suspects
	segments map[trace.Reason]int64 // lost segments of sessions
	refused  map[trace.Reason]int64 // segments that arrived and were refused
}

func (n *phaseCollector) current() *phaseBuilder { return n.phases[len(n.phases)-1] }

// startPhase starts a phase at t, unless one has just started.
func (n *phaseCollector) startPhase(t clock.Time) *phaseBuilder {
	next := &phaseBuilder{
		Phase: Phase{From: t}, drops: make(map[trace.Reason]int64), kinds: make(map[trace.Kind]int64),
		suspects: make(map[sim.NodeID]int), segments: make(map[trace.Reason]int64), refused: make(map[trace.Reason]int64),
	}
	if len(n.phases) > 0 {
		last := n.current()
		if last.From == t {
			return last
		}
		n.endPhase(t)
		next.Faults, next.Misdeeds = slices.Clone(last.Faults), slices.Clone(last.Misdeeds)
	}
	n.phases = append(n.phases, next)
	return next
}

// endPhase ends the current phase at t, and records the state at that time.
func (n *phaseCollector) endPhase(t clock.Time) {
	c := n.current()
	c.To = t
	n.trust.endPhase(c)
	c.Claims.Waiting = countWaiting(n.claims)
}

// applyChanges starts a phase at each change of an adversary until t.
func (n *phaseCollector) applyChanges(t clock.Time) {
	for len(n.changes) > 0 && n.changes[0].t <= t {
		c, now := n.startPhase(n.changes[0].t), n.changes[0]
		if n.changes = n.changes[1:]; now.ends {
			c.Misdeeds = removeName(c.Misdeeds, now.who)
		} else {
			c.Misdeeds = append(c.Misdeeds, now.who)
		}
	}
}

// finish ends the run at t. Changes at that very time start no phase.
func (n *phaseCollector) finish(t clock.Time) []Phase {
	n.applyChanges(t - 1)
	n.endPhase(t)
	n.messages.Finish()
	phases := make([]Phase, len(n.phases))
	for i, c := range n.phases {
		phases[i] = c.result()
	}
	return phases
}

// Emit implements trace.Sink.
func (n *phaseCollector) Emit(e *trace.Event) {
	n.applyChanges(e.T)
	if e.Kind == trace.Action {
		n.observe(e)
		n.startPhase(e.T)
	}
	c := n.current()
	c.kinds[e.Kind]++
	n.trust.record(c, e)
	if n.claims.Reads(e.Kind) && !n.trust.dishonest[e.Node] {
		was := countWaiting(n.claims)
		n.claims.Emit(e)
		c.Claims.record(n.eventFormatter, e, was-countWaiting(n.claims))
	}
	c.countSession(e)
	n.messages.Emit(e)
	switch e.Kind {
	case trace.FaultBegin:
		c := n.startPhase(e.T)
		c.Faults = append(c.Faults, faultName(e))
	case trace.FaultEnd:
		c := n.startPhase(e.T)
		c.Faults = removeName(c.Faults, faultName(e))
	case trace.NodeUp:
		if e.T > 0 {
			n.addEvent(n.names[e.Node] + ": " + n.words(e))
		}
	case trace.NodeDown:
		n.addEvent(n.names[e.Node] + ": " + n.words(e))
	case trace.LinkUp, trace.LinkDown:
		n.addEvent(fmt.Sprintf("%s %s→%s", strings.ReplaceAll(e.Kind.String(), "_", " "), n.names[e.Node], n.names[e.Peer]))
	case trace.Action:
		n.addEvent(n.sentence(e))
	}
}

func (n *phaseCollector) addEvent(words string) {
	c := n.current()
	c.Events = append(c.Events, words)
}

func (n *phaseCollector) sent(m *phaseMessage, _ *trace.Event) {
	m.Data.phase = n.current()
	m.Data.phase.Sent++
}

func (n *phaseCollector) delivered(m *phaseMessage, e *trace.Event) {
	m.Data.phase.latency.Add(e.Latency)
	m.Data.phase.hops += delivery.Hops(e)
}

func (n *phaseCollector) followMessage(m *phaseMessage, e *trace.Event) {
	switch {
	case m.InSession:
		n.countSessionMessage(m, e)
	case isLoss(e):
		m.Data.phase.drops[e.Reason]++
	}
}

// result returns the phase with its means.
func (c *phaseBuilder) result() Phase {
	c.Delivered, c.Latency, c.Slowest = c.latency.Count, c.latency.Mean(), c.latency.Max
	c.Hops = float64(c.hops) / float64(max(c.Delivered, 1))
	c.Drops = append(c.Drops, countsByReason(c.drops)...)
	c.Sessions.Segments, c.Sessions.Refused = countsByReason(c.segments), countsByReason(c.refused)
	for _, kind := range peerEvents {
		if k := c.kinds[kind]; k > 0 {
			c.Peers = append(c.Peers, Count{kind.String(), k})
		}
	}
	return c.Phase
}

// countsByReason lists drops in the order of the result document.
func countsByReason(counted map[trace.Reason]int64) (all []Count) {
	for _, reason := range trace.Reasons() {
		if k := counted[reason]; k > 0 {
			all = append(all, Count{reason.String(), k})
		}
	}
	return all
}

// increment adds one to the count of what.
func increment(all []Count, what string) []Count {
	for i := range all {
		if all[i].What == what {
			all[i].N++
			return all
		}
	}
	return append(all, Count{what, 1})
}

func faultName(e *trace.Event) string { return fmt.Sprintf("%s %q", e.What, e.Name) }

func removeName(names []string, name string) []string {
	var kept []string
	for _, n := range names {
		if n != name {
			kept = append(kept, n)
		}
	}
	return kept
}
