package cli

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// village is an irregular map without a single point of failure. Both links of the bakery lie in one duct.
const village = `from,to,latency_ms,loss,Duct
office,tower,2,0.1%,east
office,school,4,0.1%,
school,tower,3,0.2%,
tower,ridge,8,0.5%,
ridge,farm,5,0.2%,east
ridge,clinic,6,0.2%,
farm,clinic,4,0.2%,
clinic,mill,7,0.5%,
mill,bakery,2,0%,west
bakery,office,3,0.1%,west
mill,church,4,0.2%,
church,dock,9,1%,
dock,farm,6,0.2%,
school,church,5,0.2%,
`

// writeFailoverStarter writes map.csv and its test s.toml, and returns the latter.
func writeFailoverStarter(t *testing.T, table string) string {
	t.Helper()
	scenario(t, "map.csv", table)
	outputOf(t, exitPassed, "scenario new s.toml --network map.csv --example failover")
	return read(t, "s.toml")
}

// failingRuns runs s.toml with some overrides, and returns the failures that it doesn't survive.
func failingRuns(t *testing.T, sets ...string) []failureDocument {
	t.Helper()
	args := []string{"s.toml", "--no-rerun", "--no-file"}
	for _, set := range sets {
		args = append(args, "--set", set)
	}
	return slices.DeleteFunc(eachFailure(t, exitFailed, args...).EachFailure, func(f failureDocument) bool { return !didNotPass(f) })
}

func namesOfFailures(runs []failureDocument) (names []string) {
	for _, f := range runs {
		names = append(names, f.Failure)
	}
	return names
}

func TestFailoverStarterCatchesEveryLossyLink(t *testing.T) {
	testsize.FullOnly(t)
	require.Contains(t, writeFailoverStarter(t, village), `name = "probe", from = [`)
	eachFailure(t, exitPassed, "s.toml", "--deny-warnings")
	for _, row := range strings.Fields(village)[1:] {
		cells := strings.Split(row, ",")
		assert.NotEmpty(t, failingRuns(t, fmt.Sprintf(`links=[{between=[%q,%q],loss="70%%"}]`, cells[0], cells[1])), row)
	}
	assert.NotEmpty(t, failingRuns(t, `links=[{from="farm",to="ridge",corrupt="70%"}]`))
}

func TestFailoverStarterPassesAHealthyMesh(t *testing.T) {
	testsize.FullOnly(t)
	writeFailoverStarter(t, strings.Replace(village, "church,dock,9,", "church,dock,3000,", 1))
	eachFailure(t, exitPassed, "s.toml", "--runs", "2")

	writeFailoverStarter(t, village)
	eachFailure(t, exitPassed, "s.toml", "--set", `each_failure.links=["ridge-farm"]`,
		"--set", `fault=[{kind="link_down",links="farm-clinic",at="0s",until="1s"}]`)
}

func TestFailoverStarterChecksLossBesideALossyLink(t *testing.T) {
	testsize.FullOnly(t)
	writeFailoverStarter(t, strings.Replace(village, "church,dock,9,1%", "church,dock,9,15%", 1))
	eachFailure(t, exitPassed, "s.toml")
	failed := failingRuns(t, `links=[{between=["mill","bakery"],loss="70%"}]`)
	assert.True(t, slices.ContainsFunc(failed, func(f failureDocument) bool { return slices.Contains(f.Unmet, lossCheck) }))
}

const lossCheck = `expectation "no route loses too many probes"`

func TestFailoverStarterWithAGroupOfItsSenders(t *testing.T) {
	testsize.FullOnly(t)
	const mesh = "a,b\nb,c\nc,d\nd,e\ne,f\nf,g\ng,h\nh,i\ni,j\nj,k\nk,l\nl,a\n"
	text := writeFailoverStarter(t, "from,to,latency_ms\n"+strings.ReplaceAll(mesh, "\n", ",1\n"))
	senders := regexp.MustCompile(`"probe", from = (\[.*?\])`).FindStringSubmatch(text)[1]
	args := []string{"s.toml", "--set", `each_failure={at="10s",links=[],nodes=[],groups=[` + senders + `,["e","f"]]}`}
	eachFailure(t, exitPassed, append(args, "--set", `traffic[1].from="*"`)...)

	// Nobody is left to probe, which must neither fail nor pass.
	args = append(args, "--set", "traffic[1].from="+senders)
	for _, more := range [][]string{nil, {"--set", "each_failure.may_cut_off=" + senders}} {
		assert.Contains(t, eachFailure(t, exitVacuous, append(args, more...)...).EachFailure[0].Unmet, lossCheck)
	}
}

