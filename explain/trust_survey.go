package explain

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// trustSurvey holds enough about all nodes to choose any pair or claim after a rerun, and to explain it without another.
type trustSurvey struct {
	*trustExplainer // its events are only crashes, restarts, changes of trust, and claims

	world       *world.World
	scenario    *schema.Scenario
	maxAge      time.Duration // of a timestamp
	adversaries []run.AdversaryResult
	messages    []*protocolMessage
	byID        map[trace.EnvelopeID]*protocolMessage
	lastFetch   uint64                   // number of the latest event that delivered a LIP_FETCH
	handshakes  map[subject]*trace.Event // the latest event of each
	counted     *trace.Event             // the latest change of trust that raised the metric in question
	usages      usages
	backlog     backlog // empty without pacing

	lines   []string // the explanation
	limit   string   // see noteLimit
	delayed bool     // the explanation involves late or lost messages
}

// protocolMessage is the outcome of a message between two nodes' protocols.
type protocolMessage struct {
	from, to sim.NodeID
	typ      string
	sent     clock.Time
	isClaim  bool
	arrived  bool

	cause, place string // of the most telling drop; "" if there was none
}

// trustCounters are the metrics that count changes of trust rather than pairs.
var trustCounters = []string{"trust.transitions", "trust.false_accusations", "trust.oscillations", "trust.convinced"}

// worldAt repeats the run up to a time. attach gets its metrics before the first event.
func (q *failureExplainer) worldAt(at clock.Time, attach func(*observe.Metrics), look eventSink) (*world.World, error) {
	o := q.run.options
	o.Sinks, o.NoDigest, o.OutcomeOnly = q.run.excerpt.join(annotatedSink{look}), true, true
	w, err := run.Watch(q.run.Scenario, at, o, attach)
	if err != nil {
		return nil, err
	}
	w.Metrics().Advance(at)
	if at == clock.Time(q.result.SimNS) {
		w.Finish()
	}
	q.run.excerpt.reach(at)
	return w, nil
}

// surveyTrust repeats the run up to a time.
func (q *failureExplainer) surveyTrust(at clock.Time, metric string) (s *trustSurvey, err error) {
	s = &trustSurvey{
		trustExplainer: &trustExplainer{nodeObserver: q.run.newObserver(at)},
		scenario:       q.scenario(), adversaries: q.result.Adversaries,
		byID: map[trace.EnvelopeID]*protocolMessage{}, handshakes: map[subject]*trace.Event{},
		usages: usages{by: map[subject]*usage{}}, backlog: backlog{},
	}
	mesh, err := topology.New(q.run.Scenario)
	if err != nil {
		return nil, err
	}
	s.maxAge = (&assemble.Builder{Scenario: s.scenario, Mesh: mesh}).MaxMessageAge()
	var metrics *observe.Metrics
	var summary trace.Summary
	s.world, err = q.worldAt(at, func(m *observe.Metrics) { metrics = m }, func(e *trace.Event) {
		s.record(e)
		if e.Kind == trace.TrustUpdated && slices.Contains(trustCounters, metric) {
			counter := field(&summary, metric)
			before := counter.Int()
			metrics.FillGroup(&summary, "trust")
			if counter.Int() > before {
				s.counted = new(e.Clone())
			}
		}
	})
	return s, err
}

func (s *trustSurvey) record(e *trace.Event) {
	s.observe(e)
	s.usages.observe(e)
	if effective.Paces(s.scenario) {
		s.backlog.observe(e)
	}
	switch e.Kind {
	case trace.TrustUpdated:
		s.silentSince[e.Seq] = s.lastHeard[[2]sim.NodeID{e.Node, e.Peer}]
		s.events = append(s.events, e.Clone())
	case trace.NodeUp, trace.NodeDown, trace.ClaimReceived, trace.ClaimResolved:
		s.events = append(s.events, e.Clone())
	case trace.HandshakeStarted, trace.HandshakeCompleted, trace.HandshakeFailed, trace.HandshakeDeferred:
		s.handshakes[subject{e.Node, e.Peer}] = new(e.Clone())
	case trace.EnvelopeSent:
		s.recordSent(e, e.Destination)
	case trace.SessionOffer:
		s.recordSent(e, e.Peer)
	case trace.EnvelopeDelivered, trace.SessionDeliver:
		s.lastHeard[[2]sim.NodeID{e.Node, senderOf(e)}] = e.T
		if e.Type == "LIP_FETCH" {
			s.lastFetch = e.Seq
		}
		if m := s.byID[e.ID]; m != nil {
			m.arrived = true
		}
	case trace.EnvelopeDropped, trace.SessionDrop:
		s.recordDrop(e)
	}
}

func (s *trustSurvey) recordSent(e *trace.Event, to sim.NodeID) {
	if to < 0 || e.Flow.Name != "" || strings.HasPrefix(e.Type, "ROUTE_") {
		return
	}
	isVote := e.Cause != 0 && e.Cause == s.lastFetch
	m := &protocolMessage{from: e.Node, to: to, typ: e.Type, sent: e.T, isClaim: e.Type == "LIP_EVIDENCE" && !isVote}
	s.byID[e.ID] = m
	s.messages = append(s.messages, m)
}

// recordDrop keeps the first drop of a flooded message, unless a fault or the destination causes a later one.
func (s *trustSurvey) recordDrop(e *trace.Event) {
	m := s.byID[e.ID]
	if m == nil || m.arrived || e.Reason == trace.Duplicate {
		return
	}
	faults := s.faultsBehind(e)
	if m.cause != "" && len(faults) == 0 && e.Node != m.to {
		return
	}
	m.cause = fmt.Sprint(e.Reason, e.Why, faults)
	m.place = s.dropCause(e)
}

