package topology_test

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

func withNetwork(t *testing.T, kind, file, data, rest string) *schema.Scenario {
	text := "topology = { kind = '" + kind + "', path = '" + file + "' }\n"
	return scenariotest.MustParse(t, text+rest, file, data)
}

func TestAScenarioMayNameADeadLink(t *testing.T) {
	for kind, data := range map[string]string{
		"file":     "source,target,latency\nx,y,2ms\ny,z,2ms\nx,z,timeout\n",
		"contacts": "source,target,start,end,latency\nx,y,0s,9s,2ms\ny,z,0s,9s,2ms\nx,z,0s,9s,timeout\n",
	} {
		s := withNetwork(t, kind, "net.csv", data, `
traffic = [{ from = "x", to = "z", rate = "5/s", count = 3 }]
fault = [{ kind = "link_down", links = ["x-z"], at = "0s" }, { kind = "link_down", links = { random = 3 }, at = "8s" }]
expect = [{ at_end = "link('x', 'z').copies == 0 && traffic.delivered == 3" }]`)
		result := scenariotest.Run(t, s, scenarios.Options{})
		require.Contains(t, result.Untested[0].Why, "the link x-z was measured as dead")
		require.EqualValues(t, "passed", result.Expectations[0].Verdict)
	}
}

func TestTotalLossIsALinkButNoBackup(t *testing.T) {
	m, g := scenariotest.Graph(t, withNetwork(t, "file", "net.csv", "source,target,loss\nx,y,0%\ny,z,0%\nx,z,100%\n", ""))
	require.NotNil(t, m.Link(0, 2))
	require.Len(t, g.Paths(0, 2, 2), 1)

	suggested, err := m.SuggestLinks(g, 1, math.Inf(1), false)
	require.NoError(t, err)
	require.Len(t, suggested, 1)
	_, err = m.AddLinks([]string{"x-z"})
	require.NoError(t, err)
	require.Len(t, m.Links, 6)
	require.Zero(t, m.Link(0, 2).Loss)
}

func TestTunnelsAndCables(t *testing.T) {
	const links = "source,target,type,tq\np,q,vpn,1\np,r,wifi,1\np,s,wifi,1\ns,p,other,1\np,t,other,0\np,t,wifi,1\n"
	wires := func(s *schema.Scenario) (names []string) {
		m, _ := scenariotest.Graph(t, s)
		for _, l := range m.Links {
			if !l.Radio {
				names = append(names, m.LinkName(&l))
			}
		}
		return names
	}
	s := withNetwork(t, "file", "map.csv", links, "radio.preset = 'wifi'")
	require.Equal(t, []string{"p->q", "p->s", "q->p", "s->p"}, wires(s))
	require.NotContains(t, scenariotest.Warnings(s), "tunnels")

	imported, err := edit.ImportFiles(scenariotest.Files("map.csv", links), []string{"map.csv"}, scenarios.WithSet("radio.preset=wifi"))
	require.NoError(t, err)
	require.Equal(t, wires(s), wires(imported))

	s = withNetwork(t, "file", "map.csv", links, "radio.preset = 'wifi'\nlinks = [{ from = 's', to = 'p', path_loss = '80dB' }]")
	require.Equal(t, []string{"p->q", "q->p"}, wires(s))

	s = withNetwork(t, "file", "map.csv", links, "radio.preset = 'long_fast'")
	require.Empty(t, wires(s))
	require.Contains(t, scenariotest.Warnings(s), "has tunnels or cables")
}

func TestIONRangesAndOpenEnds(t *testing.T) {
	s := withNetwork(t, "contacts", "plan.txt", `a contact +0 +100 2 1 100000
a contact +200 +100000000 2 1 100000
a contact +0 +100 2 3 100000
a range +0 +100 1 2 0
a range +200 +100000000 1 2 20
`, `link.latency = "7ms"
traffic = [{ from = "n2", to = "n1", rate = "1/s", count = 1 }]
expect = [{ at_end = "traffic.latency_ns.max >= '7ms' && traffic.latency_ns.max < '1s'" }]`)
	require.Regexp(t, `plan.txt:3: .*has no range`, scenariotest.Warnings(s))
	require.EqualValues(t, "passed", scenariotest.Run(t, s, scenarios.Options{}).Verdict)
}

func TestIONReverseRangeReplacesOnlyTheOneWithItsStart(t *testing.T) {
	const plan = `a contact +0 +10 1 2 100000
a contact +0 +10 2 1 100000
a range +0 +4 1 2 1
a range +4 +10 2 1 3
a range +4 +10 1 2 2
`
	for start, latency := range map[string]string{"1s": "1s", "5s": "3s"} {
		s := withNetwork(t, "contacts", "plan.txt", plan, `
traffic = [{ from = "n2", to = "n1", start = "`+start+`", interval = "1ms", count = 1 }]
expect = [{ at_end = "traffic.latency_ns.max >= '`+latency+`' && traffic.latency_ns.max < '`+latency+`100ms'" }]`)
		require.NotContains(t, scenariotest.Warnings(s), "plan.txt")
		require.EqualValues(t, "passed", scenariotest.Run(t, s, scenarios.Options{}).Verdict, start)
	}
}

func TestProfileWithoutLatencies(t *testing.T) {
	s := scenariotest.MustParse(t, "link.latency.profile.file = 'p.csv'\n"+scenariotest.Line("2"), "p.csv", "time,loss\n0s,1%\n")
	require.Contains(t, scenariotest.Warnings(s), "latency becomes 1ms")
}

func TestADeadLinkStaysDead(t *testing.T) {
	for _, setting := range []string{
		"links = [{ between = ['x', 'z'], bandwidth = '1Mbit/s' }]",
		"links = [{ between = ['x', 'z'], wired = true }]\nradio.preset = 'wifi'",
		"links = [{ between = ['x', 'z'], path_loss = '80dB' }]\nradio.preset = 'wifi'",
		"routing = { strategy = 'static', file = 'routes.csv' }",
	} {
		s := scenariotest.MustParse(t, "topology = { kind = 'file', path = 'net.csv' }\n"+setting,
			"net.csv", "source,target,etx\nx,y,1\ny,z,1\nx,z,INFINITE\n", "routes.csv", "node,destination,next\nx,z,z\n")
		require.Contains(t, scenariotest.Warnings(s), "was measured as dead", setting)
		m, _ := scenariotest.Graph(t, s)
		require.Nil(t, m.Link(0, 2), setting)
		_, _, err := m.ResolveParts([]string{"x-z"})
		require.NoError(t, err)
	}
}

func TestParallelMediaKeepTheirOwnLosses(t *testing.T) {
	const links = "source,target,type,tq\np,q,wifi,0.2\np,q,vpn,1\np,r,vpn,0\np,r,wifi,1\np,s,laser,1\n"
	s := withNetwork(t, "file", "map.csv", links, "radio.preset = 'wifi'")
	m, _ := scenariotest.Graph(t, s)
	require.False(t, m.Link(0, 1).Radio)
	require.True(t, m.Link(0, 2).Radio)
	for _, l := range m.Links {
		require.Zero(t, l.Loss, m.LinkName(&l))
	}
	require.Contains(t, scenariotest.Warnings(s), `"laser": is no known medium`)
}

func TestAContactThatIsDownIsDead(t *testing.T) {
	m, _ := scenariotest.Graph(t, withNetwork(t, "contacts", "plan.csv", "source,target,start,end,status\nx,y,0s,9s,up\nx,z,0s,9s,down\n", ""))
	require.NotNil(t, m.Link(0, 1))
	require.Nil(t, m.Link(0, 2))
}
