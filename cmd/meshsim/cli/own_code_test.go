package cli

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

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

// toldProtocol is a protocol without messages.
type toldProtocol func(*mesh.Context, *mesh.Input)

func (toldProtocol) Types() []string { return nil }

func (toldProtocol) Take(*mesh.Context, *mesh.Envelope, sim.NodeID) trace.Reason {
	return trace.NoReason
}

func (p toldProtocol) Tell(c *mesh.Context, in *mesh.Input) { p(c, in) }

func protocolAt(node sim.NodeID, p toldProtocol) scenarios.Options {
	return scenarios.Options{NewProtocols: func(env world.NodeEnv) ([]mesh.Protocol, error) {
		if env.Self != node {
			return nil, nil
		}
		return []mesh.Protocol{p}, nil
	}}
}

// steppedNode is a whole node that is a function.
type steppedNode struct {
	env  world.NodeEnv
	step func(world.NodeEnv, clock.Time, *mesh.Input, *mesh.Outbox)
}

func (n *steppedNode) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	n.step(n.env, now, in, out)
}

func wholeNodes(step func(world.NodeEnv, clock.Time, *mesh.Input, *mesh.Outbox)) scenarios.Options {
	return scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) { return &steppedNode{env, step}, nil }}
}

// reportsOverlay announces a next hop that would form a loop on lineToN3.
func reportsOverlay(c *mesh.Context, in *mesh.Input) {
	if in.Kind == mesh.Start {
		c.Wake(3*time.Second, 0)
	} else if in.Kind == mesh.Timer {
		c.Event("route_changed", map[string]any{"destination": "n3", "next": "n0"})
	}
}

// sendsTwice sends a copy of each message under a new id.
func sendsTwice(env world.NodeEnv, now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	switch e := in.Envelope; in.Kind {
	case mesh.Submit:
		again := mesh.NewEnvelope()
		again.Become(e)
		again.ID = env.Author.Compose(now, e.Type, e.Destination, e.Size).ID
		out.Send(e, env.Neighbours)
		out.Send(again, env.Neighbours)
	case mesh.Arrive:
		out.Deliver(e)
	}
}

// radiatesAfter puts each message on the air after a delay that grows with the node's number.
func radiatesAfter(step time.Duration) scenarios.Options {
	return wholeNodes(func(env world.NodeEnv, _ clock.Time, in *mesh.Input, out *mesh.Outbox) {
		switch in.Kind {
		case mesh.Submit:
			out.Radiate(in.Envelope, mesh.Air{Delay: time.Millisecond + time.Duration(env.Self)*step})
		case mesh.Arrive:
			out.Deliver(in.Envelope)
		}
	})
}

func TestOwnCodeGetsTheRightReport(t *testing.T) {
	testsize.FullOnly(t)
	const idleReplayer = "adversary = [{ nodes = ['n1'], behaviour = 'replay' }]\nallow_warnings = ['idle']"
	const (
		line = `version = 5
duration = "3s"
topology = { kind = "line", nodes = 2 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "1s" }]
`
		ring = `version = 5
duration = "2s"
topology = { kind = "ring", nodes = 3 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100ms" }]
`
		hiddenSenders = `version = 5
duration = "1m"
topology = { kind = "line", nodes = 3 }
radio.preset = "short_fast"
traffic = [{ from = ["n0", "n2"], to = "n1", arrivals = "periodic", interval = "1s", size = 20 }]
`
		vector = "routing.strategy = 'distance_vector'\n"
		direct = "routing.strategy = 'direct'\n"
		search = "fuzz --runs 1 --seed 2 --judge all --faults" // storms would only take time
	)
	idle, overlay := protocolAt(0, func(*mesh.Context, *mesh.Input) {}), protocolAt(1, reportsOverlay)
	loopCheck := scenarios.Options{NewChecks: lineNodes("", true).NewChecks}
	lossAtN1 := `fault = [{ kind = "link_down", links = "n1-n2", at = "3.5s" }]` + "\n" + `expect = [{ at_end = "traffic.lost_by.no_route == 0" }]`
	for name, c := range map[string]struct {
		code          scenarios.Options
		text, command string
		status        int
		want, not     string
	}{
		"an overlay is no route":    {overlay, lineToN3 + vector, "run", 0, "4 of 4 held", "loop"},
		"nor is it on an adversary": {overlay, lineToN3 + vector + idleReplayer, "run", 0, "held", "loop"},
		"nor does it explain drops": {overlay, lineToN3 + vector + lossAtN1, "explain", 0, "no route", "form a loop"},
		"loop check of built-ins":   {loopCheck, lineToN3, "run", 0, "3 of 3 held", "reported"},
		"loop check of a flood":     {loopCheck, lineToN3 + "routing.strategy = 'flood'", "run", 0, "3 of 3 held", "reported"},
		"resent":                    {wholeNodes(sendsTwice), line, "run --deny-warnings", 4, "count 4 resent messages as new", "failed"},
		"resent, and checked":       {wholeNodes(sendsTwice), line + `expect = [{ at_end = "traffic.sent == 4" }]`, "run", 4, "4 resent messages", "failed"},
		"equal delays":              {radiatesAfter(0), hiddenSenders, "run", 0, "exactly the same instant", "failed"},
		"different delays":          {radiatesAfter(time.Millisecond), hiddenSenders, "run", 0, "collision", "exactly the same instant"},
		"protocol under direct":     {idle, ring + direct, search + "=permanent_cut,loss -v", 0, "not checked for loops", "impossible_fault"},
		"built-in under direct":     {scenarios.Options{}, ring + direct, search + "=permanent_cut,loss", 4, "one hop only", "for loops"},
		"protocol that can't route": {idle, ring, search + "=loss", 0, "passed", "for loops"},
		"timers of its own":         {lineNodes("", false), lineToN3 + vector, search + "=link_down", 0, "never stayed down for 10s", "dead_interval"},
		"hidden duplicates":         {idle, ring, search + "=duplicate", 0, "never reached your code: duplicate", "failed:"},
		"no code to hide them from": {scenarios.Options{}, ring, search + "=duplicate", 0, "passed", "never reached"},
	} {
		t.Run(name, func(t *testing.T) {
			scenario(t, "s.toml", c.text)
			verb, flags, _ := strings.Cut(c.command, " ")
			got := withCode(c.code, strings.Fields(verb+" s.toml "+flags)...)
			assert.Equal(t, c.status, got.status, got.unwrapped())
			assert.Contains(t, got.unwrapped(), c.want)
			assert.NotContains(t, got.unwrapped(), c.not)
		})
	}
}

