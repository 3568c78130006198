package rules

import (
	"iter"
	"sort"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/selfcheck/cipmodel"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
)

// replay is a run and the machine that replays it for one rule.
type replay struct {
	*record.Run
	*machine.Machine

	// These are set by followExactly.
	guesses []machine.Guesses       // by node
	late    map[uint64]*trace.Event // inputs after a pause, by number, with the time when the node handles them
	latest  *trace.Event            // the event that the replay has reached; for a late input, that is a later one
}

func newReplay(r *record.Run) *replay {
	p := &replay{Run: r, Machine: machine.New(r)}
	segments(p) // fills in r.Stalls
	return p
}

type finding = record.Finding

// followHonest passes honest nodes' events in the given topics to take, until it or a deadline has a finding.
func (r *replay) followHonest(about record.Topics, take func(*trace.Event) *finding) *finding {
	return r.Replay(about, r.Honest, take)
}

// setterOf returns the step that set the timer of a step, or nil if the step handles no timer.
func (r *replay) setterOf(node sim.NodeID, timer *world.Step) *world.Step {
	if timer == nil {
		return nil
	}
	steps := r.Inputs(node)
	if i := sort.Search(len(steps), func(i int) bool { return steps[i].ID >= timer.SetIn }); i < len(steps) && steps[i].ID == timer.SetIn {
		return &steps[i]
	}
	return nil
}

// timersAt returns the steps at a time in which a node handles the timers that it set in one step.
func (r *replay) timersAt(node sim.NodeID, t clock.Time, setIn world.StepID) iter.Seq[*world.Step] {
	return func(yield func(*world.Step) bool) {
		steps := r.Inputs(node)
		for i := sort.Search(len(steps), func(i int) bool { return steps[i].T >= t }); i < len(steps) && steps[i].T == t; i++ {
			if steps[i].Kind == mesh.Timer && steps[i].SetIn == setIn && !yield(&steps[i]) {
				return
			}
		}
	}
}

// pair is a node and one of its peers.
type pair = [2]sim.NodeID

// jitterOf returns the most by which jitter and rounding can change a wait.
var jitterOf = cipmodel.JitterOf
