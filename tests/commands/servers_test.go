//go:build linux && amd64 && (full || meshsim_host)

package commands

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

const restartingServer = `node = [{ id = "n0", command = ["bin/probe", "count", "old"], restart = "1s" }]` + "\n"

func upgradeTo(verb string) string {
	return fmt.Sprintf(`{ name = "up", kind = "crash", nodes = ["n0"], at = "5s", until = "6s", command = ["bin/probe", %q, "new"] }`, verb)
}

func TestBrokenServersDoNotPass(t *testing.T) {
	const staysDown = `{ kind = "crash", nodes = ["n0"], at = "2s" }`
	for why, keys := range map[string]string{
		"server n0 exited at every start": `node = [{ id = "n0", command = ["bin/probe", "exit"], restart = "4s" }]`,
		"server n0 never ran":             `node = [{ id = "n0", command = ["bin/probe", "count"], start = "3s" }]` + "\nfault = [" + staysDown + "]",
		"gives n0 exited at every start":  restartingServer + "fault = [" + upgradeTo("panic") + "]",
		"gives n0 never ran":              restartingServer + "fault = [" + staysDown + "," + upgradeTo("count") + "]",
	} {
		t.Run(why, func(t *testing.T) {
			p := newProject(t)
			p.scenario("%s", keys)
			p.meshsim(vacuous, "run s.toml -q", why)
			p.meshsim(vacuous, "fuzz s.toml --runs 1", why)
			p.meshsim(vacuous, "sweep s.toml --seeds 1..2", "2 did not pass", why)
			p.meshsim(vacuous, "run s.toml --seeds 1..2 --junit j.xml", why)
			require.Regexp(t, "<failure.*"+why, p.read(p.path("j.xml")))
		})
	}
}

func TestOnlyAPreventedUpgradeIsUnexercised(t *testing.T) {
	p := newProject(t)
	const keys = restartingServer + `fault = [%s, { kind = "crash", nodes = ["n0"], at = "4s", until = %q }]`
	const run = "run s.toml --seeds 1..2"
	p.scenario(keys, upgradeTo("count"), "8s")
	p.meshsim(passed, run)
	p.scenario(keys, upgradeTo("count"), "10s")
	p.meshsim(vacuous, run, "nothing was tested")
	p.scenario(keys, upgradeTo("exit"), "8s")
	p.meshsim(vacuous, run, "left a check unknown")
}

func TestGeneratedFaultsThatPreventAnUpgrade(t *testing.T) {
	p := newProject(t)
	p.scenario(restartingServer+`fuzz = { kinds = ["crash"], heal_by = "9s" }
fault = [%s, { kind = "crash", nodes = ["n0"], at = "6100ms" }]`, upgradeTo("count"))
	p.meshsim(passed, "run s.toml")
	p.meshsim(passed, "fuzz s.toml --faults --judge all --runs 2 -v", "runs were vacuous.*gives n0 never ran")
}

func TestSlowRestartLoop(t *testing.T) {
	p := newProject(t)
	p.scenario(`node = [{ id = "n0", command = ["bin/probe", "sleep", "6s"], restart = "1s" }]`)
	p.meshsim(vacuous, "run s.toml", "every start.*cut short after 3s would count after 6s")
	p.write("s.toml", p.read(p.path("s.toml"))+`
allow_warnings = ["idle"]
fault = [{ kind = "disk", effect = "full", nodes = ["n0"], at = "5s", until = "7s" }]`)
	p.meshsim(passed, "run s.toml") // the fault may explain the only exit
}

func TestFuzzSavesARestartLoop(t *testing.T) {
	p := newProject(t)
	p.scenario(restartingServer+"fault = [%s]", upgradeTo("exit"))
	const file = "found/s-1.vacuous.fail.toml --allow-exec --exec-dir ."
	p.meshsim(vacuous, "fuzz s.toml --faults=crash --judge all --runs 1 --out found", "meshsim logs "+file)
	p.meshsim(passed, "logs "+file, "status 3")
	p.meshsim(passed, "replay "+file, "^same$")
	p.meshsim(vacuous, "run "+file, "every start")
}

func TestShrinkingKeepsServersRunning(t *testing.T) {
	p := newProject(t)
	p.scenario(restartingServer+`node_defaults.output.count.old = "old"
expect = [{ always = "program('n0').old < 2" }]
fault = [%s, { kind = "crash", nodes = ["n0"], at = "1s", until = "2s" }]`, upgradeTo("count"))
	p.meshsim(failed, "run s.toml", "meshsim logs s-1.fail.toml --allow-exec")
	p.meshsim(passed, "shrink s.toml --attempts 30")
	require.NotContains(t, p.meshsim(failed, "run s-1.min.fail.toml --allow-exec"), "never ran")
}

func TestExplainShowsWhatCommandsSay(t *testing.T) {
	p := newProject(t)
	p.scenario(`node = [
{ id = "n0", command = ["bin/probe", "count"] },
{ id = "n1", command = ["bin/probe", "source", "n0"], start = "3s", client = { every = "400ms" } }]
fault = [{ kind = "crash", nodes = ["n0"], at = "1s", until = "2s", how = "kill", command = ["bin/probe", "sink"] }]
expect = [{ at_end = "program('n1').ok == 0" }]`)
	out := p.meshsim(passed, "explain s.toml", `times, last: n0 logs INFO .*100000 bytes`, `begin \(nodes = .{0,2}n0`)
	require.NotContains(t, out, "payload of")
	out = p.meshsim(passed, "explain s.toml --set node[1].client.every=1h")
	require.NotContains(t, out, "stay blocked", "the server only waits for a connection")
}

func TestFailuresShowTheLastLine(t *testing.T) {
	p := newProject(t)
	p.scenario(`node = [{ id = "n0", command = ["bin/probe", "scatter", "key-"] }]`) // its words differ by seed
	p.meshsim(failed, "run s.toml", "last line .*key-")
	p.meshsim(failed, "fuzz s.toml --runs 2 --attempts 1", "2 runs, first with seed 1 .*last line .*key-")
}

func TestPatternThatCannotMatchNeverPasses(t *testing.T) {
	p := newProject(t)
	p.scenario("%s", `node = [{ id = "n0", command = ["bin/probe", "count"], output.never = 'panic\n' }]`)
	p.meshsim(vacuous, "run s.toml --reloaded", "a pattern for the output of n0 can never match")
}
