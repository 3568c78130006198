package rules

import (
	"slices"

	"meshsim/scenarios/campaign/internal/oracle/machine"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
)

// stepFunc applies an event to a model.
type stepFunc = func(*trace.Event) *finding

// maxReplays limits the guesses that are revised for one node. After that, the finding stands.
const maxReplays = 256

// followExactly is like followHonest, but passes each start, action and link that comes up when the
// node handles it, which may be at the end of a pause. It reports a finding only if no guess avoids it,
// and calls newModel for each attempt.
func (r *replay) followExactly(about record.Topics, newModel func(*replay) stepFunc) *finding {
	guesses := make([]machine.Guesses, len(r.Mesh.Nodes))
	for {
		for node := range guesses {
			guesses[node].Rewind()
		}
		b := &backlog{replay: newReplay(r.Run), about: about, waiting: make([][]*trace.Event, len(guesses))}
		b.guesses, b.late = guesses, map[uint64]*trace.Event{}
		b.take = newModel(b.replay)
		f := b.Replay(about|record.Kinds(trace.FaultEnd, trace.NodeDown), nil, b.step)
		if f == nil {
			return nil
		}
		for seq, input := range b.late { // findings cite events as the trace has them
			input.T = r.Events[seq-1].T
		}
		if g := &guesses[f.Event.Node]; !g.Revise(f, b.steps) || g.Replays > maxReplays {
			return g.Furthest
		}
	}
}

// guess answers a question about a node that the trace leaves open. It tries false first.
func (r *replay) guess(node sim.NodeID) bool { return r.guesses[node].Guess() }

// trigger is like Prompt, but also returns an input that has waited for the end of a pause.
func (r *replay) trigger(e *trace.Event) *trace.Event {
	if input := r.late[e.Cause]; input != nil && input.T == e.T {
		return input
	}
	return r.Prompt(e)
}

// backlog holds the inputs that paused nodes have yet to handle. Their events precede their effects by
// the rest of the pause, whereas a packet's event marks the time when the node handles it.
type backlog struct {
	*replay
	about   record.Topics
	take    stepFunc
	waiting [][]*trace.Event // by node, oldest first
	steps   int
}

func (b *backlog) step(e *trace.Event) *finding {
	switch b.steps++; {
	case e.Kind == trace.FaultEnd:
		for _, node := range b.Disturbed(e) {
			if f := b.catchUp(node, e); f != nil {
				return f
			}
		}
		return nil
	case e.Node < 0 || !b.Honest(e.Node), e.Kind == trace.Action && b.Obeyed(e) == nil:
		return nil
	case e.Kind == trace.NodeDown, e.Kind == trace.NodeUp:
		b.waiting[e.Node] = nil
	}
	switch {
	case !b.Index.IsAbout(e, b.about):
		return nil
	case record.Concerns(e, record.Kinds(trace.NodeUp, trace.Action, trace.LinkUp)) && b.Clock(e.Node, e).Paused:
		b.waiting[e.Node] = append(b.waiting[e.Node], e)
		return nil
	}
	if f := b.take(e); f != nil {
		return f
	}
	return b.catchUp(e.Node, e)
}

// catchUp passes on the waiting inputs that a node handles after e and before its next event.
func (b *backlog) catchUp(node sim.NodeID, e *trace.Event) *finding {
	for len(b.waiting[node]) > 0 && !b.Clock(node, e).Paused && b.comesFirst(b.waiting[node], b.next(node, e)) {
		input := *b.waiting[node][0]
		input.T, b.late[input.Seq], b.waiting[node] = e.T, &input, b.waiting[node][1:]
		if f := b.take(&input); f != nil {
			return f
		}
	}
	return nil
}

// next returns the model's next event at a node that is resuming, or nil if the node has caught up by then.
func (b *backlog) next(node sim.NodeID, e *trace.Event) *trace.Event {
	changes := record.Kinds(trace.FaultBegin, trace.FaultEnd, trace.NodeDown, trace.NodeUp, trace.LinkDown, trace.LinkUp, trace.Action)
	for i := int(e.Seq); i < len(b.Events) && b.Events[i].T == e.T && !record.Concerns(&b.Events[i], changes); i++ {
		if next := &b.Events[i]; next.Node == node && b.Index.IsAbout(next, b.about) {
			return next
		}
	}
	return nil
}

// comesFirst reports whether a node handles the oldest of its waiting inputs before an event.
func (b *backlog) comesFirst(waiting []*trace.Event, e *trace.Event) bool {
	if e == nil || waiting[0].Kind == trace.NodeUp {
		return true
	}
	firstEffect := func(input *trace.Event) uint64 {
		for effect := range b.CausedBy(input) {
			if effect.T == e.T && effect.Node == e.Node {
				return effect.Seq
			}
		}
		return 0
	}
	if slices.ContainsFunc(waiting, func(input *trace.Event) bool { seq := firstEffect(input); return seq != 0 && seq <= e.Seq }) {
		return true
	}
	// An input without effects may precede a timer, or a packet that a downlink has delayed.
	due, since := b.DueSince(e)
	return firstEffect(waiting[0]) == 0 && (due >= waiting[0].T && since.Seq > waiting[0].Seq || b.guess(e.Node))
}
