package metricdef

// Omitted counts what the metrics of some messages would add if unsent messages, and receivers that are down, were losses.
// Each metric concerns only some of the traffic.
type Omitted struct {
	Late       int64 // deliveries that have a deadline, other than requests and responses
	Unanswered int64 // requests
	TimedOut   int64 // requests that have a deadline
}
