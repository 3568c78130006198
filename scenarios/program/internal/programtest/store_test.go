package programtest

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/trace"
)

// storing writes to its store twice in its first incarnation, and reports each start request.
func storing(q *question) string {
	switch {
	case q.Type == "start":
		writes := `{}`
		if q.Incarnation == 1 {
			writes = `{"vote":"a","gone":1,"log":[1]}`
		}
		return fmt.Sprintf(`{"store":%s,"events":[{"event_type":"start","payload":{"store":%q,"params":%q}}]}`, writes, string(q.Store), q.Params)
	case q.Type == "deliver":
		return `{"store":{"vote":"b","gone":null}}`
	}
	return "{}"
}

func TestStoreAndParamsOfAProgram(t *testing.T) {
	const kept = `{"log":[1],"vote":"b"}`
	for lose, want := range map[string]string{"nothing": kept, "state": kept, "identity": ""} {
		s := withProgram(t, "n3", "app", "storing", fmt.Sprintf(`
[node_defaults]
params = { tick = "10ms", n = 3 }
[[fault]]
kind = "crash"
nodes = "n3"
at = "5s"
until = "6s"
lose = %q
`, lose))
		var starts []string
		r := mustRun(t, s, scenarios.Options{Sinks: []trace.Sink{sink(func(e *trace.Event) {
			if e.Kind == trace.ProgramEvent {
				starts = append(starts, e.Detail)
			}
		})}})
		start := func(store string) string {
			return fmt.Sprintf(`{"store":%q,"params":%q}`, store, `{"n":3,"tick":"10ms"}`)
		}
		assert.Equal(t, []string{start(""), start(want)}, starts, lose)
		assert.NotContains(t, fmt.Sprint(r.Warnings), "params")
		assert.Equal(t, r.Digest, mustRun(t, s, scenarios.Options{Answers: r.Answers()}).Digest)
	}
}
