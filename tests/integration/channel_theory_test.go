package integration

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

const (
	frameTime     = time.Millisecond // 125 bytes, with the header, at 1 Mbit/s
	offeredFrames = 102_000          // the mean; every run offers at least 100,000
)

// accessScenario has Poisson sources that together offer n0 the load, in frames per frameTime.
func accessScenario(t *testing.T, row givenRow, duration time.Duration) string {
	senders := int(row.number(t, "senders"))
	interval := time.Duration(float64(senders) * float64(frameTime) / row.number(t, "load_G"))
	var text strings.Builder
	fmt.Fprintf(&text, `duration = "%dns"
routing = { strategy = "direct" }
traffic = [{ from = { all_but = ["n0"] }, to = "n0", interval = "%dns", size = 120 }]
[radio]
bitrate = "1Mbit/s"
preamble = "0s"
header = 5
retries = 0
queue = "unlimited"
capture = "6dB"
lock = false
`, duration, interval)
	// ALOHA senders don't listen, so they need no links to each other.
	star := fmt.Sprintf("[topology]\nkind = \"star\"\nnodes = %d\n", senders+1)
	const csma = "access = \"csma\"\nwindow = [1, 1]\nsenses = 1\n"
	switch row["case"] {
	case "aloha":
		text.WriteString("access = \"aloha\"\nturnaround = \"1ns\"\n" + star)
	case "aloha_capture":
		text.WriteString("access = \"aloha\"\nturnaround = \"1ns\"\n" + star)
		for i := 1; i <= senders/2; i++ {
			fmt.Fprintf(&text, "[[node]]\nid = \"n%d\"\npower = \"9dBm\"\n", i)
		}
	case "slotted":
		fmt.Fprintf(&text, "access = \"slotted\"\nturnaround = \"1ns\"\nslot = %q\n%s", frameTime, star)
	case "csma":
		turnaround := time.Duration(row.number(t, "a") * float64(frameTime))
		fmt.Fprintf(&text, "%sturnaround = \"%dns\"\n[topology]\nkind = \"full\"\nnodes = %d\n", csma, turnaround, senders+1)
	case "hidden_pair", "hidden_groups":
		text.WriteString(csma + "turnaround = \"1ns\"\n[topology]\nkind = \"field\"\nrange = \"100m\"\n")
		text.WriteString("[[node]]\nid = \"n0\"\nx = \"70m\"\ny = \"0m\"\n")
		for i := 1; i <= senders; i++ {
			fmt.Fprintf(&text, "[[node]]\nid = \"n%d\"\nx = \"%dm\"\ny = \"0m\"\n", i, i%2*140)
		}
	default:
		t.Fatalf("unknown case %q", row["case"])
	}
	return text.String()
}

func TestThroughputAgainstClosedForms(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for i, row := range givenRows(t, "theory/access.csv") {
		t.Run(fmt.Sprintf("%s/G=%s/a=%s", row["case"], row["load_G"], cmp.Or(row["a"], "0")), func(t *testing.T) {
			if i%3 != 0 {
				testsize.ExtraExample(t)
			}
			frameTimes := int(offeredFrames / row.number(t, "load_G"))
			m := runChannel(t, loadChannel(t, accessScenario(t, row, time.Duration(frameTimes)*frameTime)), 1)
			require.GreaterOrEqual(t, m.Traffic.Sent, int64(100_000))
			column := "S_finite"
			if row[column] == "" {
				column = "S_infinite"
			}
			want, got := row.number(t, column), float64(m.Traffic.Delivered)/float64(frameTimes)
			t.Logf("throughput %.4f, expected %.4f (%+.4f)", got, want, got-want)
			assert.InDelta(t, want, got, 0.01)
		})
	}
}
