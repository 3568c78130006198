package tally

import "fmt"

// DescribeUnjudged returns the note about campaign.Report.UnjudgedFlows, which must not be empty.
func DescribeUnjudged(flows []string) string {
	subject := fmt.Sprintf("the traffic %q", flows[0])
	if len(flows) > 1 {
		subject += fmt.Sprintf(" (and %d more)", len(flows)-1)
	}
	return subject + " lost messages, and nothing checks that it recovers; add an expectation on its availability"
}
