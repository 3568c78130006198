package delivery_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

func TestPacketsOfAStoredMessage(t *testing.T) {
	origin, link := []sim.NodeID{0}, []sim.NodeID{0, 1}
	var p delivery.Packets
	for i, e := range []trace.Event{
		{Kind: trace.EnvelopeSent, Payload: trace.Payload{Path: origin}},
		{Kind: trace.StorePut, Cause: 1, Payload: trace.Payload{Copies: 1}},
		// The link refuses the first transfer.
		{Kind: trace.EnvelopeForwarded, Cause: 2, Payload: trace.Payload{Path: origin, Copies: 1}},
		{Kind: trace.EnvelopeDropped, Cause: 3, Peer: 1, Payload: trace.Payload{Path: origin, Layer: trace.Wire, Reason: trace.QueueFull}},
		// The second never arrives.
		{Kind: trace.EnvelopeForwarded, Cause: 2, Payload: trace.Payload{Path: origin, Copies: 1}},
		{Kind: trace.EnvelopeTransmitted, Cause: 5, Payload: trace.Payload{Path: link}},
		// The third enters the neighbour's store.
		{Kind: trace.EnvelopeForwarded, Cause: 2, Payload: trace.Payload{Path: origin, Copies: 1}},
		{Kind: trace.EnvelopeTransmitted, Cause: 7, Payload: trace.Payload{Path: link}},
		{Kind: trace.StorePut, Cause: 8, Node: 1, Payload: trace.Payload{Copies: 1}},
		// The fourth is a duplicate.
		{Kind: trace.EnvelopeForwarded, Cause: 2, Payload: trace.Payload{Path: origin, Copies: 1}},
		{Kind: trace.EnvelopeTransmitted, Cause: 10, Payload: trace.Payload{Path: link}},
		{Kind: trace.EnvelopeDropped, Cause: 11, Node: 1, Payload: trace.Payload{Path: link, Layer: trace.Node, Reason: trace.Duplicate}},
	} {
		e.Seq = uint64(i + 1)
		p.Apply(&e)
	}
	assert.Equal(t, []delivery.Packet{{Seq: 1, Stored: true}, {Seq: 6}, {Seq: 8, Stored: true}}, p.Open())
}
