package topology_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

// doubtfulFile is a file that is refused unless the scenario accepts a warning, or embeds the file.
type doubtfulFile struct {
	name, text string
	cause      string // a part of the error
	warning    string // the end of the name that accepts it
	guessed    string // the links that it then has
	assume     string // that settles it, or ""
	stated     string // the links under that assumption
}

const (
	lossHeader = "source,target,latency_ms,loss\n"
	planHeader = "source,target,start,end,"
	matrixTop  = "Latency (ms),Oslo,Rome,Zurich,Kobe\nOslo,,20,15,110\nRome,20,,10,105\n"
)

var doubtfulFiles = []doubtfulFile{
	{"one.csv", lossHeader + "a,b,5,0.3\nb,c,5,0.4\nc,d,5,1", "0.3 may mean 0.3% or 30%", "loss:no_unit=percent",
		"a>b 5ms 0.3% 0, b>c 5ms 0.4% 0, c>d 5ms 1% 0", "loss=fraction", "a>b 5ms 30% 0, b>c 5ms 40% 0, c>d 5ms 100% 0"},
	{"half.csv", lossHeader + "a,b,5,0.5\nb,c,5,0.2", "0.5 may mean 0.5% or 50%", "loss:no_unit=fraction",
		"a>b 5ms 50% 0, b>c 5ms 20% 0", "loss=percent", "a>b 5ms 0.5% 0, b>c 5ms 0.2% 0"},
	{"half.json", `{"links": [{"source": "a", "target": "b", "packet_loss": 0.5}]}`, "0.5% or 50%", "links.packet_loss:no_unit",
		"a>b 1ms 50% 0", "loss=percent", "a>b 1ms 0.5% 0"},
	{"rate.csv", "source,target,latency_ms,bandwidth\na,b,5,2500\nb,c,5,10000", "bit/s, kbit/s or Mbit/s", "bandwidth:no_unit=bit/s",
		"a>b 5ms 0% 2500, b>c 5ms 0% 10000", "bandwidth=Mbit/s", "a>b 5ms 0% 2500000000, b>c 5ms 0% 10000000000"},
	{"rate.dot", "graph { a -- b [bw=100] }", "bit/s, kbit/s or Mbit/s", "bw:no_unit",
		"a>b 1ms 0% 100000000", "bandwidth=kbit/s", "a>b 1ms 0% 100000"},
	{"uplink.dot", "graph { a [uplink=2500]; a -- b }", "uplink_mbps", "uplink:no_unit", "a>b 1ms 0% 0", "uplink=kbit/s", "a>b 1ms 0% 0"},
	{"net.sndlib", "?SNDlib native format; type: network\nNODES (\na\nb\n)\nLINKS (\nL ( a b ) 5 0 0 0 ( )\n)", "MBITPERSEC", "no_unit",
		"a>b 1ms 0% 5000000", "bandwidth=Mbit/s", "a>b 1ms 0% 5000000"},
	{"tq.csv", "source,target,tq\na,b,51", "to 100 or to 255", "tq:no_unit=percent", "a>b 1ms 49% 0", "tq=tq", "a>b 1ms 80% 0"},
	{"planned.csv", "source,target,latency_ms,status\na,b,5,up\nb,c,5,planned", "neither up nor down", "status:unknown_value=planned",
		"a>b 5ms 0% 0, b>c 5ms 0% 0", "planned=down", "a>b 5ms 0% 0"},
	{"cell.csv", "source,target,latency_ms,loss_percent\na,b,5,0\nb,c,5,30-40", `"30-40": is not a number`, "loss_percent:bad_value",
		"a>b 5ms 0% 0, b>c 5ms 0% 0", "", ""},
	{"range.csv", lossHeader + "a,b,5,140%", "is out of range", "loss:out_of_range", "a>b 5ms 0% 0", "", ""},
	{"marks.csv", "source;target;latency_ms\na;b;1.200\nb;c;900", "1.200 may mean 1.200 (--assume decimal=point) or 1200", "decimal_mark=fraction",
		"a>b 1.2ms 0% 0, b>c 900ms 0% 0", "decimal=comma", "a>b 1.2s 0% 0, b>c 900ms 0% 0"},
	{"plan", "source;target;start;end;latency\na;b;0s;9s;1,200", "1,200 may mean 1200", "decimal_mark",
		"a>b 1.2ms 0% 0", "decimal=point", "a>b 1.2s 0% 0"},
	{"state.csv", "source,target,Link Status\na,b,up\nb,c,down", "may mean that the link doesn't work", "Link Status:possible_status",
		"a>b 1ms 0% 0, b>c 1ms 0% 0", "Link_Status=status", "a>b 1ms 0% 0"},
	{"none.csv", "source,target,bandwidth_mbps\na,b,0", "a dead link or no limit", "bandwidth_mbps:zero", "a>b 1ms 0% 0", "", ""},
	{"caption.dot", `graph { a -- b [label="5ms, 60% loss"] }`, "is not one value", "label:bad_value",
		"a>b 1ms 0% 0", "label=comment", "a>b 1ms 0% 0"},
	{"title.csv", "Packet loss (%)\n,a,b\na,0,40\nb,40,0", `matrix of "Packet loss (%)"`, "other_measure",
		"a>b 40ms 0% 0", "layout=matrix", "a>b 40ms 0% 0"},
	{"corner.csv", "Bandwidth,a,b\na,0,40\nb,40,0", `matrix of "Bandwidth"`, "other_measure",
		"a>b 40ms 0% 0", "layout=matrix", "a>b 40ms 0% 0"},
	{"level.csv", "tx,rx,rssi\np,q,120.5", "a negative number of dBm", "rssi:bad_value", "p>q 1ms 0% 0", "", ""},
	{"power.csv", "tx,rx,tx_power\np,q,100", "too high for dBm", "tx_power:bad_value", "p>q 1ms 0% 0", "", ""},
	{"twice.gml", "graph [ node [id 1] node [id 2] edge [source 1 target 2 delay_ms 5 delay_ms 9] ]", "is given twice",
		"edge.delay_ms:superseded", "n1>n2 5ms 0% 0", "", ""},
	{"twice.json", `{"links": [{"source": "a", "target": "b", "delay_ms": 5, "delay_ms": 9}]}`, "is given twice",
		"links.delay_ms:given_twice", "a>b 5ms 0% 0", "", ""},
	{"item.edges", "a b {'delay_ms': 5, loss}", "is not a dictionary item", "bad_item", "a>b 5ms 0% 0", "", ""},
	{"moved.csv", "from,to,from lat,from lon\na,b,47,8\na,c,48,8", "a has another position", "two_positions",
		"a>b 1ms 0% 0, a>c 1ms 0% 0", "", ""},
	{"role.csv", "source,target,source role\na,b,client\na,c,router", "differs from an earlier value", "source role:conflict",
		"a>b 1ms 0% 0, a>c 1ms 0% 0", "", ""},
	{"row.csv", matrixTop + "Zürich,15,10,,108\nKobe,110,105,108,", `"Zürich" has no column of that name, and the column "Zurich"`,
		"unread_row", "Oslo>Rome 20ms 0% 0", "", ""},
	{"column.csv", "ms,a,b,km\na,,4,70\nb,4,,90", `the column "km" has no row`, "unread_column",
		"a>b 4ms 0% 0", "km=comment", "a>b 4ms 0% 0"},
	{"plan", planHeader + "loss\na,b,0s,9s,0.5", "0.5% or 50%", "loss:no_unit=fraction", "a>b 1ms 50% 0", "loss=percent", "a>b 1ms 0.5% 0"},
	{"plan", planHeader + "rate\na,b,0s,9s,2.5", "kbit/s or Mbit/s", "bandwidth:no_unit=mbit/s",
		"a>b 1ms 0% 2500000", "bandwidth=kbit/s", "a>b 1ms 0% 2500"},
	{"plan", planHeader + "status\na,b,0s,9s,up\nb,c,0s,9s,planned", "neither up nor down", "status:unknown_value=planned",
		"a>b 1ms 0% 0, b>c 1ms 0% 0", "planned=down", "a>b 1ms 0% 0"},
	{"plan", planHeader + "loss\na,b,0s,9s,much", `"much"`, "loss:bad_value", "a>b 1ms 0% 0", "", ""},
	{"plan", planHeader + "\na,b,0s,9s\nb,c,9s,2s", "is before the start", "end:before_start", "a>b 1ms 0% 0", "", ""},
	{"plan", planHeader + "end\na,b,0s,9s,5s", "names two columns", "end:duplicate_column", "a>b 1ms 0% 0", "", ""},
	{"plan", planHeader + "queue\na,b,0s,2s,5\na,b,4s,9s,7", "differs between contacts", "queue:conflict", "a>b 1ms 0% 0", "", ""},
	{"plan", `{"contacts":[{"source":1,"dest":2,"startTime":0,"endTime":9,"rateBitsPerSec":-5}]}`, "is not a rate", "rate:bad_value",
		"n1>n2 1ms 0% 0", "", ""},
}

