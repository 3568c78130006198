package netfile

import (
	"strings"
	"testing"
)

func TestDeadLinks(t *testing.T) {
	const header, dead = "source,target,latency_ms\n", "nothing arrives"
	var readings []reading
	for _, word := range []string{"timeout", "Timed out", "inf", "∞", "UNREACHABLE", "down"} {
		readings = append(readings, reading{word, CSV, header + "x,y," + word, "", dead})
	}
	checkReadings(t, append(readings, []reading{
		{"an empty cell", CSV, header + "x,y,\n", "x>y, y>x", ""},
		{"an invalid value", CSV, header + "x,y,-1\n", "x>y, y>x", "ignored"},
		{"no throughput", CSV, "source,target,throughput\nx,y,0\n", "x>y, y>x", "ignored"},
		{"unlimited bandwidth", CSV, "source,target,bandwidth\nx,y,inf\n", "x>y, y>x", "ignored"},
		{"after the opposite row", CSV, header + "x,y,4\ny,x,timeout\n", "x>y 4000000ns", dead},
		{"before the opposite row", CSV, header + "y,x,timeout\nx,y,4\n", "x>y 4000000ns", dead},
		{"a parallel link", CSV, header + "x,y,timeout\nx,y,4\n", "x>y 4000000ns, y>x 4000000ns", "works in another entry"},
		{"a matrix", CSV, ",x,y\nx,0,4\ny,timeout,0\n", "x>y 4000000ns", dead},
		{"a stated loss", DOT, `digraph { x -> y [rtt=timeout loss="100%"] }`, "x>y 1000000000ppb", dead},
		{"olsrd's label", DOT, `digraph { x -> y [label="INFINITE"] }`, "", dead},
		{"Python's infinity", JSON, `[{"source":"x","target":"y","rtt":Infinity}]`, "", dead},
		{"YAML's infinity", YAML, "links:\n- {source: a, target: b, rtt: .inf}", "", dead},
		{"Babel's infinity", JSON, `{"type":"NetworkGraph","protocol":"babel","links":[{"source":"x","target":"y","cost":65535}]}`, "", dead},
		{"one side", JSON, `{"links":[{"source":"x","target":"y","source_latency":"timeout"}]}`, "y>x", dead},
	}...))
}

func TestFilesOfDaemons(t *testing.T) {
	checkReadings(t, []reading{
		{"NetJSON", JSON, `{"type":"NetworkGraph","metric":"ETX","nodes":[{"id":"x"},{"id":"y","local_addresses":["y2"]},{"id":"z"}],
			"links":[{"source":"x","target":"y2","cost":4},{"source":"x","target":"z","cost":4096}]}`, "x>y 500000000ppb, y>x 500000000ppb", "nothing arrives"},
		{"records", JSON, `[{"source":"x","target":"y","latency_ms":5},{"source":"y","target":"x","latency_ms":9}]`, "x>y 5000000ns, y>x 9000000ns", ""},
		{"batadv-vis", DOT, `digraph { x -> y [etx=2]; x -> c [label="TT"] }`, "x>y 500000000ppb, x>c", "-f jsondoc"},
		{"olsrd", DOT, `digraph { x -> p [label="HNA"] }`, "x>p", "jsoninfo"},
	})
}

func TestStatusOfLinks(t *testing.T) {
	const table, link = "source,target,status\nx,y,", "x>y, y>x"
	const off = "switched off"
	checkReadings(t, []reading{
		{"up", CSV, table + "up", link, ""},
		{"enabled", CSV, table + "Enabled", link, ""},
		{"unknown", CSV, table + "planned", link, "neither up nor down"},
		{"negated", CSV, table + "not disabled", link, "neither up nor down"},
		{"inactive", CSV, table + "INACTIVE", "", off},
		{"as a switch says it", CSV, table + "administratively down", "", off},
		{"a boolean", JSON, `[{"source":"x","target":"y","status":false}]`, "", off},
		{"an object", JSON, `[{"source":"x","target":"y","status":{"value":"disabled"}}]`, "", off},
		{"an object in Web4", JSON, `{"edges":[{"source":"x","target":"y","relation":"routes","status":{"value":"disabled"}}]}`, "", off},
		{"an object without a value", JSON, `[{"source":"x","target":"y","status":{}}]`, link, "neither up nor down"},
		{"GeoJSON", JSON, `{"type":"FeatureCollection","features":[{"type":"Feature",
			"properties":{"source":"x","target":"y","status":"off"},
			"geometry":{"type":"LineString","coordinates":[[8,47],[8.1,47]]}}]}`, "", off},
	})
	for status, note := range map[string]string{"down": "nothing arrives", "disabled": off} {
		readings := formatsWithAStatus(note)
		for i := range readings {
			readings[i].text = strings.NewReplacer("down", status, "DOWN", strings.ToUpper(status)).Replace(readings[i].text)
		}
		checkReadings(t, readings)
	}
}

// formatsWithAStatus returns a file of each format, whose only link has the status down.
func formatsWithAStatus(dead string) []reading {
	return []reading{
		{"CSV", CSV, "source,target,Status\nx,y,DOWN\n", "", dead},
		{"DOT", DOT, `graph { x -- y [status=down] }`, "", dead},
		{"GML", GML, `graph [ node [ id 0 ] node [ id 1 ] edge [ source 0 target 1 status "down" ] ]`, "", dead},
		{"GraphML", GraphML, `<graphml><key id="s" for="edge" attr.name="status"/><graph><node id="x"/><node id="y"/>
			<edge source="x" target="y"><data key="s">down</data></edge></graph></graphml>`, "", dead},
		{"OpenWISP", JSON, `{"links":[{"source":"x","target":"y","properties":{"status":"down"}}]}`, "", dead},
		{"Web4", JSON, `{"edges":[{"source":"x","target":"y","relation":"routes","status":"down"}]}`, "", dead},
		{"containerlab", YAML, "topology:\n  nodes: {p: {}, q: {}}\n  links: [{endpoints: [p, q], status: down}]", "", dead},
	}
}

func TestCommunityMaps(t *testing.T) {
	meshviewer := func(online, source, target string) string {
		return `{"nodes":[{"node_id":"x","is_online":true},{"node_id":"y","is_online":` + online + `}],
			"links":[{"source":"x","target":"y","source_tq":` + source + `,"target_tq":` + target + `}]}`
	}
	const half = "x>y 500000000ppb, y>x 500000000ppb"
	checkReadings(t, []reading{
		{"no report from the target", JSON, meshviewer("true", "0.5", "0"), half, "only one end"},
		{"no report from the source", JSON, meshviewer("true", "0.00", "0.5"), half, "only one end"},
		{"no report at all", JSON, meshviewer("true", "0", "0"), "x>y 1000000000ppb, y>x 1000000000ppb", ""},
		{"an offline node", JSON, meshviewer("false", "0.5", "0"), "x>y 500000000ppb, y>x 1000000000ppb", "is_online"},
		{"olsrd's default metric", JSON, `{"type":"NetworkGraph","protocol":"olsrv1","metric":"",
			"nodes":[{"id":"x"},{"id":"y","local_addresses":["y2"]}],"links":[{"source":"x","target":"y2","cost":4}]}`, half, ""},
	})
}
