package run

import (
	"meshsim/internal/core/forwarding"
	"meshsim/scenarios/world"
)

// routes returns the watch of the routes. It is created on first use, because it slows every step.
func (o *observer) routes() *world.RouteWatch {
	if o.watch == nil {
		o.watch = o.world.WatchRoutes(o.strategy, o.customRoutes, o.onInstant)
	}
	return o.watch
}

// RouteVersion rises whenever an earlier answer about routes may have become wrong.
func (o *observer) RouteVersion() uint64 { return o.routes().Version() }

// Reachability examines the routes for routing.reachability.
func (o *observer) Reachability() forwarding.Survey {
	return o.reachability.get(o.routes(), (*world.RouteWatch).Reachability)
}

// Convergence examines the routes for routing.converged.
func (o *observer) Convergence() forwarding.Survey {
	return o.convergence.get(o.routes(), (*world.RouteWatch).Convergence)
}

// HonestConvergence examines the routes for routing.honest.converged.
func (o *observer) HonestConvergence() forwarding.Survey {
	return o.honestConvergence.get(o.routes(), (*world.RouteWatch).HonestConvergence)
}

// keptSurvey saves a pass over all pairs when an expression is evaluated because of its other inputs.
type keptSurvey struct {
	survey  forwarding.Survey
	version uint64
	valid   bool
}

func (k *keptSurvey) get(w *world.RouteWatch, examine func(*world.RouteWatch) forwarding.Survey) forwarding.Survey {
	if version := w.Version(); !k.valid || version != k.version {
		*k = keptSurvey{examine(w), version, true}
	}
	return k.survey
}
