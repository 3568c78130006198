package campaignview

import (
	"fmt"
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/verdict/failure"
)

// FailureText rewords the title of a failure of s. An expectation's name is often a sentence,
// so it needs quotes, which signatures lack.
func FailureText(s *schema.Scenario, title string) string {
	id := failure.OfTitle(title, func(name string) bool {
		return slices.ContainsFunc(s.Expects, func(e schema.Expect) bool { return e.Name == name })
	})
	switch {
	case id.Kind != failure.Expectation:
		return title
	case id.Cause != "":
		return fmt.Sprintf("expectation %q (main cause of non-delivery: %s)", id.Name, id.Cause)
	}
	return fmt.Sprintf("expectation %q", id.Name)
}
