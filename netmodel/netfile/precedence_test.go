package netfile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestStatedLossOutranksGuessedQuality(t *testing.T) {
	want := both("x", "y", "20000000ppb") + ", " + both("y", "z", "20000000ppb") + ", " + both("z", "w", "20000000ppb")
	for _, stated := range [][2]string{{"loss", "2%"}, {"loss", "2"}, {"Packet Loss", "0.02"}, {"pdr", "98%"}, {"tc", "loss 2%"}} {
		for _, name := range []string{"tq", "quality", "LinkQuality", "source_tq"} {
			for _, qualities := range [][3]string{{"0", "240", "198"}, {"1", "80", "90"}} {
				for first := range 2 {
					names := [2]string{stated[0], name}
					table, dot := fmt.Sprintf("source,target,%s,%s\n", names[first], names[1-first]), "graph {"
					for i, q := range qualities {
						cells, from, to := [2]string{stated[1], q}, "xyz"[i], "yzw"[i]
						table += fmt.Sprintf("%c,%c,%s,%s\n", from, to, cells[first], cells[1-first])
						dot += fmt.Sprintf("%c -- %c [%q=%q %q=%q];", from, to, names[first], cells[first], names[1-first], cells[1-first])
					}
					for format, text := range map[Format]string{CSV: table, DOT: dot + "}"} {
						network, problems := parse(format, []byte(text), 100, 100)
						assert.Equal(t, want, strings.ReplaceAll(linksOf(network), "\n", ", "), text)
						for _, p := range problems {
							assert.True(t, p.Warning, "%s: %s", text, p.Message)
						}
					}
				}
			}
		}
	}
	checkReadings(t, []reading{
		{"a gap", DOT, `digraph { x -> y [loss="2%" tq=204]; y -> z [tq=51] }`, "x>y 20000000ppb, y>z 800000000ppb", "loss: is used instead of tq"},
		{"one direction", DOT, `graph { x -- y [source_loss="2%" tq=204] }`, "x>y 20000000ppb, y>x 200000000ppb", "used instead"},
		{"a fraction", DOT, `digraph { x -> y [loss="2%" pdr=0.9] }`,
			"x>y 20000000ppb", "loss: is used instead of pdr"},
		{"a fraction of one direction", DOT, `graph { x -- y [source_tq=0.9 loss="2%"] }`,
			"x>y 100000000ppb, y>x 20000000ppb", "source_tq"},
	})
	for _, last := range []string{"80", "200"} {
		_, problems := parseAssuming("source,target,loss,quality\nx,y,1%,240\ny,z,1%,198\nz,w,," + last)
		assert.Contains(t, problems, "--assume quality=tq", "the last link needs the scale")
	}
	links, problems := parseAssuming("source,target,loss,tq\nx,y,2%,204\n", "tq=tq")
	assert.Equal(t, both("x", "y", "20000000ppb"), links, "a stated scale changes nothing")
	assert.Contains(t, problems, "loss: is used instead of tq")
}

func TestLargestLossOfOne(t *testing.T) {
	const (
		chain     = "digraph { %s x -> y [loss=0.3]; y -> z [loss=1 %s] }"
		fractions = "x>y 300000000ppb, y>z 1000000000ppb"
		percents  = "x>y 3000000ppb, y>z 10000000ppb"
	)
	checkReadings(t, []reading{
		{"alone", DOT, fmt.Sprintf(chain, "", ""), percents, "--assume loss=fraction"},
		{"Shadow", DOT, fmt.Sprintf(chain, `x [host_bandwidth_up="1Mbit/s"]`, ""), fractions, ""},
		{"a dead link", DOT, fmt.Sprintf(chain, "", "pdr=0.04"), fractions, "--assume loss=percent"},
		{"a timeout", DOT, fmt.Sprintf(chain, "", "latency=timeout"), "x>y 300000000ppb", "--assume loss=percent"},
		{"a link that is down", DOT, fmt.Sprintf(chain, "", "status=down tq=0"),
			"x>y 300000000ppb", "--assume loss=percent"},
		{"a good link", DOT, fmt.Sprintf(chain, "", "pdr=0.99"), percents, "--assume loss=fraction"},
		{"an unrelated score", DOT, fmt.Sprintf(chain, "", "quality=0.4"), percents, "--assume loss=fraction"},
		{"small losses beside perfect qualities", DOT, "digraph { x -> y [loss=0.02 tq=255] }",
			"x>y 20000000ppb", "--assume loss=percent"},
	})
}

func TestStatedScaleOfQualities(t *testing.T) {
	options := map[string]string{"Link Quality": "linkquality=tq", "quality": "quality=tq", "source_tq": "tq=tq"}
	for header, assume := range options {
		table := "source,target,direction," + header + "\nx,y,forward,51\n"
		_, problems := parseAssuming(table)
		assert.Contains(t, problems, "--assume "+assume)
		links, _ := parseAssuming(table, assume)
		assert.Equal(t, "x>y 800000000ppb", links, header)
	}
	links, _ := parseAssuming("source,target,score\nx,y,80\n", "score=tq")
	assert.Equal(t, both("x", "y", "200000000ppb"), links, "this name only says that the column is a quality")
}

