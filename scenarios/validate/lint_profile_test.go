package validate_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/scenariotest"
)

// Lint of load takes the mean of sizes that are drawn, from a file too.
func TestSizesCountInLoad(t *testing.T) {
	t.Parallel()
	for size, warns := range map[string]bool{"{ exponential = 1000 }": true, "{ empirical = \"s.csv\" }": true, "{ uniform = [1, 3] }": false} {
		s, err := load.Reader(scenariotest.Files("s.csv", "size,weight\n0,1\n2000,1\n"), strings.NewReader(scenariotest.Ring+"[link]\nbandwidth = \"100kbit/s\"\n"+scenariotest.Messages+"from = \"n0\"\nto = \"n1\"\nrate = \"20/s\"\nsize = "+size+"\n"), "x.toml")
		require.NoError(t, err)
		assert.Equal(t, warns, len(run.InputWarnings(s)) > 0, "%s: %v", size, run.InputWarnings(s))
	}
}

// A loss that a profile replaces is told, one that it does not is not.
func TestLintOfProfiles(t *testing.T) {
	t.Parallel()
	files := fstest.MapFS{
		"both.csv": {Data: []byte("time,latency,loss,bandwidth\n0s,5ms,0%,1Mbit/s\n")},
		"bare.csv": {Data: []byte("time,latency\n0s,5ms\n")},
		"s.toml":   {},
	}
	for link, want := range map[string][]string{
		"latency = { profile = { file = \"both.csv\" } }\nloss = \"50%\"\nbandwidth = \"2Mbit/s\"": {
			`s.toml:8: warning: link.loss = "50%": is ignored, because the latency profile has a loss column`,
			`s.toml:9: warning: link.bandwidth = "2Mbit/s": is ignored, because the latency profile has a bandwidth column`,
		},
		"latency = { profile = { file = \"bare.csv\" } }\nloss = \"50%\"": nil,
		"[[links]]\nbetween = [\"n0\", \"n1\"]\nlatency = { profile = { file = \"both.csv\" } }\nloss = \"3%\"": {
			`s.toml:10: warning: links[0].loss = "3%": is ignored, because the latency profile has a loss column`,
		},
	} {
		files["s.toml"].Data = []byte("version = 5\nduration = \"1s\"\n[topology]\nkind = \"line\"\nnodes = 2\n[link]\n" + link + "\n[[traffic]]\nrate = \"10/s\"\n")
		s, err := load.File(files, "s.toml")
		require.NoError(t, err)
		var got []string
		for _, w := range run.InputWarnings(s) {
			got = append(got, w.String())
		}
		assert.Equal(t, want, got, link)
	}
}
