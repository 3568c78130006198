package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func replaceInFile(t *testing.T, name, old, replacement string) {
	t.Helper()
	text, err := os.ReadFile(name)
	require.NoError(t, err)
	require.Contains(t, string(text), old)
	require.NoError(t, os.WriteFile(name, []byte(strings.Replace(string(text), old, replacement, 1)), 0o666))
}

func TestOnlyRealCablesAreBackups(t *testing.T) {
	enterJobs(t)
	const failover = "run spur.toml --no-file --no-rerun --set topology.path="
	assert.Contains(t, job(t, exitFailed, failover+"samples.csv"), "repeated_link")
	job(t, exitFailed, failover+"two-ducts.csv")
	assert.Contains(t, job(t, exitFailed, failover+"lab.clab.yml"), "after 1 failure: r2<->r3")
	assert.Contains(t, job(t, exitBadInput, failover+"reversed.csv"), "in a column direction")
	assert.Contains(t, job(t, exitBadInput, failover+"planned.csv"), "--assume Link_Status=status --assume Planned=down")
	job(t, exitFailed, failover+`planned.csv --set assume=["Link_Status=status","Planned=down"]`)

	job(t, exitPassed, "scenario new samples.toml --network samples.csv --example failover")
	assert.Contains(t, job(t, exitFailed, "run samples.toml --no-file --no-rerun"), "repeated_link", "the starter must not accept it")
}

func TestACellListsGroups(t *testing.T) {
	enterJobs(t)
	const run = "run risks.toml --no-file --no-rerun "
	assert.Contains(t, job(t, exitFailed, run), "after 1 failure: SRLG=bridge")
	job(t, exitFailed, run+`--set each_failure.groups=[[{where={srlg="Bridge"}}]]`)
	job(t, exitPassed, run+`--set each_failure.groups=[[{where={SRLG="bridge;duct1"}}]]`)
	replaceInFile(t, "risks.csv", "duct5", "bridge/duct5")
	assert.Contains(t, job(t, exitBadInput, run), "separate them with semicolons")
}

func TestAFaultCutsNoLinkThatItDoesNotSelect(t *testing.T) {
	enterJobs(t)
	assert.Contains(t, job(t, exitBadInput, "run standby.toml"), "[each_failure] can fail them alone")
	job(t, exitPassed, "run standby.toml --set fault=[]")
	assert.Contains(t, job(t, exitBadInput, "run standby.toml --set fault[0].links=*"), "is allowed only in [each_failure]")
	assert.Contains(t, job(t, exitBadInput, "run standby.toml --set fault[0].links=[]"), "is empty")
}

func TestALimitHoldsAfterTheFailureAndTheRepair(t *testing.T) {
	enterJobs(t)
	const run = "run spare.toml --no-file --no-rerun --set duration=45s --set each_failure.until=25s "
	for _, link := range []string{"hut-mast#1", "hall-school"} {
		one := run + "--set each_failure.links=" + link
		job(t, exitPassed, one)
		job(t, exitFailed, one+" --set routing.dead_interval=12s")
		job(t, exitFailed, one+" --set routing.dead_interval=12s --set expect[0].after=*")
	}

	// The hut may lose its path, so only the repair can miss a limit.
	const failback = run + "--set topology.path=hut.csv --set each_failure.links=hut-mast --set each_failure.may_cut_off=hut "
	job(t, exitPassed, failback)
	assert.Contains(t, job(t, exitFailed, failback+"--set expect[0].limit=1ms"), "the limit counts from the repair at 25s")
	assert.Contains(t, job(t, exitVacuous, failback+"--set duration=25001ms"), "the run ended before the deadline after the repair")

	assert.Contains(t, job(t, exitFailed, run+"--set topology.path=hut.csv"), "hut<->mast (hut)", "it was cut off until the repair")
	assert.Contains(t, job(t, exitBadInput, run+"--set each_failure.until=8s"), "is not between the failure and the end")
}

