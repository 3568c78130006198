package export

import (
	"meshsim/trace"
)

// tabular is an encoder of one table.
type tabular struct {
	rows
	out tableWriter
}

// tableWriter writes a table in some format.
type tableWriter interface {
	rowWriter
	close() error
	notes() []string
}

func (t *tabular) close() error {
	t.finish()
	return t.out.close()
}

func (t *tabular) notes() []string { return t.out.notes() }

// openTable begins the table that a run is exported as.
func openTable(r *Run, begin func(*Table) tableWriter) (encoder, error) {
	t, err := tableOf(r)
	if err != nil {
		return nil, err
	}
	out := begin(t)
	return &tabular{t.open(r, out), out}, nil
}

var _ trace.Sink = (*tabular)(nil)
