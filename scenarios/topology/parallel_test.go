package topology_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/scenariotest"
)

const failingTable = tableScenario + `routing = { strategy = "link_state", dead_interval = "3s" }
each_failure = { at = "4s", links = "*" }
`

// describeFailures lists each failure with its faults. Of the changes, it shows only those from a to b.
func describeFailures(t *testing.T, s *schema.Scenario) (lines []string) {
	failures, err := topology.FailuresOf(s)
	require.NoError(t, err)
	m, err := topology.New(s)
	require.NoError(t, err)
	for _, f := range failures {
		var faults []string
		for _, fault := range m.TimedFaults(s.WithFailure(f.Faults...).WithDefaults())[len(s.Faults):] {
			change, isChange := fault.Kind.(schema.LinkChange)
			switch {
			case fault.Parallel == schema.SpareLink:
				faults = append(faults, "spare")
			case !isChange && fault.Until == 0:
				faults = append(faults, "cut")
			case !isChange:
				faults = append(faults, fmt.Sprint("out until ", fault.Until))
			case change.Links[0] == "a->b":
				faults = append(faults, fmt.Sprint(fault.At, describeValues(change.Set)))
			}
		}
		lines = append(lines, f.Name+": "+strings.Join(faults, ", "))
	}
	return lines
}

func describeValues(set schema.LinkValues) (text string) {
	if set.Latency != nil {
		text += fmt.Sprint(" latency ", set.Latency.Least())
	}
	if set.Loss != nil {
		text += " loss " + schema.FormatRatio(*set.Loss)
	}
	if set.MTU != nil {
		text += fmt.Sprint(" mtu ", *set.MTU)
	}
	return text
}

func TestFaultsOfParallelLinks(t *testing.T) {
	t.Parallel()
	const header = "from,to,latency_ms,loss,Duct\n"
	const two = header + "a,b,2,0%,north\na,b,5,0%,south\n"
	for name, c := range map[string]struct{ keys, table, want string }{
		"the best is in use": {"", header + "a,b,7,0%,east\na,b,2,0%,north\na,b,5,0%,south\n",
			"a<->b#1: spare; a<->b#2: out until 7s, 7s latency 5ms; a<->b#3: spare"},
		"identical rows": {"", header + "a,b,2,0%,north\na,b,2,0%,north\n", "a<->b: cut"},
		"only a label differs": {"", header + "a,b,2,0%,north\na,b,2,0%,south\na,b,2,0%,south\n",
			"a<->b#1: out until 7s; a<->b#2: spare"},
		"only a number differs": {"", "from,to,latency_ms,circuit\na,b,2,1\na,b,2,2\n", "a<->b#1: out until 7s; a<->b#2: spare"},
		"opposite rows":         {"", header + "a,b,2,0%,north\nb,a,3,0%,south\n", "a<->b: cut"},
		"a row for each direction": {"", two + "b,a,1,0%,south\nb,a,2,0%,north\n",
			"a<->b#1: out until 7s, 7s latency 5ms; a<->b#2: out until 7s"},
		"a backup with one direction": {"", two + "b,a,2,0%,north\nb,a,timeout,,south\n", "a<->b#1: cut; a<->b#2: spare"},
		"a backup that loses all":     {"", two + "b,a,2,0%,north\nb,a,5,100%,south\n", "a<->b#1: cut; a<->b#2: spare"},
		"a factor":                    {`links = [{ where = {}, latency = "2x" }]`, two, "a<->b#1: out until 7s, 7s latency 10ms; a<->b#2: spare"},
		"a named factor": {`links = [{ between = ["a", "b"], latency = "2x" }]`, two,
			"a<->b#1: out until 7s, 7s latency 10ms; a<->b#2: spare"},
		"where selects the backup": {`links = [{ where = { Duct = "south" }, loss = "5%" }]`, two,
			"a<->b#1: out until 7s, 7s latency 5ms loss 5%; a<->b#2: spare"},
		"where selects the other": {`links = [{ where = { Duct = "north" }, loss = "5%" }]`, two,
			"a<->b#1: out until 7s, 7s latency 5ms loss 0%; a<->b#2: spare"},
		"a column of a key": {"", "from,to,latency_ms,mtu,cable\na,b,2,9000,1\na,b,5,500,2\n",
			"a<->b#1: out until 7s, 7s latency 5ms mtu 500; a<->b#2: spare"},
		"a fault outlasts the takeover": {`fault = [{ kind = "link_set", links = ["a-b"], at = "5s", set.loss = "100%" }]`,
			header + "a,b,2,0%,north\na,b,5,1%,south\n", "a<->b#1: out until 7s, 7s latency 5ms loss 1%, 7s loss 100%; a<->b#2: spare"},
		"where changes the ranks": {`links = [{ where = { Duct = "north" }, latency = "9ms" }]`, two,
			"a<->b#1: spare; a<->b#2: out until 7s, 7s latency 9ms"},
		"where breaks the best": {`links = [{ where = { Duct = "north" }, loss = "100%" }]`, two, "a<->b#1: spare; a<->b#2: cut"},
		"an empty cell loses":   {"", header + "a,b,,0%,north\na,b,5,0%,south\n", "a<->b#1: spare; a<->b#2: out until 7s, 7s latency 1ms"},
		"radios":                {`radio.preset = "long_fast"`, two, "a<->b: cut"},
	} {
		s := scenariotest.MustParse(t, failingTable+c.keys, "l.csv", c.table)
		assert.Equal(t, c.want, strings.Join(describeFailures(t, s), "; "), name)
	}
}
