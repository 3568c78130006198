package managed

import (
	"math/bits"
	"time"

	"meshsim/mesh"
	"meshsim/sim"
)

// Role determines whether and when a node relays.
type Role uint8

const (
	Client     Role = iota // relays late, unless it hears another relay first
	Router                 // relays early, and never cancels a relay
	Mute                   // never relays
	RouterLate             // waits like a client, but never cancels a relay; a Node postpones it instead
)

// Flood is the forwarding policy of one node. Over wires, all roles except Mute flood.
type Flood struct {
	Role  Role
	Radio *mesh.Radio // of the node; nil if it has none

	SNR    [2]int32 // at which the narrowest and the widest window apply, in thousandths of a dB; ascending
	Window [2]int   // slots of a client's narrowest and widest window; powers of two
	Offset int      // slots before a client's window

	Repeats     int           // by the origin, until it hears a relay
	RepeatAfter time.Duration // 0 for the default, which depends on the envelope's air time
}

var (
	_ mesh.RadiatingPolicy  = (*Flood)(nil)
	_ mesh.CancellingPolicy = (*Flood)(nil)
)

// By default, an origin waits this long for a relay, in addition to the air time of its frame.
const (
	repeatSlots  = 56
	repeatMargin = 4500 * time.Millisecond
	longestWait  = 30 * 24 * time.Hour // caps the air time of a huge train, so that the Air stays valid
)

// Next implements mesh.ForwardingPolicy.
func (f *Flood) Next(v mesh.View, e *mesh.Envelope, from sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if f.Role == Mute && from != sim.NoNode {
		return buf
	}
	return mesh.Flood{}.Next(v, e, from, buf)
}

// Radiates implements mesh.RadiatingPolicy.
func (f *Flood) Radiates(v mesh.View, e *mesh.Envelope, from sim.NodeID) (mesh.Air, bool) {
	switch signal := v.Signal(); {
	case from == sim.NoNode:
		return mesh.Air{Repeats: f.Repeats, RepeatAfter: f.repeatAfter(e)}, true
	case f.Role == Mute:
		return mesh.Air{}, false
	case !signal.Radio: // a gateway has no SNR to go by
		return mesh.Air{}, true
	case f.Role == Router:
		return mesh.Air{Window: 2 * f.exponent(signal.SNR)}, true
	default:
		return mesh.Air{Offset: f.Offset, Window: 1 << f.exponent(signal.SNR)}, true
	}
}

// Cancels implements mesh.CancellingPolicy. An origin of any role takes a relay as an acknowledgement.
// A repeat by the origin shows that it has heard no relay yet, so that never cancels one.
func (f *Flood) Cancels(v mesh.View, e *mesh.Envelope, _ sim.NodeID) bool {
	return f.Role == Client && !fromOrigin(e) || e.Origin == v.Self()
}

// exponent maps an SNR linearly to the binary logarithm of a window, clamped and rounded down.
func (f *Flood) exponent(snr int32) int {
	narrow, wide := bits.TrailingZeros(uint(f.Window[0])), bits.TrailingZeros(uint(f.Window[1]))
	switch low, high := f.SNR[0], f.SNR[1]; {
	case snr <= low:
		return narrow
	case snr >= high:
		return wide
	default:
		return narrow + int(int64(wide-narrow)*int64(snr-low)/int64(high-low))
	}
}

func (f *Flood) repeatAfter(e *mesh.Envelope) time.Duration {
	if f.RepeatAfter > 0 {
		return f.RepeatAfter
	}
	return min(f.Radio.AirTime(e.Size), longestWait) + repeatSlots*f.Radio.Slot + repeatMargin
}
