package mesh

import (
	"time"

	"meshsim/trace"
)

// Air says when a radiated frame goes on the air. With the zero value it is sent once, after
// the channel's own back-off.
type Air struct {
	// Offset and Window replace the back-off before every carrier sense by Offset slots plus a
	// uniform 0 … Window − 1 slots. If both are 0, the channel's back-off applies.
	Offset, Window int

	Repeats     int           // further transmissions of the frame
	RepeatAfter time.Duration // from the end of a transmission until the frame joins the queue again

	Delay time.Duration // until the frame first joins the queue; other frames pass it meanwhile
}

// Signal describes how a radio received a frame. It is zero for a packet that came over a wire.
type Signal struct {
	Radio bool  // the packet came over the radio
	RSSI  int32 // received power, in thousandths of a dBm
	SNR   int32 // signal-to-noise ratio, in thousandths of a dB
}

// Radiate sends the envelope in one unacknowledged frame to every node that hears it,
// including the previous hop and blocked peers. It also floods the envelope over the node's
// wires: to all wired neighbours except the previous hop and blocked peers. A node without a
// radio does only that. As after Send, the node no longer holds the envelope.
func (o *Outbox) Radiate(e *Envelope, air Air) {
	a := o.nextAct(ActSend, e)
	a.Air, a.AllWires = o.keepAir(air), true
}

// Cancel removes the envelope with this id from the queue of the node's radio, and ends its
// repeats. It has no effect on a frame that is already committed, or without a radio.
func (o *Outbox) Cancel(id trace.EnvelopeID) {
	e := o.newEnvelope()
	*e = Envelope{ID: id, Hops: e.Hops[:0]}
	o.nextAct(ActCancel, e)
}

// keepAir returns a copy of air that is valid until the end of the step. Acts hold a pointer,
// so that they stay small in wired runs.
func (o *Outbox) keepAir(air Air) *Air {
	o.airs = append(o.airs, air)
	return &o.airs[len(o.airs)-1]
}
