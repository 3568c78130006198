package netfile

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/diagnostic"
	"meshsim/tests/testsize"
)

func TestColumnsOfTracks(t *testing.T) {
	const (
		rows   = "\n1,A,0,0,0\n2,B,0,90,0\n3,A,9,5,0\n4,B,9,95,0"
		tracks = "A: 0s 0,0 9s 5,0; B: 0s 90,0 9s 95,0"
		trips  = "name,trip_id,time,x,y\na,1,0,0,0\na,1,10,5,0\n"
		twoIDs = "bus_id,trip_id,t,x,y\n1,A,0,0,0\n1,B,0,90,0\n2,A,9,5,0\n2,B,9,95,0"
	)
	for _, c := range []struct{ name, text, assume, nodes, message string }{
		{"row numbers", "id,device_id,t,x,y" + rows, "", tracks, ""},
		{"unknown id", "fix_id,bus_id,t,x,y" + rows, "", tracks, "assuming that bus_id names"},
		{"two ids", twoIDs, "", "", "--assume bus_id=node or --assume trip_id=node"},
		{"chosen id", twoIDs, "trip_id=node", tracks, ""},
		{"shared name", "node_id,name,t,x,y\na,T,0,0,0\nb,T,1,90,0\na,T,9,5,0", "", "a: 0s 0,0 9s 5,0; b: 1s 90,0", ""},
		{"sites or tracks", "id,name,t,x,y\n1,T,0,0,0\n2,T,1,90,0\n3,U,9,5,0", "", "", "--assume name=node or --assume id=node"},
		{"unknown time", "gps_timestamp,x,y\n1777629600,0,0\n1777629601,5,0", "", "n0: 0s 0,0 1s 5,0", "gps_timestamp is the time"},
		{"two times", "name,sent,got,x,y\na,10:00,10:01,0,0\na,10:02,10:03,5,0", "", "", "--assume sent=time or --assume got=time"},
		{"dates of sites", "name,built,x,y\na,2020-01-01,0,0\nb,2026-01-01,5,0", "", "a: 0s 0,0; b: 0s 5,0", ""},
		{"midnight", "time,node,x,y\n23:59:00,a,0,0\n00:00:30,a,5,0", "", "a: 0s 0,0 1m30s 5,0", "time zero is 23:59:00"},
		{"long day", "time,node,x,y\n20:00,a,5,0\n06:00,a,0,0", "", "a: 0s 0,0 14h0m0s 5,0", "if they cross midnight"},
		{"few degrees", "node,time,x,y,lat,lon\na,0,5,0,47,8\nb,0,9,0,,", "", "a: 0s 5,0; b: 0s 9,0", ""},
		{"consecutive trips", trips + "a,2,20,9,0\na,2,30,0,0", "", "a: 0s 0,0 10s 5,0 20s 9,0 30s 0,0", ""},
		{"overlapping trips", trips + "a,2,5,9,0\na,2,30,0,0", "", "", "--assume name=node or --assume trip_id=node"},
		{"row numbers and chosen names", "id,bus,t,x,y" + rows, "bus=node", tracks, ""},
		{"empty degrees", "name,x,y,lat,lon\na,5,0,,", "", "a: 0s 5,0", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			nodes, problems := readLocated(ParseMovement, c.text, strings.Fields(c.assume)...)
			assert.Equal(t, c.nodes, nodes)
			assert.Contains(t, problems, c.message)
		})
	}
}

func TestDegreesWinOverProjection(t *testing.T) {
	const text = "X,Y,name,lat,lon\n1196,8380,a,59.91,10.744"
	nodes, _ := readLocated(ParsePositions, text)
	assert.Equal(t, "a: 59.91N 10.744E", nodes)
	nodes, _ = readLocated(ParsePositions, text, "lat=comment")
	assert.Equal(t, "a: 0s 1196,8380", nodes)
}

