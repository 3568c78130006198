package netfile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// This file tests the variants that the manual lists, unless the tests of their format do.

func TestListedWriters(t *testing.T) {
	const (
		link  = `{"source":"a","target":"b","latency_ms":2}`
		nodes = `"nodes":[{"id":"a"},{"id":"b"}]`
		data  = `{"data":{"id":"a"}},{"data":{"id":"b"}}`
	)
	graphML := func(key, node string) string {
		return `<graphml xmlns:y="urn:y"><key id="g" for="node" yfiles.type="nodegraphics"/>` +
			`<key id="` + key + `" for="edge" attr.name="latency" attr.type="double"/><graph edgedefault="undirected">` +
			`<node id="a">` + node + `</node><node id="b"/><edge source="a" target="b"><data key="` + key + `">2.0</data></edge></graph></graphml>`
	}
	timed, numbered, lossy := both("a", "b", "2000000ns"), both("n0", "n1", "2000000ns"), "a>b 200000000ppb"
	for name, c := range map[string]struct{ text, links string }{
		"adjacency.json": {`{` + nodes + `,"adjacency":[[{"id":"b","latency_ms":2}],[{"id":"a","latency_ms":2}]]}`, timed},
		"batadv-vis.json": {`{"algorithm":4,"vis":[{"primary":"a","neighbors":[{"router":"a","neighbor":"b2","metric":"1.250"}]},
			{"primary":"b","secondary":["b2"]}]}`, lossy},
		"olsr.json":        {`{"topology":[{"lastHopIP":"a","destinationIP":"b","linkQuality":0.5,"neighborLinkQuality":0.8}]}`, lossy},
		"cytoscape.cyjs":   {`{"elements":{"nodes":[` + data + `],"edges":[{"data":` + link + `}]}}`, timed},
		"cytoscape.json":   {`{"elements":[` + data + `,{"data":` + link + `}]}`, timed},
		"mtr.json":         {`{"report":{"mtr":{"src":"a"},"hubs":[{"count":1,"host":"b","Loss%":0.0,"Avg":4.0}]}}`, timed},
		"matrix.JSON":      {`{"names":["a","b"],"latency_ms":[[0,2],[2,0]]}`, timed},
		"web4.json":        {`{` + nodes + `,"edges":[{"source":"a","target":"b","relation":"routes"},{"source":"b","target":"a"}]}`, "a>b"},
		"netjson.json":     {`{"type":"NetworkGraph",` + nodes + `,"links":[{"source":"a","target":"b","properties":{"rtt":4}}]}`, timed},
		"meshnet-lab.json": {`{"links":[{"source":0,"target":1,"source_tc":"delay 2ms","target_tc":"delay 2ms"}]}`, numbered},
		"d3.json":          {`{"nodes":[{"name":"a"},{"name":"b"}],"links":[{"source":0,"target":1,"delay":2}]}`, timed},
		"vis.json":         {`{` + nodes + `,"edges":[{"from":"a","to":"b","delay":2}]}`, timed},
		"records.yml":      {"- " + link, timed},
		"detected.log":     {`{"links":[` + link + `]}`, timed},
		"table.tsv":        {"from\tto\tdelay\na\tb\t2\n", timed},
		"shadow.gml": {`graph [ node [ id 0 host_bandwidth_up "1 Gbit" ] node [ id 1 ]
			edge [ source 0 target 1 latency "2 ms" packet_loss 0.2 ] ]`, both("n0", "n1", "2000000ns 200000000ppb")},
		"igraph.gml": {"Creator \"igraph\"\nVersion 1\ngraph\n[\nnode\n[\nid 0\n]\n" +
			"node [ id 1 ] edge [ source 0 target 1 delay 2 ] ]", numbered},
		"yed.gml": {`graph [ hierarchic 1 directed 1 node [ id 0 graphics [ x 1.0 y 2.0 ] LabelGraphics [ text "a" ] ] node [ id 1 ]
			edge [ source 0 target 1 graphics [ targetArrow "standard" ] ] ]`, "n0>n1"},
		"gephi.gml":      {`graph [ Creator Gephi node [ id 0 ] node [ id 1 ] edge [ id 0 source 0 target 1 value 1.0 directed 1 ] ]`, "n0>n1"},
		"igraph.graphml": {graphML("e_latency", ""), timed},
		"gephi.graphml":  {graphML("latency", ""), timed},
		"shadow.xml":     {graphML("d1", ""), timed},
		"yed.graphml":    {graphML("d1", `<data key="g"><y:ShapeNode><y:Geometry x="1" y="2"/></y:ShapeNode></data>`), timed},
		"batman.dot":     {`digraph { subgraph "cluster_a" { "a" } "a" -> "b" [label="1.250"] }`, "a>b"},
		"olsr.gv":        {"digraph topology\n{\n\"a\" -> \"b\"[label=\"1.250\", style=solid];\n\"a\"[shape=box];\n}", "a>b"},
	} {
		format, _ := FormatOf(Extension(name))
		network, problems := parse(format, []byte(c.text), 100, 100)
		assert.Equal(t, c.links, strings.ReplaceAll(linksOf(network), "\n", ", "), "%s\n%s", name, told(problems))
	}
}

