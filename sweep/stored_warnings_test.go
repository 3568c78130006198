package sweep

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestWarningsOfOlderJournalsBecomeOneList(t *testing.T) {
	const stored = `{"warnings": [{"kind": "hop_limit", "text": "measured"}], "notices": [
		{"kind": "scenario:routing.max_hops@0123abcd", "source": "scenario", "name": "scenario:routing.max_hops:too_low"},
		{"kind": "file:l.csv:", "source": "file", "parts": [
			{"kind": "file:l.csv:", "source": "file", "name": "file:l.csv:note:unknown", "allowed": true},
			{"kind": "file:l.csv:", "source": "file", "name": "file:l.csv:tq:no_unit", "exact_name": "file:l.csv:tq:no_unit=0-255"}]}]}`
	var line journalLine
	require.NoError(t, json.Unmarshal([]byte(stored), &line))
	allowed := map[string]bool{}
	for _, w := range new(Plan).warningsOf(&line) {
		allowed[w.Kind] = w.Allowed
	}
	assert.Equal(t, map[string]bool{
		"hop_limit": false, "scenario:routing.max_hops:too_low": false,
		"file:l.csv:note:unknown": true, "file:l.csv:tq:no_unit=0-255": false,
	}, allowed)
}
