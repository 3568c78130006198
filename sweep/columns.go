package sweep

import (
	"cmp"
	_ "embed"
	"math"
	"slices"
	"strings"
	"sync"

	"meshsim/trace/metricdef"
)

// columnList has a paragraph for each batch of added metrics, oldest first. Their columns follow those of
// earlier batches, since programs may read runs.csv by position. `go test -run Columns -update` appends to it.
//
//go:embed columns.txt
var columnList string

// formulaColumns stands in columnList for the user's formulas, whose columns must not move either.
const formulaColumns = "FORMULAS"

// tookColumns and requestedColumns stand likewise for the times of expectations, and for metrics recorded on request.
const (
	tookColumns      = "TIMES"
	requestedColumns = "REQUESTED"
)

// columnBatches maps the names in columnList to the numbers of their paragraphs.
var columnBatches = sync.OnceValue(func() map[string]int {
	batches := map[string]int{}
	for i, paragraph := range strings.Split(strings.ReplaceAll(columnList, "\r", ""), "\n\n") {
		for name := range strings.FieldsSeq(paragraph) {
			batches[name] = i
		}
	}
	return batches
})

// batchOf returns the batch that added a metric. A metric that is not listed comes last.
func batchOf(name string) int {
	if batch, ok := columnBatches()[name]; ok {
		return batch
	}
	return math.MaxInt
}

// listedName returns the name of a metric in columnList, where those of all traffic stand for those of flows and classes.
func (p *Plan) listedName(name string) string {
	switch {
	case metricdef.IsTook(name):
		return tookColumns
	case strings.HasPrefix(p.definitionOf(name), onRequest):
		return requestedColumns
	}
	if key := p.metrics.KeyInPart(name); key != "" && batchOf("traffic."+key) != math.MaxInt {
		return "traffic." + key
	}
	return name
}

// metricColumns returns the metrics in the order of their columns.
func (r *Results) metricColumns() []metric {
	all := r.Plan.allMetrics()
	batches := make([]int, len(all))
	for _, m := range all {
		batches[m.column] = batchOf(formulaColumns)
		if !m.formula {
			batches[m.column] = batchOf(r.Plan.listedName(m.name))
		}
	}
	slices.SortStableFunc(all, func(a, b metric) int { return cmp.Compare(batches[a.column], batches[b.column]) })
	return all
}
