package topology_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/edit"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/scenariotest"
)

const tableScenario = "topology = { kind = 'file', path = 'l.csv' }\n"

func TestTextColumnsAreLabels(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		header, first, second string
		assume                string
		label                 string // of the first link; "" if the column is no label
		isWarned              bool
	}{
		"text":                     {header: "Duct", first: "north", second: "n/a", label: "north"},
		"a type":                   {header: "Type", first: "lte", label: "lte"},
		"a known description":      {header: "Name", first: "7", label: "7"},
		"quantities":               {header: "Pipe", first: "10 Mbit/s", second: "5", isWarned: true},
		"quantities set aside":     {header: "VLAN", first: "10", assume: "'VLAN=comment'", label: "10"},
		"a number beside text":     {header: "Medium", first: "4G", second: "fibre", label: "4G", isWarned: true},
		"words of a status":        {header: "Condition", first: "up", second: "down", isWarned: true},
		"the header of a status":   {header: "Link State", first: "running", isWarned: true},
		"flags":                    {header: "Used", first: "Y", second: "N", isWarned: true},
		"a status among words":     {header: "Link status (Jan)", first: "green", second: "red", isWarned: true},
		"the header of a stage":    {header: "Lifecycle", first: "production", second: "retired", isWarned: true},
		"a misspelt key":           {header: "queue_polcy", first: "codel", isWarned: true},
		"a misspelt quantity":      {header: "Bandwith", first: "high", isWarned: true},
		"quantities with remarks":  {header: "Pipe", first: "100/20 Mbps", second: "2x10G", isWarned: true},
		"the header of a quantity": {header: "LinkDelay", first: "5-10", isWarned: true},
	} {
		t.Run(name, func(t *testing.T) {
			scenario := tableScenario + "assume = [" + c.assume + "]\n"
			table := "source,target,latency_ms," + c.header + "\na,b,1," + c.first + "\nb,c,1," + c.second + "\n"
			selection := fmt.Sprintf("{ where = { %q = %q } }", c.header, c.first)
			_, err := scenariotest.Parse(scenario+"fault = [{ kind = 'hold', at = '0s', links = "+selection+" }]", "l.csv", table)
			if c.label == "" {
				assert.ErrorContains(t, err, "no text column")
			} else {
				assert.NoError(t, err)
			}
			warnings := scenariotest.Warnings(scenariotest.MustParse(t, scenario, "l.csv", table))
			assert.Equal(t, c.isWarned, warnings != "", warnings)
		})
	}
}

func TestLabelsFollowTheRowsThatGiveADirection(t *testing.T) {
	t.Parallel()
	const table = "source,target,latency_ms,Duct\na,b,9,both\nb,a,1,both\nb,c,1,out\nc,b,2,in\nc,d,1,-\n"
	for duct, want := range map[string]string{"both": "a<->b", "out": "b->c", "in": "c->b"} {
		scenario := tableScenario + "fault = [{ kind = 'hold', at = '0s', links = { where = { Duct = '" + duct + "' } } }]"
		listed, err := edit.Explicit(scenariotest.MustParse(t, scenario, "l.csv", table))
		require.NoError(t, err)
		assert.Contains(t, string(listed.TOML()), `links = ["`+want+`"]`)
	}
}

func TestGroupsIgnoreHowAValueWasTyped(t *testing.T) {
	t.Parallel()
	const scenario = tableScenario + `each_failure = { at = "0s", links = [], nodes = [], groups = ["Duct", ["a", { where = { Duct = "east" } }]] }`
	const table = "source,target,latency_ms,Duct\na,b,1,North 1\nb,c,1,north\u00a01\nc,d,1,east\nd,a,1,NORTH1\n"
	s := scenariotest.MustParse(t, scenario, "l.csv", table)
	assert.Contains(t, string(s.TOML()), `["a", { where = { Duct = "east" } }]`)
	failures, err := topology.FailuresOf(s)
	require.NoError(t, err)
	sizes := map[string]int{}
	for _, f := range failures {
		sizes[f.Name] = len(f.Links)
	}
	assert.Equal(t, map[string]int{"Duct=North 1": 3, "Duct=east": 1, "a+c<->d": 1}, sizes)

	_, err = scenariotest.Parse(scenario, "l.csv", table+"a,c,1,east & west\n")
	assert.ErrorContains(t, err, `"east & west", which may list several groups`)
}

func TestSelectionsMayOverlap(t *testing.T) {
	t.Parallel()
	const scenario = tableScenario +
		`fault = [{ kind = "link_down", at = "0s", links = [{ where = { Duct = "north" } }, { where = { Medium = "lte" } }, "a-b"] }]`
	listed, err := edit.Explicit(scenariotest.MustParse(t, scenario, "l.csv", labelledLinks))
	require.NoError(t, err)
	assert.Equal(t, schema.LinkSet{"c<->d", "b<->c", "a-b"}, reloaded(t, listed).Faults[0].Kind.(schema.LinkDown).Links)
}

func TestAWorkingLinkBeatsAFasterOneThatLosesAll(t *testing.T) {
	t.Parallel()
	for _, rows := range []string{"a,b,1,100%\na,b,5,0%\n", "a,b,5,0%\na,b,1,100%\n"} {
		m := scenariotest.Mesh(t, tableScenario, "l.csv", "source,target,latency_ms,loss\n"+rows)
		assert.False(t, m.Link(0, 1).LosesAll(), rows)
	}
}