func topologyReading(name string) string {
	if name == "plan" {
		return scenariotest.ContactsTopology
	}
	return networkAt(name)
}

func TestGuessedOrDroppedValueIsAnError(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, c := range doubtfulFiles {
		t.Run(c.name+" "+c.warning, func(t *testing.T) {
			topology := topologyReading(c.name)
			_, err := scenariotest.Parse(topology, c.name, c.text)
			require.ErrorContains(t, err, c.cause)

			links, _ := firstDirections(t, fmt.Sprintf("allow_warnings = ['file:%s:%s']\n%s", c.name, c.warning, topology), c.name, c.text)
			assert.Equal(t, c.guessed, links, "accepted by name")
			links, _ = firstDirections(t, fmt.Sprintf("%s[files]\n%q = %q", topology, c.name, c.text+"\n"), "unused", "")
			assert.Equal(t, c.guessed, links, "embedded")
			if c.assume != "" {
				assert.ErrorContains(t, err, "--assume "+c.assume)
				links, _ = firstDirections(t, "assume = ['"+c.assume+"']\n"+topology, c.name, c.text)
				assert.Equal(t, c.stated, links)
			}
		})
	}
}

func TestValueWithOneReadingIsNoError(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, text, links string }{
		{"zeros.csv", lossHeader + "a,b,5,0", "a>b 5ms 0% 0"},
		{"above.csv", lossHeader + "a,b,5,0.5\nb,c,5,2", "a>b 5ms 0.5% 0, b>c 5ms 2% 0"},
		{"absent.csv", "source,target,latency,loss,status\na,b,5,n/a,-\nb,c,5,,ＯＫ.", "a>b 5ms 0% 0, b>c 5ms 0% 0"},
		{"advised.csv", "source,target,loss_fraction,bandwidth_mbps\na,b,0.5,2", "a>b 1ms 50% 2000000"},
		{"confirmed.csv", "source,target,loss,pdr,bw,rate_mbps\na,b,0.5,50%,2,2", "a>b 1ms 50% 2000000"},
		{"unknown.csv", "source,target,port,port,owner\na,b,1,2,club", "a>b 1ms 0% 0"},
		{"shadow.dot", `graph { a [host_bandwidth_up="1Gbit/s"]; a -- b [packet_loss=0.5] }`, "a>b 1ms 50% 0"},
		{"marks.csv", "source;target;latency_ms\na;b;1.200\nb;c;4,5", "a>b 1.2s 0% 0, b>c 4.5ms 0% 0"},
		{"state.csv", "source,target,Link Status\na,b,up", "a>b 1ms 0% 0"},
		{"caption.dot", `graph { a -- b [label="eth0 to port 3"] }`, "a>b 1ms 0% 0"},
		{"lower.csv", "-,-,-\n5,-,-\n7,3,-", "n0>n1 5ms 0% 0, n0>n2 7ms 0% 0, n1>n2 3ms 0% 0"},
		{"upper.csv", "-,5,7\n-,-,3\n-,-,-", "n0>n1 5ms 0% 0, n0>n2 7ms 0% 0, n1>n2 3ms 0% 0"},
		{"totals.csv", "ms,a,b,Mean,Remarks\na,,4,4,ok\nb,4,,4,\nTotal,4,4\nSamples,100", "a>b 4ms 0% 0"},
	} {
		links, _ := firstDirections(t, networkAt(c.name), c.name, c.text)
		assert.Equal(t, c.links, links, c.name)
	}
}

