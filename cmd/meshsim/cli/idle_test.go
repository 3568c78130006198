package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// relayedLine has traffic that crosses n1, and a node n3 that nothing uses.
const relayedLine = `version = 5
name = "line"
duration = "3s"
topology = { kind = "line", nodes = 4 }
routing.strategy = "shortest_path"
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "100ms" }]
expect = [{ at_end = "traffic.delivered > 0" }]
`

const idleCut = `fault = [{ name = "cut", kind = "partition", groups = [["n2"], ["n3"]], at = "1s" }]` + "\n"

func TestWhatNeverActsIsVacuousInEveryCommand(t *testing.T) {
	testsize.FullOnly(t)
	for _, c := range []struct{ entry, reason, name, nameByKey string }{
		{idleCut, `fault "cut" never acted: nothing used`, "idle:cut", ""},
		{
			`fault = [{ kind = "crash", nodes = "n1", lose = "state", at = "10m" }]`,
			`fault "f1" never acted: it begins at 600s, but the run ends at 3s`, "idle:f1", "scenario:fault[0].at:after_end",
		},
		{
			`fault = [{ kind = "flap", links = ["n0-n1"], mean_up = "8000h", mean_down = "1s", at = "1s" }]`,
			"it had no outage with this seed", "idle:f1", "",
		},
		{
			`adversary = [{ behaviour = "blackhole", nodes = "n1", at = "10m" }]`,
			"adversary[0] (blackhole) never acted: it begins at 600s", "idle:adversary[0]", "scenario:adversary[0].at",
		},
		{
			`adversary = [{ behaviour = "blackhole", nodes = "n3" }]`,
			"none of its nodes has two neighbours", "idle:adversary[0]", "scenario:adversary[0].nodes:never_forwards",
		},
		{
			`adversary = [{ behaviour = "replay", nodes = "n1" }]`,
			"it has nothing to replay", "idle:adversary[0]", "scenario:adversary[0]:nothing_to_replay",
		},
		{
			`action = [{ kind = "block", node = "n0", peer = "n1", at = "10m" }]`,
			"action[0] (block) never happened: it begins at 600s", "idle:action[0]", "scenario:action[0].at:after_end",
		},
	} {
		scenario(t, "s.toml", relayedLine+c.entry)
		for _, command := range []string{
			"run", "run -q", "run --runs 2", "fuzz --runs 1", "fuzz --faults=duplicate --runs 1", "sweep --runs 2",
		} {
			got := outputOf(t, exitVacuous, command+" s.toml")
			assert.Contains(t, got, c.reason, command)
			assert.Contains(t, got, `add "`+c.name+`" to allow_warnings`, command)
		}
		for _, name := range []string{c.name, c.nameByKey, "idle"} {
			if name != "" {
				outputOf(t, exitPassed, `run s.toml --deny-warnings --strict --runs 2 --set allow_warnings=["`+name+`"]`)
			}
		}
		outputOf(t, exitVacuous, `run s.toml --set allow_warnings=["idle:other","scenario:fault[1].at"]`)
	}
}

func TestCheckIgnoresIdleFaults(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", relayedLine+idleCut)
	outputOf(t, exitPassed, "check s.toml")
}

func TestEachFaultNeedsOnlyOneRun(t *testing.T) {
	testsize.FullOnly(t)
	// Each fault acts at one point, so that no single run has both act.
	scenario(t, "s.toml", strings.Replace(relayedLine, `"n0", to = "n2"`, `"n1", to = "n2"`, 1)+`fault = [
  { kind = "partition", groups = [["n0"], ["n1"]], at = "1s", until = "2s" },
  { kind = "partition", groups = [["n1"], ["n2"]], at = "1s", until = "2s" },
]`)
	outputOf(t, exitVacuous, "sweep s.toml --runs 1 --out one")
	const both = "sweep s.toml --runs 1 --strict --vary traffic[0].to=n0,n2"
	outputOf(t, exitPassed, both+" --out both")
	outputOf(t, exitPassed, both+" --out first --shard 0/2")
	outputOf(t, exitPassed, both+" --out second --shard 1/2")
	outputOf(t, exitPassed, "sweep merge first second --out merged")
	assert.Contains(t, outputOf(t, exitVacuous, "sweep merge one --out again"), `fault "f1" never acted`)

	scenario(t, "s.toml", relayedLine+`fault = [{ kind = "hold", links = { random = 1 }, at = "1s", until = "2s" }]`)
	outputOf(t, exitPassed, "run s.toml --runs 12")
	outputOf(t, exitPassed, "fuzz s.toml --runs 12")
	assert.Contains(t, outputOf(t, exitVacuous, "run s.toml --runs 12 --strict"), "something was untested: seed")
}

