//go:build planted

package bugs

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestBugFromEnvironment: the environment names the bug when a program starts. An unknown
// name ends the program.
func TestBugFromEnvironment(t *testing.T) {
	const asked = "PLANTED_BUG_TEST"
	if want, ok := os.LookupEnv(asked); ok {
		assert.Equal(t, want, rows[Bug].Name)
		return
	}
	for name, status := range map[string]int{"": 0, "hop_limit": 0, "stale_timer": 0, "hop_limits": 2} {
		cmd := exec.Command(os.Args[0], "-test.run", "^"+t.Name()+"$")
		cmd.Env = append(os.Environ(), Variable+"="+name, asked+"="+name)
		text, err := cmd.CombinedOutput()
		require.Equal(t, status, cmd.ProcessState.ExitCode(), "%v: %s", err, text)
		if status == 2 {
			assert.Equal(t, "PLANTED_BUG=hop_limits: no such bug; allowed: "+strings.Join(Names(), " ")+"\n", string(text))
		}
	}
}
