package cli

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

const (
	spurScenario = `version = 5
name = "spur"
duration = "2s"
topology = { kind = "file", path = "map.csv" }
fault = [{ kind = "crash", nodes = "tower", at = "1s" }]
expect = [{ at_end = "route('farm','office').up" }]
`
	spurMap    = "from,to,latency (ms),comment\noffice,tower,2,\ntower,farm,5,mast\n"
	spurDetour = "farm,office,9,\n"
)

// keepSpur keeps the failure of spurScenario on a map, and removes the map.
func keepSpur(t *testing.T, network string) (digest any, advice string) {
	t.Helper()
	scenario(t, "spur.toml", spurScenario)
	require.NoError(t, os.WriteFile("map.csv", []byte(network), 0o666))
	failed := meshsim("run", "spur.toml", "--json", "--no-rerun")
	require.Equal(t, exitFailed, failed.status, failed.stderr)
	kept := meshsim("keep", "spur-1.fail.toml")
	require.Equal(t, exitPassed, kept.status, kept.stderr)
	require.NoError(t, os.Remove("map.csv"))
	return document(t, failed.stdout)["digest"], kept.stdout
}

func TestKeptTestKeepsItsDigestWithAnyLineEnds(t *testing.T) {
	testsize.FullOnly(t)
	unterminated := strings.TrimSuffix(spurMap, "\n")
	for name, c := range map[string]struct {
		network string
		isPlain bool
	}{
		"LF":                {spurMap, true},
		"CRLF":              {strings.ReplaceAll(spurMap, "\n", "\r\n"), true},
		"BOM":               {"\ufeff" + spurMap, true},
		"no final newline":  {unterminated, true},
		"final apostrophes": {unterminated + "''", true},
		"backslash":         {unterminated + "\\\n", true},
		"three apostrophes": {unterminated + "'''\n", false},
		"control character": {unterminated + "\x1b\n", false},
	} {
		t.Run(name, func(t *testing.T) {
			digest, advice := keepSpur(t, c.network)
			text := read(t, "spur-1.kept.toml")
			assert.Equal(t, c.isPlain, strings.Contains(text, "\noffice,tower,2,\n"), text)
			assert.Equal(t, c.isPlain, strings.Contains(advice, "edit its text"), advice)
			assert.NotContains(t, text, "\r")
			for _, lineEnd := range []string{"\n", "\r\n"} {
				require.NoError(t, os.WriteFile("spur-1.kept.toml", []byte(strings.ReplaceAll(text, "\n", lineEnd)), 0o666))
				got := meshsim("run", "spur-1.kept.toml", "--json", "--no-rerun", "--no-file")
				require.Equal(t, exitFailed, got.status, got.stderr)
				assert.Equal(t, digest, document(t, got.stdout)["digest"], "%q", lineEnd)
			}
		})
	}
}

func TestKeptTestPassesWithACorrectedMap(t *testing.T) {
	keepSpur(t, spurMap)
	corrected := strings.Replace(read(t, "spur-1.kept.toml"), spurMap, spurMap+spurDetour, 1)
	require.NoError(t, os.WriteFile("spur-1.kept.toml", []byte(corrected), 0o666))
	got := meshsim("run", "spur-1.kept.toml")
	assert.Equal(t, exitPassed, got.status, got.stdout+got.stderr)
}

func TestKeptTestReadsACompressedMapFromItsFolderOnceTheCopyIsDeleted(t *testing.T) {
	_, advice := keepSpur(t, strings.Replace(spurMap, "mast", "'''", 1))
	assert.Contains(t, advice, "delete its line under [files]")
	corrected := regexp.MustCompile(`(?m)^"map.csv" = .*\n`).ReplaceAllString(read(t, "spur-1.kept.toml"), "")
	require.NoError(t, os.WriteFile("spur-1.kept.toml", []byte(corrected), 0o666))
	require.NoError(t, os.WriteFile("map.csv", []byte(spurMap+spurDetour), 0o666))
	got := meshsim("run", "spur-1.kept.toml")
	assert.Equal(t, exitPassed, got.status, got.stdout+got.stderr)
}
