package expect

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/trace"
	"meshsim/trace/metricdef"
)

// An expectation that nothing went wrong is vacuous if nothing could go wrong, although
// the scenario has what it is about.
func TestNotes(t *testing.T) {
	for _, c := range []struct {
		expr     string
		subjects []Subject
		change   func(*trace.Summary)
		verdict  string
		note     string
	}{
		{"trust.missed_liars == 0", []Subject{Liars}, nil, Vacuous, "trust.missed_liars: " + noLiarHandshake},
		{"trust.missed_liars == 0", []Subject{Liars}, func(s *trace.Summary) { s.Trust.MetLiars = 1 }, Passed, ""},
		{"trust.missed_liars == 0", nil, nil, Vacuous, "trust.missed_liars: the scenario has no liars that leave evidence"},
		{"trust.missed_liars == 0 and traffic.sent == 0", nil, nil, Passed, "trust.missed_liars: the scenario has no liars that leave evidence"},
		{"trust.missed_liars < 1 and drops.loss == 0", []Subject{Liars, Messages}, func(s *trace.Summary) { s.Copies.Created = 5 },
			Vacuous, "trust.missed_liars: " + noLiarHandshake},
		{"drops.loss == 0 or trust.missed_liars == 0", []Subject{Liars, Messages}, func(s *trace.Summary) { s.Copies.Created = 5 }, Passed, ""},
		{"trust.missed_liars == 1", []Subject{Liars}, nil, Failed, ""},
		{"sessions.lost == 0", []Subject{Sessions}, nil, Vacuous, "sessions.lost: no session was opened"},
		{"traffic.lost_by.no_route == 0", []Subject{Messages}, nil, Vacuous, "traffic.lost_by.no_route: no message was expected, or all were too recent to evaluate"},
		{"traffic.classes.web.lost == 0", []Subject{Messages}, func(s *trace.Summary) { s.Traffic.Expected = 1 }, Vacuous, "traffic.classes.web.lost: no message was expected, or all were too recent to evaluate"},
		{"node('a').traffic.lost == 0", []Subject{Messages}, nil, Vacuous, "node('a').traffic.lost: no message was expected, or all were too recent to evaluate"},
		{"traffic.requests.timed_out == 0", []Subject{Messages, Requests}, func(s *trace.Summary) { s.Traffic.Expected = 1 }, Vacuous, "traffic.requests.timed_out: no request was sent"},
		{"traffic.delivery_ratio == 1", nil, nil, Vacuous, "no message was expected"},
		{"link('b', 'a').loss == 0", nil, nil, Vacuous, "no packet was sent from b to a"},
		{"traffic.sent == 0", []Subject{Messages}, nil, Passed, ""},
	} {
		t.Run(c.expr, func(t *testing.T) {
			env := abc
			env.Subjects = c.subjects
			set, problems := Compile([]Spec{{Form: AtEnd, Expr: c.expr}}, env)
			require.Empty(t, problems)
			w := newScripted()
			if c.change != nil {
				c.change(&w.sum)
			}
			play(t, set, w, "1s over")
			got := set.Results()[0]
			assert.Equal(t, [2]string{c.verdict, c.note}, [2]string{got.Verdict, got.Note})
		})
	}
}

func TestTableMatchesMetrics(t *testing.T) {
	m := plainMetrics()
	for _, row := range metricdef.Table {
		assert.Equal(t, row.Subject > metricdef.Samples, chances[row.Subject] != nil, row.Metrics)
		for path := range strings.FieldsSeq(row.Metrics) {
			assert.True(t, m.byPath[path] != nil || len(m.inGroup[path]) > 0 || isAmong(path, "link routing"), path)
		}
	}
	for _, path := range Metrics() {
		assert.NotZero(t, metricdef.Of(path), "%s needs a row", path)
	}
}
