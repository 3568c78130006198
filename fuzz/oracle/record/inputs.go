package record

import (
	"sort"
	"time"

	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// maxSteps bounds the input log. Run.Limit doesn't, since a timer may leave no event. The log has room for the
// instant in which a run gets stuck. Oracles therefore check only the first 2,000,000 node steps of a run.
const maxSteps = 2 * sim.MaxInstant

// Handled implements world.StepSink.
func (r *Run) Handled(node sim.NodeID, s world.Step) {
	switch {
	case r.Full, r.Cut:
	case s.ID > maxSteps:
		r.Full = true
		r.endBefore(s.T)
	default:
		r.inputs[node] = append(r.inputs[node], s)
	}
}

// resetInputs empties the log, but keeps its memory.
func (r *Run) resetInputs() {
	nodes := len(r.Mesh.Nodes)
	r.inputs = r.inputs[:cap(r.inputs)]
	r.inputs = append(r.inputs, make([][]world.Step, max(nodes-len(r.inputs), 0))...)[:nodes]
	for node := range r.inputs {
		clear(r.inputs[node]) // a step refers to a protocol, and thereby to its whole node
		r.inputs[node] = r.inputs[node][:0]
	}
}

// Inputs returns the steps of a node in order. Models may take only that order from them; see world.StepSink.
func (r *Run) Inputs(node sim.NodeID) []world.Step {
	steps := r.inputs[node]
	// Until its next event, a run that is being cut may take silent steps after its end.
	return steps[:sort.Search(len(steps), func(i int) bool { return time.Duration(steps[i].T) > r.Scenario.Duration })]
}

// StepOf returns the step of a node that recorded an event, or nil if the event belongs to none of its logged steps.
func (r *Run) StepOf(node sim.NodeID, e *trace.Event) *world.Step {
	steps := r.inputs[node]
	if i := sort.Search(len(steps), func(i int) bool { return steps[i].End > e.Seq }); i < len(steps) && steps[i].First <= e.Seq {
		return &steps[i]
	}
	return nil
}
