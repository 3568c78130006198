package earliest

import (
	"slices"
	"sort"
	"time"

	"meshsim/clock"
	"meshsim/sim"
)

// Contact is an interval in which a link transmits: Start ≤ t < End.
type Contact struct{ Start, End clock.Time }

// Link is a directed link.
type Link struct {
	From, To sim.NodeID
	Latency  time.Duration
	Contacts []Contact // ascending and disjoint; a link without contacts is always up
}

var always = []Contact{{End: clock.Never}}

// next returns the first contact that ends after t.
func (l *Link) next(t clock.Time) (Contact, bool) {
	i := sort.Search(len(l.Contacts), func(i int) bool { return l.Contacts[i].End > t })
	if i == len(l.Contacts) {
		return Contact{}, false
	}
	return l.Contacts[i], true
}

// cross returns the first contact in which a message that is ready at t can be sent completely, and
// when it has been.
func (l *Link) cross(q *Query, t clock.Time) (c Contact, sent clock.Time, ok bool) {
	for c, ok = l.next(t); ok; c, ok = l.next(c.End) {
		if sent = max(t, c.Start); q.Send != nil {
			sent = q.Send(l, c, sent)
		}
		if sent <= c.End && sent != clock.Never {
			break
		}
	}
	return c, sent, ok
}

// lastDeparture returns the last time, at most t, at which the link is up.
func (l *Link) lastDeparture(t clock.Time) (clock.Time, bool) {
	i := sort.Search(len(l.Contacts), func(i int) bool { return l.Contacts[i].Start > t })
	if i == 0 {
		return 0, false
	}
	return min(t, l.Contacts[i-1].End-1), true
}

// Plan is a contact plan, indexed for searches. It must be used by one goroutine only.
type Plan struct {
	out, in [][]*Link // by node
	ranking sim.Ranking
	changes []clock.Time // the starts and ends of all contacts, ascending

	// Find reuses these.
	nodes []nodeState
	queue queue
}

// NewPlan returns the plan of some links between nodes 0 … nodes−1, and keeps the slice. Among
// equal paths, node v prefers the next hop that comes first in ranking.Of(v).
func NewPlan(nodes int, links []Link, ranking sim.Ranking) *Plan {
	p := &Plan{out: make([][]*Link, nodes), in: make([][]*Link, nodes), ranking: ranking, nodes: make([]nodeState, nodes)}
	for i := range links {
		l := &links[i]
		if len(l.Contacts) == 0 {
			l.Contacts = always
		}
		p.out[l.From], p.in[l.To] = append(p.out[l.From], l), append(p.in[l.To], l)
		for _, c := range l.Contacts {
			p.changes = append(p.changes, c.Start, c.End)
		}
	}
	slices.Sort(p.changes)
	p.changes = slices.Compact(p.changes)
	return p
}

// NextChange returns the first start or end of a contact after t, or clock.Never.
func (p *Plan) NextChange(t clock.Time) clock.Time {
	i := sort.Search(len(p.changes), func(i int) bool { return p.changes[i] > t })
	if i == len(p.changes) {
		return clock.Never
	}
	return p.changes[i]
}
