package netfile

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestQualitiesUpTo255(t *testing.T) {
	const guess, rows = "from 0 to 255", "\nx,y,204\ny,z,51\n"
	scaled := both("x", "y", "200000000ppb") + ", " + both("y", "z", "800000000ppb")
	checkReadings(t, []reading{
		{"tq", CSV, "source,target,tq" + rows, scaled, guess},
		{"Zigbee", CSV, "source,target,LinkQuality" + rows, scaled, guess},
		{"the high value comes last", DOT, "digraph { x -> y [tq=51]; y -> z [tq=255] }", "x>y 800000000ppb, y>z 0ppb", guess},
		{"both ends", JSON, `[{"source":"x","target":"y","source_tq":255,"target_tq":51}]`, "x>y 0ppb, y>x 800000000ppb", guess},
		{"a mean", DOT, "digraph { x -> y [tq=127.5] }", "x>y 500000000ppb", guess},
		{"beside a ratio", DOT, "digraph { x -> y [tq=204]; y -> z [pdr=0.9] }", "x>y 200000000ppb, y>z 100000000ppb", guess},
		{"beyond the scale", DOT, "digraph { x -> y [tq=204]; y -> z [tq=999] }", "x>y 200000000ppb, y>z", "allowed: 0 to 255"},
		{"percentages", DOT, "digraph { x -> y [tq=100]; y -> z [tq=90] }", "x>y 0ppb, y>z 100000000ppb", "percentages"},
		{"a slip among fractions", DOT, "digraph { x -> y [tq=0.9]; y -> z [tq=120] }", "x>y 100000000ppb, y>z", "out of range"},
		{"a slip among percentages", DOT, "digraph { x -> y [tq=90]; y -> z [tq=101] }", "x>y 100000000ppb, y>z", "out of range"},
		{"a slip among ratios", DOT, "digraph { x -> y [pdr=90]; y -> z [pdr=120] }", "x>y 100000000ppb, y>z", "out of range"},
	})
	const ratios = "source,target,pdr" + rows + "z,w,255\n"
	_, problems := parseAssuming(ratios)
	assert.Contains(t, problems, "--assume pdr=tq")
	links, problems := parseAssuming(ratios, "pdr=tq")
	assert.NotContains(t, problems, "assuming", "the user has said so")
	assert.Equal(t, scaled+", "+both("z", "w", "0ppb"), links)
	links, _ = parseAssuming("source,target,tq"+rows, "tq=percent")
	assert.Equal(t, both("x", "y", "")+", "+both("y", "z", "490000000ppb"), links)
}

func TestAssumedAndSNMPStatuses(t *testing.T) {
	const link = "x>y, y>x"
	for _, c := range []struct{ status, assume, links, note string }{
		{"planned", "", link, "--assume planned=down or --assume planned=up"},
		{"planned", "planned=down", "", ""},
		{"Planned", "PLANNED = Up", link, ""},
		{"In Repair", "in_repair=down", "", ""},
		{"disabled", "disabled=up", link, ""},
		{"down", "down=up", link, ""},
		{"active", "active=down", "", ""},
		{"2.0", "2=down", "", ""},
		{"-disabled", "", "", "switched off"},
		{"-1", "1=down", link, "neither"},
		{"-", "", link, "neither"},
		{"_ _", "", link, "neither"},
		{"--", "-=down", link, "neither"},
		{"-", "-=down", "", ""},
		{"✓", "✗=down", link, "neither"},
		{"dormant(5)", "dormant=down", "", ""},
		{"state(1)", "state(2)=down", link, "neither"},
		{"up(1)", "", link, ""},
		{"down(2)", "", "", "nothing arrives"},
		{"INTEGER: down (2)", "", "", "nothing arrives"},
		{"testing(3)", "", "", "nothing arrives"},
		{"testing", "", link, "neither"},
		{"unknown(4)", "", link, "neither"},
		{"notPresent", "", "", "nothing arrives"},
		{"lowerLayerDown(7)", "", "", "nothing arrives"},
	} {
		var assume []string
		if c.assume != "" {
			assume = []string{c.assume}
		}
		links, problems := parseAssuming("source,target,status\nx,y,"+c.status+"\n", assume...)
		assert.Equal(t, c.links, links, c)
		if assert.Contains(t, problems, c.note, c); c.note == "" {
			assert.Empty(t, problems, c)
		}
	}
}

func TestLinkSwitchedOffLater(t *testing.T) {
	const stays = "stays for the whole run"
	checkReadings(t, []reading{
		{"table", CSV, "date,source,target,status\n2026-01-05,x,y,active\n2026-06-01,x,y,decommissioned\n", "x>y, y>x", stays},
		{"records", JSON, `[{"source":"x","target":"y"},{"source":"x","target":"y","date":"2026-06-01","status":"off"}]`, "x>y, y>x", stays},
	})
	_, problems := parseAssuming("source,target,status\nx,y,active\nx,y,disabled\n")
	assert.NotContains(t, problems, "stays", "a spare cable")
}

func TestLinkedNamesAreNotOneDevice(t *testing.T) {
	checkReadings(t, []reading{
		{"domain", CSV, "source,target\nr1,r1.lan\n", both("r1", "r1.lan", ""), ""},
		{"capitals", CSV, "source,target\ngw,GW\n", both("gw", "GW", ""), ""},
		{"not linked", CSV, "source,target\nr1,x\nx,r1.lan\n", both("r1", "x", "") + ", " + both("x", "r1.lan", ""), "one device"},
	})
}

func TestKnownHeaderAboveNamesOfEnds(t *testing.T) {
	checkReadings(t, []reading{
		{"nodes", CSV, "Node A,Node B\nnode1,node2\nnode2,node3\n", both("node1", "node2", "") + ", " + both("node2", "node3", ""), ""},
		{"sites", CSV, "Sender,Receiver\nsiteA,siteB\n", both("siteA", "siteB", ""), ""},
		{"a series as a second header row", CSV, "From Site,To Site\nSite A,Site B\nx,y\n", both("x", "y", ""), ""},
		{"two header rows", CSV, "Site A,Site B\nsource,target\nx,y\n", both("x", "y", ""), ""},
	})
}
