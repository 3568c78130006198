package metricdef

// Omitted counts what the metrics of some messages leave out.
type Omitted struct {
	// What these metrics would add if unsent messages, and receivers that are down, were losses.
	// Each concerns only some of the traffic.
	Late       int64 // deliveries that have a deadline, other than requests and responses
	Unanswered int64 // requests
	TimedOut   int64 // requests that have a deadline

	Carried        Carried
	IgnoredAtLimit int64 // packets that programs dropped without a reason, and that may have had no hop left
	EndedAtLimit   int64 // deliveries of broadcasts that may have had no hop left, in a run with custom nodes
}

// Carried counts the deliveries of messages that custom nodes carry in envelopes of their own.
// meshsim sees only both ends of such a journey.
type Carried struct {
	Missing     int64 // not made yet
	Delivered   int64
	WithoutHops int64 // the part of Delivered for which the receiver didn't state the hops
}
