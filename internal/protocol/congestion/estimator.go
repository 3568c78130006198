package congestion

import "time"

// Limits bounds the retransmission time-out.
type Limits struct {
	Min, Max    time.Duration
	Granularity time.Duration // of the clock: G of RFC 6298
}

// Estimator is the retransmission timer of RFC 6298, in whole nanoseconds.
type Estimator struct {
	SRTT, RTTVar time.Duration // 0 before the first sample
	Latest       time.Duration // newest sample
	RTO          time.Duration
	limits       Limits
}

// These constants are from RFC 6298, section 2.
const (
	initialRTO  = time.Second // (2.1)
	weightSRTT  = 8           // 1/α of (2.3)
	weightVar   = 4           // 1/β of (2.3)
	deviations  = 4           // K of (2.2)
	backoffStep = 2           // (5.5)
)

// Start resets the estimator.
func (e *Estimator) Start(l Limits) {
	*e = Estimator{RTO: min(max(initialRTO, l.Min), l.Max), limits: l}
}

// Sample adds a measured round-trip time. It also ends the back-off.
func (e *Estimator) Sample(r time.Duration) {
	e.Latest = r
	if e.SRTT == 0 { // (2.2)
		e.SRTT, e.RTTVar = r, r/2
	} else { // (2.3): RTTVAR uses the old SRTT
		e.RTTVar += (max(r-e.SRTT, e.SRTT-r) - e.RTTVar) / weightVar
		e.SRTT += (r - e.SRTT) / weightSRTT
	}
	e.RTO = min(max(e.SRTT+e.Margin(), e.limits.Min), e.limits.Max)
}

// Margin returns what the time-out adds to SRTT for the variation of round trips.
func (e *Estimator) Margin() time.Duration { return max(e.limits.Granularity, deviations*e.RTTVar) }

// BackOff doubles the time-out, until the next sample.
func (e *Estimator) BackOff() { e.RTO = min(e.RTO*backoffStep, e.limits.Max) }
