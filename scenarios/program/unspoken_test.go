package program_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
)

// TestProtocolsThatBuiltInNodesDoNotSpeak checks that a run says why they refuse the messages
// of a program, and that they take them once the scenario has what the warning names.
func TestProtocolsThatBuiltInNodesDoNotSpeak(t *testing.T) {
	const action = "[[action]]\nat = \"9s\"\nnode = \"n0\"\n"
	for _, c := range []struct{ behaviour, want, remedy string }{
		{"says-cip", "HELLO of the program of n3 as unknown_type: they speak CIP only if", "[handshake]\nauto = \"neighbours\"\n"},
		{"says-hcp", "HCP_HELLO of the program of n3", action + "kind = \"set_human\"\nconsent = \"granted\"\n"},
		{"says-lip", "LIP_EVIDENCE of the program of n3", action + "kind = \"claim\"\npeer = \"n1\"\nfact = \"f\"\n[[knowledge.facts]]\nid = \"f\"\nknown_by = [\"n0\"]\n"},
		{"says-memory", "PUSH_REFLECTION of the program of n3", "[memory]\n"},
	} {
		t.Run(c.behaviour, func(t *testing.T) {
			t.Parallel()
			var notes []string
			o := scenarios.Options{OnNote: func(note string) { notes = append(notes, note) }}
			r := run(t, withProgram(t, "n3", "node", c.behaviour, ""), o)
			assert.EqualValues(t, 3, r.Metrics.Drops["unknown_type"])
			require.Len(t, notes, 1)
			assert.Contains(t, notes[0], c.want)
			assert.Equal(t, notes, r.Warnings)

			r = run(t, withProgram(t, "n3", "node", c.behaviour, c.remedy), o)
			assert.Zero(t, r.Metrics.Drops["unknown_type"])
			assert.Len(t, notes, 1)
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
