package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// modelledMesh sends its traffic around a relay that crashed a minute earlier.
const modelledMesh = `version = 5
duration = "10m"
topology = { kind = "ring", nodes = 5 }
fault = [{ kind = "crash", nodes = "n1", at = "1m" }]
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "20s", start = "2m", count = 20, size = 40 }]
expect = [{ at_end = "traffic.delivered == 20" }]
`

var codeSpan = regexp.MustCompile("`([^`]+)`")

// modelSettings returns the guide's sections on real protocols and links.
func modelSettings(t *testing.T) string {
	_, sections, found := strings.Cut(read(t, repository+"docs/networks/import-a-topology.md"), "\n## Protocols\n")
	require.True(t, found)
	return sections
}

func TestSettingsOfModelGuideDeliver(t *testing.T) {
	testsize.FullOnly(t)
	rows := 0
	for line := range strings.Lines(modelSettings(t)) {
		cells := strings.Split(line, "|")
		if len(cells) < 3 || !codeSpan.MatchString(cells[2]) {
			continue
		}
		rows++
		args := []string{"run", "-", "--strict", "--no-file", "--no-rerun"}
		for _, setting := range codeSpan.FindAllStringSubmatch(cells[2], -1) {
			args = append(args, "--set", setting[1])
		}
		switch {
		case strings.Contains(cells[2], "contact_graph"): // it follows its plan into a crashed relay, as the guide says
			args = append(args, "--set", "fault=[]")
		case strings.Contains(cells[2], "managed_flood"): // its frames collide even on an idle channel
			args = append(args, "--set", `expect[0].at_end="traffic.delivered >= 18"`)
		}
		got := meshsimReading(modelledMesh, args...)
		assert.Equal(t, exitPassed, got.status, "%s\n%s%s", cells[2], got.stdout, got.stderr)
		assert.NotContains(t, got.stdout+got.stderr, "warning", cells[2])
	}
	require.Equal(t, 11, rows)
}
