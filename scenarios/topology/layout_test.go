package topology_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/edit"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

func topologyOf(kind, name, assume string) string {
	text := fmt.Sprintf("[topology]\nkind = %q\npath = %q\n", kind, name)
	if assume != "" {
		text += fmt.Sprintf("assume = [%q]\n", assume)
	}
	return text
}

func TestImplausibleLayouts(t *testing.T) {
	t.Parallel()
	const (
		hills = "oak,47.23,8.31,908\nash,47.28,8.14,744\nelm,47.08,8.2,837\n"
		track = "0,1,10,20\n0,2,30,40\n5,1,11,21\n5,2,31,41\n10,1,12,22\n10,2,32,42\n"
		links = "columns=source,target"
	)
	for _, c := range []struct{ kind, text, want, assume string }{
		{"file", "name,lat,lon,alt\n" + hills + "fir,47.1,8.4,700\n", "this is a table of positions", links},
		{"file", "name,lat,lon,alt\n" + hills, "this is a table of positions", "layout=matrix"},
		{"file", hills, "this is a table of positions", "layout=matrix"},
		{"file", "oak;47,2;8,3\nash;47,3;8,1\nelm;47,1;8,2\n", "this is a table of positions", links},
		{"file", "id,x,y\n1,0,0\n2,10,0\n3,0,10\n", "this is a table of positions", "layout=matrix"},
		{"file", "a,0,0\nb,10,0\nc,0,10\nd,10,10\n", "this is a table of positions", links},
		{"file", "1 10.5 20\n2 30.5 40\n", "this is a table of positions", ""},
		{"file", "time,node,x,y\n" + track, "this is a table of movement", links},
		{"file", track, "this is a table of movement", links},
		{"file", "$node_(0) set X_ 1.5\n$node_(0) set Y_ 2.5\n", "this is an ns-2 movement file", links},
		{"file", "0.0 1.5 2.5 10.0 3.5 4.5\n0.0 5.5 6.5 8.0 7.5 8.5\n", "this is a BonnMotion movement file", links},
		{"file", "1,100,200\n2,150,300\n3,420,80\n", "6 of 6 nodes would be in isolated pairs", links},
		{"file", "10:00,a\n10:05,b\n10:10,a\n", `"10:10" look like coordinates or times`, links},
		{"file", "p,q\nr,\ns,\nt,\n", "3 of 4 rows would be skipped", links},
		{"file", "north,east,up\n47,8,900\n46,9,700\n45,7,800\n", "farther from themselves", "layout=matrix"},
		{"contacts", track, "this is a table of movement", ""},
		{"contacts", "101 102 0 60\n", "fit more than one layout", "columns=source,target,start,end"},
		{"contacts", "20 1 2\n40 3 4\n60 5 6\n", "6 of 6 nodes would be in isolated pairs", "columns=t,source,target"},
	} {
		_, err := scenariotest.Parse(topologyOf(c.kind, "n.txt", ""), "n.txt", c.text)
		if !assert.ErrorContains(t, err, c.want, c.text) || c.assume == "" {
			continue
		}
		assert.ErrorContains(t, err, c.assume, c.text)
		_, err = scenariotest.Parse(topologyOf(c.kind, "n.txt", c.assume), "n.txt", c.text)
		assert.NoError(t, err, "%s with %s", c.text, c.assume)
		_, err = scenariotest.Parse(topologyOf(c.kind, "n.txt", "") + fmt.Sprintf("[files]\n\"n.txt\" = %q\n", schema.Pack([]byte(c.text))))
		if !strings.Contains("$0", c.text[:1]) || c.text == track { // ns-2 and BonnMotion never gave a network
			assert.NoError(t, err, "%s in a trace or failure file", c.text)
		}
	}
}

func TestPlausibleLayouts(t *testing.T) {
	t.Parallel()
	for text, nodes := range map[string]int{
		"p,q\n":                                  2,
		"p1,q1\np2,q2\n":                         4,
		"source,target\np,q\nr,s\nt,u\n":         6,
		"1,2,0.5\n2,3,1.5\n3,4,2.5\n4,1,1\n":     4,
		"1.1,1.2\n1.2,2.1\n":                     3,
		"hub,1.1\nhub,1.2\nhub,1.3\nhub,1.4\n":   5,
		"p,1,5\nq,1,7\nr,1,9\ns,1,2\n":           5,
		"10.0.0.1 10.0.0.2\n10.0.0.2 10.0.0.3\n": 3,
		"p,q,r\n99,1,2\n1,99,3\n2,3,99\n":        3,
		"from,to,delay,loss\nstart,end,1,0\n":    2,
		"start,end,delay,loss\na,b,1,0\n":        2,
		"from\tto\tdelay\nA,+AA1\tB,+BB2\t3\n":   2,
		"node1,node2,delay\na,b,1\nb,c,2\n":      3,
		"x,y\ny,z\n":                             3,
		"x,y,z\n0,1,2\n1,0,3\n2,3,0\n":           3,
		"p,0,1.5,2\nq,1.5,0,3\nr,2,3,0\n":        3,
		"from,to,lat,lon\np,q,47.1,8.2\n":        2,
	} {
		assert.Len(t, scenariotest.Mesh(t, topologyOf("file", "n.csv", ""), "n.csv", text).Nodes, nodes, text)
	}
}

