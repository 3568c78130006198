package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestEventCheck(t *testing.T) {
	type role struct{ Term int }
	for _, c := range []struct{ eventType, detail, verdict, why string }{
		{"leader", `{"term":1}`, "passed", ""},
		{"leader", `{"term":2}`, "failed", "too late"},
		{"leader", ``, "passed", ""},
		{"laeder", `{"term":2}`, "vacuous", `no node emitted an event of type "leader"`},
		{"leader", `{"trem":2}`, "failed", `the detail of "leader" is not a trace.role: json: unknown field "trem"`},
	} {
		check := NewEventCheck("first_term", "leader", func(_ *Event, r role) string {
			if r.Term > 1 {
				return "too late"
			}
			return ""
		})
		e := &Event{Kind: ProgramEvent}
		e.What, e.Detail = c.eventType, c.detail
		check.Emit(e)
		assert.Equal(t, c.verdict, check.Result().Verdict, c)
		assert.Equal(t, c.why, check.Result().Detail, c)
		assert.Equal(t, c.verdict == "vacuous", check.Result().Unexercised, c)
	}
}
