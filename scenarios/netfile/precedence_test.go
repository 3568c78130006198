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
		{"a fraction is no guess", DOT, `digraph { x -> y [loss="2%" pdr=0.9] }`, "x>y 100000000ppb", "loss: is ignored"},
	})
	_, problems := parseAssuming("source,target,loss,quality\nx,y,1%,240\ny,z,1%,198\nz,w,,80\n")
	assert.Contains(t, problems, "--assume quality=tq", "the last link needs the scale")
}

func TestOneOddQuality(t *testing.T) {
	const chain = "digraph { x -> y [tq=%s]; y -> z [tq=%s]; z -> w [tq=%s] }"
	checkReadings(t, []reading{
		{"among percentages", DOT, fmt.Sprintf(chain, "100", "199", "98"), "x>y 0ppb, y>z, z>w 20000000ppb", "out of range"},
		{"two are a scale", DOT, fmt.Sprintf(chain, "51", "204", "255"), "x>y 800000000ppb, y>z 200000000ppb, z>w 0ppb", "0 to 255"},
	})
	_, problems := parseAssuming("source,target,pdr\nx,y,0.9\ny,z,95\nz,w,0.8\n")
	assert.Contains(t, problems, "above 1 among fractions")
	links, _ := parseAssuming("source,target,tq\nx,y,51\ny,z,255\nz,w,51\n", "tq=tq")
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

func TestMixedNamesOfEnds(t *testing.T) {
	for _, ends := range [][2]string{{"source", "dest"}, {"Source", "DST"}, {"src", "target"}, {"from", "destination"}, {"source_id", "dest_id"}} {
		fill := strings.NewReplacer("FROM", ends[0], "TO", ends[1]).Replace
		checkReadings(t, []reading{
			{fill("FROM,TO last"), CSV, fill("delay,direction,FROM,TO\n4ms,forward,x,y\n"), "x>y 4000000ns", ""},
			{fill("TO,FROM first"), CSV, fill("TO,FROM,delay,direction\ny,x,4ms,forward\n"), "x>y 4000000ns", ""},
			{fill("FROM,TO in JSON"), JSON, fill(`[{"delay":"4ms","TO":"y","FROM":"x"}]`), both("x", "y", "4000000ns"), ""},
		})
	}
	checkReadings(t, []reading{{"three columns", CSV, "delay,source,dest\n4ms,x,y\n", both("x", "y", "4000000ns"), ""}})
}
