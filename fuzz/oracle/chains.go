package oracle

import (
	"meshsim/clock"
	"meshsim/trace"
)

// Chains groups events into chains of responses, in which no step waits for a timer. It is indexed
// by event number.
type Chains []ChainLink

// ChainLink holds the times of an event and of the first event in its chain.
type ChainLink struct{ At, First clock.Time }

// Add records an event, and returns the time at which its chain began. The event extends the chain
// of its cause if it happens at the same instant, or if it continues a packet. Otherwise a timer,
// an operator or an application has started a new chain.
func (c *Chains) Add(e *trace.Event, cause uint64, continues bool) clock.Time {
	for uint64(len(*c)) <= e.Seq {
		*c = append(*c, ChainLink{e.T, e.T})
	}
	link, previous := &(*c)[e.Seq], (*c)[cause]
	if cause != 0 && (continues || previous.At == e.T) {
		link.First = previous.First
	}
	return link.First
}