func TestRecoversSaysWhenItCheckedNothing(t *testing.T) {
	const (
		base  = "version = 5\nduration = '2s'\nfault = [{ kind = 'crash', nodes = 'n1', at = '500ms', until = '1s' }]\n"
		line  = "topology = { kind = 'line', nodes = 3 }\n"
		plain = "traffic = [{ from = 'n0', to = 'n2', arrivals = 'periodic', interval = '100ms' }]\n"
	)
	for reason, text := range map[string]string{
		"":               line + plain,
		"changing_links": "topology = { kind = 'contacts', path = 'plan.csv' }\n" + plain,
		"no_messages":    line + "traffic = [{ file = 'flows.csv' }]\n",
		"lossy_control":  line + plain + "routing.strategy = 'direct'\n",
	} {
		scenario(t, "s.toml", base+text)
		write(t, "plan.csv", "from,to,start,end\nn0,n1,0s,2s\nn1,n2,0s,2s\n")
		write(t, "flows.csv", "time,from,to\n100ms,n0,n2\n")
		code := protocolAt(0, func(*mesh.Context, *mesh.Input) {})
		got := withCode(code, "fuzz", "s.toml", "--runs=1").unwrapped()
		assert.Equal(t, reason != "", strings.Contains(got, "): recovers"), "%s: %s", reason, got)
		if reason != "" {
			assert.Contains(t, withCode(code, "fuzz", "s.toml", "--runs=1", "--json").stdout, `"`+reason+`"`)
		}
	}
}

func TestAProgramGetsALinksDuplicateButNoFloodsCopy(t *testing.T) {
	testsize.FullOnly(t)
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("needs python3")
	}
	t.Setenv("PATH", python()+string(os.PathListSeparator)+os.Getenv("PATH"))
	for via, want := range map[string]int{"n1": 2, "n3": 1} { // the copy via n1 arrives first
		scenario(t, "s.toml", fmt.Sprintf(`version = 5
duration = "1s"
topology = { kind = "ring", nodes = 4 }
links = [{ between = ["n0", "n3"], latency = "50ms" }, { between = [%q, "n2"], duplicate = "100%%" }]
node_defaults.exec = ["python3", "-S", "both_ways.py"]
expect = [{ at_end = "program('n2').received == %d" }]`, via, want))
		write(t, "both_ways.py", `from meshnode import Node, run
class BothWays(Node):
    received = 0
    def on_start(self):
        if self.id == "n0":
            self.send("n2", "DATAGRAM", {}, via=["n1", "n3"])
    def on_message(self, m):
        self.received += 1
        self.report("received", self.received)
run(BothWays)
`)
		require.Zero(t, meshsim("external", "new", ".").status)
		got := meshsim("run", "s.toml")
		assert.Zero(t, got.status, got.unwrapped())
	}
}

func TestFuzzSaysIfAnOlderMeshnodeDropsDuplicates(t *testing.T) {
	testsize.FullOnly(t)
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("needs python3")
	}
	t.Setenv("PATH", python()+string(os.PathListSeparator)+os.Getenv("PATH"))
	scenario(t, "s.toml", `version = 5
duration = "3s"
topology = { kind = "line", nodes = 2 }
node_defaults.exec = ["python3", "-S", "beat.py"]`)
	write(t, "beat.py", `from meshnode import Node, run
class Beat(Node):
    def on_start(self):
        self.timer("beat", 0.05)
    def on_timer(self, tag):
        self.send(*self.neighbours, "DATAGRAM", {})
        self.on_start()
run(Beat)
`)
	require.Zero(t, meshsim("external", "new", ".").status)
	search := []string{"fuzz", "s.toml", "--faults=duplicate", "--runs=1", "--seed=2"}
	assert.NotContains(t, meshsim(search...).unwrapped(), "never")
	write(t, "meshnode.py", strings.Replace(read(t, "meshnode.py"), `question.get("repeat", False)`, "False", 1))
	assert.Contains(t, meshsim(search...).unwrapped(), "never reached your code: duplicate")
}
