package rules

import (
	"meshsim/scenarios/campaign/internal/oracle/cipmodel"
	"meshsim/scenarios/campaign/internal/oracle/machine"
	"meshsim/scenarios/campaign/internal/oracle/record"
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
}

func newReplay(r *record.Run) *replay { return &replay{Run: r, Machine: machine.New(r)} }

type finding = record.Finding

// followHonest passes honest nodes' events in the given topics to take, until it or a deadline has a finding.
func (r *replay) followHonest(about record.Topics, take func(*trace.Event) *finding) *finding {
	return r.Replay(about, r.Honest, take)
}

// followSteady is like followHonest, but also skips nodes with clock skew or pauses.
func (r *replay) followSteady(about record.Topics, take func(*trace.Event) *finding) *finding {
	return r.Replay(about, func(node sim.NodeID) bool { return r.Honest(node) && r.Steady(node) }, take)
}

// pair is a node and one of its peers.
type pair = [2]sim.NodeID

// jitterOf returns the most by which jitter and rounding can change a wait.
var jitterOf = cipmodel.JitterOf
