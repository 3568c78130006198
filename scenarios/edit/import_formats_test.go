package edit_test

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

func gpxPoint(lon float64, minute int) string {
	return fmt.Sprintf("<trkpt lat=\"47\" lon=\"%v\"><time>2026-05-01T10:%02d:00Z</time></trkpt>\n", lon, minute)
}

func gpxTrack(name string, points ...string) string {
	return "<trk><name>" + name + "</name><trkseg>" + strings.Join(points, "") + "</trkseg></trk>"
}

func gpxFile(parts ...string) []string {
	return []string{"a.gpx", "<gpx>" + strings.Join(parts, "") + "</gpx>"}
}

// geoFile has the points a, b, c and d at the longitudes 1 to 4, and one more feature.
func geoFile(kind, coordinates string) []string {
	text := `{"type": "FeatureCollection", "features": [`
	for i, name := range "abcd" {
		text += fmt.Sprintf(`{"properties": {"name": "%c"}, "geometry": {"type": "Point", "coordinates": [%d, 1]}},`, name, i+1)
	}
	return []string{"a.geojson", text + fmt.Sprintf(`{"geometry": {"type": %q, "coordinates": %s}}]}`, kind, coordinates)}
}

func TestImportKeepsIdentitiesAndGaps(t *testing.T) {
	t.Parallel()
	const hut, untimed = `<wpt lat="47" lon="8.5"><name>hut</name></wpt>`, `<trkpt lat="47" lon="8.5"/>`
	const fcd = `<!-- <fcd-output.geo value="true"/> --><fcd-export><timestep time="0">%[1]s</timestep>
		<timestep time="1">%[1]s</timestep></fcd-export>`
	west, east := gpxPoint(8, 0)+gpxPoint(8.01, 1), gpxPoint(9, 50)+gpxPoint(9.01, 51)
	for name, c := range map[string]struct {
		set                string
		files              []string
		nodes, links, says string
	}{
		"namesakes": {ranged, gpxFile(hut, gpxTrack("w", west), gpxTrack("w", east)), "hut w w-2", "", `calling this one "w-2"`},
		"two files": {ranged, append(gpxFile(gpxTrack("", west)), "b.gpx", gpxFile(gpxTrack("", east))[1]), "track1 track1-2", "", ""},
		"no times":  {ranged, gpxFile(hut, gpxTrack("s", untimed, untimed), gpxTrack("w", west, untimed)), "hut w", "", "a time: s, w"},
		"gap":       {ranged, gpxFile(gpxTrack("w", west, east)), "w", "", "after 49m0s without a record"},
		"segments":  {ranged, gpxFile(gpxTrack("w", west, "</trkseg><trkseg>", gpxPoint(9, 3))), "w", "", "starts a new segment"},
		"table gap": {ranged, []string{"a.csv", "time,node,x,y\n0,a,0,0\n1,a,1,0\n2,a,2,0\n62,a,902,0"}, "a", "", "reappears 900 m away"},
		"jump":      {ranged, []string{"a.txt", "1 0 99 0 9 0 9\n0 0,0,0 1,9,0\n0 90,9000,0 91,9009,0\n1 0,4500,0\n"}, "n0 n1", "", ""},
		"degrees": {ranged, []string{"a.xml", fmt.Sprintf(fcd, `<vehicle id="0" x="8" y="47"/><person id="0" x="9" y="47"/>`)},
			"n0 n0-2", "", ""},
		"no projection": {ranged, []string{"a.xml", fmt.Sprintf(fcd, `<vehicle id="a" x="8" y="47"/><vehicle id="b" x="900" y="47"/>`)},
			"a b", "a>b b>a", ""},
		"parts":        {"", geoFile("MultiLineString", "[[[1,1],[2,1]], [[3,1],[4,1]]]"), "a b c d", "a>b b>a c>d d>c", ""},
		"antimeridian": {"", geoFile("MultiLineString", "[[[4,1],[180,1]], [[-180,1],[1,1]]]"), "a b c d", "a>d d>a", ""},
		"through":      {"", geoFile("LineString", "[[1,1],[2,1],[3,1]]"), "a b c d", "a>b b>a b>c c>b", "each section"},
		"unnamed":      {ranged, geoFile("Point", "[5,1]"), "a b c d point", "", "without a name"},
	} {
		t.Run(name, func(t *testing.T) {
			s, said := importAll(c.set, nil, c.files...)
			require.NotNil(t, s, said)
			m, err := topology.New(s)
			require.NoError(t, err)
			assert.ElementsMatch(t, strings.Fields(c.nodes), m.IDs())
			assert.Equal(t, c.links, linksOf(t, s))
			assert.Contains(t, said, c.says)
		})
	}
}

func TestFileWithoutNodesSaysWhatWasSkipped(t *testing.T) {
	t.Parallel()
	for want, files := range map[string][]string{
		"planned route":              gpxFile("<rte/>"),
		"tracks without points: w":   gpxFile(gpxTrack("w")),
		"neither a point nor a line": {"a.geojson", `{"type": "Feature", "geometry": {"type": "Polygon"}}`},
		"without a position: oak":    {"a.txt", `Nodes in mesh: {"!a": {"user": {"longName": "oak"}}}`},
	} {
		_, said := importAll(ranged, nil, files...)
		assert.Regexp(t, "has no nodes.*"+want, said)
	}
}

func TestOneWrongDateCostsOneMessage(t *testing.T) {
	t.Parallel()
	for _, year := range []string{"1970", "2099"} {
		wrong := strings.Replace(gpxPoint(8, 1), "2026", year, 1)
		_, said := importAll(ranged, nil, gpxFile(gpxTrack("w", gpxPoint(8, 0), wrong, gpxPoint(8, 2), gpxPoint(8, 3)))...)
		assert.Regexp(t, `^a.gpx:2: time = "`+year+`.*8760h.*$`, said)
	}
}

func TestMeshtasticatorBooleans(t *testing.T) {
	t.Parallel()
	s, said := importAll(field, nil, "a.yaml", "0:\n  isRouter: True\n  x: 0\n  y: 0\n1:\n  isClientMute: yes\n  x: 99\n  y: 0\n")
	require.NotNil(t, s, said)
	assert.Regexp(t, `(?s)role = "router".*role = "mute"`, string(s.TOML()))
}

func TestHostsAndSizesOfTheONE(t *testing.T) {
	t.Parallel()
	m := scenariotest.Mesh(t, `topology = { kind = "line", nodes = 3 }`)
	s := &schema.Scenario{Traffic: []schema.Traffic{{File: "m.txt"}}}
	s.Embed("m.txt", []byte("1 C M1 p2 car1 2kiB\n"))
	flows, err := topology.Flows(s, m, 0)
	require.NoError(t, err)
	require.Len(t, flows, 1)
	assert.Equal(t, []int64{2, 1, 2048}, []int64{int64(flows[0].Source), int64(flows[0].Destination), flows[0].Size})
}
