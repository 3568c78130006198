package oracle

import (
	"cmp"
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// actionQueue holds a scenario's actions in the order of their events. An event describes its
// action only in prose, so oracles take the typed values from here.
type actionQueue []schema.Action

func actionsOf(s *scenarios.Scenario) actionQueue {
	return slices.SortedStableFunc(slices.Values(s.Actions), func(a, b schema.Action) int { return cmp.Compare(a.At, b.At) })
}

// next returns the action of the next trace.Action event.
func (q *actionQueue) next() schema.ActionKind {
	kind := (*q)[0].Kind
	*q = (*q)[1:]
	return kind
}

// obeyed returns the action that a node carries out in an event. It returns nil if the event
// is not an action, or if the node is down.
func (r *record) obeyed(e *trace.Event) schema.ActionKind {
	if e.Kind != trace.Action {
		return nil
	}
	if r.actions == nil {
		r.findActions()
	}
	return r.actions[e.Seq]
}

func (r *record) findActions() {
	r.actions = map[uint64]schema.ActionKind{}
	queue, up := actionsOf(r.scenario), map[sim.NodeID]bool{}
	for i := range r.index.about(kinds(trace.NodeUp, trace.NodeDown, trace.Action)) {
		if e := &r.Events[i]; e.Kind != trace.Action {
			up[e.Node] = e.Kind == trace.NodeUp
		} else if action := queue.next(); up[e.Node] {
			r.actions[e.Seq] = action
		}
	}
}

// overrides reports whether a node carries out an override action in an event.
func (r *record) overrides(e *trace.Event) bool {
	_, ok := r.obeyed(e).(schema.Override)
	return ok
}
