package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// steady sends ten messages a second from n0 to n2, which take 400 ms.
const steady = `version = 5
name = "steady"
seed = 1
duration = "3990ms"
[topology]
kind = "line"
nodes = 3
[link]
latency = "200ms"
[[traffic]]
kind = "messages"
from = "n0"
to = "n2"
rate = "10/s"
arrivals = "periodic"
`

const blackholed = steady + `[[adversary]]
nodes = ["n1"]
behaviour = "blackhole"
at = "2s"
[[expect]]
at_end = "traffic.delivery_ratio > 0.9"
`

func TestSummaryTellsRequestsAndNodes(t *testing.T) {
	scenario(t, "s.toml", steady)
	got := meshsim("run", "s.toml", "-v")
	assert.Contains(t, got.stdout, "the scenario has no [[expect]]", got.stderr)
	assert.Regexp(t, `n0 +40 +0 +0 +0\n +n1 +0 +0 +38 +0\n +n2 +0 +36 +0 +0\n`, got.stdout)

	write(t, "r.toml", strings.Replace(steady, `"messages"`, `"requests"`, 1))
	got = meshsim("run", "r.toml")
	assert.Contains(t, got.stdout, "32 of 40 answered, 8 still in flight\n", got.stderr)
	assert.Contains(t, got.stdout, "800ms p50")
}

func TestNoLossOfASilentNodeIsVacuous(t *testing.T) {
	for node, status := range map[string]int{"n0": 0, "n1": 4} {
		scenario(t, "s.toml", steady+"[[expect]]\nat_end = \"node('"+node+"').traffic.lost == 0\"\n")
		assert.Equal(t, status, meshsim("run", "s.toml").status, node)
	}
}

func TestReportAgreesWithTheSummary(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", steady)
	require.Zero(t, meshsim("report", "s.toml", "-o", "s.html").status)
	assert.Regexp(t, `<b>100.%</b> of 36.messages delivered`, read(t, "s.html"))

	write(t, "b.toml", blackholed)
	require.Zero(t, meshsim("report", "b.toml", "-o", "b.html").status)
	assert.Regexp(t, `n1 \(blackhole\) dropped or altered 20.packets`, read(t, "b.html"))
}

func TestFailuresKeepTheirCause(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "b.toml", blackholed)
	assert.Contains(t, meshsim("blame", "b.toml", "--set", "link.loss=50%").stdout, "--set 'adversary=[]' --set link.loss=0%\n")

	for _, loss := range []string{"0%", "50%", "60%"} {
		meshsim("run", "b.toml", "--set", "link.loss="+loss, "-o", "run")
		meshsim("shrink", "b.toml", "--set", "link.loss="+loss, "-o", "shrink")
	}
	for _, folder := range []string{"run", "shrink"} {
		files, err := os.ReadDir(folder)
		require.NoError(t, err)
		assert.Len(t, files, 2, "%s: one for the blackhole, one for the links", folder)
	}
	assert.Contains(t, read(t, "shrink/steady-1.min.fail.toml"), `at = "2s"`, "the adversary begins no earlier")
}

func TestQuadraticMemoryIsToldBeforeTheRun(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", steady)
	got := meshsim("scenario", "validate", "s.toml", "--set", "topology.nodes=12000", "--set", "routing.strategy=link_state")
	assert.Contains(t, got.stdout+got.stderr, "needs at least 8 GB")
}
