package sessionmodel

import (
	"cmp"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/trace"
)

// sender holds the segments that were sent under one name.
type sender struct {
	sent          []flight // by sequence number
	base          uint64   // the peer's cumulative acknowledgement
	credit        uint64
	transmissions uint64
	arrived       uint64 // the newest transmission known to have arrived
	answered      uint64 // the transmission that answered the latest timeouts
	episode       episode
	probes        int        // since the latest progress
	quietSince    clock.Time // the latest transmission, probe or progress
	path

	timeoutAt, lossAt, paceAt clock.Time // Never if the timer isn't running
	timerStart                string     // what started the timeout
	timerStartAt              clock.Time
}

// flight is a segment that was sent.
type flight struct {
	fragment
	state        flightState
	cost         uint64 // see model.cost
	tries        int
	first, at    clock.Time    // its first and last transmission
	transmission uint64        // number of the last
	roundTrip    time.Duration // the latest sample at that time
	loss         reason
}

type flightState uint8

const (
	flying flightState = iota
	lost
	acked
)

// episode describes the timeouts that are not answered yet.
type episode struct {
	first, last uint64       // the transmissions that they caused; 0 if there are none
	replaced    []clock.Time // when the transmissions that they repeated were sent
}

func (s *end) resetSender() {
	s.sender = sender{}
	s.resume()
}

// resume declares everything in flight lost, and forgets the path.
func (s *end) resume() {
	for _, f := range s.outstanding {
		f.state, f.loss = lost, because("L5", "the session has reconnected since it was sent")
	}
	s.path, s.episode = newPath(s.now), episode{}
	s.timeoutAt, s.lossAt, s.paceAt = clock.Never, clock.Never, clock.Never
}

// outstanding iterates over the segments that are not acknowledged.
func (d *sender) outstanding(yield func(uint64, *flight) bool) {
	for seq := d.base; seq < uint64(len(d.sent)); seq++ {
		if f := &d.sent[seq]; f.state != acked && !yield(seq, f) {
			return
		}
	}
}

// inFlight returns the bytes in flight.
func (d *sender) inFlight() (bytes uint64) {
	for _, f := range d.outstanding {
		if f.state == flying {
			bytes += f.cost
		}
	}
	return bytes
}

// candidate returns the segment to send next: the first lost one, or else a new one within the credit.
func (s *end) candidate() (seq uint64, next fragment, ok bool) {
	for seq, f := range s.outstanding {
		if f.state == lost {
			return seq, f.fragment, true
		}
	}
	seq = uint64(len(s.sent))
	if !s.mayAdd() {
		return seq, fragment{}, false
	}
	return seq, s.peek(), true
}

// mayAdd reports whether the end has both data and credit for a new segment.
func (s *end) mayAdd() bool {
	return s.hasData() && uint64(len(s.sent)) < min(s.credit, s.base+uint64(s.model.config.Window))
}

func (s *end) newReno() bool { return s.model.config.Congestion == "newreno" }

func (s *end) fastRetransmit() bool {
	fast := s.model.config.FastRetransmit
	return fast == nil || *fast
}

// sendData sends what the credit, the congestion window and the pacer allow.
func (s *end) sendData() {
	s.paceAt = clock.Never
	for {
		seq, next, ok := s.candidate()
		if s.limited = ok; !ok {
			return
		}
		why := because("S4", "the message is next in its send queue, and the peer has granted credit up to %d", s.credit)
		if bytes, cost := s.inFlight(), s.model.cost(next.size); s.newReno() {
			if bytes > 0 && bytes+cost > s.window {
				return
			}
			switch at := s.release(cost); {
			case bytes == 0:
			case at > s.now:
				s.paceAt = at
				return
			case at == s.now:
				why = because("L7", "the pacer releases it, at two windows per SRTT of %v, and %v", s.srtt, windowText(s.path))
			case s.window != initialWindow || s.recovery >= 0:
				why = because("L6", "it has credit, its %d bytes fit beside %d in flight, the pacer has room, and %v", cost, bytes, windowText(s.path))
			}
			s.charge(s.now, cost)
		}
		if seq == uint64(len(s.sent)) {
			s.sendNew(next, why)
		} else if loss := s.sent[seq].loss; why.rule == "S4" {
			s.transmit(seq, loss)
		} else {
			s.transmit(seq, because(loss.rule, "%v, and %v", loss, why))
		}
	}
}

