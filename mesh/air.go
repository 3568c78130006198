package mesh

import (
	"fmt"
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

// Limits of an Air, which keep a radio's arithmetic from overflowing.
const (
	maxAirSlots   = 1 << 20
	maxAirRepeats = 255
	maxAirWait    = 365 * 24 * time.Hour
)

// Validate returns an error if a field is negative or too large.
func (a Air) Validate() error {
	switch {
	case min(a.Offset, a.Window) < 0 || max(a.Offset, a.Window) > maxAirSlots:
		return fmt.Errorf("an offset of %d and a window of %d slots; allowed: 0 … %d", a.Offset, a.Window, maxAirSlots)
	case a.Repeats < 0 || a.Repeats > maxAirRepeats:
		return fmt.Errorf("%d repeats; allowed: 0 … %d", a.Repeats, maxAirRepeats)
	case min(a.Delay, a.RepeatAfter) < 0 || max(a.Delay, a.RepeatAfter) > maxAirWait:
		return fmt.Errorf("a delay of %v and repeats after %v; allowed: 0s … %v", a.Delay, a.RepeatAfter, maxAirWait)
	}
	return nil
}

func (a Air) mustBeValid() {
	if err := a.Validate(); err != nil {
		panic("mesh: an envelope is radiated with " + err.Error())
	}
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
// radio does only that. As after Send, the node no longer holds the envelope. Radiate panics
// if air is invalid.
func (o *Outbox) Radiate(e *Envelope, air Air) {
	air.mustBeValid()
	a := o.nextAct(ActSend, e)
	a.Air, a.AllWires = o.keepAir(air), true
}

// Cancel removes the envelope with this id from the queue of the node's radio, and ends its
// repeats. It has no effect on a frame that is already committed, or without a radio.
func (o *Outbox) Cancel(id trace.EnvelopeID) { o.actOnID(ActCancel, id) }

// actOnID appends an act whose envelope has only its id.
func (o *Outbox) actOnID(kind ActKind, id trace.EnvelopeID) *Act {
	e := o.newEnvelope()
	*e = Envelope{ID: id, Hops: e.Hops[:0]}
	return o.nextAct(kind, e)
}

// keepAir returns a copy of air that is valid until the end of the step. Acts hold a pointer,
// so that they stay small in wired runs.
func (o *Outbox) keepAir(air Air) *Air {
	o.airs = append(o.airs, air)
	return &o.airs[len(o.airs)-1]
}
