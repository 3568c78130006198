package selfcheck

import (
	"meshsim/fuzz/oracle/record"
	"meshsim/mesh"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// lostInput checks that each running node handles its start, its actions and the changes of its links, at
// once or when its pause ends (N1). Models look these steps up in the input log, and would take a missing one
// for an input that a crash has discarded.
func (c *inspection) lostInput() *record.Finding {
	up := make([]bool, len(c.Mesh.Nodes))
	waiting := make([]*trace.Event, len(c.Mesh.Nodes)) // by node: its first input that has no step
	for e := range c.EventsOf([]trace.Kind{trace.NodeUp, trace.NodeDown, trace.LinkUp, trace.LinkDown, trace.Action}) {
		if e.Node < 0 {
			continue
		}
		if e.Kind == trace.NodeUp || e.Kind == trace.NodeDown {
			up[e.Node] = e.Kind == trace.NodeUp
		}
		switch w, told := waiting[e.Node], c.record.ToldAt(e); {
		case told > e.T: // routes checks that the node learns of it then
			if step := c.record.HandledIn(e); step != nil && step.T < told {
				return record.Violation("N1", e, "%s learns of this silent %s at %v", c.Name(e.Node), e.Kind, step.T).
					Given("routing.silent_breaks routing.dead_interval")
			}
		case w != nil && e.Kind == trace.NodeDown && e.T <= c.record.Unpaused(e.Node, w.T): // the crash discards it
			waiting[e.Node] = nil
		case w == nil && up[e.Node] && c.lacksStep(e):
			waiting[e.Node] = e
		}
	}
	var first *trace.Event
	for _, e := range waiting {
		if e != nil && c.record.Unpaused(e.Node, e.T) < c.End() && (first == nil || e.Seq < first.Seq) {
			first = e
		}
	}
	if first == nil {
		return nil
	}
	due := c.record.Unpaused(first.Node, first.T)
	return record.Violation("N1", first, "%s does not handle this %s event at %v", c.Name(first.Node), first.Kind, due)
}

// inputKinds gives the input that an event stands for.
var inputKinds = map[trace.Kind]mesh.InputKind{
	trace.NodeUp: mesh.Start, trace.LinkUp: mesh.NeighbourUp, trace.LinkDown: mesh.NeighbourDown, trace.Action: mesh.Do,
}

// lacksStep reports whether the log has no step for the input behind an event of a running node.
func (c *inspection) lacksStep(e *trace.Event) bool {
	kind := inputKinds[e.Kind]
	if _, isMessage := c.record.Obeyed(e).(schema.Submit); isMessage {
		kind = mesh.Submit
	}
	step := c.record.HandledIn(e)
	return step == nil || step.Kind != kind
}
