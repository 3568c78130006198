package cli

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// lateBackup has a competing load that would break its expectation, but starts after the end.
const lateBackup = `duration = "6s"
topology = { kind = "line", nodes = 3 }
link = { bandwidth = "100kbit/s", queue = 20 }
traffic = [{ name = "voice", from = "n0", to = "n2", rate = "10/s" },
           { name = "backup", from = "n0", to = "n2", rate = "5/s", size = "10kB", start = "8s" }]
expect = [{ at_end = "traffic.flows.voice.availability >= '99%'" }]
`

// stoppedTraffic sends its last message at 5s. That arrives at 5.2s.
const stoppedTraffic = `duration = "12s"
topology = { kind = "line", nodes = 3 }
link.latency = "100ms"
routing.strategy = "link_state"
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "1s", start = "3s", count = 3 }]
expect = [{ at_end = "traffic.availability >= '99%'" }]
`

const crashAfterTraffic = `fault = [{ kind = "crash", nodes = "n1", at = "7s" }]` + "\n"

func TestTrafficMustBeginInSomeRun(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", lateBackup)
	for _, command := range []string{"run", "run --runs 2", "fuzz --runs 1", "fuzz --faults=duplicate --runs 1", "sweep --runs 1"} {
		assert.Contains(t, outputOf(t, exitVacuous, command+" s.toml"), `traffic "backup" never began: it begins at 8s`, command)
	}
	outputOf(t, exitVacuous, "run s.toml --set duration=8s")
	outputOf(t, exitPassed, "sweep s.toml --runs 1 --out both --set traffic[1].size=10B --vary duration=6s,10s")
	for _, name := range []string{"idle", "idle:traffic[1]", "scenario:traffic[1].start", "scenario:traffic[1].start:after_end"} {
		outputOf(t, exitPassed, `run s.toml --deny-warnings --set allow_warnings=["`+name+`"]`)
	}
	outputOf(t, exitVacuous, `run s.toml --set allow_warnings=["idle:traffic[0]"]`)
}

func TestATableOfFlowsIsOneEntry(t *testing.T) {
	for _, c := range []struct{ table, formerWarning string }{
		{"source,destination,start\nn0,n1,5s\nn1,n0,3s\n", "scenario:traffic[0].file:late_flows"},
		{"source,destination,start,class\nn0,n1,5s,a\nn1,n0,3s,b\n", "scenario:traffic.start:after_end"},
	} {
		scenario(t, "s.toml", `duration = "4s"
topology = { kind = "line", nodes = 2 }
traffic = [{ name = "rows", file = "flows.csv" }]`)
		write(t, "flows.csv", c.table)
		outputOf(t, exitPassed, "run s.toml")
		got := outputOf(t, exitVacuous, "run s.toml --set duration=2s")
		assert.Contains(t, got, `traffic "rows" never began: it begins at 3s`)
		assert.NotContains(t, got, "idle:traffic[1]")
		outputOf(t, exitPassed, `run s.toml --set duration=2s --set allow_warnings=["`+c.formerWarning+`"]`)
	}
}

func TestAFaultAfterTheLastMessageReachesNoCheckOnTraffic(t *testing.T) {
	testsize.FullOnly(t)
	const reason = "reached no check: it begins at 7s, after the last measured message (5.2s)"
	scenario(t, "s.toml", stoppedTraffic+crashAfterTraffic)
	for _, command := range []string{"run", "run --runs 2", "fuzz --runs 1", "sweep --runs 1"} {
		assert.Contains(t, outputOf(t, exitVacuous, command+" s.toml"), reason, command)
	}
	for set, status := range map[string]int{
		`allow_warnings=["idle:f1"]`:              exitPassed,
		`expect[0].at_end=node('n0').up`:          exitPassed,
		`expect[0].at_end=traffic.redelivered==0`: exitPassed,
		`fault[0].at=5.05s`:                       exitFailed,
	} {
		outputOf(t, status, "run s.toml --no-rerun --no-file --set "+set)
	}
	const lenient = "run s.toml --set expect[0].at_end=traffic.delivered>0 --set "
	outputOf(t, exitPassed, lenient+"fault[0].at=5.05s") // it drops the last message
	outputOf(t, exitPassed, lenient+"fault[0].at=4.5s --set fault[0].nodes=n0")
	outputOf(t, exitPassed, lenient+"traffic[0].count=9")
	outputOf(t, exitVacuous, lenient+"traffic[0].count=9 --set measure.drain=6s")

	for _, late := range []string{
		`fault = [{ kind = "churn", nodes = "n1", at = "1s", outages = [{ node = "n1", at = "7s", until = "9s" }] }]`,
		`adversary = [{ behaviour = "sinkhole", nodes = "n1", at = "7s" }]`,
	} {
		scenario(t, "s.toml", stoppedTraffic+late)
		assert.Contains(t, outputOf(t, exitVacuous, "run s.toml"), reason, late)
	}

	scenario(t, "s.toml", stoppedTraffic+`each_failure = { at = "7s", links = "*" }`)
	assert.Contains(t, outputOf(t, exitVacuous, "run s.toml"), reason)
}

func TestATraceKeepsTheVerdictOfItsRun(t *testing.T) {
	for _, c := range []struct{ text, file, reason string }{
		{lateBackup, "t.jsonl", "never began"},
		{relayedLine + `fault = [{ kind = "crash", nodes = "n1", at = "2m" }]`, "t.mtrace", "never acted"},
	} {
		scenario(t, "s.toml", c.text)
		outputOf(t, exitVacuous, "run s.toml --trace "+c.file)
		assert.Contains(t, outputOf(t, exitPassed, "report --json --out page.html "+c.file), `"verdict":"vacuous"`)
		page, err := os.ReadFile("page.html")
		require.NoError(t, err)
		assert.Contains(t, string(page), c.reason)
		assert.NotContains(t, string(page), "recorded verdict", "the rerun agrees with the trace")
	}
}
