package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/internal/testkit/testsize"
)

// Both keys are off by default only up to version 2.
func TestCauseNamesTheKeyForRecovery(t *testing.T) {
	testsize.FullOnly(t)
	for key, text := range map[string]string{
		"trust.repair": `topology = { kind = "full", nodes = 3 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "1s", start = "5s", count = 1 }]
fault = [{ kind = "crash", nodes = "n0", at = "10s", until = "11s", lose = "state" }]
expect = [{ at_end = "trust.converged" }]`,
		"routing.repair": `topology = { kind = "line", nodes = 6 }
link.loss = "25%"
expect = [{ stays = "routing.converged", from = "30s" }]`,
	} {
		t.Run(key, func(t *testing.T) {
			scenario(t, "s.toml", "version = 5\nduration = '60s'\nrouting.strategy = 'link_state'\n"+text)
			got := meshsim("run", "s.toml").unwrapped()
			assert.Regexp(t, "it passes with "+key+" = true the scenario has .*?"+key+" = false; to try it, add --set "+key+"=true", got)
			assert.NotRegexp(t, `due at \S+ at `, got)
			assert.Contains(t, meshsim("blame", "s.toml").stdout, "--set "+key+"=true")
		})
	}
}

func TestSessionOpensUnderTheHopLimitOfItsTraffic(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "10s"
topology = { kind = "line", nodes = 6 }
routing.max_hops = 2
session.enabled = true
traffic = [{ from = "n0", to = "n5", interval = "100ms", count = 5 }, { from = "n1", to = "n4", interval = "100ms", count = 5 }]
expect = [{ at_end = "traffic.delivered == 5 and session('n0', 'n5').up and not session('n1', 'n4').up" }]
`)
	const warning = "before version 3, a session opens under the max_hops of each end"
	for _, limit := range []string{"traffic[0].max_hops=5", `node=[{id="n0",max_hops=5}]`} {
		o := meshsim("run", "s.toml", "--json", "--set", limit)
		assert.Equal(t, "passed", document(t, o.stdout)["verdict"], limit)
		assert.NotContains(t, o.stdout, warning)
		assert.Contains(t, meshsim("fuzz", "s.toml", "--runs", "1", "--set", limit).stdout, "fuzz: passed", "the oracles agree")

		o = meshsim("run", "s.toml", "--json", "--set", limit, "--set", "version=2")
		assert.Equal(t, "failed", document(t, o.stdout)["verdict"], limit)
		assert.Contains(t, o.stdout, warning)
	}
}
