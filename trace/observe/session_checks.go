package observe

import (
	"fmt"

	"meshsim/sim"
	"meshsim/trace"
)

// maxDeliveries is the number of latest deliveries that SessionOnce remembers.
const maxDeliveries = 1 << 16

// SessionOnce checks that no session delivers a message twice, neither after a
// reconnect nor after a restart. It remembers the latest 65 536 deliveries of the run.
type SessionOnce struct {
	trace.ViolationLog
	known map[trace.EnvelopeID]struct{}
	ring  []trace.EnvelopeID
	first int // index of the oldest, once the ring is full
}

// NewSessionOnce returns the checker of "session_once".
func NewSessionOnce(names []string) *SessionOnce {
	return &SessionOnce{ViolationLog: trace.NewViolationLog("session_once", names), known: make(map[trace.EnvelopeID]struct{})}
}

// Reads implements Selective.
func (c *SessionOnce) Reads(k trace.Kind) bool { return k == trace.SessionDeliver }

// Emit checks a delivery.
func (c *SessionOnce) Emit(e *trace.Event) {
	if !c.Reads(e.Kind) {
		return
	}
	c.Evaluations++
	if _, again := c.known[e.ID]; again {
		c.Violated(e.T, e.Seq, func() string {
			return fmt.Sprintf("%s receives %s from %s twice in their session", c.NodeNames[e.Node], trace.MessageName(e), c.NodeNames[e.Peer])
		})
		return
	}
	c.known[e.ID] = struct{}{}
	if len(c.ring) < maxDeliveries {
		c.ring = append(c.ring, e.ID)
		return
	}
	delete(c.known, c.ring[c.first])
	c.ring[c.first] = e.ID
	c.first = (c.first + 1) % maxDeliveries
}

// ChannelOrder checks that the messages of a session channel arrive in the order in
// which they were sent.
type ChannelOrder struct {
	trace.ViolationLog
	last map[channelOf]lastOf
}

// channelOf identifies a channel at its receiving end.
type channelOf struct {
	node, peer sim.NodeID
	channel    string
}

// lastOf is the latest message of a channel.
type lastOf struct {
	session uint64
	index   int64
}

// NewChannelOrder returns the checker of "channel_order".
func NewChannelOrder(names []string) *ChannelOrder {
	return &ChannelOrder{ViolationLog: trace.NewViolationLog("channel_order", names), last: make(map[channelOf]lastOf)}
}

// Reads implements Selective.
func (c *ChannelOrder) Reads(k trace.Kind) bool { return k == trace.SessionDeliver }

// Emit checks a delivery.
func (c *ChannelOrder) Emit(e *trace.Event) {
	if !c.Reads(e.Kind) {
		return
	}
	c.Evaluations++
	of := channelOf{e.Node, e.Peer, e.Channel}
	last, some := c.last[of]
	if some && last.session == e.Session && e.Index <= last.index {
		c.Violated(e.T, e.Seq, func() string {
			return fmt.Sprintf("%s receives message %d on channel %s from %s after message %d", c.NodeNames[e.Node], e.Index, e.Channel, c.NodeNames[e.Peer], last.index)
		})
	}
	c.last[of] = lastOf{e.Session, e.Index}
}
