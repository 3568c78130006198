package run

import (
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/world"
	"meshsim/trace"
	"meshsim/verdict/expect"
)

// routes returns the watch of the routes. It is created on first use, because it slows every step.
func (o *observer) routes() *world.RouteWatch {
	if o.watch == nil {
		o.watch = o.world.WatchRoutes(o.strategy, o.customRoutes, o.onInstant)
		o.watch.AssumeLocalState(o.local)
	}
	return o.watch
}

// RouteVersion rises whenever an earlier answer about routes may have become wrong.
func (o *observer) RouteVersion() uint64 {
	version := o.routes().Version()
	o.reachability.confirm(version)
	o.honestReachability.confirm(version)
	o.convergence.confirm(version)
	o.honestConvergence.confirm(version)
	return version
}

// Reachability examines the routes for routing.reachability.
func (o *observer) Reachability() forwarding.Survey {
	return o.reachability.get(o.routes(), (*world.RouteWatch).Reachability)
}

// HonestReachability examines the routes for routing.honest_reachability.
func (o *observer) HonestReachability() forwarding.Survey {
	return o.honestReachability.get(o.routes(), (*world.RouteWatch).HonestReachability)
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
	current bool // the evaluation in progress has read the survey, or found the routes unchanged
}

func (k *keptSurvey) get(w *world.RouteWatch, examine func(*world.RouteWatch) forwarding.Survey) forwarding.Survey {
	if version := w.Version(); !k.valid || version != k.version {
		*k = keptSurvey{survey: examine(w), version: version, valid: true}
	}
	k.current = true
	return k.survey
}

func (k *keptSurvey) confirm(version uint64) {
	if k.valid && k.version == version {
		k.current = true
	}
}

func (k *keptSurvey) state() expect.RouteState {
	switch {
	case !k.current:
	case k.survey.Wrong > 0:
		return expect.RoutesUnconverged
	case k.survey.Right > 0 && k.survey.Unknown == 0:
		return expect.RoutesConverged
	}
	return expect.RoutesUnknown
}

// hasRouteListener reports whether a sink wants the state of the routes, even before an expectation checks it.
func (r *execution) hasRouteListener() bool {
	return slices.ContainsFunc(r.Options.Sinks, func(s trace.Sink) bool {
		_, listens := s.(expect.RouteListener)
		return listens
	})
}

// evaluate runs one step of the expectations, and tells the sinks what it found out about convergence.
// It examines no route itself, so a listener learns only of those that an expectation reads.
func (r *execution) evaluate(step func(clock.Time), t clock.Time) {
	o := r.observer
	for _, survey := range [...]*keptSurvey{&o.convergence, &o.honestConvergence, &o.reachability, &o.honestReachability} {
		survey.current = false
	}
	step(t)
	for _, sink := range r.Options.Sinks {
		if listener, ok := sink.(expect.RouteListener); ok {
			listener.RoutesAre(t, expect.RouteStates{
				All: o.convergence.state(), Honest: o.honestConvergence.state(),
				Reachable: o.reachability.state(), HonestReachable: o.honestReachability.state(),
			})
		}
	}
}

// summarizeRoutes follows routes only where each message has one, and the nodes can still be asked.
func (r *execution) summarizeRoutes() world.RouteSummary {
	if r.repair != nil && r.repair.summary != nil {
		return *r.repair.summary
	}
	hasEnded := r.Programs != nil && r.userCode.ChangesRoutes || assemble.HasHosts(r.Scenario)
	return r.observer.routes().Summary(!hasEnded && effective.Strategy(r.Scenario).SinglePath)
}

// needsFinalRoutes reports whether the result gets a summary of the routes. Only a diagnosis can use the routes
// of a run that was cut short, which are those at its failure.
func (r *execution) needsFinalRoutes(result *Result) bool {
	if r.Options.SummarizesRoutes {
		return result.ReachedEnd
	}
	return r.hasFailedOnRoutes(result)
}

// hasFailedOnRoutes reports whether the diagnosis needs the final routes, since a check of them has failed.
// It leaves out custom routing, which no higher hop limit is offered for, and meshes with too many pairs.
func (r *execution) hasFailedOnRoutes(result *Result) bool {
	const maxNodes = 500
	if r.userCode.ChangesRoutes || len(r.Mesh.Nodes) > maxNodes {
		return false
	}
	readsRoutes := func(read expect.Read) bool { return read.Call == "route" || strings.HasPrefix(read.Metric, "routing.") }
	return slices.ContainsFunc(result.Failures, func(f expect.Failure) bool { return slices.ContainsFunc(f.Reads, readsRoutes) })
}
