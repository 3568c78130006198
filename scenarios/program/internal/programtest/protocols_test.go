package programtest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
)

// TestBuiltInNodesSpeakEveryProtocolBesidePrograms checks that they take the messages of a
// program in a scenario that uses none of the protocols itself.
func TestBuiltInNodesSpeakEveryProtocolBesidePrograms(t *testing.T) {
	for _, behaviour := range []string{"says-cip", "says-hcp", "says-lip", "says-memory"} {
		t.Run(behaviour, func(t *testing.T) {
			t.Parallel()
			r := mustRun(t, withProgram(t, "n3", "node", behaviour, ""), scenarios.Options{})
			assert.True(t, r.OK, r.Failure())
			assert.Zero(t, r.Metrics.Drops["unknown_type"])
			assert.GreaterOrEqual(t, r.Metrics.Control.Envelopes, int64(3))
		})
	}
}

// says sends n2 a message for each one of the scenario's traffic that it gets.
func says(typ, payload string) behaviour {
	return onDeliver(func(q *question) string {
		if q.Envelope.Type != "MESSAGE" {
			return "{}"
		}
		return `{"send":[{"to":"n2","envelope":{"type":"` + typ + `","destination":"n2","payload":` + payload + `}}]}`
	})
}

// head is what messages of CIP, HCP and LIP have in common.
const head = `"msg_id":"00000000-0000-4000-8000-000000000000","timestamp":"2025-01-01T01:00:02+01:00",` +
	`"sender":{"agent_id":"n3","fingerprint":"ab"},"receiver":{"agent_id":"n2","fingerprint":""}`
