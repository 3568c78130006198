package netfile

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/internal/diagnostic"
	"meshsim/netmodel/mobility"
)

// The same two nodes in each format. n0 waits for 10 s, and then moves by 50 m in 20 s.
const (
	twoNodes = "n0: 0s 1.5,2 10s 1.5,2 30s 31.5,-38; n1: 0s 1200,7"

	twoNodesNS2 = `#
# nodes: 2, pause: 10.00, max speed: 2.50
#
set god_ [God instance]
$ns_ at 10.000000000000 "$node_(0) setdest 31.500000000000 -38.000000000000 2.500000000000"
$node_(0) set X_ 1.500000000000
$node_(0) set Y_ 2.000000000000
$node_(0) set Z_ 0.000000000000
$node_(1) set Y_ 7 ;# a mast
$node_(1) set X_ 1.2e3
$god_ set-dist 0 1 16777215
$ns_ at 12.5 "$god_ set-dist 0 1 1"
$ns_ at 30.0 "\$node_(0) setdest 31.5 -38 0.0"
`
	twoNodesBonnMotion = "0.0 1.5 2.0 10.0 1.5 2.0 30.0 31.5 -38.0\n0.0 1.2E3 7.0\n"
	twoNodesTable      = "time,node,x,y\n0,n0,1.5,2\n0,n1,1200,7\n10,n0,1.5,2\n30,n0,31.5,-38\n"
	startOfN0          = "$node_(0) set X_ 0\n$node_(0) set Y_ 0\n"
)

type locatedParser func(string, Rules) []Located

// readLocated returns the nodes of a text in metres or degrees, and its problems.
func readLocated(parse locatedParser, text string, assume ...string) (nodes, problems string) {
	var found []diagnostic.Diagnostic
	rules := testRules(3, 0, &found)
	rules.Assume, _, _ = ParseAssumptions(assume, nil)
	var all []string
	for _, n := range parse(textOf(text, &rules), rules) {
		s := n.ID + ":"
		for _, p := range n.Track {
			s += fmt.Sprintf(" %s %v,%v", time.Duration(p.T), float64(p.X)/metre, float64(p.Y)/metre)
		}
		if n.Track == nil {
			s += fmt.Sprintf(" %vN %vE", float64(n.Place.Y)/1e7, float64(n.Place.X)/1e7)
		}
		all = append(all, s)
	}
	for _, p := range found {
		problems += fmt.Sprintf("%d: %s\n", p.Line, strings.TrimSpace(p.Key+" "+p.Message))
	}
	return strings.Join(all, "; "), problems
}

func TestMovementFormats(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ text, note string }{
		{twoNodesNS2, ""},
		{strings.Replace(twoNodesNS2, "Z_ 0.0", "Z_ 9.0", 1), "8: has heights"},
		{twoNodesBonnMotion, ""},
		{"#3D\n0 1.5 2 0 10 1.5 2 5 30 31.5 -38 9\n\n0 1200 7 0\n", "2: has heights"},
		{twoNodesTable, ""},
		{"Y;X;Node;Time\n-38;31,5;0;30\n7;1.200;1;0\n2;1,5;0;10\n2;1,5;0;0\n2;1,5;0;0\n", "3: 1.200 is read as 1200"},
		{"t_ms\tid\tx (km)\ty_m\n0\t0\t0.0015\t2\n0\t1\t\"1.2\"\t7\n1e4\t0\t1.5m\t2\n30s\t0\t0.0315\t-38\n", ""},
		{"Time (min),node,x,y,speed\n0,0,1.5,2,0\n0,1,\"1,200\",7,0\n10s,0,1.5,2,0\n0.5,0,31.5,-38,1\n", "1: ignored 1 unknown node attribute: speed"},
		{strings.ReplaceAll(twoNodesTable, ",", " "), ""},
		{strings.TrimPrefix(twoNodesTable, "time,node,x,y\n"), "1: has no header; assuming the columns time,node,x,y"},
	} {
		utf16 := "\xFF\xFE" + strings.Join(strings.Split(c.text, ""), "\x00") + "\x00"
		for _, text := range []string{c.text, "\uFEFF" + strings.ReplaceAll(c.text, "\n", " \r\n"), utf16} {
			nodes, problems := readLocated(ParseMovement, text)
			assert.Equal(t, twoNodes, nodes, text)
			assert.Contains(t, problems, c.note, text)
			assert.Equal(t, c.note == "", problems == "", "%s\n%s", text, problems)
		}
	}
}

