package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

func TestShrinkPointsOutNewLinks(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "ends.toml", `version = 5
duration = "4s"
topology = { kind = "line", nodes = 5 }
fault = [{ kind = "crash", nodes = "n4", at = "3s" }]
expect = [{ at_end = "route('n0', 'n4').up" }]
`)
	const note = "has links that the original lacks"
	assert.Contains(t, meshsim("shrink", "ends.toml").stdout, note)
	assert.NotContains(t, meshsim("shrink", "ends.toml", "--keep-nodes").stdout, note)
}

func TestShrinkSaysThatItChangedTheSeed(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "1s"
topology = { kind = "line", nodes = 2 }
fault = [{ kind = "crash", nodes = "n1", at = "0.5s" }]
expect = [{ at_end = "node('n1').up" }]
`)
	assert.Contains(t, meshsim("shrink", "s.toml", "--seed", "7").stdout, "changed the seed from 7 to 1")
	assert.NotContains(t, meshsim("shrink", "s.toml", "--seed", "7", "-q").stdout, "changed the seed")
	assert.NotContains(t, meshsim("shrink", "s.toml").stdout, "changed the seed")
}

func TestShrinkKeepsTheResultOfAnotherSeed(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
name = "s"
duration = "1s"
topology = { kind = "file", path = "net.csv" }
fault = [{ kind = "crash", nodes = "n1", at = "0.5s" }]
expect = [{ at_end = "node('n1').up" }]
`)
	require.NoError(t, os.WriteFile("net.csv", []byte("source,target\nn0,n1\nn1,n2\n"), 0o666))
	for _, seed := range []string{"7", "7", "8"} {
		got := meshsim("shrink", "s.toml", "--seed", seed)
		assert.Equal(t, seed == "8", strings.Contains(got.stderr, "an earlier result"), seed)
		text, err := os.ReadFile("s-1.min.fail.toml")
		require.NoError(t, err)
		_, uncommented, _ := strings.Cut(string(text), "\n")
		require.NoError(t, os.WriteFile("s-1.min.fail.toml", []byte(uncommented), 0o666))
	}
	moved, err := filepath.Glob("s-1-*.min.fail.toml")
	require.NoError(t, err)
	require.Len(t, moved, 1)
	for file, origin := range map[string]string{moved[0]: "with seed 7", "s-1.min.fail.toml": "with seed 8"} {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		assert.Contains(t, string(text), origin)
		assert.NotContains(t, string(text), "net.csv", "the result no longer needs this file")
	}
}