// The only probes stay on a link that doesn't fail, so the outages are those of routes.
func TestOutagesIncludeTheTimeOfRoutes(t *testing.T) {
	scenario(t, "s.toml", `duration = "12s"
topology = { kind = "ring", nodes = 5 }
routing = { strategy = "link_state", dead_interval = "3s" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "500ms", start = "3s" }]
each_failure = { at = "5s", links = ["n2-n3", "n3-n4"] }
expect = [{ settles = "routing.reachability == 1", after = "failure", limit = "5s" }]`)
	assert.Regexp(t, `outages +at least [23]\.\d+s if link n`, outputOf(t, exitPassed, "run s.toml"))
	assert.Regexp(t, `outages +at least 5s if link n`, outputOf(t, exitFailed, "run s.toml --no-rerun --set routing.dead_interval=9s"))
	assert.Greater(t, eachFailure(t, exitPassed, "s.toml").EachFailure[0].Outage, 2*time.Second)
	assert.Regexp(t, `3s +2 of 2 +n\d<->n\d +≥ [23]\.\d+s`, outputOf(t, exitPassed, "sweep s.toml --runs 1 --vary routing.dead_interval=3s,4s"))
}

func TestWorstPairNamesThePairAndItsLosses(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `duration = "10s"
topology = { kind = "line", nodes = 4 }
routing.strategy = "shortest_path"
traffic = [{ from = "n0", to = "each", arrivals = "periodic", interval = "1s", count = 8, start = "1s" }]
fault = [
  { kind = "partition", groups = [["n1"], ["n2"]], at = "500ms", until = "2500ms" },
  { kind = "crash", nodes = "n3", at = "3s" },
]
expect = [{ at_end = "traffic.worst_pair_ratio > '75%'" }]`)
	got := outputOf(t, exitFailed, "run s.toml")
	assert.Contains(t, got, "traffic.worst_pair_ratio = 75 % (6 of 8 from n0 to n2)")
	assert.Contains(t, got, "2 of 8 deliveries are missing")
	assert.Contains(t, outputOf(t, exitVacuous, "run s.toml --set traffic[0].to=n3"), "outside an accepted cut")
}

// The probes of one node stay on one link, so only the routes can show these mistakes.
func TestWorstPairSaysWhatItOmits(t *testing.T) {
	scenario(t, "s.toml", `duration = "10s"
topology = { kind = "line", nodes = 3 }
traffic = [{ from = ["n0", "n2"], to = "n1", arrivals = "periodic", interval = "100ms" }]
expect = [{ at_end = "traffic.worst_pair_ratio >= '80%'" }]
allow_warnings = ["undelivered"]`)
	const run = "run s.toml -v --no-rerun --set "
	assert.Contains(t, outputOf(t, exitVacuous, run+`fault=[{kind="crash",nodes="n0",at="1s",until="9s"}]`), "omits unsent messages")
	outputOf(t, exitPassed, run+`fault=[{kind="crash",nodes="n0",at="1s",until="2s"}]`)
	outputOf(t, exitPassed, run+`fault=[{kind="crash",nodes="n0",at="1s"}]`)
	const cut = run + `fault=[{kind="link_down",links="n0-n1",at="1s"}]`
	assert.Contains(t, outputOf(t, exitFailed, cut), "which no path joins")
	assert.Contains(t, outputOf(t, exitPassed, cut+` --set allow_warnings=["cut_off"]`), "1 ordered pair is still cut off")
}

func TestFailoverStarterReadsTheRoutesThatNoProbeTakes(t *testing.T) {
	testsize.FullOnly(t)
	writeFailoverStarter(t, village)
	unprobed := []string{"traffic[0].from=office", "traffic[0].to=tower", "traffic[1].from=office", "traffic[1].to=tower",
		`each_failure.links=["clinic-mill","dock-farm"]`}
	for _, mistake := range []string{"routing.dead_interval=10m", "routing.dead_interval=19s", "routing.max_hops=4"} {
		failed := failingRuns(t, append(unprobed, mistake)...)
		require.NotEmpty(t, failed, mistake)
		assert.Equal(t, []string{`expectation "all running nodes reach each other within 18s"`}, failed[0].Unmet, mistake)
	}
}

func TestFailoverStarterWorksWithTheKeysThatItSuggests(t *testing.T) {
	testsize.FullOnly(t)
	writeFailoverStarter(t, village+"dock,vessel,3,0%,\n")
	assert.ElementsMatch(t, []string{"dock", "dock<->vessel"}, namesOfFailures(failingRuns(t)))

	const accepted = "each_failure.may_cut_off=vessel"
	eachFailure(t, exitPassed, "s.toml", "--deny-warnings", "--set", accepted)
	assert.NotEmpty(t, failingRuns(t, accepted, "routing.dead_interval=10m"))
	assert.Equal(t, []string{"Duct=west"}, namesOfFailures(failingRuns(t, accepted, `each_failure.groups=["Duct"]`)))

	pairs := failingRuns(t, accepted, "each_failure.at_once=2", `each_failure.nodes=["office","dock"]`,
		`each_failure.links=["bakery-mill","clinic-farm"]`)
	assert.Equal(t, []string{"bakery<->mill + office"}, namesOfFailures(pairs))
}
