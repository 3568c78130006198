package campaignview

import (
	"fmt"

	"meshsim/verdict/failure"
)

// FailureText rewords the title of a failure. An expectation's name is often a sentence,
// so it needs quotes, which signatures lack.
func FailureText(id failure.Identity, title string) string {
	switch {
	case id.Kind != failure.Expectation:
		return title
	case id.Cause != "":
		return fmt.Sprintf("expectation %q (main cause of non-delivery: %s)", id.Name, id.Cause)
	}
	return fmt.Sprintf("expectation %q", id.Name)
}
