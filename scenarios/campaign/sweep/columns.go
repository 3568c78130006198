package sweep

import (
	"cmp"
	_ "embed"
	"math"
	"slices"
	"strings"
	"sync"

	"meshsim/internal/core/metricdef"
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
	case slices.Contains(p.recorded, onRequest+name):
		return requestedColumns
	}
	for group, parts := range map[string][]string{"traffic.flows.": p.Flows, "traffic.classes.": p.Classes} {
		for _, part := range parts {
			if rest, ok := strings.CutPrefix(name, group+part+"."); ok && batchOf("traffic."+rest) != math.MaxInt {
				return "traffic." + rest
			}
		}
	}
	return name
}

// metricColumns returns the metrics in the order of their columns.
func (r *Results) metricColumns() []metric {
	all, batches := r.Plan.allMetrics(), map[string]int{}
	for _, m := range all {
		if batches[m.name] = batchOf(formulaColumns); !m.formula {
			batches[m.name] = batchOf(r.Plan.listedName(m.name))
		}
	}
	slices.SortStableFunc(all, func(a, b metric) int { return cmp.Compare(batches[a.name], batches[b.name]) })
	return all
}
