package netfile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/internal/diagnostic"
)

// shuffledLines joins records in a random order.
func shuffledLines(t *rapid.T, records []string, separator string) string {
	return strings.Join(rapid.Permutation(records).Draw(t, "order"), separator)
}

// fill replaces $0, $1 and so on in a template.
func fill(template string, values ...any) string {
	for i, v := range values {
		template = strings.ReplaceAll(template, fmt.Sprint("$", i), fmt.Sprint(v))
	}
	return template
}

// Each device keeps its own positions, whatever its name and the order of the records.
func TestGeneratedDevicesStayApart(t *testing.T) {
	// $0 is a device's number, $1 its name, $2 a time, $3 a coordinate, $4 its kind, and $9 the contents.
	formats := []struct {
		file, device, record, separator string
		degrees                         bool
	}{
		{"<gpx>$9</gpx>", "<trk><name>$1</name><type>x</type><trkseg>$9</trkseg></trk>",
			`<trkpt lat="1" lon="$3"><name>p</name><time>2026-01-01T00:00:0$2Z</time></trkpt>`, "", true},
		{"<gpx>$9</gpx>", `<wpt lat="1" lon="$3"><name>$1</name><sym>x</sym></wpt>`, "", "\n", true},
		{"<fcd-export>$9</fcd-export>", "$9", `<timestep time="$2"><$4 id="v$1" x="$3" y="1" speed="3"/></timestep>`, "\n", false},
		{"<wiseml>$9</wiseml>", "$9",
			`<timestamp>$2</timestamp><node id="$0"><position><x>$3</x><y>1</y></position><data>7</data></node>`, "\n", false},
		{"<simulation><node_settings></node_settings>$9</simulation>", "$9", "<position_change><node_id>$0</node_id><speed>1</speed>" +
			"<end_time>$2</end_time><xpos>$3</xpos><ypos>1</ypos></position_change>", "\n", false},
		{"1700000000 1700000009 0 99 0 99\n$9", "$9", "170000000$2 $0 $3 1 5", "\n", false},
		{"$9", "$9", "$0 $2S ($3, 1, 5)", "\n", false},
		{"$9", "$node_($0) set Y_ 1\n$node_($0) set Z_ 5\n$node_($0) set X_ $3", "", "\n", false},
		{"$9", "0 $3 1", "", "\n", false},
		{"$9", "$0: # $1\n  x: $3\n  # roof\n  isRouter: no\n  y: 1\n  neighborInfo: false", "", "\n", false},
		{"Nodes in mesh: {$9}\nPreferences: {\n}",
			`"!a$0": {"snr": 3, "user": {"longName": "$1"}, "position": {"latitude": 1, "longitude": $3}}`, "", ",", true},
		{"│ User │ ID │ SNR │ Latitude │ Longitude │\n$9", "│ $1 │ !a$0 │ 3 │ 1° │ $3° │", "", "\n", true},
		{`{"type": "FeatureCollection", "features": [$9]}`, `{"id": $0, "properties": {"name": "$1", "easting": 5, "northing": 6},
			"geometry": {"type": "Point", "coordinates": [$3, 1]}}`, "", ",", true},
	}
	rapid.Check(t, func(t *rapid.T) {
		names := rapid.SliceOfN(rapid.SampledFrom([]string{"a", "a-2", "", "track1"}), 2, 3).Draw(t, "names")
		for _, f := range formats {
			var devices, want, got []string
			for i, name := range names {
				var records []string
				x := rapid.IntRange(1, 99).Draw(t, "x")
				for at := range min(len(f.record), 2+i) {
					records = append(records, fill(f.record, i, name, at, x, []string{"vehicle", "person", "container"}[i]))
				}
				devices = append(devices, strings.Replace(fill(f.device, i, name, 0, x), "$9", shuffledLines(t, records, "\n"), 1))
				want = append(want, fmt.Sprint(x, max(1, len(records))))
			}
			var problems []diagnostic.Diagnostic
			text := strings.Replace(f.file, "$9", shuffledLines(t, devices, f.separator), 1)
			for _, n := range ParseMovement(text, testRules(9, 0, &problems)) {
				x := n.Track[0].X / metre
				if f.degrees {
					x = n.Place.X / 1e7
				}
				require.False(t, n.Track.Moves(), text)
				got = append(got, fmt.Sprint(x, len(n.Track)))
			}
			require.ElementsMatch(t, want, got, "%s\n%v", text, problems)
		}
	})
}

// Links don't depend on the order of records, on further attributes or on repeated labels.
func TestGeneratedGraphsKeepTheirLinks(t *testing.T) {
	const point = `{"id": "n$0", "properties": {"name": "$1", "owner": 7}, "geometry": {"type": "Point", "coordinates": [$0, 1]}}`
	formats := []struct {
		Format
		file, node, link, separator string
	}{
		{GML, "graph [ $0 $1 ]", `node [ id $0 label "$1" owner 7 ]`, "edge [ owner 7 source $0 target $1 ]", "\n"},
		{DOT, "graph { $1; $0 }", "$0 [label=$1, owner=7]", "$0 -- $1 [owner=7]", "\n"},
		{GraphML, `<graphml><key id="l" for="node" attr.name="label"/><graph edgedefault="undirected">$1$0</graph></graphml>`,
			`<node id="$0"><data key="l">$1</data></node>`, `<edge owner="7" source="$0" target="$1"/>`, "\n"},
		{JSON, `{"links": [$1], "nodes": [$0]}`, `{"name": "$1", "id": $0}`, `{"owner": 7, "source": $0, "target": $1}`, ","},
		{YAML, "nodes:\n$0\nlinks:\n$1", "- {name: $1, id: $0}", "- {owner: 7, source: $0, target: $1}", "\n"},
		{JSON, `{"type": "FeatureCollection", "features": [{"geometry": {"type": "MultiLineString", "coordinates": [$1]}}, $0]}`,
			point, "[[$0, 1], [9, 9], [$1, 1]]", ","},
	}
	rapid.Check(t, func(t *rapid.T) {
		pair := rapid.SampledFrom([][2]int{{0, 1}, {2, 0}, {0, 3}, {1, 2}, {3, 1}, {2, 3}})
		pairs := rapid.SliceOfNDistinct(pair, 1, 5, rapid.ID).Draw(t, "links")
		labels := rapid.SliceOfN(rapid.SampledFrom([]string{"oak", "ash"}), 4, 4).Draw(t, "labels")
		for _, f := range formats {
			var nodes, links, want, got []string
			for i, label := range labels {
				nodes = append(nodes, fill(f.node, i, label))
			}
			for _, p := range pairs {
				links = append(links, fill(f.link, p[0], p[1]))
				want = append(want, fill("n$0>n$1", p[0], p[1]), fill("n$1>n$0", p[0], p[1]))
			}
			text := fill(f.file, shuffledLines(t, nodes, f.separator), shuffledLines(t, links, f.separator))
			network, problems := parse(f.Format, []byte(text), 9, 99)
			for _, l := range network.Links {
				got = append(got, network.Nodes[l.From].ID+">"+network.Nodes[l.To].ID)
			}
			require.Len(t, network.Nodes, len(labels), text)
			require.ElementsMatch(t, want, got, "%s\n%v", text, problems)
		}
	})
}
