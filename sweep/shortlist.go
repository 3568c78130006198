package sweep

import (
	"fmt"
	"math"
	"regexp"
	"slices"

	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/trace/metricdef"
	"meshsim/verdict/outage"
)

// A terminal shows only maxPassedPoints of the points that passed, if a sweep tries more than manyPoints failures.
const (
	manyPoints      = 12
	maxPassedPoints = 5
)

// faultTargetKey matches the keys that say where a fault strikes.
var faultTargetKey = regexp.MustCompile(`^(?:failure|fault\[\d+\]\.(?:nodes|links|groups))$`)

// shortlist returns the points for a terminal, in their order, and a note if it omits any.
func (r *Results) shortlist() (points []int, notes []string) {
	points = r.displayOrder()
	if len(points) <= manyPoints || !slices.ContainsFunc(r.Plan.Keys, faultTargetKey.MatchString) {
		return points, nil
	}
	hasPassed := func(i int) bool { // a cut that doesn't count must not be hidden
		return r.Points[i].Verdicts().Verdict() == scenarios.Passed && !r.Points[i].isCutOff()
	}
	by, which := r.worstFirst()
	passed := slices.DeleteFunc(r.orderBy(by, math.Inf(-1)), func(i int) bool { return !hasPassed(i) })
	if len(passed) <= maxPassedPoints+1 {
		return points, nil
	}
	if r.Plan.Sorting == nil {
		points = slices.Concat(slices.DeleteFunc(points, hasPassed), passed[:maxPassedPoints])
	} else {
		points = slices.DeleteFunc(points, func(i int) bool { return hasPassed(i) && !slices.Contains(passed[:maxPassedPoints], i) })
	}
	return points, []string{fmt.Sprintf("Of the %s points that passed, the table shows the %d %s; -v and the report show all.",
		human.Count(int64(len(passed))), maxPassedPoints, which)}
}

// worstFirst returns the order that brings the most interesting passes to the front, and a phrase for those.
// The order is nil if no metric of the table tells.
func (r *Results) worstFirst() (by *Sorting, which string) {
	if r.Plan.Sorting != nil {
		return r.Plan.Sorting, "that come first"
	}
	headline := r.Headline()
	if i := slices.IndexFunc(headline, func(name string) bool { return metricdef.IsTook(name) || outage.IsName(name) }); i >= 0 {
		return &Sorting{Metric: headline[i]}, "slowest by " + headline[i]
	}
	for _, name := range headline {
		if good := metricdef.OfName(name).Good; good != metricdef.Neither && !r.Plan.metric(name).formula && !r.isFlat(name) {
			return &Sorting{name, good == metricdef.Higher}, "worst by " + name
		}
	}
	return nil, "that come first"
}
