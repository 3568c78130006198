package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestFuzzSaysIfNoLinkCanBeCut(t *testing.T) {
	const (
		line     = `topology = { kind = "line", nodes = 3 }`
		field    = `topology = { kind = "field", nodes = 3, area = "10m", range = "50m" }`
		moving   = field + "\n" + `mobility = [{ kind = "random_waypoint", speed = "1m/s" }]`
		contacts = `topology = { kind = "contacts", path = "plan.csv" }`
		plan     = "source,target,start,end\na,b,0s,9s\nb,c,0s,9s\na,c,0s,9s\n"
	)
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "plan.csv"), []byte(plan), 0o644))
	for _, c := range []struct {
		mesh, kinds, verdict string
		saysSo               bool
	}{
		{field, "permanent_cut", "passed", false},
		{moving, "permanent_cut", "vacuous", true},
		{contacts, "permanent_cut", "vacuous", true},
		{line, "permanent_cut", "vacuous", true},
		{line, "default,permanent_cut", "vacuous", true},
		{line, "default", "passed", false},
	} {
		file, text := filepath.Join(dir, "s.toml"), "version = 5\nduration = \"2s\"\ntraffic = [{ rate = \"5/s\" }]\n"+c.mesh
		require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
		got := meshsim("fuzz", file, "--faults="+c.kinds, "--seed", "2", "--runs", "1", "--out", dir)
		assert.Contains(t, got.stdout, "fuzz: "+c.verdict, "%+v: %s", c, got.stderr)
		assert.Equal(t, c.saysSo, strings.Contains(got.stdout, "no run can test the kind permanent_cut"), "%+v", c)
	}
}

func TestAKindFromTheFlagNeedsOnlyOneScenarioThatCanGetIt(t *testing.T) {
	testsize.FullOnly(t)
	const (
		base = "version = 5\nduration = '2s'\ntraffic = [{ rate = '5/s' }]\nallow_warnings = ['undelivered']\n"
		ring = base + "topology = { kind = 'ring', nodes = 3 }\n"
		tree = base + "topology = { kind = 'line', nodes = 3 }\n"
	)
	for name, c := range map[string]struct {
		other, tree string
		status      int
	}{
		"a ring can":              {ring, tree, exitPassed},
		"only trees":              {tree, tree, exitVacuous},
		"the other one allows it": {strings.Replace(tree, "'undelivered'", "'undelivered', 'impossible_fault'", 1), tree, exitVacuous},
		"the tree names it":       {ring, tree + "fuzz.kinds = ['default', 'permanent_cut']\n", exitVacuous},
	} {
		t.Run(name, func(t *testing.T) {
			scenario(t, "a.toml", c.tree)
			write(t, "b.toml", c.other)
			night := strings.Fields("fuzz . --faults=link_down,permanent_cut --seed 2 --runs 1")
			got := meshsim(night...)
			assert.Equal(t, c.status, got.status, got.unwrapped())
			assert.Contains(t, got.unwrapped(), "no run can test the kind permanent_cut")

			document := meshsim(append(night, "--json")...).stdout
			isDenied := c.status != exitPassed
			assert.Equal(t, isDenied, strings.Contains(document, "impossible_fault:permanent_cut"))
			assert.Equal(t, isDenied, strings.Count(strings.ReplaceAll(document, " ", ""), `"ok":false`) > 1, "the command and the tree")
		})
	}
}

func TestACutSparesTrafficThatBuiltInNodesSendDirectly(t *testing.T) {
	testsize.FullOnly(t)
	const (
		mesh3   = "version = 5\nduration = '4s'\ntopology = { kind = 'full', nodes = 3 }\nrouting.strategy = 'direct'\n"
		oneFlow = "traffic = [{ from = 'n0', to = 'n1', arrivals = 'periodic', interval = '100ms' }]\n"
		allFlow = "traffic = [{ to = 'each', arrivals = 'periodic', interval = '100ms' }]\n"
		arrive  = "expect = [{ at_end = 'traffic.availability == 1' }]\n"
	)
	idle := protocolAt(2, func(*mesh.Context, *mesh.Input) {})
	neverReroutes := func(node sim.NodeID) scenarios.Options {
		return scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) {
			if env.Self != node {
				return nil, nil
			}
			return &steppedNode{env, func(_ world.NodeEnv, _ clock.Time, in *mesh.Input, out *mesh.Outbox) {
				if in.Kind == mesh.Submit {
					out.Send(in.Envelope, []sim.NodeID{in.Envelope.Destination})
				}
			}}, nil
		}}
	}
	for name, c := range map[string]struct {
		code   scenarios.Options
		text   string
		status int
		want   string
	}{
		"an idle application":     {idle, oneFlow + arrive, exitPassed, "1 of 3 links never failed permanently"},
		"a whole node elsewhere":  {neverReroutes(2), oneFlow + arrive, exitPassed, "1 of 3 links never failed permanently"},
		"a whole node that sends": {neverReroutes(0), oneFlow + arrive, exitFailed, "traffic.availability"},
		"every link is needed":    {idle, allFlow + arrive, exitVacuous, "a built-in node sends over one hop only"},
		"nothing checks traffic":  {idle, allFlow + "expect = [{ at_end = 'control.bytes < 1e9' }]", exitPassed, "permanent link failures"},
		"only one flow is checked": {idle, "traffic = [{ name = 'a', from = 'n0', to = 'n1', rate = '9/s' }, { to = 'each', rate = '9/s' }]\n" +
			"expect = [{ at_end = 'traffic.flows.a.lost == 0' }]", exitPassed, "1 of 3 links never failed permanently"},
	} {
		t.Run(name, func(t *testing.T) {
			scenario(t, "s.toml", mesh3+c.text)
			for _, judge := range []string{"all", "recovery"} {
				got := withCode(c.code, strings.Fields("fuzz s.toml --faults=permanent_cut,duplicate --seed 2 --runs 2 --attempts 1 --judge "+judge)...)
				assert.Equal(t, c.status, got.status, got.unwrapped())
				assert.Contains(t, got.unwrapped(), c.want)
			}
		})
	}
}
