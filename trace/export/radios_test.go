package export

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// radioRun has a message from a to b whose first try collides, and whose second is acknowledged.
// Then the queue of a drops a broadcast.
func radioRun() (run []trace.Event) {
	add := func(k trace.Kind, t clock.Time, node, peer sim.NodeID, cause uint64, p trace.Payload) {
		if p.ID = sampleID(byte(p.N)); k.OfEnvelope() {
			p.Type, p.Flow, p.Destination = "MESSAGE", trace.Flow{Name: "t1"}, []sim.NodeID{1, sim.Everyone}[p.N]
		}
		run = append(run, trace.Event{Kind: k, Seq: uint64(len(run) + 1), Cause: cause, T: t * ms, Node: node, Peer: peer, Payload: p})
	}
	atA, atB := []sim.NodeID{0}, []sim.NodeID{0, 1}
	add(trace.EnvelopeSent, 10, 0, 1, 0, trace.Payload{Path: atA, Copies: 1})
	add(trace.RadioFrame, 11, 0, 1, 1, trace.Payload{Path: atA, Copies: 1, Start: 12 * ms, Arrive: 20 * ms})
	add(trace.EnvelopeTransmitted, 11, 0, 1, 2, trace.Payload{Path: atB, Start: 12 * ms, Arrive: 20 * ms, RSSI: -90_000})
	add(trace.RadioMissed, 20, 0, 1, 2, trace.Payload{Path: atB, Copies: 1, Reason: trace.Collision})
	add(trace.RadioFrame, 31, 0, 1, 1, trace.Payload{Path: atA, Copies: 1, Try: 1, Start: 32 * ms, Arrive: 40 * ms})
	add(trace.EnvelopeTransmitted, 31, 0, 1, 5, trace.Payload{Path: atB, Start: 32 * ms, Arrive: 40 * ms, RSSI: -90_000})
	add(trace.RadioFrame, 40, 1, 0, 5, trace.Payload{Ack: true, Try: 1, Start: 41 * ms, Arrive: 42 * ms})
	add(trace.EnvelopeDelivered, 40, 1, 0, 6, trace.Payload{Path: atB})
	add(trace.EnvelopeSent, 50, 0, sim.Everyone, 0, trace.Payload{N: 1, Path: atA, Copies: 1})
	add(trace.EnvelopeDropped, 50, 0, sim.Everyone, 9, trace.Payload{N: 1, Path: atA, Reason: trace.DutyCycle, Layer: trace.Wire})
	return run
}

func TestExportsOfRadios(t *testing.T) {
	abc := []string{"a", "b", "c"}
	rows := func(table string) []string {
		r := sample(abc)
		r.Table = table
		text, _ := exported(t, "csv", r, radioRun())
		return strings.Fields(text)[1:]
	}
	assert.Equal(t, []string{"a,2,1,0,16000000,0,0,0", "b,0,0,1,1000000,2,1,0"}, rows("radios"))
	assert.Equal(t, []string{"a,b,2,0,1,,,8000000,8000000,0"}, rows("links"), "* is not a node")

	timeline, _ := exported(t, "perfetto", sample(abc), radioRun())
	lines := timelineOf(t, timeline)
	assert.Subset(t, lines, []string{"12 a/radio begin frame to b", "20 a/radio end", "41 b/radio begin ack to a"})
	assert.False(t, slices.ContainsFunc(lines, func(line string) bool { return strings.Contains(line, "on links") }))
	assert.Subset(t, arrowsOf(t, timeline), []string{"1→2", "2→4", "1→5", "5→7", "5→8"})

	capture, _ := exported(t, "pcapng", sample(abc), radioRun())
	assert.Equal(t, 1, strings.Count(capture, `"event_type":"radio_frame"`), "only the acknowledgement has no packet of its own")
	assert.Contains(t, capture, "MISSED collision")

	diagram, _ := exported(t, "lamport", sample(abc), radioRun())
	assert.Contains(t, diagram, "frame to b for 8ms")
}

func TestEventColumnsKeepTheirPositions(t *testing.T) {
	assert.Equal(t, 62, becauseIndex, "list new columns in addedColumns")
}
