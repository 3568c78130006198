package rules

import (
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/schema"
)

// recovery models when one end of a session may and must retransmit. See docs/protocols.md, "Loss
// recovery". No event shows when a segment is declared lost, so the model keeps the earliest
// possible timeout, and whether that time is exact.
type recovery struct {
	*schema.Session
	sent          []sentSegment // by sequence number
	oldest        int           // first unacknowledged sequence number
	transmissions uint64
	newest        uint64     // latest transmission known to have arrived
	heard         clock.Time // time of the last new acknowledgement or reconnect
	timedOut      bool       // a timeout has occurred
	largestWindow uint64     // the congestion window in bytes, if nothing had been lost
	burst         uint64     // bytes that the pacer released in one instant
	burstAt       clock.Time // that instant

	srtt, rttvar, latest, rto time.Duration
	due                       clock.Time // when the timeout expires; Never if there is none
	exactRTO, exactDue        bool
	lossTimer                 bool // may still be running for a retransmitted segment, and restart the timeout
}

type sentSegment struct {
	first, at    clock.Time    // first and last transmission
	transmission uint64        // number of the last transmission
	roundTrip    time.Duration // latest round-trip sample at the last transmission
	size         uint64
	tries        int
	acked        bool
	stale        bool // sent before a reconnect
}

const (
	granularity   = time.Millisecond
	initialWindow = 12_000 // ten segments: RFC 9002, section 7.2
)

// outstanding iterates over the segments that are not acknowledged.
func (r *recovery) outstanding(yield func(seq int, f *sentSegment) bool) {
	for seq := r.oldest; seq < len(r.sent); seq++ {
		if f := &r.sent[seq]; !f.acked && !yield(seq, f) {
			return
		}
	}
}

func (r *recovery) setRTO(rto time.Duration) { r.rto = min(max(rto, r.RTOMin), r.RTOMax) }

// usual returns the longest expected round-trip time.
func (r *recovery) usual() time.Duration { return r.srtt + max(granularity, 4*r.rttvar) }

// reconnect resets the estimates.
func (r *recovery) reconnect(now clock.Time) {
	r.heard, r.burst = now, 0
	for _, f := range r.outstanding {
		f.stale = true
	}
	r.srtt, r.rttvar, r.latest, r.due, r.exactRTO, r.largestWindow = 0, 0, 0, clock.Never, true, initialWindow
	r.setRTO(time.Second)
}

// measure updates the round-trip estimates as in RFC 6298, section 2.
func (r *recovery) measure(trip time.Duration) {
	if r.srtt == 0 {
		r.srtt, r.rttvar = trip, trip/2
	} else {
		r.rttvar += ((r.srtt - trip).Abs() - r.rttvar) / 4
		r.srtt += (trip - r.srtt) / 8
	}
	r.latest, r.exactRTO = trip, true
	r.setRTO(r.usual())
}

// acknowledged applies the acknowledgements in a segment from the peer.
func (r *recovery) acknowledged(now clock.Time, g *segmentText) {
	news := g.RetryEcho > r.newest
	r.newest, r.lossTimer = max(r.newest, g.RetryEcho), false
	var last *sentSegment
	for seq, f := range r.outstanding {
		n := uint64(seq)
		if n >= g.Ack && !slices.ContainsFunc(g.Sack, func(s [2]uint64) bool { return s[0] <= n && n < s[1] }) {
			continue
		}
		f.acked, news = true, true
		if r.largestWindow += f.size; f.tries == 1 {
			r.newest = max(r.newest, f.transmission)
		}
		if last == nil || f.transmission > last.transmission {
			last = f
		}
	}
	for r.oldest < len(r.sent) && r.sent[r.oldest].acked {
		r.oldest++
	}
	switch {
	case last == nil:
	case last.tries == 1 || last.transmission == g.RetryEcho:
		r.measure(now.Sub(last.at))
	case last.tries == 2 && last.transmission > g.RetryEcho:
		r.measure(now.Sub(last.first))
	}
	if news {
		r.heard = now
		r.restartTimer(now)
	}
}

