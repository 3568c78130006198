package sweep

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"meshsim/scenarios"
	"meshsim/trace/metricdef"
)

// Sorting is the order in which results show their points.
type Sorting struct {
	Metric    string `json:"metric"`
	Ascending bool   `json:"ascending"`
}

// sortBy makes the results rank their points by the mean of a metric, or by "passed". The worst
// point comes first, unless the name ends in ":asc" or ":desc". The stored tables keep the order of
// the grid.
func (p *Plan) sortBy(text string) error {
	name, direction, explicit := strings.Cut(text, ":")
	if explicit && direction != "asc" && direction != "desc" {
		return errors.New("unknown direction; allowed: METRIC, METRIC:asc, METRIC:desc")
	}
	if name != passRate.name {
		if err := p.require(name); err != nil {
			return err
		}
		if p.metric(name).formula && !explicit {
			return fmt.Errorf("only you know which end of a formula is worst; use %[1]s:asc or %[1]s:desc", name)
		}
		p.highlighted = slices.Insert(p.highlighted, 0, name)
	}
	p.Sorting = &Sorting{name, direction == "asc" || !explicit && higherIsBetter(name)}
	return nil
}

// higherIsBetter reports whether a metric measures success. Most measure cost, delay or failure.
func higherIsBetter(name string) bool {
	return name == passRate.name || metricdef.OfName(name).Good == metricdef.Higher
}

// Order returns the indexes of the points in the order in which to show them. Points without a
// value come first, since a latency is missing if nothing arrived. Equal points keep the order of
// the grid.
func (r *Results) Order() []int { return r.orderBy(r.Plan.Sorting, math.Inf(-1)) }

// displayOrder is Order for people, who get candidate sites ranked, and failed points first if the sweep
// tries nodes or links. Programs rely on the order of the grid.
func (r *Results) displayOrder() []int {
	if by := r.siteRanking(); by != nil {
		return r.orderBy(by, math.Inf(1))
	}
	if r.listsFailuresFirst() {
		failed := r.failedPoints()
		return slices.Concat(failed, slices.DeleteFunc(r.Order(), func(i int) bool { return r.Points[i].Verdicts().Failed > 0 }))
	}
	return r.Order()
}

// nodeOrLinkKey matches the keys that name nodes or links. A merge has only the keys, not the scenario or the flags.
var nodeOrLinkKey = regexp.MustCompile(`^(?:failure|(?:each_failure|(?:fault|adversary|action)\[\d+\])\.(?:nodes?|links|groups)|` +
	`traffic\[\d+\]\.(?:from|to))$`)

// listsFailuresFirst reports whether failed points move to the top. Other grids keep their order, which shows a trend.
func (r *Results) listsFailuresFirst() bool {
	if r.Plan.Sorting != nil || !slices.ContainsFunc(r.Plan.Keys, nodeOrLinkKey.MatchString) {
		return false
	}
	failed := len(r.failedPoints())
	return failed > 0 && failed < len(r.Points)
}

// failedPoints returns the indexes of the points at which a run failed.
func (r *Results) failedPoints() (failed []int) {
	for i := range r.Points {
		if r.Points[i].Verdicts().Verdict() == scenarios.Failed {
			failed = append(failed, i)
		}
	}
	return failed
}

// siteRanking puts the best site first, by the first headline metric that can tell which that is.
// It returns nil if there is no such metric or no site, or if the user chose an order.
func (r *Results) siteRanking() *Sorting {
	if r.Plan.Sorting != nil || !slices.ContainsFunc(r.Plan.Keys, siteKey.MatchString) {
		return nil
	}
	return r.headlineRanking(true)
}

// headlineRanking puts the best or the worst point first, by the first headline metric that can tell which that is.
// It returns nil if there is no such metric.
func (r *Results) headlineRanking(bestFirst bool) *Sorting {
	for _, name := range r.Headline() {
		good := metricdef.OfName(name).Good
		if good != metricdef.Neither && !r.Plan.metric(name).formula && !r.isFlat(name) {
			lowIsGood := good == metricdef.Lower
			return &Sorting{Metric: name, Ascending: lowIsGood == bestFirst}
		}
	}
	return nil
}

// orderBy sorts the indexes of the points. A point without a value has the sort key missing.
// One that its faults have missed comes last, since its value measures nothing.
func (r *Results) orderBy(by *Sorting, missing float64) []int {
	order := make([]int, len(r.Points))
	for i := range order {
		order[i] = i
	}
	if by == nil {
		return order
	}
	m := passRate
	if by.Metric != passRate.name {
		m = r.Plan.metric(by.Metric).withCuts()
	}
	means := make([]float64, len(order))
	for i := range means {
		if means[i] = m.summarize(r.Points[i].Runs, Confidence).Mean; !by.Ascending {
			means[i] = -means[i]
		}
		if math.IsNaN(means[i]) {
			means[i] = missing
		}
		if r.Points[i].isMissed {
			means[i] = math.Inf(1)
		}
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(means[a], means[b]) })
	return order
}

// sortNotes says how the points are sorted.
func (r *Results) sortNotes() []string {
	if by := r.siteRanking(); by != nil {
		return []string{fmt.Sprintf("Sites are ranked by the mean of %s, best first.", by.Metric)}
	}
	if r.listsFailuresFirst() {
		return []string{"Failed combinations are listed first."}
	}
	by := r.Plan.Sorting
	if by == nil {
		return nil
	}
	return []string{fmt.Sprintf("Sorted by the mean of %s, %s first. Combinations without a value are at the top.", by.Metric, by.firstEnd())}
}

func (s *Sorting) firstEnd() string {
	if s.Ascending {
		return "lowest"
	}
	return "highest"
}