// held explains why the end may not send a data segment now.
func (s *end) held(seq uint64) reason {
	why := s.obstacle(seq)
	byTimer := seq == s.base || s.node.mistimed // so the node may have computed a wrong timeout
	if byTimer && seq < uint64(len(s.sent)) && why.rule != s.timeoutRule() {
		return because(why.rule, "%v, and %v", why, s.timeoutReason())
	}
	return why
}

func (s *end) obstacle(seq uint64) reason {
	first, next, ok := s.candidate()
	switch {
	case seq < uint64(len(s.sent)) && s.sent[seq].state == acked:
		return because("S3", "the peer has acknowledged it")
	case seq < uint64(len(s.sent)) && s.sent[seq].state == flying:
		if f := &s.sent[seq]; f.transmission < s.evidence() {
			return because("L4", "it was sent at %v and is not overdue until %v (%v)", f.at, s.overdue(f), estimateText(s.path))
		}
		return because(s.timeoutReason().rule, "no acknowledgement lets it count as lost, a timeout resends only the earliest segment, and %v", s.timeoutReason())
	case !ok && !s.hasData():
		return because("S5", "its send queue is empty")
	case !ok:
		return because("S4", "the peer has granted credit up to %d and acknowledged up to %d", s.credit, s.base)
	case first != seq && first < uint64(len(s.sent)):
		return because(s.sent[first].loss.rule, "segment %d must be resent first: %v", first, s.sent[first].loss)
	case s.paceAt != clock.Never:
		return because("L7", "the pacer holds it until %v: its bucket had %d bytes at %v, SRTT is %v, and %v", s.paceAt, s.bucket, s.bucketAt, s.srtt, windowText(s.path))
	}
	return because("L6", "its %d bytes don't fit beside %d in flight: %v", s.model.cost(next.size), s.inFlight(), windowText(s.path))
}

func (s *end) sendNew(f fragment, why reason) {
	s.dequeue(f)
	s.sent = append(s.sent, flight{fragment: f, cost: s.model.cost(f.size), first: s.now})
	s.transmit(uint64(len(s.sent)-1), why)
}

func (s *end) transmit(seq uint64, why reason) {
	f := &s.sent[seq]
	s.transmissions++
	s.quietSince = s.now
	f.state, f.tries, f.at, f.transmission, f.roundTrip = flying, f.tries+1, s.now, s.transmissions, s.latest
	if s.timeoutAt == clock.Never {
		s.restartTimeout("a segment was sent")
	}
	g := s.send("RTT_DATA", why)
	s.segments[len(s.segments)-1].offer = f.offer
	g.Seq, g.Channel, g.Message = seq, f.offer.Channel, f.offer.ID.String()
	g.Index, g.Offset, g.Size, g.More = f.index, f.offset, f.size, f.more
	if f.tries > 1 {
		g.Retry = f.transmission
		s.notice(step{kind: trace.SessionRetransmit, n: seq, channel: g.Channel, reason: why})
	}
}

// rto returns the retransmission timeout, with its back-off.
func (s *end) rto() time.Duration {
	c, timeout := s.model.config, time.Second
	if s.sampled {
		timeout = s.usual()
	}
	timeout = max(timeout, c.RTOMin)
	for i := 0; i < s.backOffs && timeout < c.RTOMax; i++ {
		timeout *= 2
	}
	return min(timeout, c.RTOMax)
}

// restartTimeout restarts the retransmission timer, or stops it if nothing is in flight.
func (s *end) restartTimeout(start string) {
	s.timeoutAt, s.timerStart, s.timerStartAt = clock.Never, start, s.now
	if s.inFlight() > 0 {
		s.timeoutAt = s.now.Add(s.rto() + s.model.TimerJitter(s.Node(), s.segmentsSent, s.rto()/2))
	}
}

func (s *end) timeoutReason() reason {
	return because(s.timeoutRule(), "its retransmission timeout of %v (%v) began when %s at %v",
		s.timeoutAt.Sub(s.timerStartAt), estimateText(s.path), s.timerStart, s.timerStartAt)
}

