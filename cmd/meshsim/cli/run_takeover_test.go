package cli

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

const onlyCableInUse = `links = ["c-d#1"]` + "\n"

func TestSavedFailuresFollowTheDeadInterval(t *testing.T) {
	testsize.FullOnly(t)
	writeParallel(t, onlyCableInUse, doubledSpur)
	outputOf(t, exitFailed, "run map.toml --no-rerun --set duration=15s --set routing.dead_interval=6s")
	outputOf(t, exitPassed, "keep map-1.fail.toml --name k")
	outputOf(t, exitFailed, "run k.kept.toml --no-rerun --no-file")
	outputOf(t, exitPassed, "run k.kept.toml --set routing.dead_interval=2s")
	write(t, "k.kept.toml", strings.Replace(read(t, "k.kept.toml"), `dead_interval = "6s"`, `dead_interval = "2s"`, 1))
	outputOf(t, exitFailed, "run k.kept.toml --no-rerun --no-file --set routing.dead_interval=10m")

	meshsim("shrink", "map-1.fail.toml", "--out", "small")
	assert.Contains(t, read(t, "small/map-1.min.fail.toml"), `parallel = "failed"`)
}

func TestMayCutOffExcusesNoWaitForAParallelLink(t *testing.T) {
	testsize.FullOnly(t)
	const run = "run map.toml --no-rerun --no-file --set routing.dead_interval="
	const routes = ` --set expect=[{settles="routing.reachability==1",after="failure",limit="3500ms"}]`
	equalCables := strings.Replace(doubledSpur, "c,d,3,", "c,d,2,", 1) // then the takeover changes no value
	for _, table := range []string{doubledSpur, equalCables} {
		writeParallel(t, onlyCableInUse+`may_cut_off = ["d"]`, table)
		for _, checks := range []string{"", routes} {
			outputOf(t, exitPassed, run+"2s"+checks)
			outputOf(t, exitFailed, run+"10m"+checks)
		}
		outputOf(t, exitFailed, run+"5s"+routes)
	}
}

var fixOfDeadInterval = regexp.MustCompile(`it passes with routing\.dead_interval = "(\S+)"`)

func TestTheSearchForFixesMovesTheTakeover(t *testing.T) {
	testsize.FullOnly(t)
	writeParallel(t, onlyCableInUse, doubledSpur)
	const run = "run map.toml --no-file --set duration=25s --set routing.dead_interval=12s"
	fix := fixOfDeadInterval.FindStringSubmatch(outputOf(t, exitFailed, run+` --set expect=[{at_end="traffic.outage_ns<='9s'"}]`))
	require.NotNil(t, fix)
	outputOf(t, exitPassed, run+` --set expect=[{at_end="traffic.outage_ns<='9s'"}] --set routing.dead_interval=`+fix[1])
}

func TestAFixThatMeetsALossyBackupSaysSo(t *testing.T) {
	testsize.FullOnly(t)
	writeRingStarter(t)
	got := outputOf(t, exitFailed, "run ring.toml --no-file --set each_failure.links=n5-n6#1 --set routing.dead_interval=19s"+lossyLTE)
	assert.Regexp(t, fixOfDeadInterval, got)
	assert.Contains(t, got, `the run then fails on expectation "no route loses too many probes"`)
}

func TestSinceBlamesTheDeadIntervalOrTheBackup(t *testing.T) {
	testsize.FullOnly(t)
	writeParallel(t, onlyCableInUse, doubledSpur)
	const run = "run map.toml --no-file --since old.toml --set "
	write(t, "old.toml", read(t, "map.toml"))
	assert.Regexp(t, `change it passes with routing.dead_interval = "2s"`, outputOf(t, exitFailed, run+"routing.dead_interval=5500ms"))
	assert.Regexp(t, `change it passes without the new links`, outputOf(t, exitFailed, run+`links=[{where={Duct="south"},bandwidth="10bit/s"}]`))
}

