// Package pacing has what a node must know about its links to pace its requests, and the names of
// those requests in traces. The rules are in docs/spec/protocols.md, "Pacing"; package mesh follows them.
package pacing

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
)

// The kinds of requests in request_queued events.
const (
	Statement    = "statement"
	Question     = "question" // in a poll about a statement or a claim
	Warning      = "warning"
	Introduction = "introduction"
	Claim        = "claim"
)

// The reasons in request_dequeued events.
const (
	Sent    = "sent"
	Lapsed  = "lapsed"
	Evicted = "evicted" // only claims; other evicted requests lapse
)

// Config describes the surroundings of one node.
type Config struct {
	Nodes   int               // that compete for a medium
	MinRest time.Duration     // the least wait for an answer
	MaxAge  time.Duration     // how far a timestamp may lie in the past
	Now     func() clock.Time // the node's monotonic clock

	// Bandwidth returns the bit/s of the node's slowest wire that is in contact, or 0 if there is no limit.
	// If trust.pacing_rate is set, it returns that instead.
	Bandwidth func() int64
	// AirTime returns how long a payload occupies the channel. It is nil if the mesh has no radios.
	AirTime func(bytes int64) time.Duration
	// NeedsRadio reports whether some radio must carry a message to a peer.
	NeedsRadio func(peer sim.NodeID) bool
	// InContact reports whether the link to a neighbour is in contact. It is nil if all links always are.
	InContact func(neighbour sim.NodeID) bool
}

const (
	radioFactor = 8 // requests and their answers then take a quarter of the channel
	relayFactor = 2
	maxShare    = 365 * 24 * time.Hour // the longest run; it prevents overflows
)

// WireShare returns the time in which every node could send a payload over this node's slowest wire.
func (c *Config) WireShare(bytes int64) time.Duration {
	rate := c.Bandwidth()
	if rate <= 0 {
		return 0
	}
	return times(c.Nodes, time.Duration(bytes*8*int64(time.Second)/rate))
}

// RadioShare is WireShare for the channel. It leaves room, because frames collide long before a channel is full.
func (c *Config) RadioShare(bytes int64, relayed bool) time.Duration {
	factor := radioFactor
	if relayed {
		factor *= relayFactor
	}
	return times(c.Nodes*factor, c.AirTime(bytes))
}

func times(n int, span time.Duration) time.Duration {
	return time.Duration(n) * min(span, maxShare/time.Duration(n))
}
