package world

import (
	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// nodeParts says which parts of a node answer a search. A wrapper may exchange them in any step.
type nodeParts struct {
	builtIn   *mesh.Router // nil if it has none
	ownRoutes bool         // users' code chooses the next hops
}

// examineParts finds out how the routes of a node with users' code can be tracked.
func (r *RouteWatch) examineParts(id sim.NodeID) {
	w, p := r.w, &r.w.nodes[id]
	if r.local == nil || !p.customNode && !p.customPolicy {
		return
	}
	parts := nodeParts{ownRoutes: p.customPolicy || overrides[Router](w, id)}
	parts.builtIn, _ = ask[*mesh.Router](w, id)
	if parts == r.nodes[id].parts {
		return
	}
	r.nodes[id].parts = parts
	r.changed |= maskOf(id)
	_, stores := ask[storeNode](w, id)
	_, adapts := ask[adaptiveNode](w, id)
	harms := overrides[interface{ DropsAll(clock.Time) bool }](w, id) || overrides[interface{ AltersAll(clock.Time) bool }](w, id)
	switch {
	case stores || adapts: // they report only their latest step, and a wrapper may take several
		r.dropAssumption(id, "has custom code around a store or adaptive routing")
	case harms || overrides[routeAdvisor](w, id):
		r.dropAssumption(id, "has a mesh.Router or an adversary of its own")
	case p.customNode && parts.builtIn != nil: // the wrapper need not pass its facts on
		mesh.WatchFacts(parts.builtIn, func(e *trace.Event) {
			for _, watch := range w.watches {
				watch.examineFact(id, e)
			}
		})
	}
}

// overrides reports whether a custom node implements T itself, rather than through NodeEnv.BuiltIn.
func overrides[T any](w *World, id sim.NodeID) bool {
	if !w.nodes[id].customNode {
		return false
	}
	outer, _ := ask[T](w, id)
	inner, _ := mesh.As[T](w.config.Wrapped(id))
	return any(outer) != any(inner)
}
