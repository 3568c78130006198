package rtt

import "time"

// Stats counts the messages of a session, over all its names. At every step
//
//	Attempted = Enqueued + DroppedNewest + Errors + Waiting
//	Enqueued  = Sent + Queued + DroppedOldest + Lost
//
// A message counts as Queued until the peer has acknowledged it and all before it, even
// while it is in flight; from then on it counts as Sent.
type Stats struct {
	Attempted      uint64 // offers
	Enqueued       uint64 // offers that entered the queue
	DroppedOldest  uint64
	DroppedNewest  uint64
	Blocked        uint64 // offers that had to wait for room
	Errors         uint64 // offers that failed, at once or after waiting
	Waiting        int    // offers that wait now
	OverflowEvents uint64 // offers that found the queue full
	MaxQueueLen    int    // most messages that waited for their first transmission

	Sent      uint64
	Queued    int
	Lost      uint64 // still queued when the session ended for good or was cleared
	Delivered uint64 // messages from the peer that the reader got

	Retransmits uint64
	Reconnects  uint64
	SRTT        time.Duration // 0 before the first sample
	RTTVAR      time.Duration
	RTO         time.Duration
}

// Stats returns the current counts.
func (s *Session[K, M]) Stats() Stats {
	t := s.stats
	t.Waiting = s.waiters.len()
	t.Queued = s.queue.len + s.send.messages
	t.SRTT, t.RTTVAR, t.RTO = s.rtt.SRTT, s.rtt.RTTVar, s.rtt.RTO
	return t
}
