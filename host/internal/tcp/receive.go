package tcp

import (
	"bytes"
	"cmp"
	"syscall"
	"time"
)

// receiver is the state of the incoming stream.
type receiver struct {
	ready      bytes.Buffer       // arrived in order, and not yet read
	early      map[uint64]Segment // arrived out of order, by Seq; retransmissions keep their boundaries
	next       uint64             // first sequence number that is missing
	advertised uint64             // end of the window that the peer was last told
	promised   uint64             // end of the window before the buffer last shrank
	buffer     int                // 0 means Config.Buffer
	ended      bool               // everything up to the FIN has arrived
	ackDue     bool
	echo       uint32 // for the next segment
}

// Receive handles a segment with the connection's addresses and ports. The segment may
// belong to an earlier or later connection. Receive does not keep its Data.
func (c *Conn) Receive(now time.Duration, s Segment) {
	switch {
	case s.Flags&RST != 0:
		c.receiveReset(s)
	case s.Opens() && c.state == dialing: // a simultaneous open
		c.state, c.peerID, c.synRepeated = accepting, s.SrcID, true
		c.sendSYN()
	case s.Opens() && c.state == accepting:
		c.synRepeated = true
		c.sendSYN()
	case s.Opens() && c.state == open:
		// If the peer has restarted, it answers with a reset, and its next SYN finds the ports
		// free (RFC 5961, section 4).
		c.send(Segment{Flags: ACK})
	case !c.owns(s):
		reset, _ := Reset(s)
		c.cfg.Send(reset)
	case s.Ack <= c.out.next:
		if c.state != open {
			c.establish(now, s)
		}
		c.heard(now)
		c.receiveAck(now, s)
		c.receiveData(now, s)
		c.flush(now)
	}
}

// owns reports whether s, which is no reset, belongs to this connection.
func (c *Conn) owns(s Segment) bool {
	if c.state == done || s.Flags&ACK == 0 || s.DstID != c.id {
		return false
	}
	if c.state == dialing {
		return s.Flags&SYN != 0
	}
	return s.SrcID == c.peerID
}

func (c *Conn) establish(now time.Duration, s Segment) {
	c.state, c.established, c.peerID, c.retransmitAt = open, true, s.SrcID, Never
	c.rtt.Start(rtoLimits)
	if !c.synRepeated {
		c.rtt.Sample(now - c.waitingSince)
	}
}

func (c *Conn) receiveReset(s Segment) {
	switch {
	case s.DstID != c.id:
	case c.state == dialing:
		c.finish(syscall.ECONNREFUSED)
	case s.SrcID != c.peerID || s.Flags&SYN != 0: // for another connection, or a duplicate of our SYN
	case c.in.ended && c.out.finSent: // the peer is done, and its last acknowledgement was lost
		c.finish(nil)
	case c.in.ended:
		c.finish(syscall.EPIPE)
	default:
		c.finish(syscall.ECONNRESET)
	}
}

func (c *Conn) receiveData(now time.Duration, s Segment) {
	in := &c.in
	in.ackDue = s.Flags&(SYN|Probe) != 0 || s.End() > s.Seq
	if s.End() == s.Seq || s.Seq+uint64(len(s.Data)) > max(in.next+uint64(c.room()), in.promised) {
		return
	}
	in.echo = s.Number
	switch {
	case s.Seq < in.next || in.ended: // a duplicate
	case c.closed && len(s.Data) > 0:
		c.Abort(now)
	case s.Seq > in.next:
		if in.early == nil {
			in.early = map[uint64]Segment{}
		}
		s.Data = bytes.Clone(s.Data)
		in.early[s.Seq] = s
	default:
		for ok := true; ok; s, ok = in.early[in.next] {
			delete(in.early, s.Seq)
			in.ready.Write(s.Data)
			in.next, in.ended = s.End(), s.Flags&FIN != 0
		}
	}
}

// room returns the size of the receive window.
func (c *Conn) room() int { return max(c.receiveBuffer()-c.in.ready.Len(), 0) }

func (c *Conn) receiveBuffer() int { return cmp.Or(c.in.buffer, c.cfg.Buffer) }

// SetReceiveBuffer changes the size of the receive buffer, and tells the peer. Data that the peer may already
// have sent is still accepted.
func (c *Conn) SetReceiveBuffer(bytes int) {
	if bytes = min(max(bytes, 1), maxBuffer); bytes == c.receiveBuffer() {
		return
	}
	if c.in.buffer, c.in.promised = bytes, max(c.in.promised, c.in.advertised); c.state == open {
		c.send(Segment{Flags: ACK})
	}
}

// updateWindow tells the peer when reading has at least doubled the window. Small gains
// are not announced, to avoid the silly window syndrome (RFC 1122, section 4.2.3.3).
func (c *Conn) updateWindow() {
	if c.state != open || c.in.ended {
		return
	}
	known := int(max(c.in.advertised, c.in.next) - c.in.next)
	if c.room()-known >= max(known, min(c.mss(), c.receiveBuffer()/2)) {
		c.send(Segment{Flags: ACK})
	}
}
