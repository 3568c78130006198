package trust

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// TestNext checks the table of docs/spec/protocols.md, "Trust", cell by cell.
func TestNext(t *testing.T) {
	table := map[string][eventCount]string{
		//          handshake  introduction verified  conflict   malicious  override   decay      block
		"unknown": {"probing", "probing", "unknown", "unknown", "blocked", "unknown", "unknown", "blocked"},
		"probing": {"probing", "probing", "trusted", "blocked", "blocked", "probing", "probing", "blocked"},
		"trusted": {"trusted", "trusted", "trusted", "probing", "blocked", "trusted", "probing", "blocked"},
		"blocked": {"blocked", "blocked", "blocked", "blocked", "blocked", "probing", "blocked", "blocked"},
	}
	for l := Unknown; l < levelCount; l++ {
		for e := Handshake; e < eventCount; e++ {
			assert.Equal(t, table[l.String()][e], Next(l, e).String(), "%v at %v", e, l)
		}
	}
}
