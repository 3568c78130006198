package routemodel

import (
	"meshsim/fuzz/oracle/record"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
)

// replay is a run and the machine that replays it for one model.
type replay struct {
	*record.Run
	*machine.Machine
}

func newReplay(r *record.Run) *replay { return &replay{r, machine.New(r)} }

type finding = record.Finding

// pair is a node and one of its peers.
type pair = [2]sim.NodeID
