package cli

import (
	"testing"

	"meshsim/tests/testsize"

	"github.com/stretchr/testify/assert"
)

func TestConvergenceIgnoresRetryTimers(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
topology = { kind = "full", nodes = 6 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "1s", start = "5s", count = 1 }]
expect = [{ at_end = "trust.converged" }]
`)
	for fault, verdict := range map[string]string{
		`fault=[{kind="crash",nodes="n2",at="0s"}]`:  "passed",
		`fault=[{kind="isolate",nodes="*",at="2s"}]`: "failed",
	} {
		for _, duration := range []string{"duration=60s", "duration=200s"} {
			o := meshsim("run", "s.toml", "--json", "--set", fault, "--set", duration)
			assert.Equal(t, verdict, document(t, o.stdout)["verdict"], "%s %s", fault, duration)
		}
	}
	o := meshsim("run", "s.toml", "--set", "duration=200s", "--set", `fault=[{kind="isolate",nodes="*",at="2s"}]`)
	assert.Regexp(t, `n\d still lacks a statement of n0`, o.stdout)
}

func TestSummaryQualifiesConvergence(t *testing.T) {
	assert.Contains(t, meshsim("run", "one-liar").stdout, "converged at 1.01s between honest nodes (trust in adversaries changed until 10.03s)")
}
