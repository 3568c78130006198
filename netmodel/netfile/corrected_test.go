package netfile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/internal/diagnostic"
	"meshsim/tests/testsize"
)

// both formats the two directions of a link as checkReadings expects them.
func both(a, b, values string) string {
	return strings.TrimSpace(a+">"+b+" "+values) + ", " + strings.TrimSpace(b+">"+a+" "+values)
}

func parseAssuming(text string, assume ...string) (links, problems string) {
	var found []diagnostic.Diagnostic
	rules := testRules(100, 100, &found)
	rules.Assume, _, _ = ParseAssumptions(assume, nil)
	network := Parse(CSV, textOf(text, &rules), rules)
	return strings.ReplaceAll(linksOf(network), "\n", ", "), told(found)
}

func TestPingOfEachSystem(t *testing.T) {
	const (
		head    = "\r\nPinging x with 32 bytes of data:\r\n"
		reply   = "Reply from x: bytes=32 time=8ms TTL=60\r\n"
		summary = "\r\nPing statistics for x:\r\n    Packets: Sent = 4, "
		bsd     = "PING x (192.0.2.7): 56 data bytes\n64 bytes from 192.0.2.7: icmp_seq=0 ttl=64 time=8.000 ms\n" +
			"Request timeout for icmp_seq 1\n\n--- x ping statistics ---\n4 packets transmitted, 1 packets received, 75.0% packet loss\n"
		ipv6 = "PING6(56=40+8+8 bytes) me --> y\n16 bytes from y, icmp_seq=0 hlim=64 time=2.000 ms\n"
	)
	timedOut := reply + strings.Repeat("Request timed out.\r\n", 3) + summary + "Received = 1, Lost = 3 (75% loss),\r\n"
	unreachable := strings.Repeat("Reply from y: Destination host unreachable.\r\n", 3) + summary + "Received = 4, Lost = 0 (0% loss),\r\n"
	want := both("here", "x", "4000000ns 500000000ppb")
	checkReadings(t, []reading{
		{"Windows", Log, head + timedOut, want, "equal loss"},
		{"Windows without a head", Log, timedOut, want, "equal loss"},
		{"unreachable", Log, head + reply + unreachable, want, "equal loss"},
		{"two logs", Log, head + timedOut + strings.ReplaceAll(bsd, "x", "y"), want + ", " + strings.ReplaceAll(want, "x", "y"), "equal loss"},
		{"then IPv6", Log, bsd + ipv6, want + ", " + both("here", "y", "1000000ns"), "equal loss"},
		{"IPv6 first", Log, ipv6 + bsd, both("here", "y", "1000000ns") + ", " + want, "equal loss"},
		{"BSD", Log, bsd, want, "equal loss"},
		{"with its command", Log, "ping -c 4 x\n" + bsd, want, "equal loss"},
		{"only the command names the host", Log, "ping x\nRisposta da x: byte=32 durata=8ms\n", both("here", "x", "4000000ns"), "the mean"},
	})
}

func TestBestOfParallelLinks(t *testing.T) {
	const note = "also linked"
	checkReadings(t, []reading{
		{"per direction", JSON, `[{"source":"a","target":"b","source_tq":0.2,"target_tq":0.9},
			{"source":"a","target":"b","source_tq":1,"target_tq":0.5}]`, "a>b 0ppb, b>a 100000000ppb", note},
		{"equal latency", CSV, "from,to,delay,loss\nx,y,2ms,9%\nx,y,2ms,1%\nx,y,2ms,5%\n", both("x", "y", "2000000ns 10000000ppb"), note},
		{"latency first", CSV, "from,to,delay,loss\nx,y,2ms,9%\nx,y,3ms,1%\n", both("x", "y", "2000000ns 90000000ppb"), note},
		{"not measured", CSV, "from,to,loss\nx,y,9%\nx,y,\n", both("x", "y", "90000000ppb"), note},
	})
}

