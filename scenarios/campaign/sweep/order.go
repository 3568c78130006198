package sweep

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/core/metricdef"
)

// Sorting is the order in which results show their points.
type Sorting struct {
	Metric    string `json:"metric"`
	Ascending bool   `json:"ascending"`
}

// SortBy makes the results rank their points by the mean of a metric, or by "passed". The worst
// point comes first, unless the name ends in ":asc" or ":desc". The stored tables keep the order of
// the grid.
func (p *Plan) SortBy(text string) error {
	name, direction, explicit := strings.Cut(text, ":")
	if explicit && direction != "asc" && direction != "desc" {
		return errors.New("unknown direction; allowed: METRIC, METRIC:asc, METRIC:desc")
	}
	if name != passRate.name {
		if err := p.checkMetric(name); err != nil {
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
func (r *Results) Order() []int {
	order := make([]int, len(r.Points))
	for i := range order {
		order[i] = i
	}
	by := r.Plan.Sorting
	if by == nil {
		return order
	}
	m := passRate
	if by.Metric != passRate.name {
		m = r.Plan.metric(by.Metric)
	}
	means := make([]float64, len(order))
	for i := range means {
		if means[i] = m.summarize(r.Points[i].Runs, Confidence).Mean; !by.Ascending {
			means[i] = -means[i]
		}
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(means[a], means[b]) }) // NaN is least
	return order
}

// sortNotes says how the points are sorted.
func (r *Results) sortNotes() []string {
	by := r.Plan.Sorting
	if by == nil {
		return nil
	}
	first := "highest"
	if by.Ascending {
		first = "lowest"
	}
	return []string{fmt.Sprintf("Sorted by the mean of %s, %s first. Points without a value are at the top.", by.Metric, first)}
}