func TestOneOddQuality(t *testing.T) {
	const chain = "digraph { x -> y [tq=%s]; y -> z [tq=%s]; z -> w [tq=%s] }"
	checkReadings(t, []reading{
		{"among percentages", DOT, fmt.Sprintf(chain, "100", "199", "98"), "x>y 0ppb, y>z, z>w 20000000ppb", "out of range"},
		{"two are a scale", DOT, fmt.Sprintf(chain, "51", "204", "255"), "x>y 800000000ppb, y>z 200000000ppb, z>w 0ppb", "0 to 255"},
		{"255 is a scale", DOT, fmt.Sprintf(chain, "255", "51", "51"), "x>y 0ppb, y>z 800000000ppb, z>w 800000000ppb", "0 to 255"},
		{"zeros are no percentages", DOT, fmt.Sprintf(chain, "204", "0", "0"), "x>y 200000000ppb, y>z 1000000000ppb, z>w 1000000000ppb", "0 to 255"},
		{"among ones", CSV, "source,target,pdr\nx,y,1\ny,z,95\nz,w,1\n",
			both("x", "y", "0ppb") + ", y>z, z>y, " + both("z", "w", "0ppb"), `warning: pdr = "95": is above 1 among fractions`},
		{"among fractions", CSV, "source,target,pdr\nx,y,0.9\ny,z,95\nz,w,0.8\n",
			both("x", "y", "100000000ppb") + ", y>z, z>y, " + both("z", "w", "200000000ppb"), `warning: pdr = "95": is above 1 among fractions`},
	})
	links, _ := parseAssuming("source,target,tq\nx,y,51\ny,z,204\nz,w,51\n", "tq=tq")
	assert.Contains(t, links, "x>y 800000000ppb")
}

func TestOneRecordPerDirection(t *testing.T) {
	const (
		there, back = `{"source":"x","target":"y","tq":255}`, `{"source":"y","target":"x","tq":51}`
		want, best  = "x>y 0ppb, y>x 800000000ppb", "x>y 0ppb, y>x 0ppb"
	)
	checkReadings(t, []reading{
		{"links", JSON, `{"nodes":["x","y"],"links":[` + there + "," + back + "]}", want, "0 to 255"},
		{"YAML", YAML, "edges:\n- " + there + "\n- " + back, want, "0 to 255"},
		{"Cytoscape", JSON, `{"elements":[{"data":{"id":"x"}},{"data":{"id":"y"}},{"data":` + there + `},{"data":` + back + "}]}", want, "0 to 255"},
		{"adjacency", JSON, `{"nodes":[{"id":"x"},{"id":"y"}],"adjacency":[[{"id":"y","tq":255}],[{"id":"x","tq":51}]]}`, want, "0 to 255"},
		{"one record", JSON, `{"links":[` + there + "]}", best, "0 to 255"},
		{"undirected", JSON, `{"directed":false,"links":[` + there + "," + back + "]}", best, "also linked"},
		{"meshviewer", JSON, `{"links":[{"source":"x","target":"y","source_tq":1,"target_tq":1},
			{"source":"y","target":"x","source_tq":0.5,"target_tq":0.5}]}`, best, "also linked"},
	})
}

func TestOppositeRecords(t *testing.T) {
	const fast, slow = `"delay":"1ms"`, `"delay":"9ms"`
	first, each := both("x", "y", "1000000ns"), "x>y 1000000ns, y>x 9000000ns"
	for _, c := range []struct{ name, top, there, back, links, note string }{
		{"two values", "", fast, slow, each, ""},
		{"one key", "", fast + `,"key":0`, slow + `,"key":0`, each, ""},
		{"losses of the source", "", `"source_loss":"1%"`, `"source_loss":"50%"`, "x>y 10000000ppb, y>x 500000000ppb", ""},
		{"ETX", "", `"etx":1`, `"etx":4`, "x>y 0ppb, y>x 500000000ppb", ""},
		{"equal values", "", fast, fast, first, ""},
		{"two media", "", fast + `,"type":"fiber"`, slow + `,"type":"satellite"`, first, "also linked"},
		{"multigraph", `"multigraph":true,`, fast, slow, first, "also linked"},
		{"two keys", "", fast + `,"key":0`, slow + `,"key":1`, first, "also linked"},
		{"other ports", "", fast + `,"source_port":1`, slow + `,"target_port":2`, first, "also linked"},
		{"no value", "", fast, `"label":"spare"`, first, "also linked"},
		{"a spare", "", fast, slow + `,"status":"down"`, first, "works in another entry"},
	} {
		fill := strings.NewReplacer("TOP", c.top, "NODES", `"nodes":[{"id":"x"},{"id":"y"}]`, "THERE", c.there, "BACK", c.back).Replace
		const there, back = `{"source":"x","target":"y",THERE}`, `{"source":"y","target":"x",BACK}`
		checkReadings(t, []reading{
			{c.name, JSON, fill(`{TOP"links":[` + there + "," + back + "]}"), c.links, c.note},
			{c.name + " in Cytoscape", JSON, fill(`{TOP"elements":[{"data":{"id":"x"}},{"data":{"id":"y"}},{"data":` + there + `},{"data":` + back + "}]}"), c.links, c.note},
			{c.name + " in adjacency", JSON, fill(`{TOP NODES,"adjacency":[[{"id":"y",THERE}],[{"id":"x",BACK}]]}`), c.links, ""},
		})
	}
}

