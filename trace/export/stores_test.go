package export

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// storedRun has two messages from a to c. The first reaches the store of b and waits there,
// although a evicts it. The second is evicted at a, too.
func storedRun() []trace.Event {
	event := func(k trace.Kind, t clock.Time, node, peer sim.NodeID, n byte, p trace.Payload) trace.Event {
		if p.ID = sampleID(n); k != trace.StorePut {
			p.Type, p.Destination, p.Flow, p.N = "MESSAGE", 2, trace.Flow{Name: "t1"}, int64(n)
		}
		return trace.Event{Kind: k, T: t, Node: node, Peer: peer, Payload: p}
	}
	atA, atB := []sim.NodeID{0}, []sim.NodeID{0, 1}
	put, evicted := trace.Payload{Copies: 1, Used: 1}, trace.Payload{Path: atA, Reason: trace.BufferFull, Layer: trace.Node}
	run := []trace.Event{
		event(trace.EnvelopeSent, 10*ms, 0, 2, 1, trace.Payload{Path: atA}),
		event(trace.StorePut, 10*ms, 0, sim.NoNode, 1, put),
		event(trace.EnvelopeForwarded, 20*ms, 0, sim.NoNode, 1, trace.Payload{Path: atA, Copies: 1}),
		event(trace.EnvelopeTransmitted, 20*ms, 0, 1, 1, trace.Payload{Path: atB, Start: 20 * ms, Arrive: 30 * ms}),
		event(trace.StorePut, 30*ms, 1, sim.NoNode, 1, put),
		event(trace.EnvelopeSent, 40*ms, 0, 2, 2, trace.Payload{Path: atA}),
		event(trace.EnvelopeDropped, 40*ms, 0, sim.NoNode, 1, evicted),
		event(trace.StorePut, 40*ms, 0, sim.NoNode, 2, put),
		event(trace.EnvelopeDropped, 50*ms, 0, sim.NoNode, 2, evicted),
	}
	for i, cause := range []uint64{0, 1, 2, 3, 4, 0, 2, 6, 8} {
		run[i].Seq, run[i].Cause = uint64(i+1), cause
	}
	return run
}

func TestExportsOfStores(t *testing.T) {
	abc := []string{"a", "b", "c"}
	r := sample(abc)
	r.Table = "messages"
	table, notes := exported(t, "csv", r, storedRun())
	assert.Contains(t, table, ",10000000,,,,2,,true", "the first message waits")
	assert.Contains(t, table, ",40000000,,,,1,buffer_full,true")
	assert.Contains(t, strings.Join(notes, ""), "still waits in a store")

	timeline, _ := exported(t, "perfetto", sample(abc), storedRun())
	assert.Subset(t, timelineOf(t, timeline), []string{"10 a/stored messages count 1", "30 b/stored messages count 1", "50 a/stored messages count 0"})
	assert.Subset(t, arrowsOf(t, timeline), []string{"1→2", "2→3", "3→4", "4→5"})

	capture, _ := exported(t, "pcapng", sample(abc), storedRun())
	assert.Equal(t, 1, strings.Count(capture, `"event_type":"store_put"`), "only the arrival at b is a packet")
}
