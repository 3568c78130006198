package cli

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

const lineToN3 = `version = 5
duration = "5s"
topology = { kind = "line", nodes = 4 }
traffic = [{ from = "n0", to = "n3", arrivals = "periodic", interval = "1s", stop = "4.5s" }]
`

// lineNode is a whole node that passes messages along lineToN3.
type lineNode struct {
	env        world.NodeEnv
	mistake    string
	hasStarted bool
}

func (n *lineNode) Step(_ clock.Time, in *mesh.Input, out *mesh.Outbox) {
	isMessage := in.Kind == mesh.Submit || in.Kind == mesh.Arrive
	report := func(next any) {
		out.Event("route_changed", map[string]any{"destination": "n3", "next": next, "seqno": 7})
	}
	switch self := n.env.Self; {
	case self == 3:
		if isMessage {
			out.Deliver(in.Envelope)
		}
	case isMessage && len(in.Envelope.Hops) >= n.env.HopLimit(in.Envelope):
		out.Drop(in.Envelope, trace.HopLimit)
	case isMessage:
		out.Send(in.Envelope, []sim.NodeID{self + 1})
		if n.mistake == "reports last" {
			report(n.env.Names[self+1])
		}
	case in.Kind == mesh.NeighbourDown && self == 1 && n.mistake == "loop":
		report("n0")
	case in.Kind != mesh.Start, n.mistake == "silent", n.mistake == "reports last":
	case n.mistake == "reports once" && n.hasStarted:
	case n.mistake == "malformed" && self == 2:
		report(self + 1)
	case n.mistake == "reports a removal" && self == 1:
		report(nil)
	default:
		n.hasStarted = true
		report(n.env.Names[self+1])
	}
}

func lineNodes(mistake string, promises bool) scenarios.Options {
	o := scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) { return &lineNode{env: env, mistake: mistake}, nil }}
	if promises {
		o.NewChecks = func(names []string) []trace.CheckingSink { return []trace.CheckingSink{trace.NewLoopFree(names)} }
	}
	return o
}

// unwrapped returns all output on one line.
func (o outcome) unwrapped() string { return strings.Join(strings.Fields(o.stdout+o.stderr), " ") }

func TestLoopsAreCheckedOrTheRunSaysSo(t *testing.T) {
	const (
		cut     = `fault = [{ kind = "link_down", links = ["n1<->n2"], at = "4.8s" }]`
		restart = `fault = [{ kind = "crash", nodes = "n1", lose = "nothing", at = "2.1s", until = "2.101s" }]`
		vector  = `routing.strategy = "distance_vector"`
	)
	for name, c := range map[string]struct {
		code          scenarios.Options
		more, command string
		status        int
		want, not     string
	}{
		"healthy":              {lineNodes("", true), restart, "run", 0, "4 of 4 held", "loops"},
		"sends, then reports":  {lineNodes("reports last", true), "", "run", 0, "4 of 4 held", "loops"},
		"loop":                 {lineNodes("loop", true), cut, "run", 1, "form a loop: n1 → n0 → n1", "unchecked"},
		"only ideal routes":    {lineNodes("silent", true), restart, "run", 4, "no node reported a route", "4 of 4"},
		"promised by strategy": {lineNodes("silent", false), vector, "run --json", 0, "unchecked_loops:no_routes", `"loop_free"`},
		"one malformed report": {lineNodes("malformed", true), "", "run", 4, "from n2, next must be a node's id", "no_routes"},
		"kept route":           {lineNodes("reports once", true), restart, "run", 4, "n1 sent a message for n3 to n2", "malformed"},
		"outdated report":      {lineNodes("reports a removal", true), "", "run", 4, "n1 sent a message for n3 to n2", "malformed"},
		"accepted":             {lineNodes("reports a removal", true), `allow_warnings = ["unchecked_loops:unreported"]`, "run", 0, "4 of 4 held", "sent a"},
		"no promise":           {lineNodes("loop", false), cut, "run --deny-warnings", 0, "not checked for loops", "warning"},
		"no promise, fuzzed":   {lineNodes("malformed", false), "", "fuzz --runs 1", 0, "not checked for loops", "malformed"},
		"hop limit":            {lineNodes("", true), "routing.max_hops = 2", "run", 0, "4 of 4 held", "failed"},
		"history":              {lineNodes("loop", true), cut, "explain", 0, "n0: route to n3 now via n1, sequence number 7", "removed"},
		"own routes":           {lineNodes("", true), cut, "explain --route n1 n3", 0, "n1: route to n3 now via n2", "removed"},
	} {
		t.Run(name, func(t *testing.T) {
			scenario(t, "s.toml", lineToN3+c.more)
			verb, flags, _ := strings.Cut(c.command, " ")
			got := withCode(c.code, strings.Fields(verb+" s.toml "+flags)...)
			assert.Equal(t, c.status, got.status, got.unwrapped())
			assert.Contains(t, got.unwrapped(), c.want)
			assert.NotContains(t, got.unwrapped(), c.not)
		})
	}
}

