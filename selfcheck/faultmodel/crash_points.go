package faultmodel

import (
	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// occurrence identifies one occurrence of a fault.
type occurrence struct {
	name string
	at   clock.Time
}

// addCrashPoints adds the power failures that wait for a file operation. Only the run knows when they
// strike, but the scenario still decides when their nodes restart.
func (p *planner) addCrashPoints() {
	if len(p.armed) == 0 {
		return
	}
	ends := map[uint64]*Change{} // by the event that began the fault
	for e := range p.Reports {
		switch end := ends[e.Cause]; {
		case e.Kind == trace.FaultBegin:
			ends[e.Seq] = p.armed[occurrence{e.Name, e.T}]
		case e.Kind == trace.NodeDown && end != nil:
			o := &Outage{Fault: end.fault, Effect: Crashed, Nodes: []sim.NodeID{e.Node}}
			p.changes = append(p.changes, &Change{At: e.T, Begins: true, Outages: []*Outage{o}, Strike: e.Seq, phase: faultStarts})
			end.Outages = append(end.Outages, o)
		}
	}
}
