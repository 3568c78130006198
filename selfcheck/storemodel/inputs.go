package storemodel

import (
	"slices"
	"sort"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// input is a timer of the store, the node's start or a change of a link. The model computes when it is
// due. The log only shows its place among the node's other inputs of that instant.
type input struct {
	inputKey
	due    clock.Time   // in true time; a pause postpones it further
	since  *trace.Event // the event that made it due
	rule   string       // the rule that needs it
	handle func()       // nil if it is cancelled
}

// inputKey identifies an input in the log. Inputs with the same key are handled in the order in which they are due.
type inputKey struct {
	kind  mesh.InputKind
	peer  sim.NodeID   // of a link; otherwise NoNode
	setIn world.StepID // of a timer; otherwise 0
}

// cancel makes a timer do nothing. It stays pending, because a node can't remove its timers: the log
// still has a step for it, which must not be mistaken for that of another timer.
func (in *input) cancel() {
	if in != nil {
		in.handle = nil
	}
}

// local returns the time on the node's clock.
func (n *node) local() clock.Time { return n.clock.Local.At(n.now) }

// setTimer sets a timer by the node's clock. Later skews don't move it.
func (n *node) setTimer(wait time.Duration, rule string, fire func()) *input {
	due := n.now.Add(n.clock.Local.Until(n.now, wait))
	return n.schedule(&input{inputKey{mesh.Timer, sim.NoNode, n.logged.ID}, due, n.trigger, rule, fire})
}

// notify makes an input due because of an event, unless the node is down.
func (n *node) notify(e *trace.Event, kind mesh.InputKind, peer sim.NodeID, handle func()) {
	if n.up {
		n.schedule(&input{inputKey{kind, peer, 0}, e.T, e, n.ruleOfContacts(), handle})
	}
}

// notifyOfLink tells the node that its link to a peer is up or down.
func (n *node) notifyOfLink(e *trace.Event, peer sim.NodeID, up bool) {
	kind := mesh.NeighbourDown
	if up {
		kind = mesh.NeighbourUp
	}
	n.notify(e, kind, peer, func() {
		if n.router != nil { // otherwise the start is missing, which checkDeadlines reports
			n.router.linkChanged(peer, up)
		}
	})
}

func (n *node) schedule(in *input) *input {
	i := sort.Search(len(n.pending), func(i int) bool { return n.pending[i].due > in.due })
	n.pending = slices.Insert(n.pending, i, in)
	return in
}

// handlePending handles the input that the current step stands for. If none is due, the step gets no
// predictions. So whatever a timer does too early is reported, and it is still missing when it is due.
func (n *node) handlePending() {
	key := inputKey{n.logged.Kind, n.logged.From, n.logged.SetIn}
	for i := 0; i < len(n.pending) && n.pending[i].due <= n.now; i++ {
		if in := n.pending[i]; in.inputKey == key {
			if n.pending = without(n.pending, i); in.handle != nil {
				n.trigger = in.since
				in.handle()
			}
			return
		}
	}
}

// checkDeadlines reports an input that the node should have handled before t.
func (n *node) checkDeadlines(t clock.Time) {
	for len(n.pending) > 0 && !n.clock.Paused && n.finding == nil {
		in := n.pending[0]
		deadline := max(in.due, n.clock.Resumed)
		if deadline >= t {
			return
		}
		if n.pending = n.pending[1:]; in.handle != nil {
			n.now = deadline
			n.reportMissing(in)
		}
	}
}

// reportMissing names the first action that a missing input requires, or else the input itself.
func (n *node) reportMissing(in *input) {
	n.trigger = in.since
	n.checkExpiry()
	in.handle()
	n.checkOmission()
	what := "a timer of its store"
	if in.kind == mesh.Start {
		what = "its start"
	} else if in.kind != mesh.Timer {
		what = "the change of its link to " + n.Name(in.peer)
	}
	n.fail(n.store.Violation(in.rule, in.since, "%s does not handle %s at %v", n.name(), what, n.now))
}
