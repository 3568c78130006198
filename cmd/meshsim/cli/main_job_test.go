package cli

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// irregularMap returns a table of links: a ring of 50 nodes with shortcuts and uneven latencies.
func irregularMap() string {
	const nodes = 50
	var table strings.Builder
	table.WriteString("from,to,latency_ms\n")
	for i := range nodes {
		fmt.Fprintf(&table, "site%d,site%d,%d\n", i, (i+1)%nodes, 2+i*7%19)
		if i%2 == 0 {
			fmt.Fprintf(&table, "site%d,site%d,%d\n", i, (i+3+i*i%11)%nodes, 5+i*5%23)
		}
	}
	return table.String()
}

// BenchmarkMainJob tests routing, hops and trust on 50 nodes, as users do. .ci/profile records it to guide the compiler.
func BenchmarkMainJob(b *testing.B) {
	b.Chdir(b.TempDir())
	require.NoError(b, os.WriteFile("map.csv", []byte(irregularMap()), 0o666))
	require.Zero(b, meshsim("scenario", "new", "map.toml", "--network", "map.csv").status)
	require.Zero(b, meshsim("scenario", "new", "trust.toml", "--example", "trust").status)

	const search = " --faults --seed 2 --runs 1 --workers 1"
	for _, job := range []struct {
		name, command string
		status        int
	}{
		{"run", "run trust.toml", 0},
		{"fuzz", "fuzz trust.toml" + search, 0},
		{"run a map", "run map.toml", 0},
		{"fuzz a map", "fuzz map.toml" + search, 0},
		{"find a wrong timer", "run map.toml --set routing.dead_interval=40s", 1},
	} {
		b.Run(job.name, func(b *testing.B) {
			for b.Loop() {
				got := meshsim(strings.Fields(job.command)...)
				require.Equal(b, job.status, got.status, got.stdout+got.stderr)
			}
		})
	}
}
