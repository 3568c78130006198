package tally

import (
	"cmp"
	"fmt"
	"time"

	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/verdict/outage"
)

// Outages sums up traffic.outage_ns over runs whose expectations read it. It does not depend on the order of seeds.
type Outages struct {
	Longest *outage.Outage `json:"longest,omitempty"`      // nil if there was none
	Seed    uint64         `json:"seed"`                   // of that run
	Limit   time.Duration  `json:"limit_ns,omitempty"`     // of the expectation that measured it
	Untimed int            `json:"untimed_runs,omitempty"` // runs that were excused because generated faults kept them from timing an outage

	NotTimed string `json:"not_timed,omitempty"` // see outage.Reading.NotTimed

	Sparse     string `json:"-"` // the note of the first excused run that suggests a probe
	sparseSeed uint64

	most time.Duration // the greatest upper bound that passed a limit
}

// AddOutages counts a run. It returns the sum, which stays nil until an expectation reads the metric.
func AddOutages(sum *Outages, seed uint64, r *scenarios.Result) *Outages {
	isUntimed := false
	for _, e := range r.Expectations {
		if e.Outage == nil {
			continue
		}
		if sum == nil {
			sum = &Outages{}
		}
		if o := e.Outage.Longest; o != nil && sum.isExceededBy(o, seed) {
			sum.Longest, sum.Seed, sum.Limit = o, seed, e.Outage.Limit
		}
		if e.Verdict == scenarios.Passed && e.Outage.Most <= e.Outage.Limit {
			sum.most = max(sum.most, e.Outage.Most)
		}
		sum.NotTimed = cmp.Or(sum.NotTimed, e.Outage.NotTimed)
		if e.Unexercised && e.Outage.IsSparse && (sum.Sparse == "" || seed < sum.sparseSeed) {
			sum.Sparse, sum.sparseSeed = e.Note, seed
		}
		isUntimed = isUntimed || e.Unexercised && e.Outage.OnlyFaultsInDoubt
	}
	if isUntimed {
		sum.Untimed++
	}
	return sum
}

func (sum *Outages) isExceededBy(o *outage.Outage, seed uint64) bool {
	return sum.Longest == nil || o.Length > sum.Longest.Length || o.Length == sum.Longest.Length && seed < sum.Seed
}

// Describe says how long the longest outage was.
func (sum *Outages) Describe() string {
	o := sum.Longest
	if o == nil && sum.Untimed > 0 {
		return "no outage was long enough to time, but some runs couldn't be timed at all"
	} else if o == nil {
		return "no outage was long enough to time"
	}
	text := fmt.Sprintf("traffic from %s to %s was down for at least %v at seed %d", o.From, o.To, outage.Round(o.Length), sum.Seed)
	if o.After.Text == "" {
		text += fmt.Sprintf(", beginning at %v without a fault before it", outage.Round(time.Duration(o.Began)))
	} else {
		text += ", after " + o.After.String()
	}
	if sum.Limit > 0 {
		text += fmt.Sprintf(" (limit: %v)", outage.Round(sum.Limit))
	}
	return text
}

// DescribeBound says how long an outage can have been in the runs that passed a limit, or returns "".
func (sum *Outages) DescribeBound() string {
	if sum.most == 0 {
		return ""
	}
	return fmt.Sprintf("in the runs that were timed, traffic was down for at most %v", outage.Round(sum.most))
}

// DescribeUntimed counts the runs whose outages couldn't be timed, or returns "".
func (sum *Outages) DescribeUntimed() string {
	if sum.Untimed == 0 {
		return ""
	}
	runs := human.Plural(int64(sum.Untimed), "run", "runs")
	return "outages couldn't be timed in " + runs + ", as when faults overlap, so no limit applied there"
}