// linePolicy routes along a line, and reports nothing. Its exceptions are next hops by node and destination.
type linePolicy map[[2]sim.NodeID]sim.NodeID

func (p linePolicy) Next(v mesh.View, e *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	next, isException := p[[2]sim.NodeID{v.Self(), e.Destination}]
	if !isException {
		next = v.Self() + min(1, max(-1, e.Destination-v.Self()))
	}
	if next == sim.NoNode || !v.Usable(e, next) {
		return buf
	}
	return append(buf, next)
}

func TestABrokenRouteOfAPolicyNamesItsCause(t *testing.T) {
	const (
		converges = `expect = [{ at_end = "routing.converged" }]` + "\n"
		delivers  = `expect = [{ at_end = "traffic.lost == 0" }]`
		oneWay    = `fault = [{ kind = "link_down", links = ["n3->n2"], at = "1s" }]` + "\n"
	)
	loop, deadEnd := linePolicy{{1, 3}: 0}, linePolicy{{2, 3}: sim.NoNode}
	for name, c := range map[string]struct {
		policy                   linePolicy
		more, command, want, not string
	}{
		"loop":            {loop, converges, "explain", "form a loop: n1 → n0 → n1", "no usable next hop"},
		"looping message": {loop, delivers, "explain", "form a loop: n0 → n1 → n0", "there is no route"},
		"dead end":        {deadEnd, converges, "explain", "n2 has no usable next hop", "one-way"},
		"one-way link":    {deadEnd, converges + oneWay, "run", `one-way link, and routing.strategy = "shortest_path"`, "form a loop"},
		"two-way links":   {deadEnd, converges + oneWay + `routing.strategy = "link_state"`, "run", "ignore one-way links", "failed"},
	} {
		t.Run(name, func(t *testing.T) {
			scenario(t, "s.toml", lineToN3+c.more)
			code := scenarios.Options{NewPolicy: func(world.NodeEnv) (mesh.ForwardingPolicy, error) { return c.policy, nil }}
			got := withCode(code, c.command, "s.toml").unwrapped()
			assert.Contains(t, got, c.want)
			assert.NotContains(t, got, c.not)
		})
	}
}

func TestFuzzFindsALoopInPython(t *testing.T) {
	testsize.FullOnly(t)
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("needs python3")
	}
	t.Setenv("PATH", python()+string(os.PathListSeparator)+os.Getenv("PATH"))
	source, err := os.ReadFile("testdata/vector.py")
	require.NoError(t, err)
	scenario(t, "s.toml", `version = 5
duration = "15s"
topology = { kind = "line", nodes = 3 }
routing.strategy = "distance_vector"
node_defaults.exec = ["python3", "-S", "vector.py"]
fuzz.kinds = ["link_down"]`)
	write(t, "vector.py", string(source))
	require.Zero(t, meshsim("external", "new", ".").status)
	const mistake = "--set=node_defaults.params.mistake="

	found := meshsim("fuzz", "s.toml", "--faults", "--runs=1", "--attempts=2", mistake+"stale")
	assert.Regexp(t, `cause +how the loop .* formed`, found.stdout)
	require.Contains(t, found.unwrapped(), "the next hops to n0 form a loop")
	assert.Contains(t, meshsim("explain", "scenario-1.fail.toml").unwrapped(), "n1: route to n0 removed")
	require.Zero(t, meshsim("keep", "scenario-1.fail.toml", "--allow-exec").status)
	assert.Equal(t, 1, meshsim("run", "scenario-1.kept.toml", "-q").status)
	assert.Zero(t, meshsim("run", "scenario-1.kept.toml", mistake+"none").status)

	silent := meshsim("run", "s.toml", mistake+"silent")
	assert.Zero(t, silent.status)
	assert.Contains(t, silent.unwrapped(), "unchecked_loops:no_routes")
}
