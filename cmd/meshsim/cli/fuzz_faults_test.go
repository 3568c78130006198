package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

const faultless = `version = 5
name = "ring"
duration = "2s"
topology = { kind = "ring", nodes = 4 }
traffic = [{ rate = "5/s" }]
`

func TestFuzzFaults(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "ring.toml", faultless)
	write(t, "vacuous.toml", faultless+`expect = [{ always = "traffic.sent > 0", while = "traffic.sent > 1000" }]`)
	for _, c := range []struct {
		line   string
		status int
		text   string
	}{
		{"ring.toml", 0, "the scenario has no faults, so only the seed varies"},
		{"ring.toml --faults -v", 0, "aimed at events"},
		{`ring.toml --faults --set fuzz.spare=["n0","n1","n2","n3"]`, 4, "nothing was tested"},
		{"vacuous.toml --faults", 4, "fuzz: vacuous"},
		{"vacuous.toml", 4, "every run was vacuous"},
		{"vacuous.toml -q", 4, "fuzz: vacuous"},
		{"vacuous.toml --json", 4, `"verdict":"vacuous"`},
		{"ring.toml --json", 0, `"verdict":"passed"`},
		{"ring.toml --faults crash", 2, "write --faults=crash"},
		{"--faults crash,pause ring.toml", 2, "write --faults=crash,pause"},
		{"--faults", 2, "--faults needs a SCENARIO"},
		{"ring.toml --faults=crush", 2, `--faults has the unknown kind "crush" (did you mean "crash"?); allowed: crash partition`},
		{"ring.toml --faults=", 2, "can't be empty"},
		{`ring.toml --set fuzz.kinds=["crush"]`, 2, `unknown kind "crush"`},
		{`ring.toml --set fuzz.kinds=[]`, 2, "is empty"},
		{`ring.toml --set fuzz.spare=["n9"]`, 2, "n9"},
		{`ring.toml --set fuzz.heal_by="3s"`, 2, "is after the end of the run; allowed: at most 2s"},
		{`ring.toml --set fuzz.max_down=0`, 2, "fuzz.max_down"},
	} {
		got := meshsim(strings.Fields("fuzz --runs 2 " + c.line)...)
		assert.Equal(t, c.status, got.status, c.line)
		assert.Contains(t, got.stdout+got.stderr, c.text, c.line)
	}
	meshsim("fuzz", "vacuous.toml", "--runs", "2", "--junit", "fuzz.xml")
	assert.Contains(t, read(t, "fuzz.xml"), `<failure type="vacuous" message="every run was vacuous`)
}

func TestFuzzFaultsFailureFile(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "ring.toml", faultless+`expect = [{ always = "all(nodes, node(#).up)" }]`)
	got := meshsim("fuzz", "ring.toml", "--faults=crash_lose_state", "--judge=all", "--keep-nodes", "--runs", "1", "--json")
	require.Equal(t, exitFailed, got.status, got.stderr)
	injected := document(t, got.stdout)["faults"].(map[string]any)["injected"].(map[string]any)
	assert.Len(t, injected, 1)
	assert.Positive(t, injected["crash_lose_state"])

	text := read(t, "ring-1.fail.toml")
	assert.Equal(t, 1, strings.Count(text, "[[fault]]"))
	assert.Contains(t, text, `lose = "state"`, "shrinking keeps the kind")
	assert.Contains(t, text, "keep_nodes = true")
	assert.Contains(t, meshsim("replay", "ring-1.fail.toml").stdout, "same")
	assert.Equal(t, exitFailed, meshsim("fuzz", "ring-1.fail.toml", "--runs", "1", "--attempts", "1", "--out", "again").status)
	assert.Contains(t, meshsim("shrink", "ring-1.fail.toml").stdout, "4 nodes")

	write(t, "free.toml", strings.Replace(text, "keep_nodes = true", "", 1))
	assert.NotContains(t, meshsim("shrink", "free.toml").stdout, "4 nodes")
	assert.Contains(t, meshsim("shrink", "free.toml", "--keep-nodes").stdout, "4 nodes")
}