func TestNumberedSitesWithACategoryAreAccepted(t *testing.T) {
	const sites = "id,time,category,x,y\n1,0,roof,0,0\n2,10,mast,50,0\n3,20,roof,100,0\n4,30,mast,150,0\n"
	var problems []diagnostic.Diagnostic
	rules := testRules(100, 0, &problems)
	assert.Len(t, ParseMovement(sites, rules), 4)
	assert.Contains(t, fmt.Sprint(problems), "--assume category=node", "the rows may also be two tracks")
}

func TestColumnsOfLinks(t *testing.T) {
	for _, c := range []struct{ text, link, message string }{
		{"src,dst,pdr\na,b,98\nb,c,1", "b>c 990000000ppb", "percentages"},
		{"src,dst,pdr\na,b,0.9\nb,c,0.8\nc,d,1.02", "", "pdr=fraction or --assume pdr=percent"},
		{"src,dst,rssi,loss\na,b,-90,1%\nb,a,-80,", "a>b 10000000ppb", "lacks a value"},
		{"source,target\n1,2.0\n2,3.0\n3,", "n2>n3\n", ""},
		{"source,target\n1,1.0\n1,1.1", "n1>n1.0\n", ""},
		{"name,coordinates\na,\"47.1, 8.1\"\nb,\"47.101, 8.1\"", "", "lat and lon"},
	} {
		network, problems := parse(CSV, []byte(c.text), 100, 100)
		refused := slices.ContainsFunc(problems, func(p diagnostic.Diagnostic) bool { return !p.Warning })
		assert.Equal(t, c.link == "", refused, c.text)
		assert.Contains(t, linksOf(network), c.link, c.text)
		assert.Contains(t, fmt.Sprint(problems), c.message, c.text)
	}
}

func TestNumberedSitesStaySites(t *testing.T) {
	const text = "id,owner,t,x,y\n1,A,7,0,0\n2,B,3,90,0\n3,A,2,5,0\n4,B,9,95,0"
	assert.Len(t, ParseMovement(text, testRules(4, 0, new([]diagnostic.Diagnostic))), 4)
}

func TestStrayDeliveryRatioCostsOneValue(t *testing.T) {
	const text = "src,dst,pdr\na,b,0.9\nb,c,0.8\nc,d,"
	var problems []diagnostic.Diagnostic
	rules := testRules(100, 100, &problems)
	rules.Lenient = true
	got := linksOf(Parse(CSV, text+"1.02", rules))
	assert.Contains(t, got, "a>b 100000000ppb")
	assert.Equal(t, 1, strings.Count(told(problems), "above 1"))
	assert.Equal(t, linksOf(Parse(CSV, text, rules)), got)
}

func TestWholeNumberSetsKey(t *testing.T) {
	rules := testRules(3, 0, new([]diagnostic.Diagnostic))
	rules.NodeKeys = &Keys{[]string{"max_hops"}, func(_, text string) (string, string) { return text, "" }}
	nodes := ParsePositions("name,x,y,hop_limit\na,0,0,3.0\nb,5,0,", rules)
	require.Len(t, nodes, 2)
	assert.Equal(t, "4", nodes[0].Settings.Get("max_hops"))
}

func TestSummary(t *testing.T) {
	network, _ := parse(CSV, []byte("From,To,Delay (s),pdr\na,b,1,98\nb,,1,1"), 100, 100)
	assert.Equal(t, []string{
		"read f: 2 nodes, 2 link directions from 1 row, 1 skipped",
		"  columns     From = source, To = target, Delay (s) = latency (s), pdr = delivery ratio (percent)",
	}, network.Summary("f"))
	assert.Equal(t, []string{
		"read f: 1 node from 2 rows, 1 skipped",
		"  columns     id = node, t = time (s), x_km = x (km), y (m)",
		"  extent      30 m × 40 m over 10s, top speed 5.0 m/s (a)",
	}, SummarizeLocated(ParseMovement, "f", "id,t,x_km,y\na,0,0,0\na,5,,\na,10,0.03,40", testRules(3, 0, new([]diagnostic.Diagnostic))))
}