func TestMatrixNamesTheRowOrColumnThatBreaksIt(t *testing.T) {
	t.Parallel()
	const matrix = `Latency (ms),Oslo,Rome,Lima,Pune,Zurich,Kobe,Suva
Oslo,,20,95,70,15,110,160
Rome,20,,90,60,10,105,165
Lima,95,90,,150,92,120,115
Pune,70,60,150,,62,55,90
Zurich,15,10,92,62,,108,162
Kobe,110,105,120,55,108,,45
Suva,160,165,115,90,162,45,`
	assert.Len(t, scenariotest.Mesh(t, networkAt("m.csv"), "m.csv", matrix).Links, 7*6)
	for _, c := range []struct{ old, new, cause string }{
		{"\nZurich", "\nZürich", `m.csv:6: the row "Zürich" has no column`},
		{"\nRome", "\nRoma", `the column "Rome" has no row`},
		{"\nRome,20,,90,60,10,105,165", "", `the column "Rome" has no row`},
		{"\nRome", "\nBern,1,2,3,4,5,6,7\nRome", `m.csv:3: the row "Bern" has no column`},
		{"\nRome", "\nEurope\nRome", "cut off from the matrix by line 3"},
		{"\nSuva", "\nKobe", `"Kobe" has a second row`},
		{"Rome,Lima", "Rome,Rome", `"Rome" has a second column`},
		{"162,45,", "162,45,,7", "column 9 has numbers, but no name"},
	} {
		_, err := scenariotest.Parse(networkAt("m.csv"), "m.csv", strings.Replace(matrix, c.old, c.new, 1))
		assert.ErrorContains(t, err, c.cause)
	}
}

