package expect

import (
	"time"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/metricdef"
	"meshsim/trace/observe"
	"meshsim/verdict/outage"
)

// World is the state of the run that expectations can read. Its methods are called with
// the names in Env, and must not change anything.
//
// No method is optional: a guard against false passes must not switch itself off because a method was renamed.
type World interface {
	NodeUp(a string) bool
	// SessionUp reports whether the session between a and b is open at both ends.
	SessionUp(a, b string) bool
	// Link returns what a link carried so far, in one direction.
	Link(from, to string) trace.LinkDetail

	// RouteUp reports whether an envelope sent now from a could reach b, or else says why the nodes can't tell.
	RouteUp(a, b string) (up bool, doubt string)
	// Route returns the nodes that a message would pass now, or nil if it wouldn't arrive.
	Route(from, to sim.NodeID) (route []sim.NodeID, isKnown bool)
	// UsesOnePath reports whether a message takes a single path, so that a cut on that path breaks its route.
	UsesOnePath() bool
	// HasBroadcasts reports whether any traffic entry broadcasts its messages.
	HasBroadcasts() bool
	// Paths reports, by sender and receiver, whether a path of working links leads from one to the other now.
	Paths() [][]bool
	// AcceptedCuts returns a test for the pairs without a path that each_failure.may_cut_off excuses now.
	AcceptedCuts() func(from, to sim.NodeID) bool
	Reachability() forwarding.Survey
	HonestReachability() forwarding.Survey
	Convergence() forwarding.Survey
	HonestConvergence() forwarding.Survey

	FaultActive(name string) bool
	Severity(fault string) outage.Severity
	// Targets returns the nodes and links that a fault changes at any time.
	Targets(fault string) (nodes []sim.NodeID, links [][2]sim.NodeID)

	// Trust returns the trust level of b at a.
	Trust(a, b string) trace.Trust
	// TrustChanged returns when the trust level between honest nodes last changed, or a crash
	// ended the work that could have changed one. It returns 0 if neither has happened.
	TrustChanged() clock.Time
	// TrustConverged reports whether trust would have converged if the run ended now.
	TrustConverged() bool
	// Claim returns the state of claim c at node a.
	Claim(c, a string) observe.ClaimState

	// Report returns the number that the program of a reported last under this name.
	Report(a, name string) (value float64, ok bool)
	// StaleReport says why a report of a's program is too old to rely on, or returns "".
	// If limit is above 0, so is any report that is older than that.
	StaleReport(a, report string, limit time.Duration) string
	// Killed reports whether the program of a has been killed. Its node may still be up.
	Killed(a string) bool

	// FillSummary updates s with the current metrics; latencies only if requested. It
	// gets the same s each time, so that its maps can be reused.
	FillSummary(s *trace.Summary, latency bool)
	// FillGroup updates only the part of s with a JSON key, such as "trust", without latencies.
	FillGroup(s *trace.Summary, key string)
	// Follow returns the numbers of a part of the traffic, and counts which messages
	// arrive within each of the given times. It is called before the first event.
	Follow(of observe.Part, limits ...time.Duration) TrafficPart
	// FollowPairs is called before the first event. At the end, its result returns the pairs of honest nodes
	// that are neither down nor paused.
	FollowPairs(of observe.Part) func() []observe.PairDelivery
	// Outages returns those that count for an expectation. That is "" for a formula.
	Outages(flow, expectation string) outage.Reading
	// Omissions returns the limits of the run's measurements.
	Omissions() []Omission

	// RouteVersion rises whenever an earlier answer about routes may have become wrong.
	RouteVersion() uint64
	// TrafficVersion rises whenever a metric of the traffic may have changed, except in a window.
	TrafficVersion() uint64
	// ProtocolEvents returns the number of events so far that are not about envelopes.
	ProtocolEvents() uint64

	// NextTrafficChange returns when time alone may next change a count of the traffic, as of the latest TrafficVersion.
	NextTrafficChange() clock.Time
	// NextProtocolChange returns when time alone may next change one of protocolWork, or clock.Never.
	NextProtocolChange() clock.Time
	// NextEvent returns the time of the next event, or clock.Never.
	NextEvent() clock.Time
	// LatestCertainEvent returns a late instant before a limit at which expectations will be evaluated, or 0.
	LatestCertainEvent(limit clock.Time) clock.Time
}

// TrafficPart has the current numbers of a part of the traffic. See observe.TrafficPart for the details of its methods.
type TrafficPart interface {
	// Fill updates a summary, the times in it only if latency is true. It reports false
	// if the numbers don't say anything yet.
	Fill(s *trace.ClassSummary, latency bool) bool
	// InTime returns how many messages arrived within one of the times that Follow got,
	// and of how many that is known.
	InTime(longest time.Duration) (n, of int64)
	NotYetDue(longest time.Duration) int64
	Stalled(longest time.Duration) int64
	BrieflyOverdue() (n int64, longest time.Duration)
	Measured() (some, all bool)
	Includes(trace.Flow) bool
	Version() uint64
	Changes() metricdef.WindowChanges
}