// shuffledTable writes rows and columns in random order, with row numbers and a column that means nothing.
func shuffledTable(random *rand.Rand, header string, rows []string) []byte {
	random.Shuffle(len(rows), func(i, k int) { rows[i], rows[k] = rows[k], rows[i] })
	lines := []string{header + " id weather"}
	for i, row := range rows {
		lines = append(lines, fmt.Sprint(row, " ", i, " ", anyWord(random, "sun rain fog")))
	}
	order, separator := random.Perm(len(strings.Fields(lines[0]))), anyWord(random, ", ; |")
	for i, line := range lines {
		cells := make([]string, len(order))
		for k, cell := range strings.Fields(line) {
			cells[order[k]] = cell
		}
		lines[i] = strings.Join(cells, separator)
	}
	return []byte(strings.Join(lines, "\n"))
}

func anyWord(random *rand.Rand, list string) string {
	words := strings.Fields(list)
	return words[random.IntN(len(words))]
}

func TestGeneratedTrackTables(t *testing.T) {
	testsize.FullOnly(t)
	for seed := range uint64(60) {
		random := rand.New(rand.NewPCG(seed, 0))
		var rows, want, got []string
		for node := range 2 + random.IntN(4) {
			for step := range 2 + random.IntN(4) {
				at, x, y := 10*step+node, random.IntN(5000), random.IntN(5000)
				rows = append(rows, fmt.Sprintf("d%d Tracker%d %d %d %d", node, node/2, 1777629600+at, x, y))
				want = append(want, fmt.Sprintf("d%d %ds %d %d", node, at, x, y))
			}
		}
		header := fmt.Sprintf("%s %s %s x y", anyWord(random, "node_id DeviceID taxi_id"), anyWord(random, "name label model"),
			anyWord(random, "time gps_timestamp"))
		var problems []diagnostic.Diagnostic
		text, rules := string(shuffledTable(random, header, rows)), testRules(100, 0, &problems)
		nodes := ParseMovement(text, rules)
		if nodes == nil {
			require.Contains(t, problems[0].Message, "--assume taxi_id=node", "seed %d", seed)
			rules.Assume, _, _ = ParseAssumptions([]string{"taxi_id=node"}, nil)
			nodes = ParseMovement(text, rules)
		}
		for _, n := range nodes {
			for _, p := range n.Track {
				got = append(got, fmt.Sprintf("%s %v %d %d", n.ID, time.Duration(p.T), p.X/metre, p.Y/metre))
			}
		}
		require.ElementsMatch(t, want, got, "seed %d:\n%s", seed, text)
	}
}

func TestGeneratedLinkTables(t *testing.T) {
	for seed := range uint64(60) {
		random := rand.New(rand.NewPCG(seed, 1))
		var rows, want []string
		scale, suffix := []float64{1, 100}[seed%2], []string{"", ".0"}[random.IntN(2)]
		measure := func(from, to int) (loss int) {
			mean := 2 + random.IntN(48)
			for _, percent := range []int{1, 2*mean - 1} {
				rows = append(rows, fmt.Sprintf("%d %d%s -90 %g", from, to, suffix, float64(percent)/scale))
			}
			return (100 - mean) * 1e7
		}
		for node := 1; node < 8; node++ {
			peer := random.IntN(node)
			there := measure(node, peer)
			back := there
			if random.IntN(2) == 0 {
				back = measure(peer, node)
			}
			want = append(want, fmt.Sprintf("n%d>n%d %dppb", node, peer, there), fmt.Sprintf("n%d>n%d %dppb", peer, node, back))
		}
		text := shuffledTable(random, "src dst "+anyWord(random, "rssi noise")+" pdr", rows)
		rules := testRules(100, 1000, new([]diagnostic.Diagnostic))
		rules.Radios = true
		network := Parse(CSV, string(text), rules)
		require.ElementsMatch(t, want, strings.Split(linksOf(network), "\n"), "seed %d:\n%s", seed, text)
	}
}