func TestTheFailureOfASpareMissesWithin(t *testing.T) {
	const within = `expect=[{within="routing.reachability==1",after="failure",limit="5s"}]`
	const run = "run map.toml --no-file --set " + within
	writeParallel(t, onlyCables, doubledSpur)
	outputOf(t, exitPassed, run+" --strict")
	assert.Equal(t, []string{"c<->d#1 + c<->d#2"}, notPassed(t, exitFailed, within, "each_failure.at_once=2"))

	write(t, "map.csv", doubledSpur+"c,d,4,100,west\n")
	assert.Contains(t, outputOf(t, exitVacuous, run+` --set each_failure.links=["c-d#2","c-d#3"]`), "only a spare failed")

	// No route takes the cable in use, or the link from b to d. A spare excuses neither.
	write(t, "map.csv", strings.Replace(doubledSpur, "a,b,1,100,\n", "a,b,1,100,\na,b,2,100,east\na,d,1,100,\nb,d,90,100,\n", 1))
	const set = ` --set each_failure={at="4s",links=[],nodes=[],groups=[["a-b#2","b-d"]]}`
	assert.Contains(t, outputOf(t, exitVacuous, run+set), "already true when the fault began")
	write(t, "map.csv", "from,to,latency_ms,cable\na,c,1,A\na,d,1,B\nc,d,50,C\nc,d,60,D\n")
	assert.Equal(t, []string{"c<->d#1"}, notPassed(t, exitVacuous, within))
}

func TestTheOutageCountsTheTakeoverButNoOtherCut(t *testing.T) {
	writeParallel(t, onlyCables, doubledSpur)
	const ownCut = `fault=[{kind="partition",groups=[["c"],["d"]],at="10s",until="20s"}]`
	d := eachFailure(t, exitFailed, "map.toml", "--no-rerun", "--no-file", "--set", "duration=25s", "--set", ownCut)
	for _, f := range d.EachFailure {
		if f.Failure == "c<->d#1" {
			assert.InDelta(t, 2*time.Second, f.Outage, float64(time.Second))
		} else {
			assert.Less(t, f.Outage, time.Second)
		}
	}

	// The node has a path all along, so accepting its loss excuses no slow takeover.
	assert.Equal(t, []string{"c<->d#1"}, notPassed(t, exitFailed, "duration=15s", "routing.dead_interval=6s", `each_failure.may_cut_off=["d"]`))
}

const lossyLTE = ` --set links=[{where={medium="lte"},loss="70%"}]`

// writeRingStarter writes the failover starter for a ring whose longest link has a spare.
func writeRingStarter(t *testing.T) {
	t.Helper()
	table := "from,to,latency_ms,medium\nn5,n6,50,fibre\nn5,n6,52,lte\n"
	for n := range 12 {
		if n != 5 {
			table += fmt.Sprintf("n%d,n%d,5,fibre\n", n, (n+1)%12)
		}
	}
	writeParallel(t, "", table)
	outputOf(t, exitPassed, "scenario new ring.toml --network map.csv --example failover")
}

func TestTheFailoverStarterProbesASpare(t *testing.T) {
	testsize.FullOnly(t)
	writeRingStarter(t)
	require.Contains(t, read(t, "ring.toml"), `name = "after", from =`)
	const run = "run ring.toml --no-rerun --no-file --set each_failure.links=n5-n6"
	outputOf(t, exitPassed, run)
	outputOf(t, exitFailed, run+lossyLTE)
}

func TestALateTakeoverGetsAWarning(t *testing.T) {
	writeParallel(t, onlyCableInUse, doubledSpur)
	const warning = "ends the run before a parallel link takes over"
	warnings := func(deadInterval string) string {
		return meshsim("run", "map.toml", "--no-rerun", "--no-file", "-v", "--set", "routing.dead_interval="+deadInterval).stderr
	}
	assert.Contains(t, warnings("7s"), warning+" at 11s")
	assert.NotContains(t, warnings("6s"), warning)
}

func TestTheModelsAgreeWithATakeover(t *testing.T) {
	testsize.FullOnly(t)
	writeParallel(t, onlyCableInUse, doubledSpur)
	const ownChange = ` --set fault=[{kind="link_set",links=["c-d"],at="5s",until="8s",set={latency="9ms"}}]`
	outputOf(t, exitPassed, "check map.toml"+ownChange)
	outputOf(t, exitPassed, "report map.toml"+ownChange)
}

func TestBadPartsOfAParallelFailureAreRefused(t *testing.T) {
	scenario(t, "s.toml", `duration = "9s"`+"\n"+`topology = { kind = "line", nodes = 2 }`+"\n")
	for keys, want := range map[string]string{
		`parallel="spare"`:                        "requires a fault that changes nothing",
		`parallel="failed",until="2s",every="3s"`: "does not apply to a fault that recurs",
	} {
		assert.Contains(t, meshsim("run", "s.toml", "--set", `fault=[{kind="isolate",nodes=["n0"],at="1s",`+keys+"}]").stderr, want)
	}
}