func TestAKeptTestFollowsItsMap(t *testing.T) {
	enterJobs(t)
	const dsl, lte = "mast,hut,dsl,3,0,10,\n", "mast,hut,lte,30,0,10,\n"
	job(t, exitFailed, "run spur.toml --no-rerun")
	job(t, exitPassed, "keep spur-1.fail.toml --name spur")
	job(t, exitFailed, "run spur.kept.toml --no-file --no-rerun")
	replaceInFile(t, "spur.kept.toml", dsl, dsl+lte)
	job(t, exitPassed, "run spur.kept.toml")

	require.NoError(t, os.Remove("spur-1.fail.toml"))
	job(t, exitFailed, "run spare.toml --no-rerun --set routing.dead_interval=12s --set each_failure.links=hut-mast#1")
	assert.Contains(t, job(t, exitPassed, "keep spur-1.fail.toml --name slow"), "failed")
	const fixed = "run slow.kept.toml --no-file --no-rerun --set routing.dead_interval=3s"
	job(t, exitPassed, fixed)
	replaceInFile(t, "slow.kept.toml", lte, "")
	job(t, exitFailed, fixed)
	replaceInFile(t, "slow.kept.toml", dsl, "")
	job(t, exitBadInput, fixed)

	job(t, exitFailed, "run risks.toml --no-rerun")
	job(t, exitPassed, "keep risks-1.fail.toml")
	replaceInFile(t, "risks-1.kept.toml", "bridge;duct2", "duct2")
	job(t, exitPassed, "run risks-1.kept.toml")
}

func TestSinceNamesTheRowOrCell(t *testing.T) {
	enterJobs(t)
	assert.Contains(t, job(t, exitFailed, "run spur.toml --since spare.toml --no-file"), "if the row of link hut – mast is restored")

	replaceInFile(t, "risks.csv", "bridge;duct2", "duct2")
	require.NoError(t, os.CopyFS("../old", os.DirFS(".")))
	const since = "run risks.toml --since ../old/risks.toml --no-file"
	replaceInFile(t, "risks.csv", "3,duct2", "4,duct1")
	assert.Contains(t, job(t, exitFailed, since), `risks.csv:3: the SRLG of link office – south is now "duct1", and was "duct2"`)
	replaceInFile(t, "risks.csv", "office,south,4,duct1\n", "")
	assert.Contains(t, job(t, exitFailed, since), "if link office – south is restored")
}

func TestAnUnknownNodeOfAFlowHasItsLine(t *testing.T) {
	enterJobs(t)
	require.NoError(t, os.WriteFile("rates.csv", []byte("from,to,rate\nhall,hut,1/s\nhall,hutt,2/s\n"), 0o666))
	assert.Contains(t, job(t, exitBadInput, `run spur.toml --set traffic=[{file="rates.csv"}]`), "rates.csv:3: destination")
}

func TestSinceNamesAValueWithItsUnit(t *testing.T) {
	enterJobs(t)
	const scenario = `duration = "3s"
topology = { kind = "file", path = "m.csv" }
traffic = [{ from = "x", to = "z", rate = "5/s" }]
expect = [{ at_end = "traffic.latency_ns.max < '100ms'" }]
`
	require.NoError(t, os.Mkdir("old", 0o777))
	const header = "from,to,latency_ms\nx,y,1\n"
	for was, now := range map[string]string{"y,z,1": "z,y,900", "y,z,1\ny,z,2": "y,z,900\ny,z,901"} {
		write(t, "old/s.toml", scenario)
		write(t, "old/m.csv", header+was)
		write(t, "s.toml", scenario)
		write(t, "m.csv", header+now)
		assert.Contains(t, job(t, exitFailed, "run s.toml --since old/s.toml --no-file"), `the latency of link y – z is now "900ms", and was "1ms"`)
	}
}