func TestListedAssumptionsAndEncodings(t *testing.T) {
	for _, c := range []struct{ text, assume, from, values string }{
		{"from,to,latency\np,q,2", "latency=s", "p", "2000000000ns"},
		{"from,to,latency_ms\np,q,2", "latency=s", "p", "2000000ns"},
		{"from,to,rtt\np,q,2", "rtt=s", "p", "1000000000ns"},
		{"from,to,rtt\np,q,2", "rtt=comment", "p", ""},
		{"from,to,weight\np,q,2", "weight=latency_ms", "p", "2000000ns"},
		{"from,to,loss\np,q,1", "loss=share", "p", "1000000000ppb"},
		{"from,to,loss\np,q,0.5", "loss=percent", "p", "5000000ppb"},
		{"from,to,loss\np,q,10%\np,q,30%", "", "p", "200000000ppb"},
		{"from,to,pdr\np,q,1", "pdr=percent", "p", "990000000ppb"},
		{"from,to,pdr\np,q,1", "pdr=fraction", "p", "0ppb"},
		{"from,to,bandwidth\np,q,2", "bandwidth=kbit/s", "p", "2000bit/s"},
		{"from,to,bandwidth,bandwidth_unit\np,q,2,Gbps", "bandwidth=kbit/s", "p", "2000000000bit/s"},
		{"from;to;delay\np;q;1.200", "decimal=comma", "p", "1200000000ns"},
		{"from,to\n\x93\x8c,q", "encoding=shift_jis", "東", ""},
		{"from,to\nK\xf6ln,q", "encoding=windows-1252", "Köln", ""},
	} {
		links, problems := parseAssuming(c.text, strings.Fields(c.assume)...)
		assert.Equal(t, both(c.from, "q", c.values), links, "%q\n%s", c.text, problems)
	}
	nodes, _ := readLocated(ParsePositions, "name,lat,lon\na,0,0", "origin=position")
	assert.Equal(t, "a: 0N 0E", nodes)
	nodes, _ = readLocated(ParseMovement, "imei,sent,x,y\na,0,0,0\na,500,1,0\nb,0,2,0", "sent=time", "time=ms", "x=km")
	assert.Equal(t, "a: 0s 0,0 500ms 1000,0; b: 0s 2000,0", nodes)
}

func TestListedNamesOfLinks(t *testing.T) {
	for _, pair := range endWords {
		links, _ := parseAssuming(fmt.Sprintf("delay,%s,%s\n2,q,p\n", pair[1], pair[0]))
		assert.Equal(t, both("p", "q", "2000000ns"), links, pair)
		network, _ := parse(JSON, fmt.Appendf(nil, `[{%q:"q",%q:"p"}]`, pair[1], pair[0]), 9, 9)
		assert.Equal(t, "p>q\nq>p", linksOf(network), pair)
	}
	for of, words := range map[owner]vocabulary{ofNode: nodeWords, ofLink: linkWords} {
		for k, names := range words {
			for name := range strings.FieldsSeq(names) {
				assert.Equal(t, k, meaningOf(of, strings.ToUpper(name)).key, name)
			}
		}
	}
}

func TestListedColumnsOfTracks(t *testing.T) {
	const rows = "\n8,47,10:00,2026-03-01,a\n9,48,10:00,2026-03-02,a\n"
	for usual, columns := range map[string][]Column{"x,y,time,date,node": planeColumns, "lon,lat,time,date,node": earthColumns} {
		want, notes := readLocated(ParseMovement, usual+rows)
		assert.Regexp(t, "^a: 0s .* 24h0m0s ", want)
		for i, column := range columns {
			for _, name := range column.names() {
				header := strings.Split(usual, ",")
				header[min(i, nameColumn)] = name
				got, problems := readLocated(ParseMovement, strings.Join(header, ",")+rows)
				assert.Equal(t, want+notes, got+problems, name)
			}
		}
	}
}
