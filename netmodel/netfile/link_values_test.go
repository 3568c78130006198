package netfile

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// reading is a text with the links that it means, and a part of what is said of it; no
// note means that nothing is said.
type reading struct {
	name              string
	format            Format
	text, links, note string
}

func checkReadings(t *testing.T, readings []reading) {
	for _, c := range readings {
		t.Run(c.name, func(t *testing.T) {
			network, problems := parse(c.format, []byte(c.text), 100, 100)
			assert.Equal(t, c.links, strings.ReplaceAll(linksOf(network), "\n", ", "))
			if assert.Contains(t, told(problems), c.note); c.note == "" {
				assert.Empty(t, problems)
			}
		})
	}
}

func TestValuesOfLinks(t *testing.T) {
	checkReadings(t, []reading{
		{"fractions of Mbit/s", DOT, "digraph { a -> b [bw=5.5]; b -> c [bw=0.25]; c -> d [bw=2000000] }", "a>b 5500000bit/s, b>c 250000bit/s, c>d 2000000bit/s", "assuming Mbit/s"},
		{"fractions of bit/s", DOT, "digraph { a -> b [bw=9600.5] }", "a>b 9601bit/s", "assuming bit/s"},
		{"bytes in a name", DOT, `digraph { a -> b [bandwidth_MBps=10]; b -> c ["Rate (kB/s)"=2]; c -> d ["Speed [Mb/s]"=3] }`, "a>b 80000000bit/s, b>c 16000bit/s, c>d 3000000bit/s", ""},
		{"bits in capitals", DOT, "digraph { a -> b [BANDWIDTH_MBPS=10]; b -> c [bandwidthMbps=1] }", "a>b 10000000bit/s, b>c 1000000bit/s", ""},
		{"letters that grow in lower case", DOT, `digraph { a -> b [bw="1 ȺȺȺȺ/s"] }`, "a>b", "is not a number with a known unit"},
		{"latency and round trip", DOT, "digraph { a -> b [latency_ms=4 rtt_ms=100] }", "a>b 50000000ns", `latency_ms: is ignored because rtt_ms also gives the latency (--assume rtt_ms=comment`},
		{"a name that a shell would split", DOT, `digraph { a -> b [latency_ms=4 "rtt ms"=100] }`, "a>b 50000000ns", `(--assume 'rtt ms=comment' `},
		{"two rates", DOT, `digraph { a -> b [rate="5Mbit/s" capacity="9Mbit/s"] }`, "a>b 5000000bit/s", "capacity: is ignored because rate"},
		{"a bad value beside a good one", DOT, `digraph { a -> b [latency=soon delay="4ms"] }`, "a>b 4000000ns", "; ignored"},
		{"one direction differs", JSON, `{"links":[{"source":"a","target":"b","latency_ms":4,"target_latency_ms":6}]}`, "a>b 4000000ns, b>a 6000000ns", ""},
		{"units of tc", DOT, `digraph { a -> b [tc="delay 1500 loss random 5% rate 1mbps"]; b -> c [tc="netem rate 2mbit"] }`, "a>b 1500000ns 50000000ppb 8000000bit/s, b>c 2000000bit/s", ""},
		{"other options of tc", DOT, `digraph { a -> b [tc="delay 10ms 2ms corrupt 1%"] }`, "a>b 10000000ns", `tc = "2ms corrupt 1%": is ignored`},
		{"a bare round trip", DOT, "digraph { a -> b [rtt=8] }", "a>b 4000000ns", "--assume rtt=s"},
	})
}

func TestUnitsInNames(t *testing.T) {
	var readings []reading
	for want, names := range map[string][]string{
		"5000000ppb":    {"loss_pct", "loss pct", "LossPct", "losspct", "LOSS_PCT", "pct_loss", "% loss", "loss_perc", "loss_pc", "loss (%)", "loss ％", "packet-loss-percentage", "Loss in percent"},
		"500000ppb":     {"loss (‰)", "loss per mille"},
		"500ppb":        {"loss_ppm"},
		"500000000ppb":  {"loss_fraction"},
		"30000000000ns": {"latency_minutes", "Latency in min"},
		"500ns":         {"latencyus", "Latency in µs"},
	} {
		for _, name := range names {
			readings = append(readings,
				reading{name, CSV, "source,target,direction," + name + "\na,b,forward,0.5\n", "a>b " + want, ""},
				reading{name, DOT, `digraph { a -> b ["` + name + `"=0.5] }`, "a>b " + want, ""})
		}
	}
	for _, name := range []string{"delays", "min_latency", "latency_min", "rttMin", "DELAY_MIN"} {
		readings = append(readings, reading{name, DOT, "digraph { a -> b [" + name + "=0.5] }", "a>b", name})
	}
	checkReadings(t, readings)
}

func TestFractionsOfAnUplink(t *testing.T) {
	network, _ := parse(DOT, []byte("graph { a [uplink=0.25 downlink=2.5] }"), 100, 100)
	assert.Equal(t, Node{ID: "a", Uplink: 250_000, Downlink: 2_500_000}, network.Nodes[0])
}

func TestDirectionsOfLinks(t *testing.T) {
	checkReadings(t, []reading{
		{"GML", GML, `graph [ node [ id "a" ] node [ id "b" ] edge [ source "a" target "b" direction "forward" ] ]`, "a>b", ""},
		{"DOT", DOT, "digraph { a -> b [direction=both] }", "a>b, b>a", ""},
		{"JSON", JSON, `{"links":[{"source":"a","target":"b","type":"Directed"},{"source":"b","target":"c","type":1}]}`, "a>b, b>c, c>b", ""},
		{"beside a type", CSV, "source,target,direction,type\nx,y,forward,backbone\n", "x>y", ""},
		{"beside a numbered type", CSV, "source,target,direction,type\nx,y,forward,3\n", "x>y", "unknown link attribute: type"},
		{"types by number", CSV, "source,target,type\nx,y,1\n", "x>y, y>x", "unknown link attribute: type"},
		{"a word that is none", JSON, `{"links":[{"source":"a","target":"b","direction":"north"}]}`, "a>b, b>a", "is not a direction"},
	})
}

func TestColumnsForOneDirection(t *testing.T) {
	const unequal = "p>q 1000000bit/s, q>p 8000000bit/s"
	table := func(columns string) string { return "Site A,Site B," + columns + "\np,q,1,8\n" }
	checkReadings(t, []reading{
		{"arrows", CSV, table("Bandwidth A->B (Mbps),Bandwidth B->A (Mbps)"), unequal, ""},
		{"the unit first", CSV, table("Capacity (Mbit/s) A to B,Capacity (Mbit/s) B to A"), unequal, ""},
		{"words", CSV, table("bandwidth_forward_mbps,bandwidth_reverse_mbps"), unequal, ""},
		{"a left arrow", CSV, table("Bandwidth A→B (Mbps),Bandwidth A←B (Mbps)"), unequal, ""},
		{"both ways", CSV, table("Latency A<->B (ms),Loss % B->A"), "p>q 1000000ns, q>p 1000000ns 80000000ppb", ""},
		{"the direction first", CSV, table("Forward bandwidth (Mbps),A<-B delay"), "p>q, q>p",
			"=bandwidth_Mbps_forward reads the bandwidth)\n" +
				"2: warning: ignored 1 unknown link attribute: A<-B delay (--assume A_B_delay=delay_reverse "},
		{"a timer of spanning trees", CSV, table("forward_delay,name_ab"), "p>q, q>p",
			"reads the latency)\n2: warning: ignored 1 unknown link attribute: name_ab"},
	})
}
