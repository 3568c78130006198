package machine

import (
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/internal/minheap"
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// Machine holds the tables and deadlines of one model.
type Machine struct {
	run       *record.Run
	current   *trace.Event
	now       clock.Time
	tables    []interface{ restart(*trace.Event) }
	deadlines minheap.Heap[*pending] // cancelled ones stay until they reach the top
	set       int                    // number of deadlines so far
	crashes   map[sim.NodeID]int     // so far
	abandoned []sim.NodeID

	meetings []meeting // those that are still to come
	greet    func(*trace.Event)
}

// New returns a machine without tables.
func New(r *record.Run) *Machine { return &Machine{run: r, crashes: map[sim.NodeID]int{}} }

// Replay passes step the events that are in the given topics and happen at a judged node; nil judges
// all events. It returns the first finding, either of step or of a deadline that passed.
//
// A crash cancels the node's timers, and a restart erases its tables, before step sees the event.
func (m *Machine) Replay(about record.Topics, judged func(sim.NodeID) bool, step func(*trace.Event) *record.Finding) *record.Finding {
	restarts := record.Kinds(trace.NodeDown, trace.NodeUp)
	for i, b := range m.run.Index.About(about | restarts) {
		if judged != nil && (b.Node < 0 || !judged(b.Node)) || slices.Contains(m.abandoned, b.Node) {
			continue
		}
		if f := m.meetBefore(i + 1); f != nil {
			return f
		}
		if f := m.advance(b.T); f != nil {
			return f
		}
		e := &m.run.Events[i]
		m.current, m.now = e, b.T
		switch b.Kind {
		case trace.NodeDown:
			m.crashes[e.Node]++
		case trace.NodeUp:
			for _, t := range m.tables {
				t.restart(e)
			}
		}
		if record.Kinds(b.Kind)&restarts&^about != 0 {
			continue
		}
		if f := step(e); f != nil {
			return f
		}
	}
	if f := m.meetBefore(len(m.run.Events) + 1); f != nil {
		return f
	}
	return m.advance(clock.Time(m.run.Scenario.Duration))
}

// Abandon cancels a node's timers and skips its further events. It is for a node whose state the trace
// no longer determines.
func (m *Machine) Abandon(node sim.NodeID) {
	m.crashes[node]++
	m.abandoned = append(m.abandoned, node)
}

// Now returns the time of the current event, or of the deadline whose Then is running.
func (m *Machine) Now() clock.Time { return m.now }

// advance handles the deadlines before t. One at exactly t can still be met.
func (m *Machine) advance(t clock.Time) *record.Finding {
	for len(m.deadlines) > 0 && m.deadlines[0].Latest < t {
		p := m.deadlines.Pop()
		if !p.live() || m.starved(p) {
			continue
		}
		p.done, m.now, m.current = true, p.Latest, p.since
		var f *record.Finding
		if p.Then != nil {
			f = p.Then()
		} else {
			f = p.finding(p.since, "%s does not %s, which is due %s", m.run.Name(p.state.node), p.Action, p.window())
		}
		if f != nil {
			return f
		}
	}
	return nil
}

// starved reports whether a deadline is in or after the instant in which another node's timer got the run stuck.
func (m *Machine) starved(p *pending) bool {
	r := m.run.Result
	if r == nil || r.Stuck == "" || int64(p.Latest) < r.SimNS {
		return false
	}
	// The loop never ends, so the last step of the run belongs to it.
	spinning, last := sim.NoNode, world.Step{}
	for node := range sim.NodeID(len(m.run.Mesh.Nodes)) {
		if steps := m.run.Inputs(node); len(steps) > 0 && steps[len(steps)-1].ID > last.ID {
			spinning, last = node, steps[len(steps)-1]
		}
	}
	return (last.Kind == mesh.Timer || last.Kind == mesh.OwnTimer) && spinning != p.state.node
}
