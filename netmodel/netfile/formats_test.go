package netfile

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/internal/diagnostic"
)

// The nodes of twoNodes in further formats.
var twoNodesElsewhere = map[string]string{
	"The ONE":             "5 35 -100 2000 0 100\n5 0 -98.5 2\n5 1 1100 7\n15 0 -98.5 2\n35 0 -68.5 -38\n",
	"The ONE, heights":    "0.0 30.0 0.0 9.0 0.0 9.0 0.0 1.0\n0.0 0 1.5 2 0\n0.0 1 1200 7 0\n10.0 0 1.5 2 0\n30.0 0 31.5 -38 0\n",
	"The ONE's paths":     "1 0 30 0 1200 0 7\n0 0,1.5,2 10,1.5,2 30,31.5,-38\n1 0,1200,7\n",
	"CSVFile":             "0 0.0 1.5 2.0 0.0\n0 10.0 1.5 2.0 0.0\n0 30.0 31.5 -38.0 0.0\n1 0.0 1200.0 7.0 0.0\n",
	"IntervalFormat":      "#X 1200.0\n#Nodes 2\n#Node Time X Y\n0 0 1.5 2\n0 10 1.5 2\n0 30 31.5 -38\n1 0 1200 7\n",
	"GlomoFile":           "0 0S (1.5, 2.0, 0.0)\n1 0S (1200.0, 7.0, 0.0)\n0 10.0S (1.5, 2.0, 0.0)\n0 30.0S (31.5, -38.0, 0.0)\n",
	"ns-2, set at time 0": strings.Replace(twoNodesNS2, "$node_(1) set X_ 1.2e3", `$ns_ at 0.0 "$node_(1) set X_ 1200"`, 1),
	"ns-2 with heights":   strings.Replace(twoNodesNS2, "2.500000000000\"", "0 2.5\"", 1) + "$node_(1) set Z_ 0\n",
	"clock times":         "Time,Node,X,Y\n08:00:00,0,1.5,2\n,1,1200,7\n08:00:10,0,1.5,2\n8:00:30 AM,0,31.5,-38\n",
	"dates":               "date;time;id;x;y\n28.2.2026;23:59:50;0;1,5;2\n28.2.2026;23:59:50;1;1200;7\n1.3.2026;0:00;0;1,5;2\n1.3.2026;0:00:20;0;31,5;-38\n",
	"Unix times":          "timestamp,id,x,y\n1767225600,0,1.5,2\n1767225600,1,1200,7\n1767225610,0,1.5,2\n1767225630,0,31.5,-38\n",
	"WiseML": `<?xml version="1.0"?><wiseml><trace><timestamp>0</timestamp>
<node id="0"><position><x>1.5</x><y>2</y></position></node><node id="1"><position><x>1200</x><y>7</y></position></node>
<timestamp>10</timestamp><node id="0"><position><x>1.5</x><y>2</y></position></node>
<timestamp>30</timestamp><node id="0"><position><x>31.5</x><y>-38</y></position></node></trace></wiseml>`,
	"SPPXml": `<?xml version="1.0" ?><simulation><node_settings>
<node><node_id>0</node_id><position><xpos>1.5</xpos><ypos>2</ypos></position></node>
<node><node_id>1</node_id><position><xpos>1200</xpos><ypos>7</ypos></position></node></node_settings><mobility>
<position_change><node_id>0</node_id><end_time>10</end_time><destination><xpos>1.5</xpos><ypos>2</ypos></destination></position_change>
<position_change><node_id>0</node_id><end_time>30</end_time><destination><xpos>31.5</xpos><ypos>-38</ypos></destination></position_change>
</mobility></simulation>`,
	"SUMO": `<!-- made by <sumo> --><fcd-export><timestep time="0"><vehicle id="0" x="1.5" y="2"/><person id="1" x="1200" y="7"/></timestep>
<timestep time="10"><vehicle id="0" x="1.5" y="2"/></timestep><timestep time="30"><vehicle id="0" x="31.5" y="-38"/></timestep></fcd-export>`,
}

