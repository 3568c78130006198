package cli

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
)

func TestExportTriesAnOlderEngine(t *testing.T) {
	ferry := read(t, storedFiles+"formats/engine-4/ferry.jsonl")
	t.Chdir(t.TempDir())
	require.Equal(t, exitPassed, meshsim("run", "first-contact", "--trace", "contact.jsonl").status)
	contact := strings.Replace(read(t, "contact.jsonl"), fmt.Sprintf(`"engine":%d`, scenarios.Engine), `"engine":4`, 1)

	for text, flags := range map[string][]string{contact: {"--to", "wire"}, ferry: {"--to", "csv", "--table", "positions"}} {
		exportOf := func(text string) outcome {
			write(t, "t.jsonl", text)
			return meshsim(append([]string{"export", "t.jsonl"}, flags...)...)
		}
		want := exportOf(text)
		require.Greater(t, strings.Count(want.stdout, "\n"), 2, want.stderr)
		older := strings.Replace(text, `"engine":4`, `"engine":3`, 1)
		want.stderr = strings.NewReplacer("engine 4", "engine 3", "af0fe70e", "8253161").Replace(want.stderr)
		assert.Equal(t, want, exportOf(older))

		end := strings.LastIndex(older, `{"end":`)
		changed := older[:end] + strings.Replace(older[end:], `"digest":"`, `"digest":"0`, 1)
		for unconfirmed, cause := range map[string]string{changed: "damaged", older[:end]: "commit 8253161"} {
			got := exportOf(unconfirmed)
			if text == ferry {
				assert.Equal(t, want.stdout, got.stdout)
				assert.Contains(t, got.stderr, "no rerun confirms them")
				continue
			}
			assert.Equal(t, exitBadInput, got.status)
			assert.Empty(t, got.stdout)
			assert.Contains(t, got.stderr, cause)
		}
	}
}

func TestStoredFilesOfOlderEngines(t *testing.T) {
	const unchanged, changed = storedFiles + "formats/engine-12/detour-1.fail.toml", storedFiles + "formats/engine-2/memory-protocol.jsonl"
	assert.Equal(t, outcome{exitPassed, "same\n", ""}, meshsim("replay", unchanged, "--no-color"))
	assert.NotContains(t, meshsim("explain", unchanged).stderr, "engine")

	got := meshsim("replay", changed)
	assert.Equal(t, exitBadInput, got.status)
	assert.Contains(t, got.stderr, "commit bb0481a")
}

func TestExportWarnsOfAChangedFailureFile(t *testing.T) {
	const warning = "this export describes a new run"
	changed := meshsim("export", storedFiles+"formats/engine-2/fuzzed-sessions-103.fail.toml", "--to", "wire")
	assert.Equal(t, 0, changed.status)
	assert.Regexp(t, warning+".* commit bb0481a", changed.stderr)
	assert.NotContains(t, meshsim("export", storedFiles+"formats/engine-12/detour-1.fail.toml", "--to", "wire").stderr, warning)
}
