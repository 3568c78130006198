package sweep

import (
	"cmp"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/verdict/expect"
)

// Traffic may sample only some pairs. So where an expectation times routes, people see that time as an outage too.

var routeNames = []string{
	"routing.reachability", "routing.honest_reachability", "routing.reachability_to()",
	"routing.converged", "routing.honest.converged", "route().up",
}

// timesRoutes reports whether an expectation waits for routes after the failure of [each_failure], and for nothing else.
// It may ask which nodes are running.
func timesRoutes(after, condition string) bool {
	names := slices.DeleteFunc(expect.NamesIn(condition), func(name string) bool {
		return slices.Contains([]string{"nodes", "honest", "node().up"}, name)
	})
	isOther := func(name string) bool { return !slices.Contains(routeNames, name) }
	return after == schema.FailureFault && len(names) > 0 && !slices.ContainsFunc(names, isOther)
}

// Interruption is trafficOutage, but also counts the time for which an expectation has found routes broken.
func (f *FailureRun) Interruption() (least, most time.Duration) {
	least, most = f.trafficOutage()
	took, isExact := f.routeTime()
	isBounded := most > 0 || len(f.Scenario.Traffic) == 0
	if isExact && isBounded {
		return max(least, took), max(most, took)
	}
	return max(least, took), 0
}

// routeTime returns how long the expectations on routes took. After a missed deadline, that is only a lower bound.
// Like trafficOutage, it omits a failure that leaves nodes without a path.
func (f *FailureRun) routeTime() (took time.Duration, isExact bool) {
	isExact = true
	for i, x := range f.Scenario.Expects {
		if !timesRoutes(x.After, x.Within+x.Settles) {
			continue
		}
		switch e := f.Result.Expectations[i]; {
		case e.Verdict == scenarios.Passed:
			took = max(took, time.Duration(e.TookNS))
			isExact = isExact && !e.TookAtLeast
		case e.Verdict == scenarios.Failed && len(f.Result.FinalRoutes.CutOff) == 0:
			deadline := clock.Time(f.Scenario.Origin().EachFailure.At + x.Limit)
			if clock.Time(e.AtNS) == deadline { // a later failure is a flap, which may be brief
				took = max(took, x.Limit)
				isExact = false
			}
		}
	}
	return took, isExact
}

// routeTimeMetrics returns the metrics of the expectations that time routes. Like usesInExpectations, it loads no scenario.
func (p *Plan) routeTimeMetrics() (metrics []metric) {
	for _, s := range p.sources() {
		names := tookNames{}
		for _, table := range expectationsIn(s.TOML) {
			keys := stringsIn(table)
			condition := keys[expect.Eventually] + keys[expect.Within] + keys[expect.Settles]
			if condition == "" {
				continue
			}
			name := names.next(cmp.Or(keys["name"], condition))
			if timesRoutes(keys["after"], condition) && p.column(name) >= 0 {
				metrics = append(metrics, p.metric(name))
			}
		}
	}
	return metrics
}