// savedVariously returns a text as different programs save it.
func savedVariously(text string) []string {
	utf16 := []byte("\xFF\xFE")
	for _, r := range text {
		utf16 = append(utf16, byte(r), byte(r>>8))
	}
	return []string{text, "\uFEFF" + strings.ReplaceAll(text, "\n", "\r\n"), strings.ReplaceAll(text, "\n", "\r"), string(utf16)}
}

func TestFurtherMovementFormats(t *testing.T) {
	t.Parallel()
	for name, text := range twoNodesElsewhere {
		for _, saved := range savedVariously(text) {
			nodes, problems := readLocated(ParseMovement, saved)
			assert.Equal(t, twoNodes, nodes, "%s\n%s", name, problems)
			assert.Equal(t, Movement, ContentsOf(Log, textOf(saved, &Rules{}), Assumptions{}), name)
		}
		network, problems := parse(Log, []byte(text), 100, 100)
		if name != "clock times" && name != "dates" { // import reads them by their headers
			assert.Empty(t, network.Links, name)
			assert.Contains(t, told(problems), "has no links", name)
		}
	}
}

// The same two sites in each format.
const twoSites = "oak: 47.25N -8.5E; ash: -1N 2E"

var twoSitesElsewhere = map[string]string{
	"hemispheres": "Site,Latitude,Longitude\noak,47.25 N,W 8.5\nash,1°S,2E\n",
	"minutes":     "name\tlat\tlon\noak\t47°15′0″N\t8° 30' W\nash\t-1\t2\n",
	"GTFS":        "stop_id,stop_name,stop_lat,stop_lon\nA1,oak,47.25,-8.5\nA2,ash,-1,2\n",
	"numbered":    "#;name;lat (deg);lon (deg)\n1;oak;47,25;-8,5\n2;ash;-1;2\n",
	"titled":      "Our sites\n\nname|lat|lon\noak|47.25|-8.5\ncar|N/A|N/A\npocket|0|0\nash|-1|2\n",
	"last seen":   "name,lat,lon,time\noak,47.25,-8.5,yesterday\nash,-1,2,2026-03-01 08:00\n",
	"GeoJSON": `{"features": [{"type": "Feature", "properties": {"name": "oak", "x": 3}, "geometry": {"type": "Point", "coordinates": [-8.5, 47.25, 90]}},
{"type": "Feature", "properties": {"name": "car"}, "geometry": null},
{"type": "Feature", "id": 7, "properties": {"name": "ash"}, "geometry": {"type": "MultiPoint", "coordinates": [[2, -1]]}}], "type": "FeatureCollection"}`,
	"meshtastic --nodes": `Connected to radio
╒═══╤══════╤═══════╤══════════╤═══════════╕
│ N │ User │ ID    │ Latitude │ Longitude │
╞═══╪══════╪═══════╪══════════╪═══════════╡
│ 1 │ oak  │ !0a01 │ 47.2500° │ -8.5000°  │
│ 2 │ car  │ !0a02 │ N/A      │ N/A       │
│ 3 │ ash  │ !0a03 │ -1.0000° │ 2.0000°   │
╘═══╧══════╧═══════╧══════════╧═══════════╛
`,
	"meshtastic --info": `Owner: oak (o)
My info: { "myNodeNum": 2561 }

Nodes in mesh: {
  "!0a01": {"user": {"longName": "oak"}, "position": {"latitude": 47.25, "longitude": -8.5}},
  "!0a02": {"user": {"longName": "car"}},
  "!0a03": {"user": {"longName": "ash"}, "position": {"latitude": -1.0, "longitude": 2.0}}
}

Preferences: { "lora": {} }
`,
}

