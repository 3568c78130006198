package expect

import (
	"cmp"
	"time"

	"meshsim/clock"
	"meshsim/trace"
	"meshsim/trace/observe"
	"meshsim/verdict/outage"
)

// Failure is reported once for each expectation that fails, as soon as that is certain.
type Failure struct {
	Result
	At    clock.Time
	Nodes []string // nodes that the expression read, in that order
	Seq   uint64   // number of the envelope event at which it failed; 0: it failed at the end of an instant
	Reads []Read   // what the expression read
	Ratio string   // for people, the value of a quotient that failed a comparison, such as "87.2 %"; may be empty
}

// Read is a metric or call that an expression read.
type Read struct {
	// Metric is the path in the result, such as drops.loss, or "" for a call. A metric of a part of the traffic
	// has the path of that of all messages, such as traffic.lost.
	Metric string

	Of     observe.Part  // the messages that a metric of traffic is about
	InTime time.Duration // argument of traffic.in_time
	OfDue  bool          // traffic.in_time was read as traffic.availability_within, which also counts unsent messages
	Value  float64       // of a metric that is a number

	// Messages are the numbers of the messages of a node, which a summary does not have;
	// nil for other parts.
	Messages *trace.ClassSummary

	Outage *outage.Outage // the longest one, if the metric is traffic.outage_ns and there was any

	Call  string    // such as route
	Args  [2]string // of the call, or the pair of traffic.worst_pair_ratio
	Field string    // that follows the call, such as up

	// Miss is -1 if a metric of trust or claims was too low for a comparison, 1 if it was too high, and otherwise 0.
	Miss int
}

// Result is the result of an expectation.
type Result struct {
	Name        string `json:"name"`
	Form        string `json:"form"`
	Expr        string `json:"expr"`
	Verdict     string `json:"verdict"`
	Evaluations int64  `json:"evaluations"` // without ignored ones
	Value       string `json:"value"`       // names and their values in the last evaluation, or the error
	AtNS        int64  `json:"at_ns"`       // virtual time at which the verdict was certain

	// FoundAtNS is set if a deadline was missed, and Value dates from an earlier time because nothing could be judged since.
	FoundAtNS int64 `json:"found_at_ns,omitempty"`

	Note string `json:"note,omitempty"` // why it proves nothing, what limits its meaning, or for how long it was false

	// NoSubject means that the expectation is vacuous because the scenario lacks what it is about,
	// such as liars.
	NoSubject bool `json:"no_subject,omitempty"`

	// Unexercised means that a vacuous expectation had nothing to check. Otherwise its result is
	// unknown, for example because too many messages were lost.
	Unexercised bool `json:"unexercised,omitempty"`

	// NoLie means that the expectation is vacuous only because no lie reached it: no false claim
	// arrived, or no honest node met a liar that had lied, or judged a lie.
	NoLie bool `json:"-"`

	// NeedsAdversary means that the expectation reads a metric of adversaries or of their lies.
	NeedsAdversary bool `json:"-"`

	// LostClaims means that the expectation held for the claims that arrived, but is vacuous because too many didn't.
	LostClaims bool `json:"-"`

	// RestsOnOutages means that the expectation is vacuous only because its metrics leave out something
	// that an outage causes in any mesh, such as unsent messages.
	RestsOnOutages bool `json:"-"`

	// FailsWithUnsent means that the expectation held, but would have failed if the deliveries that
	// only traffic.availability counts were lost. It is then vacuous, unless the scenario counts or accepts them.
	FailsWithUnsent bool `json:"fails_with_unsent,omitempty"`

	// CutOffPairs counts the ordered pairs of running honest nodes that routing.converged or worst_pair_ratio excused
	// when the expectation passed, because no path connected them.
	CutOffPairs int `json:"cut_off_pairs,omitempty"`

	// Outage is set if the expectation read traffic.outage_ns.
	Outage *outage.Report `json:"outage,omitempty"`

	// TookNS is how long the condition of a timed expectation that passed took to hold, from the end of its
	// fault or else from the start. Of a recurring fault it is the longest wait, even one that was cut short.
	TookNS int64 `json:"took_ns,omitempty"`

	// Fault is set if After stands for every fault. It names the one after which the expectation failed, or took longest.
	Fault string `json:"fault,omitempty"`

	// Failover names the last permanent, silent failure that put such an expectation to the test.
	Failover string `json:"failover,omitempty"`

	// Subjects are the traffic and routes whose failover the expectation limits, by outages or by following every fault.
	Subjects []outage.Subject `json:"-"`

	// Coverage is set if the expectation has passed, and timed the recovery of routes or traffic from some faults.
	Coverage *Coverage `json:"-"`

	// TookAtLeast means that TookNS is a lower bound, because the fault recurred or the run ended during a wait.
	TookAtLeast bool `json:"took_at_least,omitempty"`

	// TooRecent is the number of deliveries that the verdict ignored, because they could still meet the limit of
	// a window's in_time.
	TooRecent int64 `json:"too_recent,omitempty"`

	// Stalled is the part of TooRecent that suggests an outage; see observe.TrafficPart.Stalled.
	Stalled int64 `json:"stalled,omitempty"`

	// SlowFailover is set if an expectation passed because its condition had recovered before the fault
	// ended, but after more than its limit. It is the length of that outage.
	SlowFailover time.Duration `json:"-"`

	// UntestedFault is set if an expectation of the form Eventually had already passed when a fault began
	// before its deadline. It is the time of that beginning.
	UntestedFault time.Duration `json:"-"`
}

// FoundAt returns the time to which Value refers.
func (r Result) FoundAt() clock.Time { return clock.Time(cmp.Or(r.FoundAtNS, r.AtNS)) }
