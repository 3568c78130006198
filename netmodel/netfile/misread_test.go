package netfile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/mobility"
)

func TestSheetsThatInviteMisreading(t *testing.T) {
	t.Parallel()
	const buses = "bus,time,lat,lon\n7,0,47,8\n9,1,47.1,8\n7,10,47.001,8\n9,11,47.101,8\n"
	const gtfs = "vehicle.vehicle.id,time,vehicle.position.latitude,vehicle.position.longitude\n"
	var vans []string
	for i := range 4 {
		vans = append(vans, fmt.Sprintf(`{"type":"Feature","id":"v%d","properties":{"name":"van","time":%d},
			"geometry":{"type":"Point","coordinates":[8,47.%[2]d]}}`, i%2, i))
	}
	for name, c := range map[string]struct {
		text, assume, note string
		nodes              int
	}{
		"unknown header":  {text: buses, note: "mix the tracks of several nodes; name them with --assume bus=node"},
		"named by a flag": {text: buses, assume: "bus=node", nodes: 2},
		"set aside":       {text: buses, assume: "bus=comment", nodes: 1},
		"states":          {text: "fix,time,x,y\nA,0,0,0\nB,1,30,0\nA,2,60,0\nB,3,90,0\n", nodes: 1},
		"shared name":     {text: `{"type":"FeatureCollection","features":[` + strings.Join(vans, ",") + "]}", nodes: 2},
		"blank names":     {text: "host,lat,lon\n,47,8\n,48,8\n", nodes: 2, note: "numbering the nodes"},
		"one coordinate":  {text: "name,lat,lon\na,47,8\nb,48,\n", nodes: 1, note: "only one coordinate: b"},
		"GTFS Realtime":   {text: gtfs + "a,0,47,8\nb,0,48,8\n", nodes: 2},
		"K7":              {text: "{}\ndatetime,src,dst,pdr\n", note: "remove its first line"},
	} {
		nodes, problems := readLocated(ParseMovement, c.text, strings.Fields(c.assume)...)
		assert.Equal(t, c.nodes, strings.Count(nodes, ":"), name)
		assert.Contains(t, problems, c.note, name)
	}
}

func TestOppositeRowsWithDifferentQuantities(t *testing.T) {
	t.Parallel()
	network, _ := parse(CSV, []byte("from,to,latency_ms,loss\nx,y,9,50%\ny,x,2,\n"), 9, 9)
	assert.EqualValues(t, 9e6, network.Links[0].Latency)
	assert.EqualValues(t, 5e8, network.Links[0].Loss)
	assert.EqualValues(t, 2e6, network.Links[1].Latency)
}

func TestMatrixWithNines(t *testing.T) {
	t.Parallel()
	_, notes := parse(CSV, []byte(",x,y,z\nx,0,3,9999\ny,3,0,4\nz,9999,4,0\n"), 100, 100)
	assert.Contains(t, fmt.Sprint(notes), "reading 9999 as a measurement")
}

func TestJumpHasNoSpeed(t *testing.T) {
	t.Parallel()
	track := jump(mobility.Track{{}, {T: 1e9, X: 2 * metre}}, mobility.Point{T: 5e9, X: 900 * metre})
	assert.Equal(t, " over 5s, top speed 2.0 m/s (a)", motionOf([]Located{{ID: "a", Track: track}}))
}

func TestOneTrackOrSeveral(t *testing.T) {
	t.Parallel()
	const (
		walk        = "0,0,0,a\n10,10,0,a\n20,20,0,b\n30,30,0,b\n"
		returns     = walk + "40,20,0,a\n50,10,0,b\n"
		ride        = "0,0,0,a\n10,10,0,a\n20,460,0,b\n30,470,0,b\n"
		farApart    = "0,0,0,a\n10,10,0,a\n20,9000,0,b\n30,9010,0,b\n"
		together    = "0,0,0,a\n10,10,0,a\n0,50,0,b\n10,60,0,b\n"
		interleaved = "0,0,0,a\n60,10,0,a\n30,50,0,b\n90,60,0,b\n"
	)
	for _, c := range []struct{ name, headers, rows, nodes, message string }{
		{"parts of a walk", "cell_id segment_id trip_id bus_stop_id session_uuid", walk, "n0", "one track (--assume HEADER=node"},
		{"numbered cells", "cell_id", "0,0,0,1\n10,10,0,1\n20,20,0,2\n", "n0", "--assume cell_id=node"},
		{"a cell is visited again", "cell_id CellID ap_mac", returns, "n0", "one track"},
		{"two ids", "cell_id,sat_id", "0,0,0,a,s\n10,10,0,a,t\n20,20,0,b,t\n30,30,0,b,u\n", "n0", "one track"},
		{"a ride", "mode segment_id", ride, "n0", "one track"},
		{"a ride and a walk", "mode", ride + "40,480,0,a\n", "n0", "one track"},
		{"midnight", "trip_id", "23:58,0,0,a\n00:01,10,0,a\n00:02,20,0,b\n00:03,30,0,b\n", "n0", "cross midnight"},
		{"devices in turn", "bus_id taxiid UserID mmsi mac individual-local-identifier", walk, "a b", "HEADER names the nodes"},
		{"too far for one device", "kite_id cell_id", farApart, "a b", "HEADER names the nodes"},
		{"too far, without an id", "kite", farApart, "", "seems to mix"},
		{"equal times", "kite_id sat_id", together, "a b", "HEADER names the nodes"},
		{"overlapping times", "kite_id gateway_id", interleaved, "a b", "HEADER names the nodes"},
		{"side by side", "gateway_id", "0,0,0,a\n0,0,8,b\n10,90,0,a\n10,90,8,b\n", "a b", "HEADER names the nodes"},
		{"a convoy", "kite_id", "0,0,0,a\n10,10,0,b\n20,20,0,a\n30,30,0,b\n", "a b", "HEADER names the nodes"},
		{"an unknown id is visited again", "wifi_id", walk + "40,20,0,a\n", "n0", "one track"},
		{"a fixed node", "kite_id", ",0,0,a\n20,20,0,b\n30,30,0,b\n", "a b", "HEADER names the nodes"},
	} {
		for header := range strings.FieldsSeq(c.headers) {
			var problems []diagnostic.Diagnostic
			var ids []string
			for _, n := range ParseMovement("time,x,y,"+header+"\n"+c.rows, testRules(9, 0, &problems)) {
				ids = append(ids, n.ID)
			}
			assert.Equal(t, c.nodes, strings.Join(ids, " "), "%s: %s", c.name, header)
			assert.Contains(t, fmt.Sprint(problems), strings.ReplaceAll(c.message, "HEADER", header), c.name)
		}
	}
}
