package record

import (
	"cmp"
	"slices"
	"sort"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// The model of neighbours in docs/spec/protocols.md, "Peers". It computes what nodes know from the scenario's times.

// Contacts returns the contacts of a run by link and time, including those of adversaries' new ids.
func Contacts(s *schema.Scenario, m *scenarios.Mesh) []world.Contact {
	all := slices.Clip(m.Contacts)
	for i := range m.Links {
		l := &m.Links[i]
		span := world.Contact{From: l.From, To: l.To, End: clock.Never}
		for _, n := range []*topology.MeshNode{&m.Nodes[l.From], &m.Nodes[l.To]} {
			span.Start, span.End = max(span.Start, n.Joins-1), min(span.End, cmp.Or(n.Leaves, clock.Never))
		}
		if limited := span.Start > 0 || span.End != clock.Never; limited {
			all = append(all, span)
		}
	}
	return all
}

// moment is a point within an instant.
type moment struct {
	at    clock.Time
	phase int
}

const (
	nodesStart = iota
	contactsEnd
	contactsBegin
	afterContacts // from the revelation of silent breaks on
)

func (m moment) before(o moment) bool { return m.at < o.at || m.at == o.at && m.phase < o.phase }

// term is the time for which one contact makes a peer a neighbour. With silent breaks, terms may overlap.
type term struct{ from, until moment }

// termsOf returns the terms of a link in order, or nil if it counts at all times or doesn't exist.
func (r *Run) termsOf(node, peer sim.NodeID) []term {
	if r.terms == nil {
		r.findTerms()
	}
	return r.terms[topology.Ends{From: node, To: peer}]
}

func (r *Run) findTerms() {
	r.terms = map[topology.Ends][]term{}
	s := r.Scenario
	for _, c := range Contacts(r.Scenario, r.Mesh) {
		link, t := topology.Ends{From: c.From, To: c.To}, term{until: moment{c.End, contactsEnd}}
		if c.Start > 0 {
			t.from = moment{c.Start, contactsBegin}
		}
		if s.Routing.SilentBreaks && c.End != clock.Never {
			t.until = moment{c.End.Add(effective.DeadInterval(s)), afterContacts}
		}
		r.terms[link] = append(r.terms[link], t)
	}
}

var phases = map[trace.Kind]int{trace.NodeUp: nodesStart, trace.LinkDown: contactsEnd, trace.LinkUp: contactsBegin}

// momentOf places a step within its instant. Starts and contacts differ from faults in that they have no cause.
func (r *Run) momentOf(s *world.Step) moment {
	if s.Cause > 0 && s.Kind != mesh.Timer && s.Kind != mesh.OwnTimer {
		e := &r.Events[s.Cause-1]
		if phase, ok := phases[e.Kind]; ok && e.Cause == 0 && e.T == s.T && !r.Clock(e.Node, e).Paused {
			return moment{s.T, phase}
		}
	}
	return moment{s.T, afterContacts}
}

// stepFor returns the step that handles or records an event. It makes one up if the log has none.
func (r *Run) stepFor(e *trace.Event) *world.Step {
	step := r.StepOf(e.Node, e)
	if e.Kind == trace.NodeUp || e.Kind == trace.LinkUp {
		step = r.HandledIn(e)
	}
	return cmp.Or(step, &world.Step{T: e.T, First: e.Seq})
}

// Away reports whether an event's node has a link to a peer that is not in contact, as far as it knows.
func (r *Run) Away(e *trace.Event, peer sim.NodeID) bool {
	return r.termsOf(e.Node, peer) != nil && r.AwayIn(r.stepFor(e), e.Node, peer)
}

// AwayIn is like Away, for a step of a node.
func (r *Run) AwayIn(s *world.Step, node, peer sim.NodeID) bool {
	terms := r.termsOf(node, peer)
	if terms == nil {
		return false
	}
	now := r.momentOf(s)
	i := sort.Search(len(terms), func(i int) bool { return now.before(terms[i].until) })
	return i == len(terms) || now.before(terms[i].from)
}

// IsNeighbour reports whether a peer is a neighbour of an event's node.
func (r *Run) IsNeighbour(e *trace.Event, peer sim.NodeID) bool {
	return r.Mesh.Link(e.Node, peer) != nil && !r.Away(e, peer)
}

// Meeting returns the step in which a node meets the peer of a link_up, or nil if the event is no meeting.
func (r *Run) Meeting(e *trace.Event) *world.Step {
	terms := r.termsOf(e.Node, e.Peer)
	if e.Kind != trace.LinkUp || terms == nil {
		return nil
	}
	step := r.HandledIn(e)
	if step == nil {
		return nil
	}
	now := r.momentOf(step)
	if unbroken := terms[0].from.at == 0 && now.before(terms[0].until) && (len(terms) == 1 || now.before(terms[1].from)); unbroken {
		return nil
	}
	return step
}

// Greets reports whether a meeting starts a handshake and counts as a sign of life.
func (r *Run) Greets() bool { return r.Scenario.Handshake.Auto == "neighbours" }

// Registered reports whether registry.start has put a peer into the registry of an event's node.
func (r *Run) Registered(e *trace.Event, peer sim.NodeID) bool {
	if start := r.Scenario.Registry.Start; start != "neighbours" {
		return start == "all"
	}
	if r.termsOf(e.Node, peer) == nil {
		return r.Mesh.Link(e.Node, peer) != nil
	}
	position := r.stepFor(e).First
	for _, c := range slices.Backward(r.linkNews().ups[e.Node]) {
		handled := c.step != nil && c.step.First <= position
		switch {
		case handled && (c.Peer == peer || c.Kind == trace.NodeUp && !r.AwayIn(c.step, e.Node, peer)):
			return true
		case c.Seq < position && c.Lose >= trace.LoseState:
			return false
		}
	}
	return false
}

// ToldAt returns when a node is due to learn of an event. That is later for a silent break, and clock.Never for
// both the link_down and the link_up if the link returns first.
func (r *Run) ToldAt(e *trace.Event) clock.Time {
	if !r.Scenario.Routing.SilentBreaks {
		return e.T
	}
	return cmp.Or(r.linkNews().told[e.Seq], e.T)
}

// linkNews is what nodes are told about their links.
type linkNews struct {
	told map[uint64]clock.Time // by event number, unless it is the event's own time
	ups  [][]handledEvent      // by node: its node_up and link_up events
}

type handledEvent struct {
	*trace.Event
	step *world.Step // nil if the node never handles it
}

func (r *Run) linkNews() *linkNews {
	if r.news != nil {
		return r.news
	}
	n := &linkNews{told: map[uint64]clock.Time{}, ups: make([][]handledEvent, len(r.Mesh.Nodes))}
	breaks := map[topology.Ends]uint64{} // each link's latest link_down
	for i := range r.Index.About(Kinds(trace.NodeUp, trace.LinkUp, trace.LinkDown)) {
		e := &r.Events[i]
		link := topology.Ends{From: e.Node, To: e.Peer}
		switch due, silent := n.told[breaks[link]]; {
		case e.Kind == trace.LinkDown:
			if breaks[link] = e.Seq; e.Cause == 0 && r.Scenario.Routing.SilentBreaks {
				n.told[e.Seq] = r.silenceEnd(e)
			}
		case silent && e.T <= due && e.Cause == 0:
			n.told[breaks[link]], n.told[e.Seq] = clock.Never, clock.Never
		default:
			n.ups[e.Node] = append(n.ups[e.Node], handledEvent{e, r.HandledIn(e)})
		}
	}
	r.news = n
	return n
}

// silenceEnd returns when the dead interval after a silent break ends, or the next contact begins if that is sooner.
func (r *Run) silenceEnd(down *trace.Event) clock.Time {
	end := down.T.Add(effective.DeadInterval(r.Scenario))
	for _, t := range r.termsOf(down.Node, down.Peer) {
		if t.from.at > down.T {
			return min(end, t.from.at)
		}
	}
	return end
}