func TestSetdest(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ moves, want string }{
		"the next move ends it": {"0 100 0 1; 30 30 40 2", "0s 0,0 30s 30,0 50s 30,40"},
		"lines in any order":    {"30 30 40 2; 0 100 0 1", "0s 0,0 30s 30,0 50s 30,40"},
		"speed 0 stops":         {"0 100 0 1; 5 900 900 0; 20 0 0 5", "0s 0,0 5s 5,0 20s 5,0 21s 0,0"},
		"the later line wins":   {"2 100 0 1; 2 0 8 4", "0s 0,0 2s 0,0 4s 0,8"},
		"never arrives":         {"0 100 0 1e-6", "0s 0,0 8760h0m0s 31.536,0"},
		"takes at least 1 ns":   {"0 0.001 0 1e8", "0s 0,0 1ns 0.001,0"},
	} {
		text := startOfN0
		for move := range strings.SplitSeq(c.moves, "; ") {
			at, rest, _ := strings.Cut(move, " ")
			text += fmt.Sprintf("$ns_ at %s \"$node_(0) setdest %s\"\n", at, rest)
		}
		nodes, problems := readLocated(ParseMovement, text)
		assert.Equal(t, "n0: "+c.want, nodes+problems, name)
	}
}

func TestDoubtfulMovement(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"time,node,x,y\n5,a,1,2\n":  "2: a has no position before 5s",
		"0 1 2\n3 1 2":              "2: n1 has no position before 3s",
		"0 1 2 3 4 5 6 7 8 9 10 11": "1: assuming waypoints of t x y",
	} {
		nodes, problems := readLocated(ParseMovement, text)
		assert.NotEmpty(t, nodes, text)
		assert.Contains(t, problems, want, text)
	}
}

func TestBadMovement(t *testing.T) {
	t.Parallel()
	const header = "time,node,x,y\n0,a,0,0\n"
	for text, want := range map[string]string{
		startOfN0 + `$ns_ at 5 "$node_(0) set X_ 9"`:        "3: sets a coordinate during the run",
		startOfN0 + `$ns_ at 5 "$node_(0) setdest 1 2 3`:    "3: is incomplete",
		startOfN0 + `$ns_ at 5 "$node_(0) setdest 1 2"`:     "3: is not a complete movement command",
		startOfN0 + `$ns_ at -5 "$node_(0) setdest 1 2 3"`:  "3: time must not be negative",
		startOfN0 + `$ns_ at 5 "$node_(0) setdest NaN 2 3"`: "3: x is not a coordinate",
		startOfN0 + `$ns_ at 5 "$node_(0) setdest 1 2 -3"`:  "3: speed is not a speed",
		startOfN0 + `$ns_ at 5 "$node_(0) setdest 1 2 nan"`: "3: speed is not a speed",
		startOfN0 + `$ns_ at 5 "$node_($i) setdest 1 2 3"`:  "3: node is not a node",
		startOfN0 + `$ns_ at 5 "$node_(1) setdest 1 2 3"`:   "3: n1 has no start position; add $node_(1) set X_",
		startOfN0 + "$node_(1) set X_ 1":                    "3: n1 has no start position; add $node_(1) set Y_",
		startOfN0 + "$node_(0) set X_ 1":                    "3: X_ differs from the value on line 1",
		startOfN0 + "$node_(1) set X_":                      "3: is not a complete movement command",
		startOfN0 + "$node_(1) set X_ 1e400":                "3: X_ is out of range",
		"0 1 2\n0 1 2 5 1":                                  "2: ends with an incomplete waypoint",
		"0 1 2 0 5 1 2 0 9 3 3 0":                           "1: time is not later than the previous waypoint; allowed: BonnMotion's t x y for each waypoint (t x y z after a first line #3D)",
		"0 1 2 5 1 2 4 1 2":                                 "1: time is not later",
		"0 1 2 5 NaN 2":                                     "1: x is not a coordinate",
		"0 0 0\n0 0 0\n0 0 0\n0 0 0":                        "4: has more than 3 nodes",
		header + "5,a,1,1\n0,a,0,1":                         "4: a already has another position at 0s, on line 2",
		header + "5,a,1":                                    "3: y is missing",
		header + "5,,1,1":                                   "3: node is missing",
		header + "5,a,1,5,2":                                "3: has 5 cells",
		header + "5,a,inf,1":                                "3: x is not a coordinate",
		header + "5,a,3ell,1":                               "3: x is not a coordinate",
		header + "5,a,2e9,1":                                "3: x is out of range",
		header + "-1,a,1,1":                                 "3: time must not be negative",
		header + "1767225600,a,1,1":                         "3: time is too large; allowed: the time since the start",
		header + "08:15,a,1,1":                              "3: time is not a number",
		header + "5,\"a,1,1":                                "3: syntax",
		"time,node,x (ell),y (ell)\n0,a,1,2":                "1: x (ell) has the unknown unit ell",
		"time,node,x,y\n":                                   "1: has no nodes",
	} {
		nodes, problems := readLocated(ParseMovement, text)
		assert.Empty(t, nodes, text)
		assert.Contains(t, problems, want, text)
	}
}

