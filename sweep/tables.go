package sweep

import (
	"iter"
	"math"
	"path/filepath"
	"slices"

	"meshsim/internal/outfile"
	"meshsim/trace"
	"meshsim/trace/export"
	"meshsim/verdict/expect"
)

// writeTables writes the runs and their summary to a folder, each as CSV and Parquet.
func (r *Results) writeTables(folder string) (notes []string, err error) {
	about := trace.Header{Meshsim: r.Plan.release.Meshsim, Scenario: r.Plan.Scenario, Seed: r.Plan.Seeds.First}
	for _, t := range []struct {
		table *export.Table
		rows  iter.Seq[[]any]
	}{{r.runsTable(), r.runRows()}, {r.summaryTable(), r.summaryRows()}} {
		for _, format := range []string{"csv", "parquet"} {
			f, err := outfile.CreateRegular(filepath.Join(folder, t.table.Name+"."+format))
			if err != nil {
				return nil, err
			}
			remarks, err := export.WriteTable(f, format, t.table, about, t.rows)
			if err != nil {
				f.Abort()
				return nil, err
			}
			if err := f.Commit(); err != nil {
				return nil, err
			}
			notes = append(notes, remarks...)
		}
	}
	return slices.Compact(notes), nil
}

// keyColumns are the columns of the keys that the sweep varies.
func (r *Results) keyColumns() []export.Column {
	columns := make([]export.Column, len(r.Plan.Keys))
	for i, key := range r.Plan.Keys {
		columns[i] = export.Column{Name: key, Type: r.keyType(i)}
	}
	return columns
}

// keyType returns the type that fits all values of a key.
func (r *Results) keyType(key int) export.Type {
	t := export.Type(255)
	for i := range r.Plan.Points {
		this := typeOf(r.Plan.Points[i].Values[key])
		if t != 255 && t != this {
			return export.Text
		}
		t = this
	}
	return t
}

func typeOf(v any) export.Type {
	switch v.(type) {
	case int64:
		return export.Integer
	case float64:
		return export.Real
	case bool:
		return export.Boolean
	}
	return export.Text
}

// keyCells returns the values of a point for their columns.
func keyCells(columns []export.Column, values []any) []any {
	cells := make([]any, len(values))
	for i, v := range values {
		if cells[i] = v; columns[i].Type == export.Text {
			cells[i] = plainText(v)
		}
	}
	return cells
}

func (r *Results) runsTable() *export.Table {
	columns := append(r.keyColumns(), export.Column{Name: "seed", Type: export.Integer},
		export.Column{Name: "verdict", Type: export.Text}, export.Column{Name: "digest", Type: export.Text})
	for _, m := range r.metricColumns() {
		columns = append(columns, export.Column{Name: m.name, Type: typeOf(r.Plan.metrics.Zero(m.name))})
	}
	return &export.Table{Name: "runs", Columns: columns}
}

func (r *Results) runRows() iter.Seq[[]any] {
	return func(yield func([]any) bool) {
		columns, metrics := r.keyColumns(), r.metricColumns()
		for _, point := range r.Points {
			keys := keyCells(columns, point.Values)
			for i, run := range point.Runs {
				row := append(slices.Clone(keys), int64(point.Seeds[i]), run.Verdict, run.Digest)
				for _, m := range metrics {
					row = append(row, run.Values[m.column])
				}
				if !yield(row) {
					return
				}
			}
		}
	}
}

func (r *Results) summaryTable() *export.Table {
	columns := append(r.keyColumns(), export.Column{Name: "metric", Type: export.Text}, export.Column{Name: "n", Type: export.Integer})
	for _, name := range []string{"mean", "stddev", "half_width", "min", "p50", "p95", "max"} {
		columns = append(columns, export.Column{Name: name, Type: export.Real})
	}
	columns = append(columns,
		export.Column{Name: "low", Type: export.Real}, export.Column{Name: "high", Type: export.Real},
		export.Column{Name: "reliable", Type: export.Boolean}, export.Column{Name: "runs", Type: export.Integer},
		export.Column{Name: "censored", Type: export.Integer}, export.Column{Name: "vacuous", Type: export.Integer},
		export.Column{Name: "mean_without_vacuous", Type: export.Real})
	return &export.Table{Name: "summary", Columns: columns}
}

func (r *Results) summaryRows() iter.Seq[[]any] {
	metrics := append(r.Plan.allMetrics(), passRate)
	return func(yield func([]any) bool) {
		columns := r.keyColumns()
		for _, point := range r.Points {
			keys := keyCells(columns, point.Values)
			for _, m := range metrics {
				s := m.summarize(point.Runs, Confidence)
				row := append(slices.Clone(keys), m.name, int64(s.N))
				for _, v := range []float64{s.Mean, s.StdDev, s.HalfWidth, s.Min, s.P50, s.P95, s.Max, s.Low, s.High} {
					row = append(row, orNone(v))
				}
				if !yield(append(row, s.Reliable, int64(s.Runs), int64(s.Censored), int64(s.Vacuous), orNone(s.MeanWithoutVacuous))) {
					return
				}
			}
		}
	}
}

// orNone returns a number for a cell, which is empty without one.
func orNone(v float64) expect.Value {
	if math.IsNaN(v) {
		return nil
	}
	return v
}
