package cli

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/tests/testsize"
)

// doubledSpur is a triangle, from which two cables lead to d.
const doubledSpur = "from,to,latency_ms,bandwidth_mbps,Duct\na,b,1,100,\nb,c,1,100,\na,c,1,100,\nc,d,2,100,north\nc,d,3,100,south\n"

const onlyCables = `links = ["c-d"]` + "\n"

func writeParallel(t *testing.T, keys, table string) {
	t.Helper()
	scenario(t, "map.toml", onMap+keys)
	write(t, "map.csv", table)
}

func notPassed(t *testing.T, status int, sets ...string) []string {
	t.Helper()
	args := []string{"map.toml", "--no-rerun", "--no-file"}
	for _, set := range sets {
		args = append(args, "--set", set)
	}
	return failuresWhere(eachFailure(t, status, args...), didNotPass)
}

func TestParallelLinksFailTogetherOnlyInOneDuct(t *testing.T) {
	testsize.FullOnly(t)
	writeParallel(t, onlyCables+`groups = ["Duct"]`, doubledSpur)
	assert.Regexp(t, `outages +(1\.5|2)\S*s to \S+ if link c<->d#1 fails`, outputOf(t, exitPassed, "run map.toml --strict"))
	assert.Equal(t, []string{"c<->d#1 + c<->d#2"}, notPassed(t, exitFailed, "each_failure.groups=[]", "each_failure.at_once=2"))
	assert.Equal(t, []string{"c<->d#1+c<->d#2"}, notPassed(t, exitFailed, `each_failure.groups=[["c-d"]]`))
	write(t, "map.csv", strings.Replace(doubledSpur, "south", "north;lane", 1))
	assert.Equal(t, []string{"Duct=north"}, notPassed(t, exitFailed))
}

func TestABackupTakesOverOnlyOnceRoutingNotices(t *testing.T) {
	testsize.FullOnly(t)
	// The backup is slower than the detour, so routing would leave it at once if it saw its latency.
	writeParallel(t, onlyCables, strings.Replace(doubledSpur, "c,d,3", "c,d,50", 1)+"b,d,9,100,\n")
	assert.Empty(t, notPassed(t, exitPassed))
	for _, set := range []string{"routing.dead_interval=10m", "routing.dead_interval=5500ms", `routing={strategy="shortest_path"}`} {
		assert.Equal(t, []string{"c<->d#1"}, notPassed(t, exitFailed, set), set)
	}
}

func TestDeadlinesCountFromTheFailureOfAParallelLink(t *testing.T) {
	testsize.FullOnly(t)
	writeParallel(t, `links = ["c-d#1"]`, doubledSpur)
	for _, check := range []string{
		`within="route('a','d').up",after="failure",limit="4s"`, `settles="route('a','d').up",after="failure",limit="4s"`,
		`within="route('a','d').up",after="*",limit="4s"`, `settles="route('a','d').up",after="*",limit="4s"`,
		`stays="route('a','d').up",from="8s"`,
	} {
		run := "run map.toml --no-rerun --no-file --set duration=20s --set expect=[{" + check + "}]"
		outputOf(t, exitPassed, run)
		outputOf(t, exitFailed, run+" --set routing.dead_interval=7s")
		outputOf(t, exitFailed, run+" --set routing.dead_interval=10m")
	}
}

func TestAPoorBackupFails(t *testing.T) {
	testsize.FullOnly(t)
	const late = `traffic=[{from="a",to="d",arrivals="periodic",interval="20ms",size=1000,start="8s"}]`
	const inTime = `expect=[{at_end="traffic.in_time('200ms') >= '99%'"}]`
	writeParallel(t, onlyCables, doubledSpur)
	assert.Empty(t, notPassed(t, exitPassed, late, inTime))
	for _, values := range []string{`bandwidth="100kbit/s"`, `loss="20%"`, `latency="100x"`} {
		assert.Equal(t, []string{"c<->d#1"}, notPassed(t, exitFailed, late, inTime, `links=[{where={Duct="south"},`+values+`}]`), values)
	}
}

func TestEachParallelLinkHasAVerdictACaseARowAndACommand(t *testing.T) {
	testsize.FullOnly(t)
	writeParallel(t, onlyCables+"at_once = 2", strings.Replace(doubledSpur, "c,d,3,100", "c,d,3,0.00001", 1))
	d := eachFailure(t, exitFailed, "map.toml", "--junit", "r.xml", "--html")
	assert.ElementsMatch(t, []string{"c<->d#1", "c<->d#1 + c<->d#2"}, failuresWhere(d, hasFailed))
	assert.Equal(t, 3, strings.Count(read(t, "r.xml"), "<testcase "))
	assert.Equal(t, 3, strings.Count(read(t, "map-failures.html"), "<td><code>"))
	assert.Contains(t, read(t, "map-1.fail.toml"), "link_set")
	assert.Equal(t, "same\n", meshsim("replay", "map-1.fail.toml").stdout)
	shrunk := meshsim("shrink", "map-1.fail.toml", "--out", "small")
	assert.Equal(t, "same\n", meshsim("replay", "small/map-1.min.fail.toml").stdout, shrunk.stderr)
	for _, f := range d.EachFailure {
		command := strings.Fields(strings.ReplaceAll(f.Reproduce, "'", ""))
		var alone scenarios.Result
		require.NoError(t, json.Unmarshal([]byte(meshsim(append(command[1:], "--json", "--no-file", "--no-rerun")...).stdout), &alone))
		assert.Equal(t, []string{f.Verdict, f.Digest}, []string{alone.Verdict, alone.Digest}, f.Failure)
	}
}

func TestBadNumbersOfParallelLinksAreRefused(t *testing.T) {
	writeParallel(t, "", doubledSpur)
	for set, want := range map[string]string{
		"each_failure.links=c-d#3":        "allowed: #1 … #2",
		`each_failure.groups=[["c-d#0"]]`: "allowed: #1 … #2",
		"each_failure.links=a-b#1":        "only one link",
	} {
		assert.Contains(t, meshsim("run", "map.toml", "--set", set).stderr, want, set)
	}
}

func TestOnlyALinkThatWorksBothWaysIsABackup(t *testing.T) {
	writeParallel(t, "", doubledSpur)
	assert.Empty(t, topologyJSON(t, "map.csv").Bridges)
	write(t, "map.csv", doubledSpur+"d,c,2,100,north\nd,c,timeout,100,south\n")
	assert.Equal(t, [][]string{{"c", "d"}}, topologyJSON(t, "map.csv").Bridges)

	write(t, "map.csv", "from,to,latency_ms,loss_percent\na,b,1,0\nb,c,1,0\nc,d,1,0\nd,a,1,0\na,d,1,100\n")
	v := topologyJSON(t, "map.csv")
	assert.Equal(t, []string{"b", "c"}, v.ArticulationPoints)
	assert.Equal(t, [][]string{{"a", "b"}, {"b", "c"}, {"c", "d"}}, v.Bridges)
}