func TestUnknownHeaders(t *testing.T) {
	const numbered, chain = "\n1 7 8 60\n2 8 9 45\n", "n7>n8, n8>n7, n8>n9, n9>n8"
	for _, c := range []struct{ text, assume, links, note string }{
		{"linkID nodeID nodeID Length(Km)" + numbered, "", chain, "columns 2 and 3"},
		{"span nodeID nodeID km" + numbered, "", chain, "columns 2 and 3"},
		{"edge head tail km" + numbered, "", chain, "columns 2 and 3"},
		{"k i j km" + numbered, "columns=id,source,target,comment", chain, ""},
		{"head,tail,km,year\n7,8,60,1\n8,9,,2\n", "", chain, "columns 1 and 2"},
		{"Von;Nach;km\np;q;1,5\n", "", both("p", "q", ""), "columns 1 and 2"},
		{"radio,sent,lost,busy\np,1,0,0\nq,2,0,0\n", "", "", "isolated pairs"},
		{"Quelle,Senke,Dauer\np,q,5ms\n", "", both("p", "q", ""), "columns 1 and 2"},
		{"edge,core,km\np,q,5\n", "", both("p", "q", ""), "columns 1 and 2"},
		{"p,q,<1\nr,s,3\n", "", "p>q, q>p, r>s, s>r", "has no header"},
		{"p,q,unknown\nr,s,3\n", "", "p>q, q>p, r>s, s>r", "has no header"},
		{"r1,r2,fast\nr3,r4,3\n", "columns=source,target,comment", "r1>r2, r2>r1, r3>r4, r4>r3", ""},
		{"hub,gw\ngw,1\n", "", "hub>gw, gw>hub, gw>n1, n1>gw", "has no header"},
		{"p,q,fast\nq,r,3\n", "", "p>q, q>p, q>r, r>q", "has no header"},
		{"p,q,n/a\nr,s,3\n", "", "p>q, q>p, r>s, s>r", "has no header"},
		{"p,q\nr,1\n", "", "p>q, q>p, r>n1, n1>r", "has no header"},
		{"a,b\n1,2\n", "columns=source,target", "a>b, b>a, n1>n2, n2>n1", ""},
	} {
		links, problems := parseAssuming(c.text, strings.Fields(c.assume)...)
		assert.Equal(t, c.links, links, c.text)
		assert.Contains(t, problems, c.note, c.text)
	}
	nodes, _ := readLocated(ParsePositions, "Ort,Ost,Nord\noak,1,2\n", "columns=name,x,y")
	assert.Equal(t, "oak: 0s 1,2", nodes)
	nodes, _ = readLocated(ParsePositions, "oak,N 47,E 8\nash,1,2\n", "columns=name,lat,lon")
	assert.Equal(t, "oak: 47N 8E; ash: 1N 2E", nodes)
}