func (s *end) timeoutRule() string {
	if s.backOffs > 0 {
		return "L3"
	}
	return "L2"
}

// timeOut resends the earliest outstanding segment.
func (s *end) timeOut() {
	why := s.timeoutReason()
	s.backOffs, s.timeoutAt = s.backOffs+1, clock.Never
	for seq, f := range s.outstanding {
		if f.state == flying {
			s.episode.replaced = append(s.episode.replaced, f.at)
		}
		s.transmit(seq, why)
		s.episode.first, s.episode.last = cmp.Or(s.episode.first, f.transmission), f.transmission
		return
	}
}

// acknowledge applies the acknowledgements and the credit in a segment from the peer.
func (s *end) acknowledge(typ string, g *Segment) {
	if g.Ack > uint64(len(s.sent)) || g.RetryEcho > s.transmissions {
		return
	}
	if g.Credit > s.credit {
		s.probes = 0
	}
	before := s.arrived
	s.credit, s.arrived = max(s.credit, g.Credit), max(s.arrived, g.RetryEcho)
	var last *flight
	for _, span := range slices.Concat([][2]uint64{{0, g.Ack}}, g.Sack) {
		for seq := max(span[0], s.base); seq < min(span[1], uint64(len(s.sent))); seq++ {
			f := &s.sent[seq]
			if f.state == acked {
				continue
			}
			s.grow(s.now, f)
			if f.state = acked; f.tries == 1 {
				s.arrived = max(s.arrived, f.transmission)
			}
			if last == nil || f.transmission > last.transmission {
				last = f
			}
		}
	}
	switch {
	case last == nil:
	case typ == "RTT_OPEN", typ == "RTT_HEARTBEAT", s.now == s.openedAt, g.RetryEcho > last.transmission:
		// The segment may repeat a lost acknowledgement, so its delay is no round trip.
	case last.tries == 1 || last.transmission == g.RetryEcho:
		s.measure(s.now.Sub(last.at))
	case last.tries == 2 && last.transmission > g.RetryEcho:
		s.measure(s.now.Sub(last.first))
	}
	if last != nil || s.arrived > before && s.fastRetransmit() {
		s.restartTimeout("a new acknowledgement arrived")
		s.quietSince = s.now
		if s.base < uint64(len(s.sent)) {
			s.probes = 0
		}
	}
	if g.Ack > s.base && s.arrived < s.episode.first {
		s.episode.replaced = nil
	}
	s.base = max(s.base, g.Ack)
	s.detectLosses()
}

// evidence returns the transmission whose arrival shows that earlier, overdue ones are lost.
func (s *end) evidence() uint64 {
	if s.fastRetransmit() {
		return s.arrived
	}
	return s.answered
}

// overdue returns when an overtaken segment counts as lost.
func (s *end) overdue(f *flight) clock.Time {
	wait := f.roundTrip + granularity
	if f.transmission+packetThreshold > s.evidence() {
		wait = max(wait, s.usual())
	}
	wait = min(wait, s.model.longestWait())
	return f.at.Add(wait)
}

// detectLosses ends the timeouts that are answered, and declares overdue segments lost.
func (s *end) detectLosses() {
	if t := s.episode; t.first > 0 && s.arrived >= t.first {
		if n := len(t.replaced); n > 0 {
			if s.shrink(s.now, t.replaced[0]); s.arrived >= t.last {
				s.shrink(s.now, t.replaced[n-1])
			}
		}
		s.answered, s.episode = s.arrived, episode{}
	}
	s.lossAt = clock.Never
	for _, f := range s.outstanding {
		if f.state != flying || f.transmission >= s.evidence() {
			continue
		}
		at := s.overdue(f)
		if at > s.now {
			s.lossAt = min(s.lossAt, at)
			continue
		}
		f.state, f.loss = lost, because("L4", "it was overtaken by transmission %d and overdue at %v (%v)", s.evidence(), at, estimateText(s.path))
		if s.evidence() == s.answered {
			f.loss = because("L2", "a timeout has been answered, and %v", f.loss)
		}
		s.shrink(s.now, f.at)
	}
}
