package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSummaryGoesToStderrOnce(t *testing.T) {
	scenario(t, "l.csv", "from,to,latency_ms\na,b,4\n")
	for _, command := range [][]string{{"topology", "l.csv"}, {"scenario", "import", "l.csv"}} {
		r := meshsim(command...)
		assert.Equal(t, 1, strings.Count(r.stderr, "latency_ms = latency (ms)"), command)
		assert.NotContains(t, r.stdout, "read l.csv")
		assert.Empty(t, meshsim(append(command, "-q")...).stderr)
		assert.Empty(t, meshsim(append(command, "--json")...).stderr)
	}
}

func TestTracksWithoutHeaderGetAdvice(t *testing.T) {
	scenario(t, "t.csv", "0 0.0 15 40\n1 0.0 30 95\n0 10.0 55 60\n1 10.0 65 70\n")
	command := []string{"scenario", "import", "t.csv", "--set", "topology.range=200m"}
	assert.Contains(t, meshsim(command...).stderr, "--assume columns=node,time,x,y")
	assert.Contains(t, meshsim(append(command, "--assume", "columns=node,time,x,y")...).stderr, "2 nodes from 4 rows")
}
