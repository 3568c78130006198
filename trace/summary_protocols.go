package trace

// ClaimSummary counts the claims that honest nodes received, by state, and the claims that
// were sent to them. After every event, received = pending + accepted + rejected +
// disputed + dropped. A decision stays counted when its node forgets it.
type ClaimSummary struct {
	Received      int64 `json:"received"`
	Pending       int64 `json:"pending"`
	Accepted      int64 `json:"accepted"`
	Rejected      int64 `json:"rejected"`
	Disputed      int64 `json:"disputed"`
	Dropped       int64 `json:"dropped"`        // by a full queue, or forgotten in a crash before a decision
	FalseReceived int64 `json:"false_received"` // claims that deny a fact
	FalseAccepted int64 `json:"false_accepted"` // part of these: accepted
	TrueRejected  int64 `json:"true_rejected"`  // rejected claims that hold

	Sent       int64          `json:"sent"`        // each claim once, however often it is retried
	Lost       int64          `json:"lost"`        // of these: every message so far was lost
	InFlight   int64          `json:"in_flight"`   // of these: may still arrive
	Overdue    int64          `json:"overdue"`     // old ones of honest senders that are in flight or lost
	DecisionNS LatencySummary `json:"decision_ns"` // from receipt to acceptance or rejection; undecided claims are censored

	SendToDecisionNS LatencySummary `json:"send_to_decision_ns"` // likewise, but from the claim's first message

	Unsent int64 `json:"unsent"` // their sender was down, or is paused at the end

	HonestRejected int64 `json:"honest_rejected"` // part of TrueRejected: from honest senders
	HonestUnsent   int64 `json:"honest_unsent"`   // likewise of Unsent

	DecidedRatio float64 `json:"decided_ratio"` // (Accepted + Rejected) / Due
	Due          int64   `json:"-" expr:"-"`    // Received + Overdue + HonestUnsent
}

// ConsentSummary counts the decisions on requests to the nodes' humans, after the warm-up.
type ConsentSummary struct {
	Accepted int64 `json:"accepted"`
	Refused  int64 `json:"refused"`
	Deferred int64 `json:"deferred"`
	CheckIn  int64 `json:"check_in"`
}

// HandshakeSummary counts handshakes, separately at both ends. After every event,
// started = completed + failed + abandoned + pending.
type HandshakeSummary struct {
	Started   int64 `json:"started"`
	Completed int64 `json:"completed"`
	Failed    int64 `json:"failed"`
	Deferred  int64 `json:"deferred"` // answers that asked the peer to wait

	Pending   int64 `json:"pending"`   // started and not finished, at running nodes
	Overdue   int64 `json:"overdue"`   // the pending ones that are older than MetricsConfig.Grace
	Abandoned int64 `json:"abandoned"` // ended by a crash of the node, or replaced by a new one with the same peer
}

// SessionSummary counts what transport sessions did, separately at both ends.
type SessionSummary struct {
	Opened      int64 `json:"opened"`      // sessions opened, reconnects included
	Closed      int64 `json:"closed"`      // sessions closed; one that ends with its node does not count
	Reconnects  int64 `json:"reconnects"`  // part of opened: all but the first opening of a session
	Retransmits int64 `json:"retransmits"` // retransmitted segments
	Overflow    int64 `json:"overflow"`    // messages that found the queue full
	Lost        int64 `json:"lost"`        // messages held by a session when it ended for good or its node went down
	Stalled     int64 `json:"stalled"`     // messages that sessions still hold, and that are not undecided

	Fairness float64 `json:"fairness"` // Jain's index of the bytes delivered for pairs that sent messages; 0: nothing was delivered
}

// MemorySummary describes how complete the honest nodes' copies of the shared memory are.
// Except in Records, only the records of honest authors count.
type MemorySummary struct {
	Records       int64          `json:"records"`         // published
	Completeness  float64        `json:"completeness"`    // mean fraction of them held by running nodes; 0 without records
	Behind        int64          `json:"behind"`          // running nodes that lack an overdue record, or one from before their start
	SyncLatencyNS LatencySummary `json:"sync_latency_ns"` // from a start without all earlier records until the node has them
}
