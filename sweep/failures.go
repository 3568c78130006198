package sweep

import (
	"errors"
	"fmt"
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// failureKey is the key of the grid whose values are the failures of [each_failure].
const failureKey = "failure"

// addFailures replaces each point of a scenario with [each_failure] by one point for each of its failures.
func (p *Plan) addFailures(problems *gridProblems) {
	hasTable := func(point Point) bool { return point.scenario.EachFailure != nil }
	if !slices.ContainsFunc(p.Points, hasTable) {
		return
	}
	if slices.ContainsFunc(p.Points, func(point Point) bool { return !hasTable(point) }) {
		problems.add("each_failure", "selects several failures in only some parameter combinations; run one sweep for each")
		return
	}
	p.Keys = append(p.Keys, failureKey)
	var points []Point
	for _, point := range p.Points {
		more, err := point.withEachFailure(p.Seeds)
		if err != nil {
			problems.add("each_failure", err.Error())
			return
		}
		points = append(points, more...)
		if limit := maxPointsOf(points); len(points) > limit {
			problems.add("each_failure", fmt.Sprintf("gives more than %d combinations; narrow it with its keys links and nodes", limit))
			return
		}
	}
	for _, point := range p.Points {
		scope, err := ScopeOf(point.scenario.WithSeed(p.Seeds.First))
		if err != nil {
			problems.add("each_failure", err.Error())
			return
		}
		p.scope = p.scope.union(scope)
	}
	p.Points = points
}

// identifyFailures gives the points of failures their IDs and overrides. That is slow, so it waits until all are counted.
func (p *Plan) identifyFailures(problems *gridProblems) {
	for i := range p.Points {
		if point := &p.Points[i]; point.ID == "" && len(problems.all) == 0 {
			point.overrides = append(slices.Clip(point.overrides), point.failure.Override())
			var err error
			if point.ID, err = identify(point.scenario); err != nil {
				problems.add("each_failure", err.Error())
			}
		}
	}
}

// maxPointsOf returns the limit on some points. Pairs of failures have their own, since even small meshes have many.
func maxPointsOf(points []Point) int {
	if slices.ContainsFunc(points, func(p Point) bool { return p.failure.Kind == topology.PairFailure }) {
		return maxFailureRuns
	}
	return MaxPoints
}

func (p Point) withEachFailure(seeds schema.SeedRange) (points []Point, err error) {
	s := p.scenario.WithSeed(seeds.First)
	failures, err := topology.FailuresOf(s)
	if err != nil {
		return nil, err
	}
	failsLinks := slices.ContainsFunc(failures, func(f topology.Failure) bool { return len(f.Links) > 0 })
	if failsLinks && s.Topology.Random() && seeds.Count() > 1 {
		return nil, errors.New("fails links, but each seed of this topology has different ones; " +
			"use a fixed topology, one seed, or each_failure.links = []")
	}
	points = make([]Point, 0, len(failures))
	for _, f := range failures {
		points = append(points, Point{
			Values: append(slices.Clip(p.Values), f.Name), scenario: f.In(p.scenario),
			overrides: p.overrides, failure: f, allowed: p.allowed,
		})
	}
	return points, nil
}
