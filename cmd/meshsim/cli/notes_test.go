package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// easyPass passes although its mesh is split, and although one of its faults hits nothing.
const easyPass = `version = 5
duration = "3s"
topology = { kind = "line", nodes = 4 }
fault = [{ name = "split", kind = "link_down", links = ["n1-n2"], at = "1s" }]
expect = [{ name = "routes", at_end = "routing.converged" }]
`

func TestEveryCommandSaysWhyAPassWasEasy(t *testing.T) {
	scenario(t, "s.toml", easyPass)
	for _, command := range []string{
		"run . --junit r.xml", "run s.toml --runs 2 --junit r.xml", "fuzz s.toml --runs 1 --junit r.xml", "sweep s.toml --runs 2",
	} {
		got := meshsim(strings.Fields(command)...)
		require.Equal(t, exitPassed, got.status, got)
		for _, note := range []string{"8 ordered pairs", "idealised"} {
			assert.Contains(t, got.unwrapped(), note, command)
			if strings.HasSuffix(command, "r.xml") {
				assert.Contains(t, read(t, "r.xml"), note, command)
			}
		}
	}
	assert.NotContains(t, meshsim("run", ".", "-q").stdout, "note")
}

func TestANamedKindThatCanNeverOccurIsVacuousWithItsReason(t *testing.T) {
	testsize.FullOnly(t)
	const base = `version = 5
duration = "4s"
traffic = [{ from = "n0", to = "n1", rate = "5/s" }]
expect = [{ at_end = "traffic.sent > 0" }]
allow_warnings = ["undelivered", "lockstep"]
`
	const line, ring = "topology = { kind = 'line', nodes = 3 }\n", "topology = { kind = 'ring', nodes = 3 }\n"
	const random = `seed = 3
topology = { kind = "field", nodes = 4, area = ["100m", "100m"], range = "60m" }`
	const moving = `topology = { kind = "field", nodes = 3, area = ["10m", "10m"], range = "100m" }
mobility = [{ kind = "random_waypoint", speed = "1m/s" }]`
	for _, c := range []struct{ text, kind, reason string }{
		{line, "permanent_cut", "no link has a reliable two-way backup path"},
		{moving, "permanent_cut", "with mobility or a contact plan"},
		{ring + "routing.strategy = 'direct'", "permanent_cut", "one hop only"},
		{line + "radio.preset = 'wifi'", "hold", "it needs a wired link"},
		{line + "fuzz.spare = ['n1']", "link_down", "every link has an endpoint in fuzz.spare"},
		{line, "stall", "it needs a host program"},
		{line, "crash", ""}, // crash_kill needs hosts, but the group has other kinds
		{ring, "permanent_cut", ""},
		{random, "permanent_cut", ""},                       // this seed's mesh has no detour, but others do
		{line, "duplicate,hold,clock_jump,oneway_link", ""}, // one seed misses some of these
	} {
		t.Run(c.kind+" "+c.reason, func(t *testing.T) {
			scenario(t, "s.toml", base+c.text)
			got := meshsim("fuzz", "s.toml", "--runs=1", "--faults=pause,"+c.kind, "--junit=r.xml")
			if c.reason == "" {
				assert.Equal(t, exitPassed, got.status, got)
				return
			}
			assert.Equal(t, exitVacuous, got.status, got)
			for _, text := range []string{got.unwrapped(), read(t, "r.xml")} {
				assert.Contains(t, text, c.reason)
				assert.Contains(t, text, "impossible_fault:"+c.kind)
				assert.NotContains(t, text, "too few seeds")
			}
		})
	}
}

func TestJUnitSaysWhichNamedKindsTheSeedsMissed(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "4s"
topology = { kind = "line", nodes = 3 }
traffic = [{ from = "n0", to = "n2", rate = "5/s" }]`)
	meshsim("fuzz", "s.toml", "--runs=1", "--seed=2", "--faults=pause,duplicate", "--junit=r.xml", "-q")
	assert.Regexp(t, `note: not tested: .*never injected: duplicate`, read(t, "r.xml"))
}
