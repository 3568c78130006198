package world

import (
	"time"

	"meshsim/clock"
	"meshsim/netmodel"
	"meshsim/sim"
)

// Skew sets the clocks of nodes forward or back by an offset, and changes their drift.
// When it ends, the clocks are as if it had never begun. The clock of a node dates what
// the node submits, in an event that names the skew, and runs its timers. Timers that are
// set when a skew begins or ends keep their time. If skews overlap, the one that began
// last is in effect.
type Skew struct {
	Nodes  []sim.NodeID // each once
	Offset time.Duration
	Drift  clock.Drift
}

// skew is an active Skew with the resulting clock.
type skew struct {
	fault netmodel.FaultID
	clock *clock.Clock
}

// activeSkew returns the skew that is in effect for the node's clock, if any.
func (p *nodeState) activeSkew() netmodel.FaultID {
	if t := p.faults; t != nil && len(t.skews) > 0 {
		return t.skews[len(t.skews)-1].fault
	}
	return netmodel.NoFault
}

func (f Skew) nodes() []sim.NodeID { return f.Nodes }

func (f Skew) begin(w *World, id netmodel.FaultID, _ uint64) {
	for _, node := range f.Nodes {
		p := &w.nodes[node]
		t := p.faults
		if len(t.skews) == 0 {
			t.unskewed = p.clock
		}
		var own clock.Clock
		if t.unskewed != nil {
			own = *t.unskewed
		}
		own = own.Skewed(w.engine.Now(), f.Offset, f.Drift)
		t.skews = append(t.skews, skew{id, &own})
		p.setClock(&own, w.engine.Now())
		if f.Drift != 0 && !p.passive() { // the monotonic clock keeps what it gains
			w.mark(node, id)
		}
	}
}

func (f Skew) end(w *World, id netmodel.FaultID, _ uint64) {
	for _, node := range f.Nodes {
		p := &w.nodes[node]
		t := p.faults
		for i := range t.skews {
			if t.skews[i].fault == id {
				t.skews = append(t.skews[:i], t.skews[i+1:]...)
				break
			}
		}
		own := t.unskewed
		if len(t.skews) > 0 {
			own = t.skews[len(t.skews)-1].clock
		}
		p.setClock(own, w.engine.Now())
	}
}

// setClock replaces the node's clock at true time t, and remembers by how much it jumped.
func (p *nodeState) setClock(c *clock.Clock, t clock.Time) {
	before := p.now(t)
	p.clock = c
	p.faults.jumps += p.now(t).Sub(before)
}

// monotonic returns the time on the node's clock without its jumps.
func (p *nodeState) monotonic(t clock.Time) clock.Time {
	if p.faults == nil {
		return p.now(t)
	}
	return p.now(t).Add(-p.faults.jumps)
}
