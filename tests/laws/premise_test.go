//go:build full

package laws

import (
	"strconv"
	"testing"

	"pgregory.net/rapid"

	"meshsim/tests/testsize"
)

// checkWithPremise is rapid.Check for a law that skips examples. Those cost runs too, so a quick test counts only half as many.
func checkWithPremise(t *testing.T, law func(*rapid.T)) {
	if testsize.FewDraws() {
		defer setFlag(t, "rapid.checks", strconv.Itoa(max(1, testsize.OfDraws(50))))()
	}
	rapid.Check(t, law)
}
