package world

import (
	"meshsim/mesh"
	"meshsim/sim"
)

// SessionReporter is implemented by nodes that can list their sessions.
type SessionReporter interface{ Sessions() []mesh.SessionStatus }

// Session describes the sessions of a node with a peer. Counters include all sessions
// since the node started.
type Session struct {
	Peer     string `json:"peer"`
	State    string `json:"state"`     // idle, opening, open or suspended
	Session  uint64 `json:"session"`   // number of the open or last session; 0: none
	Queue    int    `json:"queue"`     // messages that wait to be sent for the first time
	UnderWay int    `json:"under_way"` // messages that were sent but not acknowledged
	SRTTNS   int64  `json:"srtt_ns"`   // 0: not measured yet
	RTTVARNS int64  `json:"rttvar_ns"`
	RTONS    int64  `json:"rto_ns"`

	Attempted      uint64 `json:"attempted"` // = enqueued + dropped_newest + errors + waiting
	Enqueued       uint64 `json:"enqueued"`  // = sent + queue + under_way + dropped_oldest + lost
	Sent           uint64 `json:"sent"`      // sent and acknowledged
	Waiting        int    `json:"waiting"`   // messages that wait for room in the queue
	DroppedOldest  uint64 `json:"dropped_oldest"`
	DroppedNewest  uint64 `json:"dropped_newest"`
	Blocked        uint64 `json:"blocked"` // messages that had to wait for room
	Errors         uint64 `json:"errors"`
	OverflowEvents uint64 `json:"overflow_events"`
	MaxQueueLen    int    `json:"max_queue_len"`
	Lost           uint64 `json:"lost"`
	Delivered      uint64 `json:"delivered"` // messages received from the peer
	Retransmits    uint64 `json:"retransmits"`
	Reconnects     uint64 `json:"reconnects"`

	// The same under the names of Web4 programs.
	Accepted  uint64 `json:"accepted"`  // = enqueued
	Dropped   uint64 `json:"dropped"`   // = dropped_oldest + dropped_newest
	Pending   int    `json:"pending"`   // = queue
	Connected bool   `json:"connected"` // the state is open
}

// SessionReporter returns the part of a node that has its sessions, inside any wrappers.
func (w *World) SessionReporter(id sim.NodeID) (node SessionReporter, ok bool) {
	return ask[SessionReporter](w, id)
}

func (w *World) sessionsOf(id sim.NodeID) []Session {
	all := []Session{}
	node, ok := w.SessionReporter(id)
	if !ok || !w.nodes[id].up {
		return all
	}
	for _, l := range node.Sessions() {
		all = append(all, Session{
			Peer: w.names[l.Peer], State: l.State, Session: l.Number, Queue: l.Queued - l.UnderWay, UnderWay: l.UnderWay,
			SRTTNS: int64(l.SRTT), RTTVARNS: int64(l.RTTVAR), RTONS: int64(l.RTO),
			Attempted: l.Attempted, Enqueued: l.Enqueued, Sent: l.Sent, Waiting: l.Waiting, DroppedOldest: l.DroppedOldest, DroppedNewest: l.DroppedNewest,
			Blocked: l.Blocked, Errors: l.Errors, OverflowEvents: l.OverflowEvents, MaxQueueLen: l.MaxQueueLen,
			Lost: l.Lost, Delivered: l.Delivered, Retransmits: l.Retransmits, Reconnects: l.Reconnects,
			Accepted: l.Enqueued, Dropped: l.DroppedOldest + l.DroppedNewest, Pending: l.Queued - l.UnderWay, Connected: l.State == "open",
		})
	}
	return all
}
