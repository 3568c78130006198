package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

const tinyRing = `duration = "1s"
topology = { kind = "ring", nodes = 3 }
traffic = [{ from = "n0", to = "n1", rate = "9/s" }]
expect = [{ always = "true" }]
`

func TestOutcomesOfUnreadKeys(t *testing.T) {
	testsize.FullOnly(t)
	const dead, learns = "routing.dead_interval = '20s'\n", "routing.strategy = 'link_state'\n"
	const includes, why = "include = ['shared.toml']\n", "it needs the strategy link_state or distance_vector; set routing.strategy"
	scenario(t, "shared.toml", dead)
	for _, c := range []struct {
		text, command string
		status        int
		explains      bool
	}{
		{"", "run s.toml --set routing.dead_interval=20s", 2, true},
		{"", "fuzz s.toml --runs 1 --set routing.dead_interval=20s", 2, true},
		{"", "sweep s.toml --runs 1 --vary routing.dead_interval=5s,9s --vary routing.strategy=flood,direct", 2, true},
		{"", "sweep s.toml --runs 1 --set routing.dead_interval=5s --vary routing.strategy=flood,direct", 2, true},
		{"", "sweep s.toml --runs 1 --out a --vary routing.dead_interval=5s,9s --vary routing.strategy=flood,link_state", 0, false},
		{"", "sweep s.toml --runs 1 --out b --set routing.dead_interval=5s --vary routing.strategy=flood,link_state", 0, false},
		{"", "run s.toml --set routing.dead_interval=20s --set routing.strategy=flood", 0, true},
		{dead, "run s.toml", 4, true},
		{dead, "fuzz s.toml --runs 1", 4, true},
		{dead, "sweep s.toml --runs 1 --out c --vary link.loss=0%,1%", 4, true},
		{dead, "sweep s.toml --runs 1 --out d --vary routing.strategy=flood,link_state", 0, false},
		{dead, "sweep s.toml --runs 1 --out d --vary routing.strategy=flood,direct", 4, true}, // after the runs of the last row
		{dead + `sweep.vary = { "routing.strategy" = ["flood", "direct"] }`, "sweep s.toml --runs 1 --out e", 4, true},
		{dead, "run s.toml --set routing.strategy=flood", 0, true},
		{dead, "scenario validate s.toml", 0, true},
		{dead + "allow_warnings = ['scenario:routing.dead_interval:other_strategy']", "run s.toml --deny-warnings", 0, false},
		{dead + learns, "run s.toml --set routing.strategy=flood --deny-warnings", 0, false},
		{"routing.hello_interval = '1s'", "run s.toml --deny-warnings", 0, false},
		{includes, "run s.toml", 0, true},
		{includes + "routing.strategy = 'flood'", "run s.toml --deny-warnings", 0, false},
	} {
		write(t, "s.toml", tinyRing+c.text)
		output := outputOf(t, c.status, c.command)
		if c.explains {
			assert.Contains(t, output, why, c.command)
		} else {
			assert.NotContains(t, output, why, c.command)
		}
	}

	write(t, "s.toml", tinyRing+dead+learns)
	assert.NotContains(t, outputOf(t, exitPassed, "scenario resolve s.toml --set routing.strategy=flood"), "dead_interval")
	write(t, "map.csv", "from,to,loss\na,b,1%\n")
	write(t, "shared.toml", "link.loss = '100%'")
	write(t, "s.toml", includes+"duration = '1s'\ntopology = { kind = 'file', path = 'map.csv' }")
	assert.Contains(t, outputOf(t, exitPassed, "run s.toml"), "link.loss: has no effect")

	write(t, "old.kept.toml", tinyRing+dead)
	outputOf(t, exitPassed, "run old.kept.toml")
}

func TestOneOfSeveralScenariosMustReadAnOverride(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "learns.toml", "name = 'learns'\n"+tinyRing+"routing.strategy = 'link_state'")
	write(t, "floods.toml", "name = 'floods'\n"+tinyRing+"routing.strategy = 'flood'")
	const both = " floods.toml learns.toml --set "
	for _, command := range []string{"run", "fuzz --runs 1", "sweep --runs 1", "scenario validate"} {
		assert.Contains(t, outputOf(t, exitPassed, command+both+"routing.dead_interval=5s"), "has no effect", command)
		assert.Contains(t, outputOf(t, exitBadInput, command+both+"session.heartbeat=5s"), "has no effect", command)
	}
	got := outputOf(t, exitPassed, "run --json"+both+"routing.dead_interval=5s")
	assert.Contains(t, got, "meshsim run floods.toml --seed 1")
	assert.Contains(t, got, "meshsim run learns.toml --set routing.dead_interval=5s --seed 1")
}