func TestUnsetClockAmongUnixTimes(t *testing.T) {
	t.Parallel()
	_, problems := readLocated(ParseMovement, "time,node,x,y\n1767225600,a,0,0\n0,a,1,0\n1767225602,a,2,0\n")
	assert.Contains(t, problems, "3: time is more than 8760h before most other times")
	assert.Equal(t, 1, strings.Count(problems, "8760h"))
}

func TestPositions(t *testing.T) {
	t.Parallel()
	const plane, earth = "oak: 0s 1500,-2.5; n7: 0s 0,3", "oak: 47.231N -8.5E"
	for _, c := range []struct{ text, assume, nodes, problem string }{
		{"name,x,y\noak,1500,-2.5\n7,0,3\n", "", plane, ""},
		{"Y (m);X (km);Site\n−2,5;1,5;oak\n3;0;7\n", "", plane, ""},
		{"oak,1.5km,-2.5m\n7,0,3\n", "columns=name,x,y", plane, ""},
		{"name,lat,lon,alt\noak,47.231,-8.5,900\n", "", earth, "1: ignored 1 unknown node attribute: alt"},
		{"Longitude;Latitude;id\n−8,5°;４７,231°;oak\n", "", earth, ""},
		{"oak,47.231,-8.5\n", "columns=name,lat,lon", earth, ""},
		{"oak,47.231,-8.5\n", "", "", "1: has no header, so its numbers may be metres or degrees"},
		{"oak,1,2,3\n", "columns=name,x,y", "", "1: has 4 cells"},
		{"oak,1\n", "columns=name,x", "", "1: y is missing"},
		{"name,lat\noak,1\n", "", "", "1: lon is missing"},
		{"name,lat,lon\noak,147,8\n", "", "", "2: lat is not a valid angle"},
		{"name,lat,lon\noak,47,NaN\n", "", "", "2: lon is not a valid angle"},
		{"name,x,y\noak,1,2\noak,1,3\n", "", "", "3: node already has a position, on line 2"},
	} {
		nodes, problems := readLocated(ParsePositions, c.text, strings.Fields(c.assume)...)
		assert.Equal(t, c.nodes, nodes, c.text)
		assert.Contains(t, problems, c.problem, c.text)
	}
}

func TestContentsOf(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]Contents{
		twoNodesNS2:                       Movement,
		twoNodesBonnMotion:                Movement,
		"#3D\n0 1 2 3 4 5 6 7\n":          Movement,
		twoNodesTable:                     Movement,
		"time,node,lat,lon\n0,a,1,2\n":    Movement,
		"name,x,y\na,1km,2km\n":           Positions,
		"oak,47.2,8.3\nash,47.3,8.1\n":    Positions,
		"from,to,lat,lon\np,q,47.1,8.2\n": OtherContents,
		"1,100,200\n2,150,300\n":          OtherContents,
		"0 1 5\n0 2 7\n":                  OtherContents,
	} {
		assert.Equal(t, want, ContentsOf(CSV, text, Assumptions{}), text)
	}
}

func FuzzNS2(f *testing.F)           { fuzzLocated(f, ParseMovement, twoNodesNS2) }
func FuzzMovementTable(f *testing.F) { fuzzLocated(f, ParseMovement, twoNodesTable, "0;a;1,5;2km\n") }

func FuzzBonnMotion(f *testing.F) {
	fuzzLocated(f, ParseMovement, twoNodesBonnMotion, "#3D\n0 1 2 3 4 5 6 7\n")
}

func FuzzPositions(f *testing.F) {
	fuzzLocated(f, ParsePositions, "name,x_km,y\na,1,2\nb,3,4\n", "id;lat;lon\n1;47,2;8,3\n")
}

// fuzzLocated checks that any file gives either an error with a line, or valid tracks.
func fuzzLocated(f *testing.F, parse locatedParser, seeds ...string) {
	for _, seed := range seeds {
		f.Add([]byte(seed))
		f.Add([]byte(seed[:len(seed)*2/3]))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		var problems []diagnostic.Diagnostic
		text, _ := Text(data, nil)
		nodes := parse(text, testRules(200, 0, &problems))
		ContentsOf(CSV, text, Assumptions{})
		bad := false
		for _, p := range problems {
			bad = bad || !p.Warning
			require.True(t, 1 <= p.Line && p.Line <= 1+strings.Count(text, "\n"), "line %d: %s", p.Line, p.Message)
		}
		require.Equal(t, bad, len(nodes) == 0)
		for _, n := range nodes {
			require.True(t, len(n.Track) > 0 || n.Place.Kind != 0, n.ID)
			last := clock.Time(-1)
			for _, p := range n.Track {
				require.True(t, last < p.T && p.T <= horizon && max(p.X, -p.X, p.Y, -p.Y) <= mobility.MaxCoordinate, "%v", n.Track)
				last = p.T
			}
		}
	})
}
