package oracle

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/trace"
)

func TestFindingsEscapeControlCharacters(t *testing.T) {
	t.Parallel()
	c := ranCase(t, "version = 2\nduration = \"1s\"\ntopology = { kind = \"line\", nodes = 1 }\n")
	e := &trace.Event{Seq: 1, Kind: trace.Action, Payload: trace.Payload{What: "tell", Detail: "\x1b[2J"}}
	lines := strings.Split(c.report(record.Violation("N1", e, "first\nrule: forged").Because("a\rb")), "\n")
	require.Len(t, lines, 4)
	assert.Equal(t, `first\nrule: forged`, lines[0])
	assert.Contains(t, lines[2], `tell \x1b[2J`)
	assert.Equal(t, `basis: a\rb`, lines[3])
}
