package oracle

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOraclesCiteThePageOfTheirRules(t *testing.T) {
	for name, want := range map[string]string{
		"wires":    "; see docs/spec/links.md: ",
		"air":      "; see docs/spec/radio.md: ",
		"registry": "; see docs/spec/protocols.md: Peers",
	} {
		assert.Contains(t, (&Oracle{Name: name}).sections(), want, name)
	}
}
