package netfile

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestRepeatedRows(t *testing.T) {
	const plain = "from,to,latency_ms,loss_pct,bandwidth_bps\n"
	const timed = "time," + plain
	both := func(values string) string { return "p>q " + values + ", q>p " + values }
	checkReadings(t, []reading{
		{"an outage", CSV, timed + "10:00,p,q,80,0\n10:05,p,q,,100\n10:10,p,q,84,0\n", both("82000000ns 333333333ppb"), "the mean"},
		{"an outage first", CSV, timed + "1,p,q,,100\n2,p,q,80,,2000\n3,p,q,84,0,4000\n", both("82000000ns 500000000ppb 3000bit/s"), "the mean"},
		{"each direction", CSV, timed + "1,p,q,2\n2,p,q,4\n3,q,p,10\n4,q,p,20\n5,p,q,6\n", "p>q 4000000ns, q>p 15000000ns", "the mean"},
		{"a column per direction", CSV, "time,source,target,source_loss,target_loss\n1,p,q,10%,10%\n2,p,q,10%,30%\n",
			"p>q 100000000ppb, q>p 200000000ppb", "the mean"},
		{"no time column", CSV, plain + "p,q,90,40\np,q,85,35\np,q,80,1\n", both("80000000ns 10000000ppb"), "count as one link"},
		{"one line", JSON, `{"links":[["p","q",{"latency_ms":4}],["p","q",{"latency_ms":3}]]}`, both("3000000ns"), "only one of these parallel links"},
		{"a missing latency", CSV, plain + "p,q,,100\np,q,80,1\np,q,,100\n", both("80000000ns 10000000ppb"), "count as one link"},
		{"a missing loss", CSV, plain + "p,q,80\np,q,80,1\n", both("80000000ns 10000000ppb"), "count as one link"},
		{"a missing bandwidth", CSV, plain + "p,q,80\np,q,80,,2000\n", both("80000000ns 2000bit/s"), "count as one link"},
	})
}

func TestTimeColumnIsNotReportedAsIgnored(t *testing.T) {
	for header, cells := range map[string]string{"time": "10:00", "Time (s)": "5", "date,time": "2026-03-01,10:00"} {
		row := cells + ",p,q,2,12\n"
		_, problems := parse(CSV, []byte(header+",from,to,latency_ms,rainfall\n"+row+row), 100, 100)
		assert.Contains(t, told(problems), "only marks repeated rows as measurements to average", header)
		assert.Contains(t, told(problems), "ignored 1 unknown link attribute: rainfall", header)
	}
}

func TestUnfamiliarHeaders(t *testing.T) {
	const link = "p>q 3000000ns, q>p 3000000ns"
	checkReadings(t, []reading{
		{"unknown ends", CSV, "Device A,Device B,Latency (ms)\np,q,3\n", link, "columns 1 and 2"},
		{"one known end", CSV, "Node,Target,latency_ms\np,q,3\n", link, "columns 1 and 2"},
		{"a time is no end", CSV, "time,probe,latency_ms\n10:00,q,3\n", "", "has no columns for the two ends"},
		{"only words", CSV, "DeviceA,DeviceB,Medium\np,q,fibre\n", "DeviceA>DeviceB, DeviceB>DeviceA, p>q, q>p", "may be a header"},
		{"unknown values", CSV, "from,to,link_delay_ms\np,q,3\n", "p>q, q>p", "--assume link_delay_ms=delay_ms"},
	})
}

func TestNeighboursOfBabeld(t *testing.T) {
	dump := func(id, address string) string {
		return "my-id " + id + "\nadd interface e up true ipv6 " + address + "\n"
	}
	hears := func(address string) string { return "add neighbour 1 address " + address + " txcost 256\n" }
	p, q := dump("p", "fe80::1"), dump("q", "fe80::2")
	checkReadings(t, []reading{
		{"expired routes", Log, p + hears("fe80::2") + q + hears("fe80::1"), "q>p, p>q", ""},
		{"one way", Log, p + hears("fe80::2") + q, "q>p", ""},
		{"an infinite cost", Log, p + "add neighbour 1 address q txcost 65535\n", "q>p", ""},
		{"a shared address", Log, p + hears("fe80::2") + q + dump("r", "fe80::2"), "fe80::2>p, p>fe80::2", "no dump"},
	})
}

func TestAveragingNamesTheColumnToSetAside(t *testing.T) {
	_, problems := parse(CSV, []byte("from,to,latency_ms,date\np,q,4,2021-03-01\np,q,600,2019-07-12\n"), 100, 100)
	assert.Contains(t, told(problems), `--assume date=comment`)
}

func TestETXCoversBothDirections(t *testing.T) {
	checkReadings(t, []reading{
		{"a square", CSV, "from,to,etx\np,q,4\n", "p>q 500000000ppb, q>p 500000000ppb", ""},
		{"a decimal comma", CSV, "from;to;etx\np;q;6,25\n", "p>q 600000000ppb, q>p 600000000ppb", ""},
	})
}

// With the metric etx_ffeth, olsrd divides the cost of a lossless Ethernet link by ten.
func TestETXBelowOneMeansNoLoss(t *testing.T) {
	const olsr = `{"type": "NetworkGraph", "protocol": "olsrv1", "version": "0.9.8", "metric": "etx",
 "nodes": [{"id": "10.21.0.4"}, {"id": "10.21.0.9"}, {"id": "10.21.3.1"}, {"id": "10.21.7.2"}],
 "links": [
  {"source": "10.21.0.4", "target": "10.21.0.9", "cost": 0.099609},
  {"source": "10.21.0.9", "target": "10.21.3.1", "cost": 1.31},
  {"source": "10.21.3.1", "target": "10.21.7.2", "cost": 2.05},
  {"source": "10.21.7.2", "target": "10.21.0.4", "cost": 1.08}]}`
	// The other links lose 1 − 1/√ETX.
	const losses = "10.21.0.4>10.21.0.9 0ppb, 10.21.0.9>10.21.0.4 0ppb, " +
		"10.21.0.9>10.21.3.1 126295943ppb, 10.21.3.1>10.21.0.9 126295943ppb, " +
		"10.21.3.1>10.21.7.2 301569704ppb, 10.21.7.2>10.21.3.1 301569704ppb, " +
		"10.21.7.2>10.21.0.4 37749551ppb, 10.21.0.4>10.21.7.2 37749551ppb"
	const lossless = "p>q 0ppb, q>p 0ppb"
	checkReadings(t, []reading{
		{"NetJSON", JSON, olsr, losses, ""},
		{"CSV", CSV, "from,to,etx\np,q,0.1\n", lossless, ""},
		{"DOT", DOT, "graph { p -- q [etx=0.1] }", lossless, ""},
		{"zero", CSV, "from,to,etx\np,q,0\n", "p>q, q>p", "allowed: above 0"},
		{"negative", CSV, "from,to,etx\np,q,-0.1\n", "p>q, q>p", "must not be negative"},
	})
}
