package sessionmodel

import (
	"fmt"
	"math"
	"time"

	"meshsim/clock"
	"meshsim/sim"
)

// These constants are from RFC 9002, sections 6.1 and 7.2.
const (
	granularity     = time.Millisecond
	packetThreshold = 3
	datagram        = 1200 // bytes
	initialWindow   = 10 * datagram
	minimumWindow   = 2 * datagram
)

// path is what a sender has learnt about the way to its peer since the session last opened.
type path struct {
	srtt, rttvar, latest time.Duration // 0 before the first sample
	backOffs             int           // timeouts since the latest sample
	sampled              bool

	window, threshold uint64     // the congestion window in bytes, and where slow start ends
	progress          uint64     // bytes acknowledged towards the next step of congestion avoidance
	limited           bool       // the window or the pacer last stopped the sender
	recovery          clock.Time // segments sent until then belong to the latest congestion event
	firstLost         clock.Time // when the earliest loss since the latest acknowledgement was sent
	changed           string     // how the latest acknowledgement or loss affected the window
	changedAt         clock.Time

	bucket   uint64 // the pacer's level in bytes
	bucketAt clock.Time
}

func newPath(now clock.Time) path {
	return path{window: initialWindow, threshold: math.MaxUint64, recovery: -1, firstLost: clock.Never, changed: "it was reset", changedAt: now}
}

// measure takes a round-trip sample, as in RFC 6298, section 2.
func (p *path) measure(trip time.Duration) {
	if p.srtt == 0 {
		p.srtt, p.rttvar = trip, trip/2
	} else {
		p.rttvar += ((p.srtt - trip).Abs() - p.rttvar) / 4
		p.srtt += (trip - p.srtt) / 8
	}
	p.latest, p.backOffs, p.sampled = trip, 0, true
}

// usual returns the longest expected round trip.
func (p *path) usual() time.Duration { return p.srtt + max(granularity, 4*p.rttvar) }

// grow handles the acknowledgement of a segment, as in RFC 9002, sections 7.3 and 7.8.
func (p *path) grow(now clock.Time, f *flight) {
	p.firstLost, p.changedAt = clock.Never, now
	switch {
	case !p.limited:
		p.changed = "it did not grow, being underused,"
	case f.at <= p.recovery:
		p.changed = "it did not grow during recovery"
	case p.window < p.threshold:
		p.window, p.changed = p.window+f.cost, "it grew in slow start"
	case p.progress+f.cost < p.window:
		p.progress, p.changed = p.progress+f.cost, "congestion avoidance had counted less than a window"
	default:
		p.window, p.progress, p.changed = p.window+datagram, p.progress+f.cost-p.window, "it grew by a segment in congestion avoidance"
	}
}

// shrink handles the loss of a transmission, as in RFC 9002, sections 7.3.2 and 7.6.
func (p *path) shrink(now, sent clock.Time) {
	if p.changedAt != now {
		p.changed, p.changedAt = "a further loss in the same round trip left it unchanged", now
	}
	if sent > p.recovery {
		p.window = max(p.window/2, minimumWindow)
		p.threshold, p.progress, p.recovery, p.changed = p.window, 0, now, "a loss halved it"
	}
	if p.firstLost = min(p.firstLost, sent); p.srtt > 0 && sent.Sub(p.firstLost) > 3*p.usual() {
		p.window, p.recovery, p.changed = minimumWindow, now-1, "persistent congestion collapsed it"
	}
}

// drainedAt returns when the pacer's bucket has lost some bytes, at two windows per SRTT.
func (p *path) drainedAt(bytes uint64) clock.Time {
	return p.bucketAt.Add(time.Duration(sim.ScaleHalfUp(bytes, uint64(p.srtt), 2*p.window)) + 1)
}

// release returns when the pacer's bucket has room for a segment.
func (p *path) release(size uint64) clock.Time {
	if level := p.bucket + min(size, initialWindow); p.srtt > 0 && level > initialWindow {
		return p.drainedAt(level - initialWindow)
	}
	return 0
}

// charge adds a segment to the pacer's bucket.
func (p *path) charge(now clock.Time, size uint64) {
	if p.srtt == 0 {
		return
	}
	drained := p.bucket
	if now < p.drainedAt(p.bucket) {
		drained = min(drained, sim.ScaleHalfUp(uint64(now.Sub(p.bucketAt)), 2*p.window, uint64(p.srtt)))
	}
	p.bucket, p.bucketAt = min(p.bucket-drained+size, initialWindow), now
}

// windowText and estimateText describe a copy of a path, when a finding needs it.
type (
	windowText   path
	estimateText path
)

func (p windowText) String() string {
	return fmt.Sprintf("its congestion window is %d bytes (%s at %v)", p.window, p.changed, p.changedAt)
}

func (p estimateText) String() string {
	return fmt.Sprintf("SRTT %v, RTTVAR %v, last sample %v, %d timeouts since", p.srtt, p.rttvar, p.latest, p.backOffs)
}
