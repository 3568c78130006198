package validate_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/scenarios/hosting/cmdspec"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

const daemons = `version = 5
duration = "60s"
topology = { kind = "full", nodes = 4 }
history = { model = "kv" }
fault = [{ kind = "crash", how = "term", nodes = ["n0"], at = "1s", until = "3s", command = ["new", "{args}", "-x"] }]
node = [
  { id = "n1", command = ["ctl"], client = { op = ["get", "k"] }, env = { B = "own" }, output.count.b = "b" },
  { id = "n2", restart = "0s" },
  { id = "n3", exec = ["x"] },
]
[node_defaults]
command = ["old", "{ip}"]
env = { A = "a", B = "b" }
files = { "etc/a.json" = '{"id":"{id}"}' }
restart = "1s"
output = { never = "panic", count.a = "a" }
`

func TestOnlyACommandsIdleIsADuration(t *testing.T) {
	for node, isRefused := range map[string]bool{"n1": false, "n3": true} {
		_, err := load.Bytes([]byte(daemons+"[[expect]]\n"+`at_end = "program('`+node+`').idle < '3s'"`), "x.toml")
		if isRefused {
			assert.ErrorContains(t, err, "has no unit")
		} else {
			assert.NoError(t, err)
		}
	}
}

func TestSettingsOfCommands(t *testing.T) {
	t.Parallel()
	loaded, err := load.Bytes([]byte(daemons), "x.toml")
	if !assert.NoError(t, err) {
		return
	}
	s := scenariotest.Reread(t, loaded)
	specOf := cmdspec.Index(s)
	assert.Equal(t, &cmdspec.Spec{
		Table: "node[0]", Command: []string{"ctl"}, Env: map[string]string{"A": "a", "B": "own"}, Files: loaded.NodeDefaults.Files,
		Output: schema.Output{Never: "panic", Count: map[string]string{"a": "a", "b": "b"}},
		Client: &schema.Client{Timeout: 10 * time.Second, Op: []string{"get", "k"}},
	}, specOf("n1"))
	assert.Equal(t, time.Second, specOf("n0").Restart)
	assert.Zero(t, specOf("n2").Restart)
	assert.Nil(t, specOf("n3"))
	assert.Equal(t, []string{"new", "{ip}", "-x"}, specOf("n0").Upgraded(cmdspec.Upgrade(s.Faults[0])))
	assert.Equal(t, []int{0, 2}, cmdspec.NewScope(s, []string{"n0", "n1", "n2", "n3"}, nil).Servers)
}

func TestUpgradeAfterTheEnd(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(daemons), "x.toml", scenarios.WithSet(`duration="2s"`))
	if assert.NoError(t, err) {
		assert.Contains(t, fmt.Sprint(run.InputWarnings(s)), "is never tested")
	}
}

func TestBadCommands(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ set, want string }{
		{`node[0].exec=["x"]`, "conflicts with node[0].exec for node n1"},
		{`node[0].go="x"`, "conflicts with go for node n1"},
		{`node[1].disk="real"`, `conflicts with disk = "real" for node n2`},
		{`node[2].client={}`, "node[2].client: needs the key command"},
		{`node[0].restart="1s"`, "applies only to servers"},
		{`node[0].setup=[["x"]]`, "node[0].setup: applies only to servers"},
		{`node[2].setup=[["x"]]`, "node[2].setup: needs the key command"},
		{`node[1].setup=[[]]`, "names no binary"},
		{`node[1].setup="x"`, "a list, each entry a list of strings"},
		{`node_defaults.setup=["x", "y"]`, "allowed: a list of strings"},
		{`node_defaults.setup=[["x", "{neighbours:{ip:n9}}"]]`, "which is not a node"},
		{`node[0].command=[""]`, "names no binary"},
		{`node[0].command=["bin/ctl get k"]`, `a string of its own: ["bin/ctl", "get", "k"]`},
		{`node[0].command=["{id}"]`, "in the name of its binary"},
		{`node[0].command=["ctl", "{ipp}"]`, `unknown placeholder "{ipp}"`},
		{`node[0].env.A="{ip:n9}"`, `"n9", which is not a node`},
		{`node[0].env={"A=B"=""}`, "not a valid environment variable"},
		{`node[0].files={"../x"=""}`, "not a file of the private disk"},
		{`node[0].files={"/etc/x"=""}`, "not a file of the private disk"},
		{`node[0].files={"{id}"=""}`, "placeholder in its path"},
		{`node[0].files={"/data/etc"="", "etc.d"=""}`, `has both "/data/etc" and "etc/a.json"`},
		{`node[0].output.never="("`, "not a regular expression"},
		{`node[0].output.count.ok="x"`, "not a valid name"},
		{`node[0].client.until_success=true`, "needs the key every"},
		{`node[0].client.result="x"`, "exactly one group"},
		{`node[0].client.mismatch="x"`, `only to op = ["cas", …]`},
		{`history.model="register"`, `allowed: ["get"] ["put", "VALUE"]`},
		{`fault[0].nodes=["n3"]`, "signals only commands, but node n3 has none"},
		{`fault[0].lose="state"`, `can't be combined with how = "term"`},
		{`fault[0].before="sync"`, "use a separate crash"},
		{`fault[0].command=["new", "{arg}"]`, "unknown placeholder"},
		{`fault=[{kind="crash", nodes=["n0"], at="1s", command=["new"]}]`, "the fault has no until"},
		{`fault=[{kind="crash", nodes=["n0"], at="1s", grace="1s"}]`, `only with how = "term"`},
	} {
		_, err := load.Bytes([]byte(daemons), "x.toml", scenarios.WithSet(c.set))
		assert.ErrorContains(t, err, c.want, c.set)
	}
}