func TestContactTableIsNoStaticNetwork(t *testing.T) {
	t.Parallel()
	const rows = "p,q,0,5\n"
	for text, readable := range map[string]bool{
		"source,target,start,end\n" + rows:                true,
		"from,to,start,end\n" + rows:                      true,
		"SOURCE,Target,Start (s),End (s)\n" + rows:        true,
		`"source","target","start","end"` + "\n" + rows:   true,
		"2026 passes\nsource,target,start,end\n" + rows:   true,
		"Nodes,,Times,\nsource,target,start,end\n" + rows: true,
		"sep=;\nsource;target;start;end\np;q;0;5\n":       true,
		"from to start end\np q 0 5\n":                    true,
		"start,end,to,from\n0,5,q,p\n":                    true,
		"source,target,time,\n,,start,end\n" + rows:       false,
		"from,to,start,duration\n" + rows:                 false,
		"u,v,start,end\n" + rows:                          false,
	} {
		static := topologyOf("file", "n.csv", "")
		_, err := scenariotest.Parse(static, "n.csv", text)
		assert.ErrorContains(t, err, "looks like a contact plan", text)
		_, err = scenariotest.Parse(static + fmt.Sprintf("[files]\n\"n.csv\" = %q\n", schema.Pack([]byte(text))))
		assert.NoError(t, err, "%s in a trace or failure file", text)
		start := regexp.MustCompile(`(?i)start( \(s\))?`).FindString(text)
		assert.Len(t, scenariotest.Mesh(t, topologyOf("file", "n.csv", start+"=comment"), "n.csv", text).Links, 2, text)
		if readable {
			assert.Equal(t, "p>q 0s..5s, q>p 0s..5s", planText(scenariotest.Mesh(t, topologyOf("contacts", "n.csv", ""), "n.csv", text)), text)
		}
	}
}

func TestContactsWithoutHeader(t *testing.T) {
	t.Parallel()
	const want = "n1>n2 10s..16s, n2>n1 10s..16s, n2>n3 20s..26s, n3>n2 20s..26s"
	for _, c := range []struct{ text, assume string }{
		{"10 16 1 2\n20 26 2 3\n", ""},
		{"10,16,1,2\n20,26,2,3\n", ""},
		{"# start end\n10\t16\t1\t2\r\n20\t26\t2\t3\r\n", ""},
		{"1 2 10 16\n2 3 20 26\n", ""},
		{"1,2,10,16\n2,3,20,26\n", ""},
		{"1 10 16 2\n2 20 26 3\n", "columns=source,start,end,target"},
	} {
		assert.Equal(t, want, planText(scenariotest.Mesh(t, topologyOf("contacts", "plan", c.assume), "plan", c.text)), c.text)
	}
	m := scenariotest.Mesh(t, topologyOf("contacts", "plan", ""), "plan", "100 1 2 60\n120 1 2 60\n")
	assert.Equal(t, "n1>n2 0s..40s, n2>n1 0s..40s", planText(m), "t i j and a fourth column")
}

// Only the name of a Rocketfuel file, or the user, tells latencies from weights.
func TestRocketfuelLatencies(t *testing.T) {
	t.Parallel()
	const text = "Aton,+AA1 New+Bay,+BB2 3\nNew+Bay,+BB2 Aton,+AA1 4\n"
	for _, c := range []struct {
		name, assume string
		there, back  time.Duration
	}{
		{"7.latencies.intra", "", 3, 4},
		{"rocketfuel-latencies.txt", "", 3, 4},
		{"weights.intra", "", 1, 1},
		{"map.txt", "columns=source,target,latency", 3, 4},
	} {
		for _, text := range []string{text, strings.ReplaceAll(text, " ", "\t")} {
			m := scenariotest.Mesh(t, topologyOf("file", c.name, c.assume), c.name, text)
			require.Len(t, m.Nodes, 2, c.name)
			assert.Equal(t, schema.Constant(c.there*time.Millisecond), m.Link(0, 1).Latency, c.name)
			assert.Equal(t, schema.Constant(c.back*time.Millisecond), m.Link(1, 0).Latency, c.name)
		}
	}
	s, err := edit.ImportFiles(fstest.MapFS{"latencies.txt": {Data: []byte(text)}}, []string{"latencies.txt"})
	require.NoError(t, err)
	assert.Contains(t, string(s.TOML()), `latency = "4ms"`)
}
