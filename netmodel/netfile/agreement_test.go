package netfile

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/internal/text/warnname"
)

// oneWayTable writes a table of one-way links x>y, y>z and z>w. Each row has the cells below the headers.
func oneWayTable(headers string, rows ...string) string {
	text := "source,target,direction," + headers + "\n"
	for i, row := range rows {
		text += []string{"x,y", "y,z", "z,w"}[i] + ",forward," + row + "\n"
	}
	return text
}

// checkTable compares the links of a table, and the exact names of its warnings.
func checkTable(t *testing.T, text, links, names string) {
	t.Helper()
	network, problems := parse(CSV, []byte(text), 100, 100)
	var found []string
	for _, p := range problems {
		found = append(found, warnname.WithGuess(warnname.InFile(p.Key, p.Mistake), p.Guess))
	}
	assert.Equal(t, links, strings.ReplaceAll(linksOf(network), "\n", ", "), text)
	assert.Equal(t, names, strings.Join(found, " "), text)
}

func TestLossOfLinkThatTimedOut(t *testing.T) {
	const headers = "loss,bandwidth"
	for _, c := range []struct{ working, dead, links, guess string }{
		{"0.3", "1", "x>y 300000000ppb", " loss:no_unit=fraction"},
		{"0.3", "0.5", "x>y 300000000ppb", " loss:no_unit=fraction"},
		{"3", "1", "x>y 30000000ppb", ""},
		{"1", "1", "x>y 10000000ppb", " loss:no_unit=percent"},
		{"0", "1", "x>y 0ppb", ""},
		{"3", "100", "x>y 30000000ppb, y>z 1000000000ppb", ""},
		{"30%", "100%", "x>y 300000000ppb, y>z 1000000000ppb", ""},
	} {
		checkTable(t, oneWayTable(headers, c.working+",", c.dead+",timeout"), c.links, "bandwidth:dead"+c.guess)
	}
	// A link that is switched off has measured nothing, so its loss says nothing about the scale.
	checkTable(t, oneWayTable("loss,status", "0.3,up", "1,disabled"),
		"x>y 3000000ppb", "status:unknown_value=switched_off loss:no_unit=percent")
	// The old loss of a dead link doesn't stop another column from revealing the scale.
	checkTable(t, oneWayTable("loss,pdr,status", "0.2,99.8%,up", "0.5,99.5%,down"), "x>y 2000000ppb", "status:dead")
	checkTable(t, oneWayTable("loss,pdr,status", "0.2,,up", "1,99%,down"),
		"x>y 2000000ppb", "status:dead loss:no_unit=percent")
}

func TestColumnsThatShareAScale(t *testing.T) {
	checkTable(t, oneWayTable("linkquality,tq", "51,51", "153,153", "51,51"),
		"x>y 800000000ppb, y>z 400000000ppb, z>w 800000000ppb", "linkquality:no_unit=0-255")
	checkTable(t, oneWayTable("linkquality,tq", "51,", ",204"),
		"x>y 800000000ppb, y>z 200000000ppb", "linkquality:no_unit=0-255")
	checkTable(t, oneWayTable("loss,plr", "0.5,", ",5"), "x>y 5000000ppb, y>z 50000000ppb", "")
}

// Users have these names in allow_warnings, so a file that keeps its reading must not get others.
func TestAgreeingColumnsGetNoOtherWarnings(t *testing.T) {
	const links = "x>y 200000000ppb, y>z 400000000ppb"
	for _, c := range []struct{ headers, first, second, names string }{
		{"loss_pct,quality", "20,204", "40,153", "quality:out_of_range"},
		{"pdr,quality", "80,80", "60,60", "pdr:no_unit=percent"},
		{"tq,quality", "204,204", "153,153", "quality:superseded tq:no_unit=0-255"},
		{"plr,loss", "0.2,20", "0.4,40", ""},
		{"pdr_pct,quality", "80.1,0.8", "60.1,0.6", "pdr_pct:superseded"},
	} {
		checkTable(t, oneWayTable(c.headers, c.first, c.second), links, c.names)
	}
}

func TestUnitThatAnotherColumnReveals(t *testing.T) {
	const headers, guessed = "latency,delay_us", "latency:no_unit delay_us:superseded"
	checkTable(t, oneWayTable(headers, "5,5", "7,7", "9,"),
		"x>y 5000ns, y>z 7000ns, z>w 9000ns", "delay_us:superseded latency:no_unit")
	checkTable(t, oneWayTable(headers, "5,5", "7,7", "9,2"), "x>y 5000000ns, y>z 7000000ns, z>w 9000000ns", guessed)
	checkTable(t, oneWayTable(headers, "5,5", "7,", "9,"), "x>y 5000000ns, y>z 7000000ns, z>w 9000000ns", guessed)
}

func TestMapWithBothDirectionsIsQuiet(t *testing.T) {
	const (
		links = "x>y 1000000ns, y>x 2000000ns, y>z 3000000ns, z>y 4000000ns"
		table = "source,target,type,delay\nx,y,wifi,1ms\ny,x,wifi,2ms\ny,z,other,3ms\nz,y,wifi,4ms\n"
		graph = `{"links": [
			{"id": 1, "source": "x", "target": "y", "type": "wifi", "delay": "1ms"},
			{"id": 2, "source": "y", "target": "x", "type": "wifi", "delay": "2ms"},
			{"id": 3, "source": "y", "target": "z", "type": "other", "delay": "3ms"},
			{"id": 4, "source": "z", "target": "y", "type": "wifi", "delay": "4ms"}]}`
	)
	checkTable(t, table, links, "")
	checkTable(t, "source,target,type,delay\nx,y,fiber,1ms\ny,x,wifi,1ms\n", both("x", "y", "1000000ns"), "")
	network, problems := parse(JSON, []byte(graph), 10, 10)
	assert.Equal(t, links, strings.ReplaceAll(linksOf(network), "\n", ", "))
	assert.Empty(t, problems)
}

func TestTitleWithTheWordsOfAHeader(t *testing.T) {
	checkTable(t, "From,1 March,To,31 March\nsrc,dst,delay_ms\nx,y,4\n", both("x", "y", "4000000ns"), "")
	checkTable(t, "source,target,comment\nx,y,delay\ny,z,5\n", "x>y, y>x, y>z, z>y", "")
}
