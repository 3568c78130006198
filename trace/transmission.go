package trace

import (
	"meshsim/clock"
	"meshsim/sim"
)

// Transmission says how a link took a copy.
type Transmission struct {
	To     sim.NodeID
	Start  clock.Time
	Arrive clock.Time
	Header int64 // as MetricsConfig.Header returns it
}

// BecomeTransmission turns the event into the transmission that it causes.
func (e *Event) BecomeTransmission(t Transmission, cause uint64) {
	e.Kind, e.Peer, e.Cause, e.Path = EnvelopeTransmitted, t.To, cause, append(e.Path, t.To)
	e.Copy, e.Copies, e.Injected, e.Start, e.Arrive, e.Skew = 0, 0, false, t.Start, t.Arrive, 0
}
