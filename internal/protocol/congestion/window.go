package congestion

import (
	"time"

	"meshsim/clock"
)

// Window is the congestion window of RFC 9002, section 7: NewReno, in bytes.
type Window struct {
	Size          int        // bytes that may be in flight
	threshold     int        // slow start below it
	InFlight      int        // bytes in flight
	ackedBytes    int        // bytes acknowledged since the last increase in congestion avoidance
	recoveryStart clock.Time // Start of the latest recovery period, which covers everything sent until then; −1: none
	firstLost     clock.Time // sending time of the earliest loss since the last acknowledgement; Never: no loss
	Limited       bool       // the sender last stopped for the window or the pacer, not for lack of data
	maxSegment    int
}

// These constants are from RFC 9002, sections 7.2, 7.3.2 and 7.6.1.
const (
	initialSegments      = 10
	initialBytes         = 14720
	minSegments          = 2
	lossReductionDivisor = 2 // 1 / kLossReductionFactor
	persistentThreshold  = 3 // kPersistentCongestionThreshold
)

// InitialWindow returns the size of a new window in bytes (7.2).
func InitialWindow(maxSegment int) int {
	return min(initialSegments*maxSegment, max(minSegments*maxSegment, initialBytes))
}

// Start resets the window.
func (w *Window) Start(maxSegment int) {
	*w = Window{Size: InitialWindow(maxSegment), maxSegment: maxSegment, threshold: int(^uint(0) >> 1), recoveryStart: -1, firstLost: clock.Never}
}

// CanSend reports whether size more bytes may be sent. One segment always may.
func (w *Window) CanSend(size int) bool {
	return w.InFlight == 0 || w.InFlight+size <= w.Size
}

// OnAcked handles the acknowledgement of a segment that was sent at a given time (7.3.1,
// 7.3.3). A window that is not fully used does not grow (7.8).
func (w *Window) OnAcked(sent clock.Time, size int) {
	w.InFlight -= size
	w.firstLost = clock.Never
	switch {
	case !w.Limited || sent <= w.recoveryStart:
	case w.Size < w.threshold:
		w.Size += size
	default:
		if w.ackedBytes += size; w.ackedBytes >= w.Size {
			w.ackedBytes -= w.Size
			w.Size += w.maxSegment
		}
	}
}

// OnLost handles the loss of a segment that was sent at a given time (7.3.2). Losses over
// more than span, without an acknowledgement between them, are persistent congestion
// (7.6).
func (w *Window) OnLost(now, sent clock.Time, size int, span time.Duration) {
	w.InFlight -= size
	if sent > w.recoveryStart {
		w.recoveryStart = now
		w.Size = max(w.Size/lossReductionDivisor, minSegments*w.maxSegment)
		w.threshold, w.ackedBytes = w.Size, 0
	}
	if w.firstLost = min(w.firstLost, sent); span > 0 && sent.Sub(w.firstLost) > span {
		// Slow start begins with what is sent from now on. Further losses among earlier
		// segments belong to this congestion event, and must not lower the threshold (B.8).
		w.Size, w.recoveryStart = minSegments*w.maxSegment, now-1
	}
}

// PersistentSpan returns the duration that establishes persistent congestion (7.6.1).
// Acknowledgements are never delayed here, so it has no term for that. It is 0 before the
// first round-trip sample, which means that there is none (7.6.2).
func (e *Estimator) PersistentSpan() time.Duration {
	if e.SRTT == 0 {
		return 0
	}
	return persistentThreshold * (e.SRTT + e.Margin())
}
