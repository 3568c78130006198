package integration

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// hiddenSenders has two nodes that can't hear each other, and send to a third at the same instants.
const hiddenSenders = `duration = "30m"
topology = { kind = "star", nodes = 3 }
radio = { preset = "long_fast" }
routing = { strategy = "direct" }
traffic = [{ from = ["n1", "n2"], to = "n0", arrivals = "periodic", start = "5m", interval = "2m", count = 10, size = 40 }]
`

func TestRetriesOfHiddenSendersArrive(t *testing.T) {
	t.Parallel()
	for _, radio := range []string{
		`{ preset = "long_fast", retries = 3 }`, `{ preset = "long_fast", retries = 3, access = "slotted" }`,
		`{ bitrate = "50kbit/s", access = "aloha", capture = "6dB" }`,
	} {
		paused := runChannel(t, loadChannel(t, hiddenSenders, "radio="+radio), 1)
		assert.GreaterOrEqual(t, paused.Traffic.Delivered, int64(18), radio)
		hasty := runChannel(t, loadChannel(t, hiddenSenders, "radio="+radio, "radio.retry_window=0"), 1)
		assert.LessOrEqual(t, hasty.Traffic.Delivered, int64(10), radio)
	}
}

// The sessions' time-outs are equal, because both are rto_min.
func TestRetransmissionsOfHiddenSendersArrive(t *testing.T) {
	t.Parallel()
	m := runChannel(t, loadChannel(t, hiddenSenders, `session={ enabled = true, rto_min = "20s", `+
		`heartbeat = "1h", heartbeat_timeout = "2h", reconnect_min = "10s", reconnect_max = "20s", jitter = "50%" }`), 1)
	assert.EqualValues(t, 20, m.Traffic.Delivered)
}

// A full frame takes 6,880 µs on average: back-off 1,120, sensing 128, turnaround 192, frame 4,256,
// turnaround 192, acknowledgement 352 and spacing 640. A frame of 18 bytes lasts 768 and is followed by 192.
func TestIEEE802154ReachesTheRateOfTheStandard(t *testing.T) {
	t.Parallel()
	for size, micros := range map[string]float64{"116": 6880, "7": 2944, "8": 3424} {
		m := runChannel(t, loadChannel(t, `duration = "4s"
topology = { kind = "line", nodes = 2 }
radio = { preset = "ieee802154" }
routing = { strategy = "direct" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "2ms", size = `+size+` }]
`), 1)
		assert.InEpsilon(t, 4e6/micros, m.Traffic.Delivered, 0.015, "%s bytes", size)
	}
}
