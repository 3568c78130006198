package observe

import (
	"meshsim/clock"
	"meshsim/sim"
)

// HopLimitFacts is what the builder of a run tells its metrics. The zero value describes a run without faults
// in which only applications have traffic.
type HopLimitFacts struct {
	// ProtocolTypes are the message types of the entries that send facts, claims or handshakes, answers included.
	ProtocolTypes []string

	Lowest int // the lowest hop limit that an origin may give a message

	// HasCustomNodes is true if some node may keep a broadcast at the limit without an event that says so.
	HasCustomNodes bool

	IsCut CutTest // nil if no link is known to be cut
}

// CutTest reports whether a link is certain to deliver no packet that it gets between two times, both inclusive.
type CutTest func(from, to sim.NodeID, start, end clock.Time) bool
