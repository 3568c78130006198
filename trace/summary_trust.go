package trace

import "time"

// AttackImpact is the harm that the nodes of one adversary entry did to the messages of
// others.
type AttackImpact struct {
	Dropped  int64         `json:"dropped"`  // envelopes that one of them should have forwarded
	Delayed  int64         `json:"delayed"`  // envelopes that were forwarded late
	Delay    time.Duration `json:"delay_ns"` // sum of those delays, by the clocks of the adversaries
	Altered  int64         `json:"altered"`  // forwarded copies with altered content, which honest nodes refuse
	Injected int64         `json:"injected"` // junk envelopes sent, and replayed ones that were refused as such
}

// TrustLevels counts ordered pairs of nodes by the trust level of the first one for the
// second. A pair is unknown while either node is down, except that a running node's block
// still counts.
type TrustLevels struct {
	Unknown int64 `json:"unknown"`
	Probing int64 `json:"probing"`
	Trusted int64 `json:"trusted"`
	Blocked int64 `json:"blocked"`
}

// TrustSummary describes the trust of running honest nodes at the moment. Only the end of
// the run shows whether trust converged. MetricDocs has the exact definitions.
type TrustSummary struct {
	Transitions int64       `json:"transitions"` // of all nodes
	Levels      TrustLevels `json:"levels"`      // ordered pairs of honest nodes

	// Trust converged if the levels between honest nodes have settled, don't oscillate, are not forgotten, and
	// don't depend on unanswered or scheduled handshakes and proposals.
	Converged     bool  `json:"converged"`
	ConvergedAtNS int64 `json:"converged_at_ns"` // the last change; 0 if trust did not converge

	FalseBlocked int64 `json:"false_blocked"` // ordered pairs of honest nodes of which the first blocks the second
	MissedLiars  int64 `json:"missed_liars"`  // the pairs of MetLiars in which the liar is not blocked

	Met      int64 `json:"met"`       // ordered pairs of running honest nodes of which the first met the second
	MetLiars int64 `json:"met_liars"` // pairs of a running honest node and an exposable liar that it met, and that may have lied

	FalseAccusations int64          `json:"false_accusations"` // transitions by conflict or malice between honest nodes
	Oscillations     int64          `json:"oscillations"`      // times that a level fell and rose again
	Convinced        int64          `json:"convinced"`         // voices counted in transitions
	DistrustNS       LatencySummary `json:"distrust_ns"`       // from a liar's first possible lie until a node that met it blocked it, once per node

	Evicted Evictions `json:"evicted"` // of all nodes

	AttackerPairs    int64 `json:"attacker_pairs"`    // pairs of a running honest node and an adversary of any behaviour
	MetAttackers     int64 `json:"met_attackers"`     // of these: the node met the adversary
	BlockedAttackers int64 `json:"blocked_attackers"` // of these: the node blocks the adversary
	TrustedLiars     int64 `json:"trusted_liars"`     // of these: the node trusts the adversary

	EclipseRatio       float64 `json:"eclipse_ratio"`        // the largest fraction of adversaries among one node's trusted peers
	DetectionRatio     float64 `json:"detection_ratio"`      // BlockedAttackers / AttackerPairs
	FalsePositiveRatio float64 `json:"false_positive_ratio"` // FalseBlocked / the pairs that are in Met or FalseBlocked

	JudgedLies    int64 `json:"judged_lies"`    // statements of adversaries that honest nodes themselves found to be false
	ToleratedLies int64 `json:"tolerated_lies"` // the most of these that one node has ever had from one peer without blocking it

	TrustedRatio float64 `json:"trusted_ratio"` // Levels.Trusted / RunningPairs
	ExposedRatio float64 `json:"exposed_ratio"` // the fraction of adversaries that some running honest node blocks

	RunningPairs int64 `json:"-" expr:"-"` // ordered pairs of running honest nodes
	Honest       int64 `json:"-" expr:"-"` // nodes
	Down         int64 `json:"-" expr:"-"` // of these: not running
}
