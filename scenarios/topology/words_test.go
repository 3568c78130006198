package topology_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/scenariotest"
)

// firstDirections shows the values of the links that lead to a later node.
func firstDirections(t *testing.T, scenario, name, text string) (links, warnings string) {
	var all []string
	m := scenariotest.Mesh(t, scenario, name, text)
	for _, l := range m.Links {
		if l.From < l.To {
			all = append(all, fmt.Sprintf("%s>%s %v %g%% %d", m.Nodes[l.From].ID, m.Nodes[l.To].ID, l.Latency.Least(), float64(l.Loss)/1e7, l.Bandwidth))
		}
	}
	return strings.Join(all, ", "), scenariotest.Warnings(scenariotest.MustParse(t, scenario, name, text))
}

// Plans have the words of networks.
func TestWordsOfPlans(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ text, links, note string }{
		"other words":      {"node1,node2,start,end,rtt,packetloss,bw_kbps\na,b,0s,9s,8ms,1%,64\n", "a>b 4ms 1% 64000", ""},
		"light time":       {"source,target,start,end,owlt\na,b,0s,9s,2\n", "a>b 2s 0% 0", ""},
		"percentages":      {"source,target,start,end,loss\na,b,0s,9s,0.5\nb,c,0s,9s,2\n", "a>b 1ms 0.5% 0, b>c 1ms 2% 0", ""},
		"Gephi's words":    {"source,target,start,end,direction\na,b,0s,9s,Undirected\nc,b,0s,9s,Directed\n", "a>b 1ms 0% 0", ""},
		"a value for some": {"source,target,start,end,loss\na,b,0s,2s,\na,b,4s,9s,5%\n", "a>b 1ms 5% 0", "plan:2: warning: loss: is missing for this contact"},
		"ION, unlikely":    {"a contact +0 +9 1 2 100 0.1\n", "n1>n2 1ms 0% 800", "assuming that it always happens"},
		"ION, near":        {"a contact +0 +9 1 2 100\na range +0 +9 1 2 0.25\n", "n1>n2 250ms 0% 800", ""},
		"ION, no rate":     {"a contact +0 +9 1 2 100\na contact +0 +9 2 3 0\n", "n1>n2 1ms 0% 800", "contact ignored"},
	} {
		t.Run(name, func(t *testing.T) {
			links, warnings := firstDirections(t, scenariotest.ContactsTopology, "plan", c.text)
			assert.Equal(t, c.links, links)
			if assert.Contains(t, warnings, c.note); c.note == "" {
				assert.Empty(t, warnings)
			}
		})
	}
}

// So do samples and profiles; but --assume is for the file of the topology alone.
func TestWordsOfSamples(t *testing.T) {
	t.Parallel()
	for _, c := range [][2]string{{"empirical", "rtt_ms\n8\n"}, {"empirical", "Delay (s)\n0.004\n"}, {"profile", "time;ping;packetloss_pct\n0;8,000;0,5\n"}} {
		scenario := scenariotest.Line("2") + "[link]\nlatency = { " + c[0] + " = { file = \"s.csv\" } }\n[[traffic]]\nrate = \"9/s\"\n"
		s := scenariotest.MustParse(t, scenario, "s.csv", c[1])
		_, g := scenariotest.Graph(t, s)
		assert.Equal(t, 4*time.Millisecond, g.Links()[0].Latency, c[1])
		assert.NotContains(t, scenariotest.Warnings(s), "--assume", c[1])
	}
}

func networkAt(name string) string { return "[topology]\nkind = \"file\"\npath = \"" + name + "\"\n" }

// Whether or not links may have no latency, 0 in a matrix is no link.
func TestZeroInAMatrix(t *testing.T) {
	t.Parallel()
	links, _ := firstDirections(t, networkAt("m.csv"), "m.csv", ",x,y,z\nx,0,3,0.0\ny,3,0,4\nz,0e+00,4,0\n")
	assert.Equal(t, "x>y 3ms 0% 0, y>z 4ms 0% 0", links)
}

func TestStatedZeroIsTheLeastLatency(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, text, links string }{
		{"lan.csv", "from,to,latency_ms\ncore,dist,0\ncore,spare,0.4", "core>dist 1ns 0% 0, core>spare 400µs 0% 0"},
		{"rtt.dot", `graph { a -- b [rtt="0ms"] }`, "a>b 1ns 0% 0"},
		{"plan", planHeader + "latency_ms\na,b,0s,9s,0", "a>b 1ns 0% 0"},
		{"outage.csv", "time,from,to,latency_ms,loss_pct\n1,a,b,80,0\n2,a,b,0,100", "a>b 80ms 50% 0"},
		{"backup.csv", "from,to,latency_ms,loss_pct\na,b,0,100\na,b,80,0", "a>b 80ms 0% 0"},
	} {
		links, _ := firstDirections(t, topologyReading(c.name), c.name, c.text)
		assert.Equal(t, c.links, links, c.name)
	}
}

// Three numbers on a line are no contact where the name of the file or the user says otherwise.
func TestWeightedEdgeLists(t *testing.T) {
	t.Parallel()
	links, _ := firstDirections(t, networkAt("n.edgelist"), "n.edgelist", "1 2 3.5\n")
	assert.Equal(t, "n1>n2 1ms 0% 0", links)
	links, _ = firstDirections(t, networkAt("n.txt")+"assume = [\"columns=source,target,latency_ms\"]\n", "n.txt", "1 2 3.5\n")
	assert.Equal(t, "n1>n2 3.5ms 0% 0", links)
}

func TestFlowFileWithoutRows(t *testing.T) {
	t.Parallel()
	s := scenariotest.MustParse(t, scenariotest.Line("2")+"[[traffic]]\nfile = \"f.csv\"\n", "f.csv", "source,destination\n")
	assert.Contains(t, scenariotest.Warnings(s), "has no rows, so nothing is sent")
}
