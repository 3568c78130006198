package record

import (
	"cmp"
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// actionQueue holds a scenario's actions in the order of their events. An event describes its
// action only in prose, so oracles take the typed values from here.
type actionQueue []schema.Action

// ActionsOf returns the queue of all actions of a scenario.
func ActionsOf(s *schema.Scenario, m *scenarios.Mesh) actionQueue {
	all := assemble.ExpandActions(s.Actions, m) // an action by "honest" has an event for each node
	return slices.SortedStableFunc(slices.Values(all), func(a, b schema.Action) int { return cmp.Compare(a.At, b.At) })
}

// Next returns the action of the next trace.Action event.
func (q *actionQueue) Next() schema.ActionKind {
	kind := (*q)[0].Kind
	*q = (*q)[1:]
	return kind
}

// Obeyed returns the action that a node carries out in an event. It returns nil if the event
// is not an action, or if the node is down.
func (r *Run) Obeyed(e *trace.Event) schema.ActionKind {
	if e.Kind != trace.Action {
		return nil
	}
	if r.actions == nil {
		r.findActions()
	}
	return r.actions[e.Seq]
}

func (r *Run) findActions() {
	r.actions, r.humans = map[uint64]schema.ActionKind{}, nil
	queue, up := ActionsOf(r.Scenario, r.Mesh), map[sim.NodeID]bool{}
	for i := range r.Index.About(Kinds(trace.NodeUp, trace.NodeDown, trace.Action)) {
		e := &r.Events[i]
		if e.Kind != trace.Action {
			up[e.Node] = e.Kind == trace.NodeUp
			continue
		}
		action := queue.Next()
		if set, ok := action.(schema.SetHuman); ok {
			r.humans = append(r.humans, humanChange{e, set})
		}
		if up[e.Node] {
			r.actions[e.Seq] = action
		}
	}
}

// Overrides reports whether a node carries out an override action in an event.
func (r *Run) Overrides(e *trace.Event) bool {
	_, ok := r.Obeyed(e).(schema.Override)
	return ok
}

type humanChange struct {
	event *trace.Event
	state schema.SetHuman
}

// HumanBefore returns the latest set_human action for the node of an event, even if the node was down then.
func (r *Run) HumanBefore(e *trace.Event) (set schema.SetHuman, found bool) {
	if r.actions == nil {
		r.findActions()
	}
	for _, h := range r.humans {
		if h.event.Node == e.Node && h.event.Seq < e.Seq {
			set, found = h.state, true
		}
	}
	return set, found
}
