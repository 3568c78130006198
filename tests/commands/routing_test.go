//go:build linux && amd64 && (full || meshsim_host)

package commands

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const ringOfRouters = `version = 5
name = "ring"
duration = "25s"
topology = { kind = "ring", nodes = 6 }
link.latency = "5ms"
routing.strategy = "direct"
node_defaults.command = ["bin/probe", "route", "{neighbours...:{id}}"]
fault = [{ kind = "link_down", links = ["n1-n2"], at = "8s" }]
expect = [
  { name = "short route", eventually = "program('n2').hops_from_n0 == 2", by = "8s" },
  { name = "detour", at_end = "program('n2').hops_from_n0 == 4" },
  { name = "all hear all", at_end = "all(nodes, program(#).heard == 5)" },
]
`

func TestDaemonFindsItsOwnRoutes(t *testing.T) {
	p := newProject(t)
	p.write("ring.toml", ringOfRouters)
	require.NotContains(t, p.meshsim(passed, "run ring.toml --strict"), "warning")
	p.meshsim(passed, "check ring.toml")
	p.meshsim(failed, "run ring.toml -q --set node_defaults.env.RELAY=off", "all hear all")
}

func TestSimulatorDoesNotRelayForADaemon(t *testing.T) {
	p := newProject(t)
	p.write("ring.toml", ringOfRouters)
	const toAll = `run ring.toml --set routing.strategy=shortest_path --set node_defaults.command=["bin/probe","route","{peers...:{id}}"]`
	p.meshsim(passed, toAll)
	p.meshsim(failed, toAll+" --set node_defaults.enforce_ttl=false", "a UDP packet with TTL 1 crossed 2 links")
}

func TestRouterWithANewDiskRejoins(t *testing.T) {
	p := newProject(t)
	p.write("ring.toml", ringWithCrash(`lose = "identity"`))
	p.meshsim(passed, "run ring.toml")
}

func TestUpgradeDoesNotInheritReports(t *testing.T) {
	p := newProject(t)
	keys, _, _ := strings.Cut(ringWithCrash(`how = "term", command = ["bin/probe", "sleep", "1h"]`), "expect =")
	p.write("ring.toml", keys+`expect = [{ at_end = "program('n4').heard == 5" }]`)
	p.meshsim(vacuous, "run ring.toml", "n4 did not report heard")
}

func ringWithCrash(keys string) string {
	return strings.Replace(ringOfRouters, "fault = [", `fault = [{ kind = "crash", nodes = ["n4"], at = "8s", until = "9s", `+keys+" }, ", 1)
}
