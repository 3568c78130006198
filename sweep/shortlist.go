package sweep

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/trace/metricdef"
	"meshsim/verdict/outage"
)

// A terminal shows only shownPoints of a sweep that tries nodes or links, or has more than manyPoints.
const (
	shownPoints = 5
	manyPoints  = 20
)

// shortlist returns the points for a terminal, and notes on their order and on the omitted ones.
func (r *Results) shortlist() (points []int, notes []string) {
	points = r.displayOrder()
	triesPlaces := slices.ContainsFunc(r.Plan.Keys, nodeOrLinkKey.MatchString)
	if len(points) <= shownPoints || len(points) <= manyPoints && !triesPlaces {
		return points, r.sortNotes()
	}
	which := "that come first"
	if r.Plan.Sorting == nil && r.siteRanking() == nil {
		points, which = r.worstFirst()
	} else {
		notes = r.sortNotes()
	}
	omitted := map[string]int{}
	for _, i := range points[shownPoints:] {
		omitted[r.Points[i].Verdicts().Verdict()]++
	}
	others := "none failed"
	if n := omitted[scenarios.Failed]; n > 0 {
		others = human.Count(int64(n)) + " failed"
	}
	if n := omitted[scenarios.Vacuous]; n > 0 {
		others += " and " + human.Plural(int64(n), "is vacuous", "are vacuous")
	}
	return points[:shownPoints], append(notes, fmt.Sprintf("The table shows the %d combinations %s.", shownPoints, which),
		fmt.Sprintf("-v and the report show %s more, of which %s.", human.Count(int64(len(points)-shownPoints)), others))
}

// worstFirst orders the points by their verdicts, their pass rates, whether they cut traffic off, and then by
// the most telling metric. It also returns a phrase for the first ones.
func (r *Results) worstFirst() (points []int, which string) {
	type rank struct {
		verdict, cutOff int
		notPassed       float64
	}
	ranks := make([]rank, len(r.Points))
	for i := range r.Points {
		p := &r.Points[i]
		verdict := p.Verdicts().Verdict()
		if r.rejectionOf(p) != "" {
			verdict = rejected
		}
		ranks[i].verdict = severity(verdict)
		ranks[i].notPassed = float64(p.Failed()) / float64(max(len(p.Runs), 1))
		if p.isCutOff() {
			ranks[i].cutOff = 1
		}
	}
	by := r.mostTelling()
	points = r.orderBy(by, math.Inf(-1))
	slices.SortStableFunc(points, func(i, j int) int {
		a, b := ranks[j], ranks[i]
		return cmp.Or(cmp.Compare(a.verdict, b.verdict), cmp.Compare(a.notPassed, b.notPassed), cmp.Compare(a.cutOff, b.cutOff))
	})
	if by == nil {
		return points, "that are worst by verdict"
	}
	return points, "that are worst by verdict, and then by " + by.Metric
}

// mostTelling returns the order that brings the worst values of a headline metric to the front, or nil if no metric tells.
func (r *Results) mostTelling() *Sorting {
	headline := r.Headline()
	if i := slices.IndexFunc(headline, func(name string) bool { return metricdef.IsTook(name) || outage.IsName(name) }); i >= 0 {
		return &Sorting{Metric: headline[i]}
	}
	return r.headlineRanking(false)
}

// involving returns the differences that concern some points. A first value counts only where another key picks its row.
func involving(differences []Difference, points []int) []Difference {
	return slices.DeleteFunc(slices.Clone(differences), func(d Difference) bool {
		return !slices.Contains(points, d.to) && (d.Settings == "" || !slices.Contains(points, d.from))
	})
}
