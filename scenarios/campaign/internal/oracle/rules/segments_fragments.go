package rules

import (
	"fmt"

	"meshsim/trace"
)

// The maximum overhead of a segment in bytes. See docs/protocols.md, "Fragments".
const (
	messageOverhead  = 483
	FragmentOverhead = 493
)

// channelState is the progress of one end of a session on one channel.
type channelState struct {
	sent uint64 // bytes sent of the current message

	index, assembled uint64                     // the next message to read, and its bytes so far
	waiting          map[[2]uint64]*segmentText // received fragments other than last ones, by index and offset
}

func (s *sessionState) channel(name string) *channelState {
	if s.channels[name] == nil {
		s.channels[name] = &channelState{waiting: map[[2]uint64]*segmentText{}}
	}
	return s.channels[name]
}

// assemble consumes the fragments that are next in a channel, which frees their buffer space.
func (s *sessionState) assemble(c *channelState) {
	for {
		g := c.waiting[[2]uint64{c.index, c.assembled}]
		if g == nil {
			return
		}
		c.assembled += g.Size
		s.markRead(g.Seq)
	}
}

// cuts checks that a new segment carries the next bytes of its message, and as many as fit.
func (m *segmentModel) cuts(e *trace.Event, g *segmentText, s *sessionState) *finding {
	offer, c := m.offers[g.Message], s.channel(g.Channel)
	if offer == nil {
		return object(e, "%s sends %s a message that was never offered to the session", m.Name(e.Node), m.Name(e.Destination))
	}
	total := uint64(max(offer.Size, 1))
	size := total - c.sent
	if m.mtu > 0 && offer.Size+int64(len(offer.Type))+messageOverhead > m.mtu {
		size = min(size, uint64(m.mtu-FragmentOverhead), max(total-1, 1))
	}
	if g.Offset != c.sent || g.Size != size || g.More != (c.sent+size < total) {
		return object(e, "%s sends %s bytes %d to %d of a message of %d, with more = %v; expected: %d to %d",
			m.Name(e.Node), m.Name(e.Destination), g.Offset, g.Offset+g.Size, total, g.More, c.sent, c.sent+size)
	}
	c.sent = (c.sent + size) % total
	return nil
}

// rangesThatFit returns the selective acknowledgement ranges that a segment must carry. It may omit
// ranges only if the first omitted one would exceed the MTU.
func (m *segmentModel) rangesThatFit(e *trace.Event, g *segmentText, s *sessionState) [][2]uint64 {
	all, n := s.ranges(), len(g.Sack)
	if m.mtu > 0 && n < len(all) {
		text := len(fmt.Sprintf("[%d,%d]", all[n][0], all[n][1])) + min(n, 1) // with its comma
		if e.Size+int64(text) > m.mtu {
			return all[:n]
		}
	}
	return all
}
