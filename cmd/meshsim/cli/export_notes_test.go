package cli

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

func TestExportOfWhatATraceLacks(t *testing.T) {
	testsize.FullOnly(t)
	const (
		line = `version = 5
duration = "10s"
topology = { kind = "line", nodes = 3 }
`
		flood = `traffic = [{ from = "n0", to = "*", interval = "1ms", count = 4 }]` + "\nrouting.max_hops = 1"
		files = `traffic = [{ file = "f.csv", class = "alpha" }, { file = "f.csv", class = "beta" }]`
	)
	for _, c := range []struct{ text, level, omit, note, row string }{
		{flood, "all", "", "", "hop_limit"},
		{flood, "all", `"delivery_missed"`, "no delivery_missed events", ""},
		{files, "all", "", "", "beta"},
		{files, "protocol", "", "", "beta"},
		{files, "all --trace-nodes n0,n1", "", "their rows have no class", ""},
	} {
		scenario(t, "s.toml", line+c.text)
		require.NoError(t, os.WriteFile("f.csv", []byte("source,destination,start,interval,size,count\nn0,n1,0s,1s,10,1\n"), 0o600))
		require.Equal(t, exitPassed, meshsim(strings.Fields("run s.toml --trace t.jsonl --trace-level "+c.level)...).status, c.text)
		if c.omit != "" {
			lines := slices.DeleteFunc(strings.SplitAfter(read(t, "t.jsonl"), "\n"), func(line string) bool { return strings.Contains(line, c.omit) })
			require.NoError(t, os.WriteFile("t.jsonl", []byte(strings.Join(lines, "")), 0o600))
		}
		got := meshsim("export", "t.jsonl", "--to", "csv", "--table", "deliveries")
		require.Equal(t, exitPassed, got.status, got.stderr)
		if c.note == "" {
			assert.Empty(t, got.stderr, c.text)
			assert.Equal(t, meshsim("export", "s.toml", "--to", "csv", "--table", "deliveries").stdout, got.stdout)
		}
		assert.Contains(t, got.stderr, c.note, c.text)
		assert.Contains(t, got.stdout, c.row, c.text)
	}
}
