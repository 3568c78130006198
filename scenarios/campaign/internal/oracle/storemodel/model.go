package storemodel

import (
	"cmp"
	"maps"
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/machine"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// Check returns the first violation in a run with stores, or nil. The faults must have no random
// choices left.
//
// A step that leaves no event, such as a timer with nothing to repeat, may come before or after
// another one in the same instant. The model guesses the order, and revises its guesses before it
// reports a finding.
func Check(r *record.Run, faults []schema.Fault) *record.Finding {
	s := &setting{Run: r, Store: (*schema.Scenario)(r.Scenario).StoreSettings(), strategy: r.Scenario.Routing.Strategy, faults: map[string]schema.FaultKind{}}
	for _, f := range faults {
		s.faults[f.Name] = f.Kind
	}
	m := s.replay(map[guess]int{})
	for m.finding != nil {
		better := m.revise()
		if better == m {
			break
		}
		m = better
	}
	return m.finding
}

// setting holds what all replays of a run share.
type setting struct {
	*record.Run
	schema.Store
	strategy string
	faults   map[string]schema.FaultKind // by name
	plan     *plan                       // nil until first needed
}

// model is one replay of a run.
type model struct {
	*setting
	nodes    []*node
	contacts *machine.Table[sim.NodeID, contact]
	messages []*message          // by envelope number
	byID     map[string]*message // the same messages
	controls []*control          // by envelope number
	carried  map[uint64]int32    // copies that a transfer takes along, by event number

	guesses  map[guess]int // 0 if absent
	finding  *record.Finding
	culprit  *node
	overshot guess // it fires a timer whose steps are missing, as any higher value would
	reached  int   // calls of advance before the finding, which measure how far the replay got
}

// guess identifies an open question about an event: how many timers preceded it or, if peer is set,
// whether the node had already reviewed the messages that it held back from that peer.
type guess struct {
	seq  uint64
	peer sim.NodeID
}

// question is a guess and its highest possible value.
type question struct {
	guess
	most int
}

// maxRevisions bounds the guesses that may be revised for one finding.
const maxRevisions = 48

// revise changes one of the culprit's latest guesses, and returns the replay that gets furthest.
func (m *model) revise() *model {
	best, asked := m, m.culprit.questions
	for _, q := range slices.Backward(asked[max(0, len(asked)-maxRevisions):]) {
		for value := range q.most + 1 {
			if value == m.guesses[q.guess] {
				continue
			}
			guesses := maps.Clone(m.guesses)
			guesses[q.guess] = value
			again := m.replay(guesses)
			if again.finding == nil {
				return again
			} else if again.overshot == q.guess {
				break
			} else if cmp.Or(again.reached-best.reached, cmp.Compare(again.culprit.now, best.culprit.now)) > 0 {
				best = again
			}
		}
		if best != m && (best.culprit.id != m.culprit.id || best.culprit.now > m.culprit.now) {
			break
		}
	}
	return best
}

var topics = record.Kinds(trace.FaultBegin, trace.FaultEnd, trace.NodeUp, trace.NodeDown, trace.LinkUp, trace.LinkDown, trace.Action,
	trace.TrustUpdated, trace.EnvelopeSent, trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.EnvelopeDropped, trace.StorePut)

func (s *setting) replay(guesses map[guess]int) *model {
	envelopes, replayer := s.Index.Envelopes(), machine.New(s.Run)
	m := &model{
		setting: s, guesses: guesses, byID: map[string]*message{}, carried: map[uint64]int32{},
		messages: make([]*message, envelopes), controls: make([]*control, envelopes),
		contacts: machine.NewTable[sim.NodeID, contact](replayer, "contact with", machine.UntilCrash, nil),
	}
	m.addNodes(machine.NewTable[struct{}](replayer, "store", machine.UntilStateLost, (*store).init))
	replayer.Replay(topics, nil, func(e *trace.Event) *record.Finding {
		if e.Kind == trace.FaultBegin || e.Kind == trace.FaultEnd {
			m.fault(e)
		} else if e.Layer != trace.Wire {
			m.nodes[e.Node].take(e)
		}
		return m.finding
	})
	for _, n := range m.nodes {
		n.advance(clock.Time(s.Scenario.Duration) + 1)
	}
	return m
}

// node is the model of one node.
type node struct {
	*model
	*store
	agenda
	id        sim.NodeID
	size      schema.QueueSize
	up        bool
	links     []sim.NodeID        // the neighbours, in key order
	linksDown map[sim.NodeID]bool // whether or not the node knows it yet
	router    router
	delays    bool // as an adversary

	trigger   *trace.Event // of the current step
	expected  []step
	reviews   []sim.NodeID // peers whose trust changed in the current step
	reviewAt  clock.Time   // see mayReview
	arrival   *trace.Event // of a message in the current step
	admitted  bool         // that message has entered the store
	questions []question
}

// router is the part of a node's model that depends on the strategy. A crash replaces it.
type router interface {
	linkChanged(peer sim.NodeID, up bool)
	stored(*item)
	trustChanged(peer sim.NodeID)
}

func (m *model) addNodes(stores *machine.Table[struct{}, store]) {
	s := m.Scenario
	sizes := map[string]*schema.QueueSize{}
	for _, entry := range s.Nodes {
		sizes[entry.ID] = entry.Store
	}
	for i, spec := range m.Mesh.Nodes {
		id := sim.NodeID(i)
		n := &node{model: m, store: stores.Peek(id, struct{}{}), id: id, size: *cmp.Or(sizes[spec.ID], &m.Size), linksDown: map[sim.NodeID]bool{}}
		n.clock, n.reviewAt = m.Clock(id, nil), -1
		m.nodes = append(m.nodes, n)
	}
	for _, l := range m.Mesh.Links {
		m.nodes[l.From].links = append(m.nodes[l.From].links, l.To)
	}
	for _, c := range slices.Backward(m.Mesh.Contacts) {
		m.nodes[c.From].linksDown[c.To] = c.Start > 0
	}
	for i, a := range s.Misconducts(m.Mesh) {
		if _, delays := s.Adversaries[i].Behaviour.(schema.Delay); delays {
			for _, id := range a.Nodes {
				m.nodes[id].delays = true
			}
		}
	}
}

// fail records a finding, unless there is an earlier one.
func (n *node) fail(f *record.Finding) {
	if n.finding == nil {
		n.finding, n.culprit = f, n
	}
}

func (n *node) name() string { return n.Name(n.id) }

// cause returns the event that caused e, or an empty one.
func (s *setting) cause(e *trace.Event) *trace.Event {
	if e.Cause == 0 {
		return &noEvent
	}
	return &s.Events[e.Cause-1]
}

var noEvent trace.Event

func (s *setting) envelope(e *trace.Event) int32 { return s.Index.Briefs[e.Seq-1].Envelope }

// take handles an event at the node.
func (n *node) take(e *trace.Event) {
	n.advance(e.T)
	switch e.Kind {
	case trace.NodeUp:
		n.start(e)
	case trace.NodeDown:
		n.interrupt(e)
		n.up, n.timers, n.expiry, n.router = false, nil, nil, nil
		if e.Cause == 0 || n.losesState(n.cause(e)) {
			n.loseStore(e)
		}
	case trace.LinkUp, trace.LinkDown:
		n.linksDown[e.Peer] = e.Kind == trace.LinkDown
		n.inform(e, func() { n.router.linkChanged(e.Peer, e.Kind == trace.LinkUp) })
	case trace.Action:
		if n.Overrides(e) {
			n.inform(e, n.mayReview)
		}
	case trace.TrustUpdated:
		n.input(e)
		n.blocked[e.Peer] = trust.Level(e.To) == trust.Blocked
		n.reviews = append(n.reviews, e.Peer)
	case trace.EnvelopeSent:
		n.sent(e)
	case trace.EnvelopeForwarded:
		if e.Copies > 0 {
			n.observe(e, step{verb: sends, message: n.messages[n.envelope(e)], to: n.recipient(e)})
		}
	case trace.StorePut:
		n.put(e)
	case trace.EnvelopeDelivered, trace.EnvelopeDropped:
		n.ended(e)
	}
}

// start handles a node's start. Only then does the node learn which of its links are down.
func (n *node) start(e *trace.Event) {
	n.up = true
	n.inform(e, func() {
		if n.strategy == "contact_graph" {
			n.router = newContactGraph(n)
		} else {
			n.router = newExchange(n)
		}
	})
	down := maps.Clone(n.linksDown)
	n.inform(e, func() {
		for _, peer := range n.links {
			if down[peer] {
				n.router.linkChanged(peer, false)
			}
		}
	}).followsStart = true
}

func (n *node) sent(e *trace.Event) {
	if p := n.PayloadOf(e); e.OfStoreProtocol() && p.BuiltIn {
		c := n.parse(e.Type, p.Text)
		n.controls[n.envelope(e)] = c
		n.observe(e, step{verb: sends, control: c, to: n.recipient(e)})
	} else {
		n.messageOf(e)
	}
}

// recipient returns the neighbour to which an event sends a packet. It returns NoNode if the packet
// never leaves its queue.
func (n *node) recipient(e *trace.Event) sim.NodeID {
	for next := range n.CausedBy(e) {
		if next.ID == e.ID && next.Node == n.id && next.Peer >= 0 {
			return next.Peer
		}
	}
	return sim.NoNode
}

// ended handles a delivery or a drop.
func (n *node) ended(e *trace.Event) {
	c, cause := n.controls[n.envelope(e)], n.cause(e)
	switch {
	case n.FromStore(e):
		n.left(e)
	case e.Reason == trace.NodeIsDown, e.Reason == trace.RateLimited: // the node's protocols never see the packet
	case c != nil:
		n.input(e)
		n.endStep()
		if x, ok := n.router.(*exchange); ok && e.Kind == trace.EnvelopeDelivered && !n.opaque() {
			x.receive(e.Peer, c)
		}
	default:
		n.input(e)
		if cause.Kind == trace.EnvelopeTransmitted && cause.ID == e.ID && e.Peer >= 0 {
			n.arrive(e, cause)
		}
		n.refused(e)
	}
}

// opaque reports whether the node's offers and wants can't be predicted. A packet that an adversary
// delays answers a want, but its arrival leaves no event.
func (n *node) opaque() bool { return n.delays && n.strategy != "contact_graph" }
