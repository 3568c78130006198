package validate

import (
	"regexp"

	"meshsim/scenarios/schema"
)

// deliveryMetric matches the metrics that an undelivered message affects whatever its cause, in any
// part of the traffic.
var deliveryMetric = regexp.MustCompile(`\btraffic(\.\w+|\[[^\]]*\])*\.(availability|delivery_ratio|delivered|in_time|lost|loss|answered|unanswered)\b`)

// ChecksDelivery reports whether an expectation is about how many messages are delivered.
func ChecksDelivery(s *schema.Scenario) bool {
	for i := range s.Expects {
		for _, form := range expectForms(&s.Expects[i]) {
			if deliveryMetric.MatchString(form.Expr) {
				return true
			}
		}
	}
	return false
}
