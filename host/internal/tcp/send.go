package tcp

import (
	"bytes"
	"time"

	"meshsim/clock"
)

// packetThreshold is kPacketThreshold of RFC 9002, section 6.1.1.
const packetThreshold = 3

// sender is the state of the outgoing stream.
type sender struct {
	buffer  int // its size; 0 means Config.Buffer
	unsent  bytes.Buffer
	unacked []*chunk // not cumulatively acknowledged, in the order of the stream
	flight  []*chunk // in the order of transmission, with consecutive numbers
	lost    []*chunk // to be retransmitted

	acked, next, limit uint64 // ends of what was acknowledged, what was sent, and the peer's window
	number, echoed     uint32 // the highest transmission numbers that were sent and echoed
	closing, finSent   bool
}

// chunk is a segment that was sent at least once.
type chunk struct {
	Segment
	sentAt        time.Duration
	lost, arrived bool
}

// flush sends what the windows allow, and an acknowledgement if one is due. It then sets
// the timers, or ends the connection if both streams are complete.
func (c *Conn) flush(now time.Duration) {
	if c.state != open {
		return
	}
	out := &c.out
	for k := c.nextChunk(); k != nil; k = c.nextChunk() {
		if len(out.flight) == 0 {
			c.retransmitAt, c.probeInterval = now+c.rtt.RTO, 0
		}
		out.number++
		k.Number, k.sentAt, k.lost = out.number, now, false
		out.flight = append(out.flight, k)
		c.window.InFlight += len(k.Data)
		c.send(k.Segment)
	}
	if c.in.ackDue {
		c.send(Segment{Flags: ACK})
	}
	switch {
	case len(out.unacked) > 0 || out.unsent.Len() > 0:
		if !c.waiting {
			c.waiting, c.waitingSince = true, now
		}
		if c.retransmitAt == Never {
			c.retransmitAt = now + c.rtt.RTO
		}
	case out.finSent && c.in.ended:
		c.finish(nil)
	default:
		c.waiting, c.retransmitAt = false, Never
		if c.closed {
			c.orphanAt = min(c.orphanAt, now+orphanTimeout)
		}
	}
}

// nextChunk takes the chunk that may be sent now, if any. Retransmissions go first.
func (c *Conn) nextChunk() *chunk {
	out := &c.out
	c.window.Limited = false
	for len(out.lost) > 0 {
		k := out.lost[0]
		if !k.arrived && !c.fits(len(k.Data)) {
			return nil
		}
		if out.lost = out.lost[1:]; !k.arrived {
			return k
		}
	}
	size := min(out.unsent.Len(), c.mss())
	if room := int(max(out.limit, out.next) - out.next); room < size {
		if len(out.unacked) > 0 {
			return nil // an acknowledgement may make room for a full segment
		}
		size = room
	}
	fin := out.closing && !out.finSent && size == out.unsent.Len()
	if size == 0 && !fin || !c.fits(size) {
		return nil
	}
	k := &chunk{Segment: Segment{Flags: ACK, Seq: out.next, Data: bytes.Clone(out.unsent.Next(size))}}
	if fin {
		k.Flags, out.finSent = ACK|FIN, true
	}
	out.next, out.unacked = k.End(), append(out.unacked, k)
	return k
}

// fits reports whether the congestion window has room, and records it if not.
func (c *Conn) fits(size int) bool {
	c.window.Limited = !c.window.CanSend(size)
	return !c.window.Limited
}

func (c *Conn) receiveAck(now time.Duration, s Segment) {
	out := &c.out
	if end := s.Ack + uint64(s.Window); end > out.limit || s.Ack > out.acked {
		out.limit = end // a segment that was overtaken must not shrink the window
	}
	if len(out.unacked) == 0 {
		c.waitingSince = now // a peer that answers window probes may keep its window closed
	}
	if len(out.flight) > 0 && s.Echo >= out.flight[0].Number && s.Echo <= out.number {
		if k := out.flight[s.Echo-out.flight[0].Number]; !k.arrived {
			out.echoed = max(out.echoed, s.Echo)
			c.rtt.Sample(now - k.sentAt)
			c.markArrived(now, k)
		}
	}
	for len(out.unacked) > 0 && out.unacked[0].End() <= s.Ack {
		k := out.unacked[0]
		out.unacked, out.acked = out.unacked[1:], k.End()
		c.markArrived(now, k)
	}
	c.detectLoss(now)
}

func (c *Conn) markArrived(now time.Duration, k *chunk) {
	if k.arrived {
		return
	}
	k.arrived = true
	if !k.lost {
		c.window.OnAcked(clock.Time(k.sentAt), len(k.Data))
	}
	c.waitingSince, c.retransmitAt = now, now+c.rtt.RTO
}

// detectLoss declares a chunk lost when a later one has arrived, and the chunk has had a
// round trip. It gets a quarter more (RFC 8985, section 6.2) if few have overtaken it.
func (c *Conn) detectLoss(now time.Duration) {
	out := &c.out
	c.lossAt = Never
	for ; len(out.flight) > 0; out.flight = out.flight[1:] {
		k := out.flight[0]
		if k.arrived {
			continue
		}
		if k.Number > out.echoed {
			return
		}
		wait := max(c.rtt.SRTT, c.rtt.Latest)
		if out.echoed-k.Number < packetThreshold {
			wait += wait / 4
		}
		if now < k.sentAt+wait {
			c.lossAt = k.sentAt + wait
			return
		}
		c.markLost(now, k)
	}
}

func (c *Conn) markLost(now time.Duration, k *chunk) {
	k.lost, c.out.lost = true, append(c.out.lost, k)
	c.window.OnLost(clock.Time(now), clock.Time(k.sentAt), len(k.Data), 0)
}

// loseFlight handles a retransmission time-out. Everything in flight counts as lost, and
// slow start begins with the oldest segment (RFC 5681, section 3.1).
func (c *Conn) loseFlight(now time.Duration) {
	out := &c.out
	out.flight, out.lost, c.lossAt = nil, nil, Never
	for _, k := range out.unacked {
		switch {
		case k.arrived:
		case k.lost:
			out.lost = append(out.lost, k)
		case c.window.Size == c.mss(): // a repeated time-out keeps the slow-start threshold
			k.lost, out.lost = true, append(out.lost, k)
		default:
			c.markLost(now-1, k) // recovery ends before the retransmission, so that it grows the window
		}
	}
	c.window.Size, c.window.InFlight = c.mss(), 0
}
