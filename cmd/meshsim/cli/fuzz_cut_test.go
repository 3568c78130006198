package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestFuzzSaysIfNoLinkCanBeCut(t *testing.T) {
	const (
		line     = `topology = { kind = "line", nodes = 3 }`
		field    = `topology = { kind = "field", nodes = 3, area = "10m", range = "50m" }`
		moving   = field + "\n" + `mobility = [{ kind = "random_waypoint", speed = "1m/s" }]`
		contacts = `topology = { kind = "contacts", path = "plan.csv" }`
		plan     = "source,target,start,end\na,b,0s,9s\nb,c,0s,9s\na,c,0s,9s\n"
	)
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "plan.csv"), []byte(plan), 0o644))
	for _, c := range []struct {
		mesh, kinds, verdict string
		saysSo               bool
	}{
		{field, "permanent_cut", "passed", false},
		{moving, "permanent_cut", "vacuous", true},
		{contacts, "permanent_cut", "vacuous", true},
		{line, "permanent_cut", "vacuous", true},
		{line, "default,permanent_cut", "passed", true},
		{line, "default", "passed", false},
	} {
		file, text := filepath.Join(dir, "s.toml"), "version = 5\nduration = \"2s\"\ntraffic = [{ rate = \"5/s\" }]\n"+c.mesh
		require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
		got := meshsim("fuzz", file, "--faults="+c.kinds, "--seed", "2", "--runs", "1", "--out", dir)
		assert.Contains(t, got.stdout, "fuzz: "+c.verdict, "%+v: %s", c, got.stderr)
		assert.Equal(t, c.saysSo, strings.Contains(got.stdout, "[impossible_fault:permanent_cut]"), "%+v", c)
	}
}