func TestFaultsOfStoredRecordsNeedNotAct(t *testing.T) {
	scenario(t, "s.toml", strings.Replace(relayedLine, "traffic.delivered > 0", "traffic.hops.max < 2", 1)+idleCut)
	outputOf(t, exitFailed, "run s.toml --no-rerun")
	outputOf(t, exitPassed, "keep line-1.fail.toml --name fixed")
	outputOf(t, exitPassed, "run fixed.kept.toml --set traffic[0].to=n1")

	outputOf(t, exitVacuous, "run s.toml --set traffic[0].to=n1 --trace run.jsonl")
	assert.NotContains(t, outputOf(t, exitPassed, "replay run.jsonl"), "verdict")
}

func TestALimitOnFailoverIsTimedByEverySeed(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
name = "ring"
duration = "20s"
topology = { kind = "ring", nodes = 6 }
routing = { strategy = "link_state", dead_interval = "3s" }
measure.warmup = "3s"
traffic = [{ name = "a", from = "n0", to = "n1", arrivals = "periodic", interval = "500ms" },
           { name = "b", from = "n3", to = "n4", arrivals = "periodic", interval = "500ms" }]
expect = [{ at_end = "traffic.flows.a.outage_ns <= '9s'" }, { at_end = "traffic.flows.b.outage_ns <= '9s'" }]
`)
	const search = "fuzz s.toml --runs 1 --attempts 1"
	for _, seed := range []string{"1", "2", "3"} {
		outputOf(t, exitPassed, search+" --faults --seed "+seed)
		outputOf(t, exitFailed, search+" --faults --set routing.dead_interval=10m --seed "+seed)
	}
	saved, err := os.ReadFile("ring-1.fail.toml")
	require.NoError(t, err)
	assert.Contains(t, string(saved), `"permanent_cut"`, "shrinking must keep the detour")

	assert.Contains(t, outputOf(t, exitVacuous, search+" --faults=duplicate"), "add permanent_cut to the kinds")
	const onBridges = search + " --faults --set topology.kind=line"
	assert.Contains(t, outputOf(t, exitVacuous, onBridges), "found no link with a backup path")
	outputOf(t, exitPassed, onBridges+` --set allow_warnings=["untimed_failover"]`)
}

func TestANamedKindThatNoSeedCanHaveIsVacuous(t *testing.T) {
	scenario(t, "s.toml", relayedLine+`fuzz = { kinds = ["crash"], spare = ["n0", "n2"], max_down = 1 }`)
	const search = "fuzz s.toml --faults=crash,permanent_cut --runs 1 --set topology.nodes=3"
	assert.Contains(t, outputOf(t, exitVacuous, search), "no run can test the kind permanent_cut: every link has an endpoint in fuzz.spare")
	outputOf(t, exitPassed, search+` --set allow_warnings=["impossible_fault:permanent_cut"]`)
}

func TestAHostThatRoutesByItselfCantBeABlackhole(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "3s"
topology = { kind = "line", nodes = 3 }
routing.strategy = "direct"
node_defaults.command = ["relay"]
adversary = [{ nodes = "n1", behaviour = "blackhole" }]
`)
	assert.Contains(t, outputOf(t, exitBadInput, "run s.toml"), `the program of "n1" decides what it forwards`)
}
