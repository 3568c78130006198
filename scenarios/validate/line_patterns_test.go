package validate_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
)

func TestPatternsThatMatchNoLine(t *testing.T) {
	t.Parallel()
	for pattern, isDead := range map[string]bool{
		`a\n`: true, `(a\n)+b|[\n]`: true, `cost $5`: true, `2^8`: true, `(?m)a$\s^b`: true,
		`a\n?`: false, `a\n|b`: false, `a\sb`: false, `[^\n]`: false, `^$`: false, `(?s)a.b`: false, `x*^a.$y*`: false, `\ba\b`: false,
	} {
		for _, key := range []string{"never", "count.x"} {
			set := scenarios.WithSet("node_defaults.output." + key + "='" + pattern + "'")
			_, err := load.Bytes([]byte(daemons), "x.toml", set)
			assert.Equal(t, isDead, strings.Contains(fmt.Sprint(err), "can never match"), pattern)

			stored, err := load.Bytes([]byte(daemons), "x.fail.toml", set)
			require.NoError(t, err)
			assert.Equal(t, isDead, strings.Contains(fmt.Sprint(run.InputWarnings(stored)), "can never match"), pattern)
		}
	}
}
