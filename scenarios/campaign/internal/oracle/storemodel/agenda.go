package storemodel

import (
	"slices"
	"sort"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
)

// agenda holds a node's clock, and the inputs that leave no event when the node handles them. It
// follows skews and pauses, so that its deadlines are exact for every node.
type agenda struct {
	now    clock.Time // true time of the current step
	clock  *record.Clock
	timers []*timer // in the order in which they fire
}

// timer is a timer of the node, or news from outside such as a change of a link.
type timer struct {
	at           clock.Time
	since        *trace.Event
	fire         func()
	news         bool // it precedes the timers and packets of its instant
	followsStart bool // it follows the messages that the node sends as it starts
	cancelled    bool
}

func (t *timer) cancel() {
	if t != nil {
		t.cancelled = true
	}
}

// local returns the time on the node's clock.
func (a *agenda) local() clock.Time { return a.clock.Local.At(a.now) }

// after sets a timer by the node's clock. Later skews don't move it.
func (n *node) after(wait time.Duration, fire func()) *timer {
	return n.schedule(&timer{at: n.now.Add(n.clock.Local.Until(n.now, wait)), since: n.trigger, fire: fire})
}

// inform gives news to a node that is up.
func (n *node) inform(e *trace.Event, handle func()) *timer {
	if !n.up {
		return nil
	}
	return n.schedule(&timer{at: e.T, since: e, fire: handle, news: true})
}

func (a *agenda) schedule(t *timer) *timer {
	i := sort.Search(len(a.timers), func(i int) bool {
		other := a.timers[i]
		return other.at > t.at || other.at == t.at && t.news && !other.news
	})
	a.timers = slices.Insert(a.timers, i, t)
	return t
}

// next returns the timer that fires next, if the node is running and that timer is due by t.
func (a *agenda) next(t clock.Time) *timer {
	for len(a.timers) > 0 && a.timers[0].cancelled {
		a.timers = a.timers[1:]
	}
	if a.clock.Paused || len(a.timers) == 0 || max(a.timers[0].at, a.clock.Resumed) > t {
		return nil
	}
	return a.timers[0]
}

// fireNext ends the current step, and begins that of the next timer.
func (n *node) fireNext() {
	t := n.timers[0]
	n.timers, n.now, n.trigger = n.timers[1:], max(t.at, n.clock.Resumed), t.since
	n.checkExpiry()
	t.fire()
}

// advance finishes all instants before t.
func (n *node) advance(t clock.Time) {
	if n.finding != nil {
		return
	}
	if n.reached++; n.now == t {
		return
	}
	for n.endStep(); n.finding == nil && n.next(t-1) != nil; n.endStep() {
		n.fireNext()
	}
	if n.finding == nil {
		n.now = t
	}
}

// catchUp fires the timers that certainly precede an input. It became due at a time, and no sooner
// than an event.
func (n *node) catchUp(due clock.Time, e *trace.Event) {
	for t := n.next(n.now); t != nil; t = n.next(n.now) {
		if t.at > due || t.at == due && (!t.news || t.since.Seq > e.Seq || t.since == e && t.followsStart) {
			return
		}
		if n.endStep(); !t.cancelled {
			n.fireNext()
		}
	}
}

// interrupt prepares the node for a fault, which precedes the timers of its instant.
func (n *node) interrupt(e *trace.Event) {
	n.advance(e.T)
	n.catchUp(e.T, e)
	n.endStep()
}

// input prepares the node for an event that may begin a step.
func (n *node) input(e *trace.Event) {
	if n.router == nil && n.next(n.now) != nil { // the start precedes all inputs that waited for a pause to end
		n.fireNext()
	}
	n.catchUp(n.DueSince(e))
	if n.checkOmission(); n.finding == nil && n.next(n.now) != nil {
		due := sort.Search(len(n.timers), func(i int) bool { return n.timers[i].at > n.now })
		for range n.guess(e, sim.NoNode, due) {
			if n.endStep(); n.next(n.now) != nil {
				n.fireNext()
			}
		}
		if n.checkOmission(); n.finding != nil {
			n.overshot = guess{e.Seq, sim.NoNode}
		}
	}
	n.trigger = e
	n.checkExpiry()
}

// guess returns the assumed answer to a question about an event.
func (n *node) guess(e *trace.Event, peer sim.NodeID, most int) int {
	q := question{guess{e.Seq, peer}, most}
	n.questions = append(n.questions, q)
	return n.guesses[q.guess]
}

// fault applies the beginning or end of a pause or a clock skew.
func (m *model) fault(e *trace.Event) {
	for _, id := range m.Disturbed(e) {
		m.nodes[id].interrupt(e)
		m.nodes[id].clock = m.Clock(id, e)
	}
}
