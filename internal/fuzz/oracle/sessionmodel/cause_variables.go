package sessionmodel

import (
	"fmt"
	"math"
	"time"

	"meshsim/clock"
	"meshsim/internal/inspect"
)

// stateNames gives the name that rtt.Session has for each phase.
var stateNames = map[phase]string{idle: "idle", opening: "opening", open: "open", suspended: "suspended"}

// expectedState returns the state that the real session must have. Its times are readings of the end's clock.
func (s *end) expectedState() *inspect.Session {
	state := &inspect.Session{
		State: stateNames[s.phase], Number: s.number, Attempt: s.attempt, PeerAttempt: s.peerAttempt, OpenCount: uint64(s.opens),

		Next: s.next, FirstUnread: s.unread, Fragments: s.waitingFragments(),

		Queued: len(s.queued), WaitingOffers: len(s.waiting),
		Credit: s.credit, Transmissions: s.transmissions, NewestAcked: s.arrived,
		FirstTimeout: s.episode.first, LastTimeout: s.episode.last, Answered: s.answered,
		LossAt: s.lossAt, RetransmitAt: s.timeoutAt, PaceAt: s.paceAt,
		LatestRTT: s.latest, SRTT: s.srtt, RTTVar: s.rttvar, RTO: s.rto(),
		Window: inspect.Window{
			Size: int(s.window), Threshold: int(min(s.threshold, math.MaxInt)), InFlight: int(s.inFlight()), AckedBytes: int(s.progress),
			RecoveryStart: s.recovery, FirstLost: s.firstLost,
		},
	}
	for _, channel := range s.expected {
		state.MessagesRead += channel.index
		state.BytesReassembled += int(channel.offset)
	}
	return state
}

func (r *receiver) waitingFragments() (n int) {
	for _, f := range r.slots[r.unread:] {
		if f.Segment != nil && f.More && !f.read {
			n++
		}
	}
	return n
}

// variable is one value of a session's state. field tells the reader of a report where rtt.Session keeps it.
type variable struct {
	name, field string
	value       any
}

// variables lists a state, with causes before their consequences. If the step is not complete, it omits what
// sending changes.
func variables(s *inspect.Session, complete bool) []variable {
	all := []variable{
		{"state", "state", s.State},
		{"session number", "name.Number", s.Number},
		{"attempt", "attempt", s.Attempt},
		{"record of the peer's attempt", "peerAttempt", s.PeerAttempt},
		{"number of times that the session has opened", "openCount", s.OpenCount},
		{"cumulative acknowledgement", "receive.next", s.Next},
		{"first unread sequence number", "receive.slots.base", s.FirstUnread},
		{"number of fragments that wait in the receiver", "receive.fragments", s.Fragments},
		{"number of messages read", "receive.nextIndex", s.MessagesRead},
		{"number of bytes reassembled", "receive.assembled", s.BytesReassembled},
		{"credit from the peer", "send.credit", s.Credit},
		{"newest acknowledged transmission", "send.newestAcked", s.NewestAcked},
		{"latest RTT sample", "rtt.Latest", s.LatestRTT},
		{"SRTT", "rtt.SRTT", s.SRTT},
		{"RTTVAR", "rtt.RTTVar", s.RTTVar},
		{"RTO", "rtt.RTO", s.RTO},
		{"first unanswered timeout's transmission", "send.timeouts.first", s.FirstTimeout},
		{"last unanswered timeout's transmission", "send.timeouts.last", s.LastTimeout},
		{"transmission that answered the latest timeout", "send.answered", s.Answered},
		{"start of recovery", "window.recoveryStart", s.Window.RecoveryStart},
		{"earliest loss since an acknowledgement", "window.firstLost", s.Window.FirstLost},
		{"congestion window", "window.Size", s.Window.Size},
		{"slow-start threshold", "window.threshold", s.Window.Threshold},
		{"byte count of congestion avoidance", "window.ackedBytes", s.Window.AckedBytes},
	}
	if !complete {
		return all
	}
	all = append(all,
		variable{"number of offers that wait for room", "waiters", s.WaitingOffers},
		variable{"number of transmissions", "send.transmissions", s.Transmissions},
		variable{"number of queued messages", "queue.len", s.Queued},
		variable{"number of bytes in flight", "window.InFlight", s.Window.InFlight})
	return append(all, senderTimers(s)...)
}

// senderTimers lists the sender's deadlines. Each value is a clock.Time.
func senderTimers(s *inspect.Session) []variable {
	return []variable{
		{"loss timer", "send.lossAt", s.LossAt},
		{"retransmission timer", "send.retransmitAt", s.RetransmitAt},
		{"pacing timer", "send.paceAt", s.PaceAt},
	}
}

// isUnset reports whether a variable has one of the values that stand for "none".
func isUnset(value any) bool {
	return value == clock.Never || value == clock.Time(-1) || value == math.MaxInt
}

// shown formats the value of a variable.
func shown(value any) string {
	if isUnset(value) {
		return "not set"
	}
	if t, isTime := value.(clock.Time); isTime {
		return fmt.Sprint("set to ", time.Duration(t))
	}
	return fmt.Sprint(value)
}