func (r *recovery) restartTimer(now clock.Time) {
	r.due, r.exactDue = clock.Never, r.exactRTO && !r.lossTimer
	for _, f := range r.outstanding {
		r.due = now.Add(r.rto)
		r.exactDue = r.exactDue && !r.mayBeLost(f) // the timer restarts when the segment is declared lost
	}
}

func (r *recovery) fast() bool { return r.FastRetransmit == nil || *r.FastRetransmit }

// mayBeLost reports whether a segment can be declared lost once it is overdue.
func (r *recovery) mayBeLost(f *sentSegment) bool {
	return f.transmission < r.newest && (r.fast() || r.timedOut)
}

// inFlight returns the bytes that certainly count towards the congestion window.
func (r *recovery) inFlight() (bytes uint64) {
	for _, f := range r.outstanding {
		if !f.stale && !r.mayBeLost(f) {
			bytes += f.size
		}
	}
	return bytes
}

// paced adds a segment to the burst of its instant, and reports whether the pacer allows that.
func (r *recovery) paced(now clock.Time, g *segmentText) bool {
	if r.Congestion != "newreno" || r.srtt == 0 || g.Retry > 0 && int(g.Seq) == r.oldest { // possibly a timeout
		return true
	}
	if now != r.burstAt || r.inFlight() == 0 {
		r.burst, r.burstAt = 0, now
	}
	first := r.burst == 0
	r.burst += g.Size
	return first || r.burst <= initialWindow
}

// overdue returns when an overtaken segment is declared lost, according to the current estimates.
func (r *recovery) overdue(f *sentSegment) clock.Time {
	if f.transmission+3 <= r.newest {
		return f.at.Add(f.roundTrip + granularity)
	}
	return f.at.Add(max(f.roundTrip+granularity, r.usual()))
}

// transmit records a transmission.
func (r *recovery) transmit(now clock.Time, seq uint64) {
	f := &r.sent[seq]
	if f.tries++; f.tries == 1 {
		f.first = now
	}
	f.at, f.transmission, f.roundTrip, f.stale = now, r.transmissions, r.latest, false
	if r.due == clock.Never {
		r.restartTimer(now)
	}
}

// retransmit records a retransmission. It returns the reason if the retransmission is wrong, and
// otherwise "".
func (r *recovery) retransmit(now clock.Time, seq uint64) (wrong string) {
	f := &r.sent[seq]
	earliest := f.at.Add(f.roundTrip + granularity)
	if r.Congestion == "none" { // it can't have waited for the window while the estimates changed
		earliest = r.overdue(f)
	}
	switch {
	case f.stale || r.mayBeLost(f) && now >= earliest:
		if now >= r.due { // it may also be a timeout
			r.exactRTO, r.exactDue, r.timedOut = false, false, true
		}
	case now < r.due:
		wrong = fmt.Sprintf("after %v; it is not overdue, and the timeout of %v expires at %v", now.Sub(f.at), r.rto, r.due)
	case int(seq) != r.oldest:
		wrong = fmt.Sprintf("after a timeout, but the oldest unacknowledged message is %d", r.oldest)
	default:
		r.setRTO(2 * r.rto)
		r.due, r.timedOut = clock.Never, true
	}
	r.lossTimer = r.lossTimer || r.mayBeLost(f)
	r.transmit(now, seq)
	return wrong
}

// missed describes a retransmission that was due before now, or returns "".
func (r *recovery) missed(now clock.Time) string {
	if r.exactDue && now > r.due {
		return fmt.Sprintf("did not retransmit message %d when its timeout of %v expired at %v", r.oldest, r.rto, r.due)
	}
	if r.Congestion != "none" || now == r.heard {
		return ""
	}
	for seq, f := range r.outstanding {
		if f.stale {
			return fmt.Sprintf("did not retransmit message %d after the reconnect", seq)
		}
		if r.fast() && r.mayBeLost(f) && now > r.overdue(f) {
			return fmt.Sprintf("did not retransmit message %d, which was overtaken and became overdue at %v", seq, r.overdue(f))
		}
	}
	return ""
}
