package integration

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

func TestAnyTextStaysTextInAScenario(t *testing.T) {
	base := scenariotest.MustParse(t, scenariotest.Line("2"))
	special := []string{"\r", "\n", "\r\n", "\x00", "\x1a", "\x1b", "\x7f", "\xff", "\u0085", "\u2028", "\ufeff", `"""`, `\`, "[["}
	rapid.Check(t, func(t *rapid.T) {
		before, after := rapid.String().Draw(t, "before"), string(rapid.SliceOf(rapid.Byte()).Draw(t, "after"))
		for _, separator := range special {
			text := before + separator + "node_defaults.exec = ['x'] #" + after
			s := base.Clone()
			s.Record = &schema.Record{Failure: text}
			s.Comment = []string{text, "a\ttab and 5\u00a0%"}
			loaded, err := load.Bytes(s.TOML(), "x.toml")
			require.NoError(t, err)
			require.Empty(t, loaded.NodeDefaults.Exec)
			require.Equal(t, s.Comment[1:], loaded.Comment[1:])
			require.Contains(t, loaded.Comment[0], "node_defaults.exec")
			require.Equal(t, []rune(text), []rune(loaded.Record.Failure))
			require.Equal(t, string(s.TOML()), string(loaded.TOML()))
		}
	})
}