func TestYAML(t *testing.T) {
	const anchors = "directed: True\nslow: &slow {latency: 4ms, loss: 1%}\nfast: &fast {<<: *slow, latency: 2ms}\nlinks:\n- {from: a, to: b, "
	const link, lab = "- {from: a, to: b}\n", "topology:\n  nodes: {a: {}, b: {}}\n  links:\n  - endpoints: ['a:e1', 'b:e1']\n  - "
	ab := both("a", "b", "")
	checkReadings(t, []reading{
		{"merge", YAML, anchors + "<<: *slow}", "a>b 4000000ns 10000000ppb", ""},
		{"own keys win", YAML, anchors + "<<: *fast, loss: 2%}", "a>b 2000000ns 20000000ppb", ""},
		{"earlier merges win", YAML, anchors + "<<: [*fast, *slow]}", "a>b 2000000ns 10000000ppb", ""},
		{"quoted key", YAML, anchors + "'<<': *slow}", "a>b", "attribute: <<"},
		{"numbers", YAML, anchors + "bw_bps: 10_000_000, latency_ms: 0x10, loss_pct: .5}", "a>b 16000000ns 5000000ppb 10000000bit/s", ""},
		{"names keep their spelling", YAML, "directed: yes\nlinks: [[True, no], {from: 0x1f, to: 1_2}]", "True>no, n0x1f>n1_2", ""},
		{"second document", YAML, link + "---\n- {from: b, to: c}\n", ab, "2: warning: the file has several documents"},
		{"broken second document", YAML, link + "---\n- {from: b\n", ab, "several documents"},
		{"empty documents", YAML, "---\n---\n" + link + "---\n", ab, ""},
		{"host", YAML, lab + "endpoints: ['a:e2', 'host:a2']", ab, "link to the host"},
		{"macvlan", YAML, lab + "endpoints: ['macvlan:eth0', 'a:e2']", ab, "link to the host"},
		{"management", YAML, lab + "endpoints: ['a:e2', 'mgmt-net:a2']", ab, "link to the host"},
		{"long form", YAML, lab + "{type: host, endpoint: {node: a}}", ab, "link to the host"},
		{"declared host", YAML, "topology: {nodes: {a: {}, host: {}}, links: [endpoints: ['a:e', 'host:e']]}", both("a", "host", ""), ""},
	})
}

func TestYAMLLimits(t *testing.T) {
	testsize.FullOnly(t)
	doubling := func(first, next string) string {
		text := "k0: &k0 " + first + "\n"
		for i := range 25 {
			text += fmt.Sprintf("k%d: &k%[1]d %s\n", i+1, strings.ReplaceAll(next, "*", fmt.Sprint("*k", i)))
		}
		return text
	}
	checkReadings(t, []reading{
		{"aliases", YAML, doubling("[1]", "[*, *]"), "", "too much data"},
		{"merges", YAML, doubling("{x: 1}", "{<<: [*, *]}"), "", "too much data"},
		{"empty merges", YAML, doubling("{}", "{<<: [*, *]}"), "", "too much data"},
		{"cyclic alias", YAML, "a: &a [*a]", "", "too deeply"},
		{"cyclic merge", YAML, "a: &a {<<: *a}", "", "too deeply"},
		{"cyclic list of merges", YAML, "a: {<<: &a [*a]}", "", "too deeply"},
	})
}

func TestGeoJSONWithoutGeometry(t *testing.T) {
	const (
		point    = `{"type":"Feature","geometry":{"type":"Point","coordinates":[8,47]},"properties":{"id":"a"}}`
		unplaced = `{"type":"Feature","geometry":null,"properties":{"id":"b"}}`
		link     = `{"type":"Feature","geometry":null,"properties":{"source":"a","target":"b","latency_ms":2}}`
	)
	collect := func(features ...string) string {
		return `{"type":"FeatureCollection","features":[` + strings.Join(features, ",") + "]}"
	}
	want := both("a", "b", "2000000ns")
	checkReadings(t, []reading{
		{"one place", JSON, collect(point, unplaced, link), want, "without a position: b"},
		{"no place", JSON, collect(unplaced, link), want, "without a position: b"},
		{"only links", JSON, collect(link), want, ""},
		{"sites with dates", JSON, strings.ReplaceAll(collect(point, unplaced), `"id"`, `"start":2020,"end":2024,"id"`), "", "has no links"},
	})
	_, problems := readLocated(ParsePositions, point+"\n"+point)
	assert.Contains(t, problems, "2: the file has several documents")
}

func TestGPXTimesAreUTC(t *testing.T) {
	want, _ := readLocated(ParseMovement, walk)
	for _, unzoned := range []string{"08:15:00", "08:15:00.000"} {
		got, problems := readLocated(ParseMovement, strings.Replace(walk, "08:15:00Z", unzoned, 1))
		assert.Equal(t, want, got, problems)
	}
}
