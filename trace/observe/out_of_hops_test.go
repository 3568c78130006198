package observe

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// A session from alfa to bravo holds a message while the hop limit stops a packet, and later gives it up.
func TestASessionNeedsEnoughHopsInBothDirections(t *testing.T) {
	offer := inSession(trace.SessionOffer, 9, "APP")
	offer.Flow = trace.Flow{Name: "flow"}
	givenUp := offer
	givenUp.Kind = trace.SessionDrop
	givenUp.Why = LostInSession
	for name, c := range map[string]struct {
		typ      string
		from, to sim.NodeID
		want     int64
	}{
		"a segment":          {"RTT_DATA", alfa, bravo, 1},
		"an acknowledgement": {"RTT_ACK", bravo, alfa, 1},
		"another session":    {"RTT_ACK", delta, alfa, 0},
	} {
		packet := envelopeEvents{1, c.from, c.to, ""}
		events := []trace.Event{
			offer, packet.sent(1), packet.transmitted(0, c.from, charlie), packet.refused(trace.HopLimit, 0, c.from, charlie),
		}
		for i := 1; i < len(events); i++ {
			events[i].Type = c.typ
		}
		cfg := MetricsConfig{Grace: 20, To: clock.Never}
		traffic := summaryAt(100, cfg, append(events, givenUp)...).Traffic
		assert.Equal(t, int64(1), traffic.Lost, name)
		assert.Equal(t, c.want, traffic.OutOfHops, name)
	}
}