func TestDoubtsAboutOtherTablesAreErrors(t *testing.T) {
	t.Parallel()
	flows := scenariotest.FileTopology + "[[traffic]]\nfile = 'f.csv'\n"
	tracks := "topology = { kind = 'field', range = '50m' }\nmobility = [{ kind = 'file', path = 'f.csv' }]\n"
	samples := scenariotest.Line("2") + "[link]\nlatency = { profile = { file = 'f.csv' } }\n"
	for _, c := range []struct{ scenario, table, cause, warning string }{
		{flows, "time,source,destination,interval,size\n0s,a,c,10ms,1000\n30s,a,c,10ms,1000",
			"--assume f.csv:interval=comment", "interval:unused"},
		{flows, "time,source,destination,period\n0s,a,c,10ms", "--assume f.csv:period=comment", "interval:unused"},
		{flows, "source,destination,start,interval,stop\na,c,5s,1s,2s", "is not after the start", "stop:before_start"},
		{tracks, "time,node,x,y,role\n0,a,0,0,chief\n0,b,9,0,\n5,a,5,5,", `"chief"`, "role:bad_value"},
		{samples, "time,latency,loss\n0s,8ms,0.5", "name the column loss_percent", "loss:no_unit=fraction"},
	} {
		files := []string{"l.csv", "source,target\na,b\nb,c", "f.csv", c.table}
		_, err := scenariotest.Parse(c.scenario, files...)
		assert.ErrorContains(t, err, c.cause)
		_, err = scenariotest.Parse("allow_warnings = ['file:f.csv:"+c.warning+"']\n"+c.scenario, files...)
		assert.NoError(t, err, c.table)
	}
}