func TestFurtherFormatsOfSites(t *testing.T) {
	t.Parallel()
	for name, text := range twoSitesElsewhere {
		for _, saved := range savedVariously(text) {
			nodes, problems := readLocated(ParsePositions, saved)
			assert.Equal(t, twoSites, nodes, "%s\n%s", name, problems)
			assert.Equal(t, strings.Contains(text, "car"), strings.Contains(problems, "without a position: car"), name)
		}
	}
}

const walk = `<?xml version="1.0" encoding="ISO-8859-1"?>
<gpx xmlns="http://www.topografix.com/GPX/1/1"><metadata><name>a day</name></metadata>
<wpt lat="50" lon="9"><name>hut</name><time>2020-01-01T00:00:00Z</time></wpt>
<trk><trkseg><trkpt lat="50.01" lon="9"><time>2026-03-01T09:00:00+01:00</time></trkpt></trkseg>
<trkseg><trkpt lat="50" lon="9.01"><time>2026-03-01T08:15:00Z</time></trkpt></trkseg><name>walker</name></trk></gpx>`

func TestTracksOnEarth(t *testing.T) {
	t.Parallel()
	// 0.01° are 1,111.949 m of a meridian, and cos 50° times that of the parallel, which bends north.
	const want = "hut: 0s 0,0; walker: 0s 0,1111.949266 15m0s 714.747209,0.047781"
	for _, text := range []string{walk, "t,node,lat,lon\n0,hut,50,9\n0,walker,50.01,9\n900,walker,50,9.01\n"} {
		nodes, problems := readLocated(ParseMovement, text)
		assert.Equal(t, want, nodes, problems)
	}
}

func TestRefusedFormatsAreNamed(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"12.5\tC\tM1\t0\t2\t400\n47.0\tC\tM2\t1\t0\t900\n": "a message file of The ONE",
		`$ns_ at 0.0 "$g(0) start"; # SUMO-ID: a`:          "an activity file of SUMO",
		`<?xml version="1.0"?><kml><Document/></kml>`:      "a KML file",
		`<net version="1.9"/>`:                             "a road network of SUMO",
		`<osm version="0.6"/>`:                             "an OpenStreetMap extract",
		`{"type": "Topology", "objects": {}}`:              "a TopoJSON file",
		"LINESTRING (1 2, 3 4)\n":                          "a map in WKT",
		"$GPGGA,123519,4807.038,N\n":                       "an NMEA log",
	} {
		_, asLinks := parse(Log, []byte(text), 100, 100)
		_, asTracks := readLocated(ParseMovement, text)
		assert.Contains(t, told(asLinks), want)
		assert.Contains(t, asTracks, want)
	}
	_, problems := readLocated(ParseMovement, startOfN0+`$ns_ at 1 "$node_(0) setdest 1 2 3 0.0"`)
	assert.Contains(t, problems, "DisasterArea")
}

func FuzzFurtherFormats(f *testing.F) {
	seeds := []string{walk, "0:\n  isRouter: true\n  x: 1\n  y: 2\n"}
	for _, formats := range []map[string]string{twoNodesElsewhere, twoSitesElsewhere} {
		for _, text := range formats {
			seeds = append(seeds, text)
		}
	}
	fuzzLocated(f, ParseMovement, seeds...)
}

func FuzzActivityAndMessages(f *testing.F) {
	f.Add("$ns_ at 0.0 \"$g(0) start\"; # SUMO-ID: a\n$ns_ at 4.0 \"$g(0) stop\"\n")
	f.Add("1.5 C M1 0 2 4k 10\n2 CONN 0 1 up\n3 C\n")
	f.Fuzz(func(t *testing.T, text string) {
		var problems []diagnostic.Diagnostic
		nodes := ParseActivity(text, testRules(200, 0, &problems))
		assert.True(t, nodes != nil || problems != nil)
		if table := ONEMessages(text, endColumns(endWords[3]), &Assumptions{}); table != nil {
			for row := range table.Rows() {
				assert.Empty(t, table.Surplus(row))
			}
		}
	})
}
