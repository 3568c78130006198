package cli

import (
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/tests/testsize"
)

const lineWithCrash = `version = 5
name = "s"
duration = "2s"
topology = { kind = "line", nodes = 4 }
fault = [{ kind = "crash", nodes = "n3", at = "1900ms", until = "1990ms", lose = "nothing" }]
`

// takesAll delivers every message to itself.
type takesAll struct{}

func (takesAll) Step(_ clock.Time, in *mesh.Input, out *mesh.Outbox) {
	if in.Kind == mesh.Arrive {
		out.Deliver(in.Envelope)
	}
}

func TestWholeNodeAmongBuiltInOnes(t *testing.T) {
	scenario(t, "s.toml", lineWithCrash+`traffic = [{ from = "n0", to = "n2", rate = "5/s" }]`)
	code := scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) {
		if env.Self == 1 {
			return takesAll{}, nil
		}
		return nil, nil
	}}
	got := withCode(code, "run", "s.toml").stdout
	assert.Contains(t, got, "built-in nodes know the whole topology")
	assert.Regexp(t, `lost: \d+ delivered at the wrong node`, got)
	assert.Contains(t, withCode(code, "explain", "s.toml").stdout, "× delivered at the wrong node")
	assert.Contains(t, meshsim("run", "s.toml").stdout, "routes changed")
}

func TestWholeNodesHaveNoBuiltInRoutes(t *testing.T) {
	testsize.FullOnly(t)
	if _, err := exec.LookPath("perl"); err != nil {
		t.Skip("needs perl")
	}
	scenario(t, "s.toml", lineWithCrash+`node_defaults.exec = ["perl", "p.pl"]`)
	write(t, "p.pl", `$| = 1;
print STDERR "hello\n";
while (<STDIN>) {
	exit if /"type":"stop"/;
	print "{}\n";
}`)
	got := meshsim("run", "s.toml").stdout
	assert.Contains(t, got, "crash")
	assert.NotRegexp(t, "shortest_path|routes changed", got)

	require.Equal(t, 1, meshsim("run", "s.toml", "--set", `expect=[{at_end="1 > 2"}]`).status)
	got = meshsim("explain", "s-1.fail.toml").stdout
	assert.Contains(t, got, "the last events")
	assert.NotContains(t, got, "route")

	hint := meshsim("logs", "s-1.fail.toml").stderr
	assert.Contains(t, hint, "pass --allow-exec")
	assert.NotContains(t, hint, "no log lines")
	assert.Contains(t, meshsim("logs", "s-1.fail.toml", "--allow-exec").stdout, "hello")
}
