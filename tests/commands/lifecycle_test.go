//go:build linux && amd64 && (full || meshsim_host)

package commands

import "testing"

func TestLifecycle(t *testing.T) {
	const counter = `node = [{ id = "n0", command = ["bin/probe", "count", "old"] }]` + "\n"
	crash := func(keys string) string {
		return `fault = [{ kind = "crash", nodes = ["n0"], at = "1s", until = "6s", ` + keys + ` }]`
	}
	for _, c := range []struct{ name, keys, log string }{
		{"power", counter + crash(`how = "power"`), "disk=1.* 6.002s .*old memory=1 disk=2"},
		{"kill", counter + crash(`how = "kill"`), "disk=1.* 6.002s .*old memory=1 disk=2"},
		{"identity", counter + crash(`lose = "identity"`), "disk=1.* 6.002s .*old memory=1 disk=1"},
		{"new arguments", counter + crash(`how = "term", command = ["bin/probe", "count", "new"]`), "old.*new memory=1 disk=2"},
		{"upgrade", `node = [{ id = "n0", command = ["bin/tiny", "serve"] }]
` + crash(`how = "term", command = ["bin/probe", "count", "new"]`), "serving.* 1s .*stopping.* 6.002s .*new memory"},
		{"grace", `node = [{ id = "n0", command = ["bin/probe", "stubborn"] }]
` + crash(`how = "term", grace = "1500ms"`), "ignored 0.*ignored 1 2.5s n0 INFO the command was killed"},
		{"lingering connections", `node = [
{ id = "n0", command = ["bin/probe", "sink"] },
{ id = "n1", command = ["bin/probe", "source", "{ip:n0}"], client = { every = "400ms" } }]`, "(100000 bytes.*){10}"},
		{"files", `node_defaults = { command = ["bin/probe", "cat", "a/b"], files."a/b" = "{id} {ip}", client = {} }`, "n1 10.0.0.2"},
		{"environment", `node_defaults = { command = ["bin/probe", "env", "A"], env.A = "{ip:n1}", client = {} }`, `A="10.0.0.2"`},
		{"stdin", `node_defaults = { command = ["bin/probe", "copy"], client = { every = "4s", stdin = "{id}-{n}" } }`, "n1-1.*n1-2.*n1-3"},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := newProject(t)
			p.scenario("%s", c.keys)
			p.meshsim(passed, "run s.toml")
			p.meshsim(passed, "logs s.toml", c.log)
		})
	}
}

func TestAServerThatExitsIsRestarted(t *testing.T) {
	p := newProject(t)
	p.scenario(`node = [{ id = "n0", command = ["bin/probe", "echo", "start-{n}"], restart = "4s" }]`)
	p.meshsim(vacuous, "run s.toml", "exited at every start")
	p.meshsim(passed, "logs s.toml", "8s .*start-3")
}

func TestNoFalsePass(t *testing.T) {
	for _, c := range []struct {
		name            string
		status          int
		node, rest, why string
	}{
		{"panic", failed, `command = ["bin/probe", "panic"]`, "", "panic: broken"},
		{"exit", failed, `command = ["bin/probe", "echo"]`, "", "exit.*status 0"},
		{"never", failed, `command = ["bin/probe", "count"], output.never = "disk=1"`, "", "disk=1"},
		{"restart loop", vacuous, `command = ["bin/probe", "exit"], restart = "4s"`, "", "warning .* 3 exits of servers; n0 had 3"},
		{"no success", vacuous, `command = ["bin/probe", "exit"], client.every = "4s"`, "", "n0 never succeeded"},
		{"timeout", vacuous, `command = ["bin/probe", "count"], client.timeout = "1s"`, "", "n0 never succeeded"},
		{"no run", vacuous, `command = ["bin/probe", "echo"], client = {}, start = "2s"`,
			`fault = [{ kind = "crash", nodes = ["n0"], at = "1s" }]`, "n0 never ran"},
		{"idle", failed, `command = ["bin/probe", "echo"], client.every = "1s"`,
			`fault = [{ kind = "pause", nodes = ["n0"], at = "2s" }]
expect = [{ at_end = "program('n0').idle < 5" }]`, "idle"},
		{"idle for a while", failed, `command = ["bin/probe", "echo"], client.every = "1s"`,
			`fault = [{ kind = "pause", nodes = ["n0"], at = "1500ms", until = "9s" }]
expect = [{ always = "program('n0').idle < 5" }]`, "idle"},
		{"exec", failed, `exec = ["bin/probe", "exit"]`, "", "use the key command"},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := newProject(t)
			p.scenario("node = [{ id = \"n0\", %s }]\n%s", c.node, c.rest)
			p.meshsim(c.status, "run s.toml", c.why)
		})
	}
}
