package earliest

import (
	"cmp"
	"math"
	"slices"

	"meshsim/clock"
	"meshsim/internal/minheap"
	"meshsim/sim"
)

// Query asks for the path of a message that is at a node at some time.
type Query struct {
	From, To sim.NodeID
	At       clock.Time
	MaxHops  int
	Avoid    func(sim.NodeID) bool // nodes that the path must not enter; may be nil

	// Ready returns a time before which the message can't leave From for a neighbour. It may be nil.
	Ready func(next sim.NodeID) clock.Time

	// Send returns when a link has sent the message, if it may begin at some time in a contact. The message
	// needs a contact that lasts until then. If Send is nil, transmissions take no time.
	Send func(l *Link, c Contact, start clock.Time) clock.Time
}

// departure returns the time from which the message may use a link of its source.
func (q *Query) departure(l *Link) clock.Time {
	if q.Ready == nil {
		return q.At
	}
	return max(q.At, q.Ready(l.To))
}

// Path describes a path in time by its first contact and its end.
type Path struct {
	Next    sim.NodeID
	Contact Contact    // with Next; it may have begun before the time of the query
	Sent    clock.Time // when the message has left on that contact
	Arrival clock.Time
	Hops    int
}

// label is the arrival of a path at a node.
type label struct {
	at   clock.Time
	cost cost
	node sim.NodeID
}

// cost decides between paths that arrive together.
type cost struct {
	hops  int32
	first int32 // position of the first link in the ranking of the source
}

func (c cost) compare(d cost) int {
	if c.hops != d.hops {
		return cmp.Compare(c.hops, d.hops)
	}
	return cmp.Compare(c.first, d.first)
}

// nodeState has the labels that make others at the same node redundant.
type nodeState struct {
	settled cost  // the lowest cost of a label that has left the queue
	soonest label // the first of all labels that have entered it
}

// Find returns the path that arrives first. Of several, it returns the one with the fewest hops,
// and then the one whose first hop the source prefers. It reports false if there is no path within
// the hop limit, or if the source is the destination.
//
// It is Dijkstra's algorithm with several labels per node. A path that reaches a node later, but at
// a lower cost, may still catch the same contact.
func (p *Plan) Find(q Query) (Path, bool) {
	if q.From == q.To || q.MaxHops < 1 {
		return Path{}, false
	}
	for i := range p.nodes {
		p.nodes[i] = nodeState{settled: cost{hops: math.MaxInt32}, soonest: label{at: clock.Never}}
	}
	p.nodes[q.From].settled, p.queue = cost{}, p.queue[:0]
	firsts, own := p.out[q.From], p.ranking.Of(q.From)
	slices.SortFunc(firsts, func(a, b *Link) int { return own.Compare(a.To, b.To) })
	for i, link := range firsts {
		p.extend(&q, label{at: q.departure(link), cost: cost{first: int32(i)}}, link)
	}
	for len(p.queue) > 0 {
		l := p.queue.Pop()
		if l.node == q.To {
			first := firsts[l.cost.first]
			contact, sent, _ := first.cross(&q, q.departure(first))
			return Path{Next: first.To, Contact: contact, Sent: sent, Arrival: l.at, Hops: int(l.cost.hops)}, true
		}
		if n := &p.nodes[l.node]; l.cost.compare(n.settled) < 0 && int(l.cost.hops) < q.MaxHops {
			n.settled = l.cost
			for _, link := range p.out[l.node] {
				p.extend(&q, l, link)
			}
		}
	}
	return Path{}, false
}

// extend queues the path that continues over a link, unless a known path is at least as good.
func (p *Plan) extend(q *Query, l label, link *Link) {
	n := &p.nodes[link.To]
	l.node = link.To
	if l.cost.hops++; l.cost.compare(n.settled) >= 0 {
		return
	}
	_, sent, ok := link.cross(q, l.at)
	if !ok {
		return
	}
	l.at = sent.Add(link.Latency)
	switch {
	case l.at > p.nodes[q.To].soonest.at:
	case l.at >= n.soonest.at && l.cost.compare(n.soonest.cost) >= 0:
	case q.Avoid != nil && q.Avoid(l.node):
	default:
		if l.Before(n.soonest) {
			n.soonest = l
		}
		p.queue.Push(l)
	}
}

// LastDepartures returns, by node, the last time at which a message from that node can still
// reach a destination by a deadline, over any number of hops. The time is −1 if there is none.
func (p *Plan) LastDepartures(to sim.NodeID, deadline clock.Time) []clock.Time {
	last := slices.Repeat([]clock.Time{-1}, len(p.in))
	last[to] = deadline
	// Times are negated in the queue, so that the latest comes first.
	for p.queue = append(p.queue[:0], label{at: -deadline, node: to}); len(p.queue) > 0; {
		l := p.queue.Pop()
		if -l.at < last[l.node] {
			continue
		}
		for _, link := range p.in[l.node] {
			if t, ok := link.lastDeparture(last[l.node] - clock.Time(link.Latency)); ok && t > last[link.From] {
				last[link.From] = t
				p.queue.Push(label{at: -t, node: link.From})
			}
		}
	}
	return last
}

// Before orders labels by time, and then by cost.
func (l label) Before(m label) bool {
	return l.at < m.at || l.at == m.at && l.cost.compare(m.cost) < 0
}

// queue is a heap with the earliest label on top.
type queue = minheap.Heap[label]
