package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

func TestADamagedTraceIsCalledDamaged(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", failing)
	for _, ending := range []string{".mtrace.zst", ".mtrace", ".jsonl.gz", ".jsonl"} {
		meshsim("run", "s.toml", "--no-rerun", "--trace", "good"+ending)
		good := read(t, "good"+ending)
		for _, percent := range testsize.Pick([]int{60}, []int{10, 30, 60, 90}) {
			at := len(good) * percent / 100
			write(t, "bad"+ending, good[:at]+strings.Repeat("7", 20)+good[at+20:])
			for _, line := range []string{
				"replay BAD", "replay -q BAD", "diff BAD GOOD", "diff GOOD BAD", "inspect BAD --at 1s", "explain BAD",
				"logs BAD", "report BAD -o page.html", "export BAD -o table.csv", "export BAD -o packets.pcapng",
			} {
				line = strings.NewReplacer("BAD", "bad"+ending, "GOOD", "good"+ending).Replace(line)
				got := meshsim(strings.Fields(line)...)
				assert.Contains(t, got.stderr, "damaged", "%s, at %d%%", line, percent)
				assert.NotEqual(t, exitNotDeterministic, got.status, line)
				assert.NotContains(t, got.stderr, "rerun differs", line)
			}
		}
	}
}

// withEventsOf returns an intact trace whose header describes another run than its events.
func withEventsOf(trace, other string) string {
	header, _, _ := strings.Cut(trace, "\n")
	_, events, _ := strings.Cut(other, "\n")
	return header + "\n" + events
}

// A killed run leaves an unfinished last line, which explains no difference.
func TestATruncatedTraceStillShowsADifference(t *testing.T) {
	scenario(t, "s.toml", failing)
	meshsim("run", "s.toml", "--no-rerun", "--trace", "a.jsonl")
	meshsim("run", "s.toml", "--no-rerun", "--trace", "b.jsonl", "--seed", "4")
	whole := read(t, "a.jsonl")
	write(t, "a.jsonl", whole[:len(whole)-10])
	require.Equal(t, exitFailed, meshsim("diff", "a.jsonl", "b.jsonl").status)
}