func (s *trustSurvey) add(format string, args ...any) {
	if line := fmt.Sprintf(format, args...); !slices.Contains(s.lines, line) {
		s.lines = append(s.lines, line)
	}
}

// addLosses gives the main reason why some of the matching messages have not arrived.
func (s *trustSurvey) addLosses(what string, match func(*protocolMessage) bool) {
	all := where(s.messages, match)
	missing := where(all, func(m *protocolMessage) bool { return !m.arrived })
	if len(missing) == 0 {
		return
	}
	s.delayed = true
	count := map[string]int{}
	typical := missing[0]
	for _, m := range missing {
		count[m.cause]++
		if count[m.cause] >= count[typical.cause] {
			typical = m
		}
	}
	why := typical.place
	if why == "" {
		why = fmt.Sprintf("one sent at %v, which is still in flight or was not passed on", typical.sent)
	}
	s.add("%d of %s %s did not arrive; for example, %s", len(missing), human.PlainPlural(len(all), "message", "messages"), what, why)
}

// lastEvent returns the latest recorded event that matches, or nil.
func (s *trustSurvey) lastEvent(match func(*trace.Event) bool) *trace.Event {
	for i := range slices.Backward(s.events) {
		if match(&s.events[i]) {
			return &s.events[i]
		}
	}
	return nil
}

// addOutage says if a node is not running, or has lost its state. It reports whether the node is down.
func (s *trustSurvey) addOutage(node sim.NodeID) bool {
	state := s.world.State(node)
	e := s.lastEvent(func(e *trace.Event) bool {
		return e.Node == node && (e.Kind == trace.NodeDown && !state.Up || losesState(e))
	})
	switch {
	case state.Paused:
		s.add("%s is paused", state.ID)
	case !state.Up && e == nil:
		s.add("%s has not joined yet", state.ID)
	case !state.Up:
		s.add("%s has been down since %v", state.ID, e.T)
	case e != nil && e.Lose == trace.LoseIdentity && s.isOldKeyPinned(e):
		s.add("%s lost its identity in a restart at %v; peers refuse its new key until an override action", state.ID, e.T)
	case e != nil:
		s.add("%s lost its %s in a restart at %v", state.ID, e.Lose, e.T)
	}
	return !state.Up
}

// isOldKeyPinned reports whether some peer still holds the key that a node had before a restart.
func (s *trustSurvey) isOldKeyPinned(restart *trace.Event) bool {
	for peer := range sim.NodeID(len(s.names)) {
		changes := s.trustChanges(peer, restart.Node, math.MaxUint64) // since the peer last lost its state
		metBefore := slices.ContainsFunc(changes, func(e *trace.Event) bool { return e.Kind == trace.TrustUpdated && e.Seq < restart.Seq })
		last := s.handshakes[subject{peer, restart.Node}] // an override need not change the level
		acceptedKey := last != nil && last.Kind == trace.HandshakeCompleted && last.Seq > restart.Seq
		if metBefore && !acceptedKey {
			return true
		}
	}
	return false
}

// rolesOf returns the adversary entries of a node.
func (s *trustSurvey) rolesOf(node sim.NodeID) []run.AdversaryResult {
	return where(s.adversaries, func(a run.AdversaryResult) bool { return slices.Contains(a.Nodes, s.name(node)) })
}

// addUnreliable says which of the nodes are adversaries, or mistaken about a fact.
func (s *trustSurvey) addUnreliable(nodes ...sim.NodeID) {
	var notes []string
	for _, node := range nodes {
		if roles := s.rolesOf(node); len(roles) > 0 {
			notes = append(notes, fmt.Sprintf("%s is an adversary (%s)", s.name(node), roles[0].Behaviour))
		}
		for _, statement := range s.world.State(node).FirstHand {
			if fact, denied := strings.CutPrefix(statement, "not "); denied {
				notes = append(notes, fmt.Sprintf("%s is mistaken about %q (wrong_at)", s.name(node), fact))
			}
		}
	}
	if len(notes) > 0 {
		s.add("%s", strings.Join(notes[:min(3, len(notes))], "; "))
	}
}

// knows reports whether a node has first-hand knowledge, right or wrong, of the fact in a statement.
func knows(firstHand []string, statement string) bool {
	fact := strings.TrimPrefix(statement, "not ")
	return slices.Contains(firstHand, fact) || slices.Contains(firstHand, "not "+fact)
}

// addWitnesses says if too few third parties know a fact to confirm a peer's statement to a node.
func (s *trustSurvey) addWitnesses(x subject, statement string) {
	var witnesses, trusted int64
	for other := range sim.NodeID(len(s.names)) {
		state := s.world.State(other)
		if other == x.node || other == x.peer || !state.Up || !knows(state.FirstHand, statement) {
			continue
		}
		witnesses++
		if s.level(subject{x.node, other}) == "trusted" {
			trusted++
		}
	}
	if trusted < s.scenario.Trust.Quorum {
		s.add("trust.quorum is %d, but %s trusts %d of %s %q first-hand", s.scenario.Trust.Quorum, s.name(x.node), trusted,
			human.PlainPlural(witnesses, "other running node that knows", "other running nodes that know"),
			strings.TrimPrefix(statement, "not "))
	}
}

func (s *trustSurvey) level(x subject) string {
	return s.world.Metrics().Peers().Level(x.node, x.peer).String()
}
