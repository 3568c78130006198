package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

const ringWithFailures = `name = "ring"
duration = "14s"
topology = { kind = "ring", nodes = 4 }
routing.strategy = "link_state"
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "250ms", start = "4s" }]
expect = [{ name = "back", at_end = "traffic.outage_ns <= '4s'" }]
allow_warnings = ["undelivered"]
each_failure = { at = "5s", links = ["n0-n1", "n2-n3"] }
`

func TestSweepFindsTheCheapestTimersThatPass(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "ring.toml", ringWithFailures+`[sweep.vary]
"routing.hello_interval" = ["500ms", "2s"]
"routing.dead_interval" = ["2s", "7s"]`)
	got := outputOf(t, exitFailed, "sweep ring.toml --runs 1 --sort control.bytes:asc --out out")
	words := strings.Join(strings.Fields(got), " ")
	assert.Regexp(t, `its outage control.bytes 2s 500ms 2 of 2 n0<->n1 ≥ \S+ \S+ 7s 2s 1 of 2, failed n0<->n1 `, words)
	assert.Contains(t, got, "1 invalid combination skipped")
	const skipped = "Skipped routing.dead_interval = 2s, routing.hello_interval = 2s"
	assert.Contains(t, got, skipped)
	assert.Contains(t, read(t, "out/report.html"), skipped)
	assert.Contains(t, read(t, "out/runs.csv"), "7s,2s,n2<->n3,1,passed")

	validated := meshsim("scenario", "validate", "ring.toml")
	assert.Contains(t, validated.stdout+validated.stderr, skipped)
}

func TestSweepNamesTheFailuresThatADesignOmits(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "all.toml", ringWithFailures+`routing.dead_interval = "7s"`)
	write(t, "few.toml", strings.Replace(read(t, "all.toml"), `"n0-n1"`, `"n1-n2"`, 1))
	got := outputOf(t, exitFailed, "sweep all.toml few.toml --runs 1")
	assert.Contains(t, got, "No longer tested: n0<->n1.")
	assert.Contains(t, got, "few.toml 0 of 2, vacuous", "its failures miss the traffic")
}

func TestSitesAndTheirBaselineAreSummedUpOverFailures(t *testing.T) {
	scenario(t, "s.toml", `duration = "2s"
topology.kind = "links"
links = [{ between = ["a", "b"] }, { between = ["b", "c"] }, { between = ["a", "c"] }]
node = [
  { id = "a", x = "0m", y = "0m" }, { id = "b", x = "9m", y = "0m" },
  { id = "c", x = "0m", y = "9m" }, { id = "mast", x = "1m", y = "1m" },
]
traffic = [{ from = "a", to = "c", rate = "20/s" }]
each_failure = { at = "1s", links = ["a-b", "a-c"] }`)
	write(t, "sites.csv", "name,x,y\nhill,50,50\ndale,70,20\n")
	got := outputOf(t, exitPassed, "sweep s.toml --sites mast=sites.csv --runs 1")
	assert.Regexp(t, `hill +2 of 2 +a<->c`, got)
	assert.Regexp(t, `without mast +2 of 2 +a<->c`, got)
	assert.NotContains(t, got, "passed after every tested failure", "the scenario has no expectations")
}
