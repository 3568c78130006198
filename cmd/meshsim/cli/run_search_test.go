//go:build unix

package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/assemble"
	"meshsim/tests/testsize"
)

// interruptedInRun returns an app that gets an interrupt when its nth run begins.
func interruptedInRun(t *testing.T, n int) *supervised {
	s := newSupervised(t, time.Hour)
	s.code.PerRun = func([]string) assemble.Code {
		if n--; n == 0 {
			s.interrupt()
		}
		return assemble.Code{}
	}
	return s
}

func TestInterruptedSearchKeepsTheVerdictAndTheFile(t *testing.T) {
	const note = "interrupted before the cause was found"
	for _, c := range []struct{ flags, verdict string }{
		{"", "sad: failed"},
		{"--json", `"verdict":"failed"`},
		{"--seeds 3..3", "sad: failed"},
	} {
		t.Run(c.flags, func(t *testing.T) {
			scenario(t, "s.toml", failing)
			line := "run s.toml " + c.flags
			if c.flags != "" { // these search only for a report
				line += " --junit r.xml"
			}
			got := interruptedInRun(t, 2).commandLine(line)
			assert.Equal(t, exitInterrupted, got.status, got.stderr)
			assert.Contains(t, got.stdout, c.verdict)
			if c.flags == "" {
				assert.Contains(t, got.stdout, note)
				assert.Contains(t, got.stdout, "meshsim explain sad-3.fail.toml")
			} else {
				assert.Contains(t, read(t, "r.xml"), note)
			}
			assert.Equal(t, exitFailed, meshsim("run", "sad-3.fail.toml", "--no-rerun", "--no-file").status)
		})
	}
}

func TestVerdictIsPrintedBeforeTheSearch(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", failing)
	s := newSupervised(t, time.Hour)
	var screens []string // when each run began
	s.code.PerRun = func([]string) assemble.Code {
		screens = append(screens, s.stdout.String())
		return assemble.Code{}
	}
	got := s.commandLine("run s.toml")
	require.Greater(t, len(screens), 1)
	assert.Regexp(t, `^sad: failed .*\n  failed +nothing is lost\n`, screens[1])
	assert.True(t, strings.HasPrefix(got.stdout, screens[1]+"  cause "), got.stdout)
}
