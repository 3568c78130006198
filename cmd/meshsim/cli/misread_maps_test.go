package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

func TestADisabledLinkIsNoBackup(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "3s"
topology = { kind = "file", path = "links.csv" }
routing.strategy = "shortest_path"
fault = [{ name = "failure", kind = "crash", nodes = "cafe", at = "1s" }]
expect = [{ settles = "routing.reachability == 1", after = "failure", limit = "1s" }]`)
	for status, want := range map[string]int{"enabled": exitPassed, "planned": exitBadInput, "disabled": exitFailed} {
		write(t, "links.csv", "source,target,status\ngate,cafe,active\ncafe,hall,active\nhall,gate,"+status)
		got := meshsim("sweep", "s.toml", "--vary-each", "fault[0].nodes", "--runs", "1", "--out", status)
		assert.Equal(t, want, got.status, status)
	}
}

func TestADisabledContactCarriesNothing(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "2s"
topology = { kind = "contacts", path = "plan.csv" }
expect = [{ at_end = "route('p', 'q').up" }]`)
	for status, want := range map[string]int{"up": exitPassed, "planned": exitBadInput, "inactive": exitFailed} {
		write(t, "plan.csv", "source,target,start,end,status\nq,r,0s,9s,up\np,q,0s,9s,"+status)
		assert.Equal(t, want, meshsim("run", "s.toml", "--no-file", "--no-rerun").status, status)
	}
}

func TestAnExactNameAcceptsOnlyItsGuess(t *testing.T) {
	scenario(t, "s.toml", "version = 5\nduration = '1s'\nlink.latency = '2ms'\ntopology = { kind = 'file', path = 'l.csv' }")
	const table, name = "source,target,loss\np,q,0.5\nq,r,", "file:l.csv:loss:no_unit=percent"
	validate := strings.Fields(`scenario validate s.toml --deny-warnings --set allow_warnings=["` + name + `"]`)
	write(t, "l.csv", table+"1")
	assert.Equal(t, exitBadInput, meshsim("scenario", "validate", "s.toml").status)
	assert.Equal(t, exitPassed, meshsim(validate...).status)
	write(t, "l.csv", table+"0.9")
	assert.Equal(t, exitBadInput, meshsim(validate...).status)
}

func TestNoCommandGuessesAUnit(t *testing.T) {
	scenario(t, "s.toml", "version = 5\nduration = '1s'\ntopology = { kind = 'file', path = 'l.csv' }")
	write(t, "l.csv", "source,target,latency_ms,loss\na,b,5,0.5\nb,c,5,0.2\nc,d,5,0\nd,a,5,0")
	for _, command := range []string{"run s.toml --no-file", "topology l.csv", "scenario import l.csv"} {
		got := meshsim(strings.Fields(command)...)
		assert.Equal(t, exitBadInput, got.status, command)
		assert.Contains(t, got.stderr, "--assume loss=percent", command)
		got = meshsim(strings.Fields(command + " --assume loss=percent")...)
		assert.NotEqual(t, exitBadInput, got.status, command)
	}
	assert.Equal(t, exitBadInput, meshsim(strings.Fields("scenario new t.toml --network l.csv")...).status)
	assert.NoFileExists(t, "t.toml")
}

func TestARangeAsANodesID(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "1s"
topology.kind = "links"
node = [{ id = "hub" }, { id = "n0..n3" }]
links = [{ between = ["hub", "n0..n3"] }]`)
	assert.Contains(t, meshsim("scenario", "validate", "s.toml").stderr, "[scenario:node[1].id:looks_like_set]")
}

// Engine 12 wrote these files. It kept the disabled link, and read the ports as nodes.
func TestStoredFilesOfMisreadMaps(t *testing.T) {
	folder := t.TempDir()
	require.NoError(t, os.CopyFS(folder, os.DirFS("testdata/misread")))
	t.Chdir(folder)
	for _, file := range []string{"disabled.toml", "disabled.mtrace.zst"} {
		got := meshsim("replay", file)
		assert.Equal(t, exitBadInput, got.status, file)
		assert.Contains(t, got.stdout+got.stderr, "commit 8bc57608", file)
	}
	assert.Equal(t, exitPassed, meshsim("explain", "disabled.mtrace.zst").status)
	assert.Equal(t, "same\n", meshsim("replay", "ports.toml").stdout)
}

func TestDiffFailsIfARefusedRequestIsAccepted(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "4s"
topology = { kind = "line", nodes = 2 }
handshake.auto = "all"
action = [
  { at = "1s", kind = "submit", node = "n0", peer = "n1", type = "HCP_INTENT" },
  { at = "2s", kind = "set_human", node = "n1", consent = "revoked" },
  { at = "3s", kind = "submit", node = "n0", peer = "n1", type = "HCP_INTENT" },
]
expect = [{ at_end = "consent.accepted >= 1" }]`)
	meshsim(strings.Fields("sweep s.toml --runs 6 --out before")...)
	meshsim(strings.Fields("sweep s.toml --runs 6 --out after --set action[1].consent=granted")...)
	assert.Equal(t, exitFailed, meshsim(strings.Fields("diff before after --metric consent.accepted")...).status)
}
