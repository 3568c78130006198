package rules

import (
	"slices"

	"meshsim/mesh"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
)

// The part of recordsModel that fits chunks to the links, and asks neighbours.

// frameRoom is the number of bytes for the records of a chunk, if the links don't limit it.
const frameRoom = 1<<20 - 1<<10

// chunkRoom returns the number of bytes for the records of a chunk that fits all links.
func (r *replay) chunkRoom() int {
	const head, leastByRate = 100, 4000
	room := int64(frameRoom)
	fit := func(size int64) {
		if size > 0 {
			room = min(room, size-head)
		}
	}
	if rate := r.SlowestRate(); rate > 0 {
		fit(max(leastByRate, rate/8))
	}
	for i := range r.Mesh.Links {
		fit(r.Mesh.Links[i].MTU)
	}
	for _, f := range r.Scenario.Faults {
		if k, ok := f.Kind.(schema.LinkChange); ok && k.Set.MTU != nil {
			fit(*k.Set.MTU)
		}
	}
	return int(room)
}

// neighbourTurn is the request to a neighbour that follows a scheduled request.
type neighbourTurn struct {
	step     *world.Step // of the scheduled request; nil after the turn
	eligible []sim.NodeID
	timer    machine.Timer

	down      map[sim.NodeID]bool
	stepsRead int
}

// followLinks applies the changes of links that a node has handled before the turn.
func (t *neighbourTurn) followLinks(steps []world.Step) {
	for ; steps[t.stepsRead].ID < t.step.ID; t.stepsRead++ {
		switch s := &steps[t.stepsRead]; s.Kind {
		case mesh.Start:
			clear(t.down)
		case mesh.NeighbourDown, mesh.NeighbourUp:
			put(&t.down, s.From, s.Kind == mesh.NeighbourDown)
		}
	}
}

// expectNeighbour expects a node without a radio to ask a working neighbour, besides the peer that its timer has asked.
func (m *recordsModel) expectNeighbour(e *trace.Event, l *memoryLog, asked sim.NodeID) {
	t, step := &l.neighbour, m.StepOf(e.Node, e)
	if m.Mesh.Nodes[e.Node].Radio || step == nil || step.Kind != mesh.Timer {
		return
	}
	t.step, t.eligible = step, nil
	t.followLinks(m.Inputs(e.Node))
	for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
		if m.IsNeighbour(e, peer) && peer != asked && !t.down[peer] && !m.peers.Peek(e.Node, peer).blocked {
			t.eligible = append(t.eligible, peer)
		}
	}
	if slices.ContainsFunc(t.eligible, func(peer sim.NodeID) bool { return m.surelyAsks(e, peer) }) {
		l.Expect(&t.timer, machine.Deadline{Rule: "M2", Action: "also ask a neighbour for records", Earliest: e.T, Latest: e.T})
	}
}

// asksNeighbour checks the second request of a timer.
func (m *recordsModel) asksNeighbour(e *trace.Event, l *memoryLog, got reaction) *finding {
	if !slices.Contains(l.neighbour.eligible, got.peer) {
		return l.Violation("M2", e, "%s also asks %s for records, which is not another working neighbour", m.Name(e.Node), m.Name(got.peer))
	}
	l.neighbour.step = nil
	l.neighbour.timer.Cancel()
	m.oweRequest(e, l, got.peer)
	return m.perform("M2", e, got)
}
