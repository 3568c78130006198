package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

const storedFiles = "../../../.ci/compat/"

func TestInspectShowsOnlyWhatAnOlderTraceTells(t *testing.T) {
	testsize.FullOnly(t)
	const file = storedFiles + "formats/engine-2/trust.jsonl.zst"
	got := meshsim("inspect", file, "--at", "8s", "--node", "n1")
	assert.Equal(t, exitPassed, got.status)
	assert.Contains(t, got.stderr, "a trace does not contain queues")
	assert.Regexp(t, `handshake with n3 +established, blocked`, got.stdout)
	assert.NotContains(t, got.stdout, "timers")
	assert.Contains(t, document(t, meshsim("inspect", file, "--at", "8s", "--json").stdout)["missing"], "nodes.timers")

	got = meshsim("inspect", storedFiles+"formats/engine-2/memory-protocol.jsonl", "--at", "6s")
	assert.Regexp(t, `^at 6s\n`, got.stdout)
	assert.NotContains(t, got.stdout, "traffic")
}

// Another latency stands in for a change of the engine that alters what programs are asked.
func TestAnswersOfAnOlderEngineMayNotFit(t *testing.T) {
	got := meshsim("run", storedFiles+"formats/engine-3/notes-1.fail.toml", "--set", "link.latency=77ms", "--no-file", "--no-rerun")
	assert.Contains(t, got.stdout, "recorded by engine 3; use --allow-exec to run the programs again", got.stderr)
}

func TestInputOfEngine4IsAccepted(t *testing.T) {
	scenario(t, "s.toml", relayed+`expect = [{ at_end = "traffic.delivery_ratio > 0.9" }]`)
	write(t, "links.csv", "from,to,latency_ms\na,b,1\n")
	write(t, "sites.csv", "name,x,y\np,8.1,47.1\nq,8.131,47.102\n")
	const own = "s.toml --set traffic[0].type=FLOOD_ACK "
	for _, c := range []struct{ line, warning string }{
		{"topology links.csv --assume loss=percent", "was not used"},
		{"scenario import links.csv --assume loss=percent", "was not used"},
		{"scenario import sites.csv --set topology.range=5m", "look like degrees"},
		{"fuzz " + own + "--runs 1", ""},
		{"fuzz " + own + "--runs 1 --set session={}", ""},
		{"fuzz " + own + "--runs 1 --set traffic[0].kind=requests", ""},
		{"scenario validate " + own + "--set radio.preset=long_fast --set routing.strategy=managed_flood", "is reserved"},
	} {
		got := meshsim(strings.Fields(c.line)...)
		assert.Equal(t, exitPassed, got.status, "%s: %v", c.line, got)
		assert.Contains(t, got.stderr+got.stdout, c.warning, c.line)
	}
}