func TestDoubtfulOppositeRecords(t *testing.T) {
	const (
		pair   = `{"source":"x","target":"y","delay":"1ms"%s},{"source":"y","target":"x","delay":"9ms"%s}`
		advice = `"directed": false`
		each   = "x>y 1000000ns, y>x 9000000ns"
	)
	plain := fmt.Sprintf(pair, "", "")
	checkReadings(t, []reading{
		{"ids", JSON, `{"links":[` + fmt.Sprintf(pair, `,"id":1`, `,"id":2`) + "]}", each, advice},
		{"a single record", JSON, `{"links":[` + plain + `,{"source":"y","target":"z"}]}`,
			each + ", y>z, z>y", advice},
		{"two media in a table", CSV, "source,target,type,delay\nx,y,fiber,1ms\ny,x,wifi,9ms\n",
			each, "write both if they are two links"},
	})
}

func TestMixedNamesOfEnds(t *testing.T) {
	for _, ends := range [][2]string{{"source", "dest"}, {"Source", "DST"}, {"src", "target"}, {"src", "destination"}} {
		fill := strings.NewReplacer("FROM", ends[0], "TO", ends[1]).Replace
		checkReadings(t, []reading{
			{fill("FROM,TO last"), CSV, fill("delay,direction,FROM,TO\n4ms,forward,x,y\n"), "x>y 4000000ns", ""},
			{fill("TO,FROM first"), CSV, fill("TO,FROM,delay,direction\ny,x,4ms,forward\n"), "x>y 4000000ns", ""},
			{fill("FROM,TO in JSON"), JSON, fill(`[{"delay":"4ms","TO":"y","FROM":"x"}]`), both("x", "y", "4000000ns"), ""},
		})
	}
	checkReadings(t, []reading{
		{"three columns", CSV, "delay,source,dest\n4ms,x,y\n", both("x", "y", "4000000ns"), ""},
		{"source of the data", CSV, "origin,dest,source,delay\nx,y,faa,4ms\n", both("x", "y", "4000000ns"), "columns 1 and 2"},
		{"to is a year", CSV, "router,peer,source,to\nx,y,lldp,2020\ny,z,lldp,2021\n", "x>y, y>x, y>z, z>y", "columns 1 and 2"},
	})
	links, _ := parseAssuming("name,x,y,source,to\nA,0,0,gps,2020\nB,10,0,gps,2021\n")
	assert.NotContains(t, links, "gps", "a table of sites has no links")
}

func TestRowsThatCanBeComparedDecideAScale(t *testing.T) {
	checkReadings(t, []reading{
		{"the largest loss stands alone", DOT, "digraph { x -> y [loss=0.3 pdr=0.7]; y -> z [loss=1] }",
			"x>y 300000000ppb, y>z 1000000000ppb", "--assume loss=percent"},
		{"a latency stands alone", DOT, "digraph { x -> y [latency_ms=3 delay=0.003]; y -> z [latency_ms=4 delay=0.004]; z -> w [delay=600] }",
			"x>y 3000000ns, y>z 4000000ns, z>w 600000000000ns", "has no unit"},
	})
}

func TestOnlyAnotherMediumMakesAParallelLink(t *testing.T) {
	const (
		pair = `{"links":[{"source":"x","target":"y","delay":"1ms"%s},{"source":"y","target":"x","delay":"9ms"%s}]}`
		each = "x>y 1000000ns, y>x 9000000ns"
	)
	checkReadings(t, []reading{
		{"two words for one", JSON, fmt.Sprintf(pair, `,"type":"wifi"`, `,"type":"Wireless"`), each, ""},
		{"a missing type", JSON, fmt.Sprintf(pair, `,"type":"fibre"`, ""), each, ""},
	})
}

func TestASecondHeaderMakesNoTitleOfLinks(t *testing.T) {
	for _, table := range []string{
		"source,target,latency_ms\nx,y,\nsource,target,latency_ms\nz,w,5\n",
		"source,target,type\nx,y,wifi\nsource,target,latency_ms\nz,w,5\n",
	} {
		links, _ := parseAssuming(table)
		assert.Contains(t, links, "x>y", table)
	}
}
