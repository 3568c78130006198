package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// In each format, n1 carries messages from n0 to n2, which are 100 m apart. They never form a path.
var ferries = map[string]string{
	"ferry.csv":       "time,node,x,y\n0,0,0,0\n0,1,0,5\n0,2,100,0\n60,1,0,5\n160,1,100,5\n",
	"ferry.movements": "0 0 0\n0 0 5 60 0 5 160 100 5\n0 100 0\n",
	"scen-3": "$node_(0) set X_ 0\n$node_(0) set Y_ 0\n$node_(1) set X_ 0\n$node_(1) set Y_ 5\n$node_(2) set X_ 100\n$node_(2) set Y_ 0\n" +
		"$ns_ at 60 \"$node_(1) setdest 100 5 1\"\n",
}

func TestImportMovement(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	for name, text := range ferries {
		require.NoError(t, os.WriteFile(name, []byte(text), 0o666))
		got := meshsim("scenario", "import", name)
		assert.Equal(t, 2, got.status, name)
		assert.Contains(t, got.stderr, "--set topology.range=…", name)

		got = meshsim("scenario", "import", name, "--set", "topology.range=20m")
		require.Equal(t, 0, got.status, got.stderr)
		assert.Contains(t, got.stdout, `duration = "160s"`, name)
		ran := meshsimReading(got.stdout, "run", "-", "-q")
		assert.Equal(t, outcome{0, ran.stdout, ""}, ran, name)
		assert.Equal(t, 1, meshsimReading(got.stdout, "run", "-", "-q", "--set", "routing.strategy=flood").status, "%s needs stores", name)
	}
	assert.Contains(t, meshsim("topology", "ferry.movements", "--set", "topology.range=20m", "-q").stdout, "3 nodes, 2 links")
	assert.Contains(t, meshsim("topology", "ferry.csv", "--set", "topology.range=20m", "--at", "110s", "-q").stdout, "3 nodes, 0 links")
	assert.Contains(t, meshsim("run", "ferry.movements").stderr, "use scenario import ferry.movements")
}

func TestImportPositions(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	for _, text := range []string{
		"name,x,y\noak,0m,0m\nash,1100,0\nelm,2.2km,0\nfir,9000,0\n",
		"name,lat,lon\noak,47,8\nash,47.01,8\nelm,47.02,8\nfir,47,9\n",
	} {
		require.NoError(t, os.WriteFile("hills.csv", []byte(text), 0o666))
		got := meshsim("scenario", "import", "hills.csv", "--set", "topology.range=1.2km")
		require.Equal(t, 0, got.status, got.stderr)
		assert.Contains(t, got.stdout, "4 nodes, 2 links")
		ran := meshsimReading(got.stdout, "run", "-", "-q")
		assert.Equal(t, outcome{0, ran.stdout, ""}, ran, text)
		assert.Equal(t, 1, meshsimReading(got.stdout, "run", "-", "-q", "--set", "topology.range=1km").status, text)
		assert.Contains(t, meshsim("topology", "hills.csv", "--set", "topology.range=1.2km", "-q").stdout, "4 nodes, 2 links")
	}
	require.NoError(t, os.WriteFile("ferry.csv", []byte(ferries["ferry.csv"]), 0o666))
	require.NoError(t, os.WriteFile("bad.movements", []byte("0 0 0\n0 1 1 5\n"), 0o666))
	require.NoError(t, os.WriteFile("rwp.movements.gz", []byte("\x1F\x8B\x08"), 0o666))
	for line, want := range map[string]string{
		"topology hills.csv": "--set topology.range=…",
		"scenario import hills.csv --set topology.range=5":         `topology.range = 5: has no unit`,
		"scenario import hills.csv --set topology.range=-5m":       `topology.range = "-5m": is out of range`,
		"scenario import bad.movements --set topology.range=1m":    "bad.movements:2: ends with an incomplete waypoint",
		"scenario import rwp.movements.gz --set topology.range=1m": "is a truncated or damaged gzip file",
	} {
		got := meshsim(strings.Fields(line)...)
		assert.Equal(t, 2, got.status, line)
		assert.Contains(t, got.stderr, want, line)
	}
	apart := meshsim("scenario", "import", "ferry.csv", "--set", "topology.range=1m")
	assert.Contains(t, apart.stderr, "note: ferry.csv: has no contact")
	assert.NotContains(t, apart.stdout, "[[traffic]]")
}

// A movement file is an input like any other: runs embed it, and never overwrite it.
func TestMovementFileIsAnInput(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("ferry.csv", []byte(ferries["ferry.csv"]), 0o666))
	require.NoError(t, os.WriteFile("s.toml", []byte(`version = 5
duration = "200s"
topology = { kind = "field", range = "20m" }
mobility = [{ kind = "file", path = "ferry.csv" }]
traffic = [{ from = "n0", to = "n2", interval = "10s" }]
expect = [{ at_end = "traffic.delivered > 0" }]
`), 0o666))
	assert.Equal(t, 2, meshsim("run", "s.toml", "--trace", "ferry.csv").status)
	assert.Equal(t, ferries["ferry.csv"], read(t, "ferry.csv"))
	require.Equal(t, 1, meshsim("run", "s.toml", "--trace", "s.mtrace", "--out", "failures", "--no-file=false").status)
	require.NoError(t, os.Remove("ferry.csv"))
	replayed := meshsim("replay", "s.mtrace")
	assert.Equal(t, 0, replayed.status, replayed.stdout+replayed.stderr)
	again := meshsim("run", "failures/scenario-1.fail.toml")
	assert.Equal(t, 1, again.status, again.stdout+again.stderr)
}
