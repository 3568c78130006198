package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

const storedFiles = "../../../.ci/compat/"

func TestInspectShowsOnlyWhatAnOlderTraceTells(t *testing.T) {
	const file = storedFiles + "stored/engine-2/trust.jsonl.zst"
	got := meshsim("inspect", file, "--at", "8s", "--node", "n1")
	assert.Equal(t, exitPassed, got.status)
	assert.Contains(t, got.stderr, "a trace does not contain queues")
	assert.Regexp(t, `handshake with n3 +established, blocked`, got.stdout)
	assert.NotContains(t, got.stdout, "timers")
	assert.Contains(t, document(t, meshsim("inspect", file, "--at", "8s", "--json").stdout)["missing"], "nodes.timers")

	got = meshsim("inspect", storedFiles+"stored/engine-2/memory-protocol.jsonl", "--at", "6s")
	assert.Regexp(t, `^at 6s\n`, got.stdout)
	assert.NotContains(t, got.stdout, "traffic")
}

// Another latency stands in for a change of the engine that alters what programs are asked.
func TestAnswersOfAnOlderEngineMayNotFit(t *testing.T) {
	got := meshsim("run", storedFiles+"6d117e0/stored/python/notes-1.fail.toml", "--set", "link.latency=77ms", "--no-file", "--no-rerun")
	assert.Contains(t, got.stdout, "recorded by engine 3; use --allow-exec to run the programs again", got.stderr)
}
