package observe

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/trace"
)

func TestEffectsOfFaults(t *testing.T) {
	begin := func(seq uint64, name string) trace.Event {
		return trace.Event{Kind: trace.FaultBegin, Seq: seq, Payload: trace.Payload{Name: name}}
	}
	end := func(seq uint64, name string) trace.Event {
		return trace.Event{Kind: trace.FaultEnd, Seq: seq, Payload: trace.Payload{Name: name}}
	}
	by := func(k trace.Kind, seq, cause uint64, because ...uint64) trace.Event {
		return trace.Event{Kind: k, Seq: seq, Cause: cause, Because: because}
	}
	for _, tt := range []struct {
		rule  string
		story []trace.Event
		want  trace.FaultEffect // of "split"
	}{
		{"a fault that does nothing", []trace.Event{begin(1, "split"), end(2, "split")}, trace.FaultEffect{}},
		{"a drop that names it", []trace.Event{begin(1, "split"), by(trace.EnvelopeDropped, 2, 0, 1), by(trace.EnvelopeDropped, 3, 0, 1)}, trace.FaultEffect{Envelopes: 2}},
		{"a drop is one envelope, named twice or not", []trace.Event{begin(1, "split"), end(2, "split"), by(trace.EnvelopeDropped, 3, 0, 1, 2, 1)}, trace.FaultEffect{Envelopes: 1}},
		{"delayed copies, at either end", []trace.Event{begin(1, "split"), by(trace.EnvelopeDelivered, 2, 0, 1), by(trace.EnvelopeForwarded, 3, 0, 1), by(trace.EnvelopeSent, 4, 0, 1)}, trace.FaultEffect{Envelopes: 3}},
		{"not a copy", []trace.Event{begin(1, "split"), by(trace.NodeUp, 2, 0, 1)}, trace.FaultEffect{}},
		{"a route caused by an old event of a node", []trace.Event{
			begin(1, "split"), by(trace.NodeDown, 2, 1), by(trace.NodeUp, 3, 2), by(trace.EnvelopeSent, 3+recentSize, 0), by(trace.RouteChanged, 4+recentSize, 3),
		}, trace.FaultEffect{Routes: 1}},
		{"a route caused by a node that went down long ago", []trace.Event{
			begin(1, "split"), by(trace.NodeDown, 2, 1), by(trace.RouteChanged, 2+recentSize, 0), by(trace.RouteChanged, 3+recentSize, 1), by(trace.EnvelopeSent, 2+2*recentSize, 1), by(trace.RouteChanged, 3+2*recentSize, 2),
		}, trace.FaultEffect{Routes: 2}},
		{"a drop that names others", []trace.Event{begin(1, "split"), begin(2, "other"), by(trace.EnvelopeDropped, 3, 0, 2, 7)}, trace.FaultEffect{}},
		{"a transmission that names it", []trace.Event{begin(1, "split"), by(trace.EnvelopeTransmitted, 2, 0, 1, 1), by(trace.EnvelopeTransmitted, 3, 0, 7)}, trace.FaultEffect{Envelopes: 1}},
		{"a drop with the fault as its cause, not in because", []trace.Event{begin(1, "split"), by(trace.EnvelopeDropped, 2, 1)}, trace.FaultEffect{Uncertain: true}},
		{"a route caused by the beginning", []trace.Event{begin(1, "split"), by(trace.RouteChanged, 2, 1)}, trace.FaultEffect{Routes: 1}},
		{"a route caused by the end", []trace.Event{begin(1, "split"), end(2, "split"), by(trace.RouteChanged, 3, 2)}, trace.FaultEffect{Routes: 1}},
		{"a route caused by its links", []trace.Event{
			begin(1, "split"), by(trace.LinkDown, 2, 1), by(trace.RouteChanged, 3, 2), end(4, "split"), by(trace.LinkUp, 5, 4), by(trace.RouteChanged, 6, 5),
		}, trace.FaultEffect{Routes: 2}},
		{"a route caused by a message caused by a route", []trace.Event{
			begin(1, "split"), by(trace.LinkDown, 2, 1), by(trace.RouteChanged, 3, 2), by(trace.EnvelopeSent, 4, 3), by(trace.EnvelopeDelivered, 5, 4), by(trace.RouteChanged, 6, 5),
		}, trace.FaultEffect{Routes: 2}},
		{"a route caused by an old fault", []trace.Event{
			begin(1, "split"), by(trace.LinkDown, 2, 1), by(trace.EnvelopeSent, 2+recentSize, 2), by(trace.RouteChanged, 3+recentSize, 2),
		}, trace.FaultEffect{Routes: 1}},
		{"a route without a fault, or caused by another one", []trace.Event{
			by(trace.LinkDown, 1, 0), begin(2, "split"), begin(3, "other"), by(trace.RouteChanged, 4, 3), by(trace.RouteChanged, 5, 0), by(trace.RouteChanged, 6, 1),
		}, trace.FaultEffect{}},
		{"a route caused by an event in the same slot", []trace.Event{
			begin(1, "split"), by(trace.RouteChanged, 2, 1), by(trace.RouteChanged, 3+recentSize, 2+recentSize),
		}, trace.FaultEffect{Routes: 1}},
		{"session events caused by it", []trace.Event{
			begin(1, "split"), by(trace.NodeDown, 2, 1), by(trace.SessionOpen, 3, 2), by(trace.SessionClose, 4, 3), by(trace.HeartbeatTimeout, 5, 4), by(trace.SessionRetransmit, 6, 5),
			by(trace.SessionOverflow, 7, 6), by(trace.SessionOffer, 8, 7), by(trace.SessionDeliver, 9, 8), by(trace.SessionDrop, 10, 9), by(trace.SessionOpen, 11, 10), by(trace.SessionOpen, 12, 0),
		}, trace.FaultEffect{Sessions: 6}},
		{"a fault that comes again", []trace.Event{
			begin(1, "split"), end(2, "split"), begin(3, "split"), by(trace.EnvelopeDropped, 4, 0, 3), by(trace.RouteChanged, 5, 1),
		}, trace.FaultEffect{Envelopes: 1, Routes: 1}},
	} {
		t.Run(tt.rule, func(t *testing.T) {
			f := NewEffects()
			for i := range tt.story {
				f.Emit(&tt.story[i])
			}
			assert.Equal(t, tt.want, f.Of("split"))
			assert.Equal(t, tt.want == trace.FaultEffect{}, f.Of("split").Vacuous())
		})
	}
	f := NewEffects()
	assert.True(t, f.Of("never began").Vacuous())
	a, b := begin(3, "split"), begin(5, "other")
	f.Emit(&a)
	f.Emit(&b)
	for seq, want := range map[uint64]bool{3: true, 5: false, 4: false, 0: false} {
		assert.Equal(t, want, f.Began("split", seq), "%d", seq)
	}
	assert.False(t, f.Began("third", 3))
}
