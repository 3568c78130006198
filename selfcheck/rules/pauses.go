package rules

import (
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/world"
	"meshsim/selfcheck/machine"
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
		p := &pauseFilter{replay: newReplay(r.Run), about: about, waiting: make([][]delayedInput, len(guesses))}
		p.guesses, p.late = guesses, map[uint64]*trace.Event{}
		p.take = newModel(p.replay)
		f := p.Replay(about|record.Kinds(trace.FaultEnd), nil, p.step)
		if f == nil {
			return nil
		}
		for seq, input := range p.late { // findings cite events as the trace has them
			input.T = r.Events[seq-1].T
		}
		if g := &guesses[f.Event.Node]; !g.Revise(f, p.steps) || g.Replays > maxReplays {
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

// clockNow returns a node's clock at the point that followExactly has reached.
func (r *replay) clockNow(node sim.NodeID) *record.Clock { return r.Clock(node, r.latest) }

// pauseFilter moves the inputs of paused nodes to their place in the input log. Their events precede their
// effects by the rest of the pause, whereas a packet's event marks the time when the node handles it.
type pauseFilter struct {
	*replay
	about   record.Topics
	take    stepFunc
	waiting [][]delayedInput // by node, oldest first
	steps   int
}

type delayedInput struct {
	event *trace.Event
	step  *world.Step
}

func (p *pauseFilter) step(e *trace.Event) *finding {
	p.steps++
	p.latest = e
	switch {
	case e.Kind == trace.FaultEnd:
		for _, node := range p.Disturbed(e) {
			if f := p.catchUp(node, e); f != nil {
				return f
			}
		}
		return nil
	case e.Node < 0 || !p.Honest(e.Node), e.Kind == trace.Action && p.Obeyed(e) == nil:
		return nil
	case record.Concerns(e, record.Kinds(trace.NodeUp, trace.Action, trace.LinkUp)) && p.Clock(e.Node, e).Paused:
		if step := p.HandledIn(e); step != nil {
			p.waiting[e.Node] = append(p.waiting[e.Node], delayedInput{e, step})
		}
		return nil
	}
	if f := p.take(e); f != nil {
		return f
	}
	return p.catchUp(e.Node, e)
}

// catchUp passes on the waiting inputs that a node handles after e and before the model's next event there.
func (p *pauseFilter) catchUp(node sim.NodeID, e *trace.Event) *finding {
	for len(p.waiting[node]) > 0 && !p.Clock(node, e).Paused {
		next := p.waiting[node][0]
		for i := e.Seq; i+1 < next.step.First; i++ {
			if between := &p.Events[i]; between.Node == node && p.Index.IsAbout(between, p.about) {
				return nil
			}
		}
		input := *next.event
		input.T, p.late[input.Seq], p.waiting[node] = e.T, &input, p.waiting[node][1:]
		if f := p.take(&input); f != nil {
			return f
		}
	}
	return nil
}
