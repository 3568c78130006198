package verdicts

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios/expect"
)

func TestTrustWaitsForStatementsOfPausedNodes(t *testing.T) {
	t.Parallel()
	for times, want := range map[string]string{
		`at = "500ms"`:               expect.Failed,
		`at = "500ms", until = "2s"`: expect.Passed,
		`at = "2s"`:                  expect.Passed, // all nodes already trust each other
	} {
		r := resultOf(t, twoStatements+`fault = [{ kind = "pause", nodes = "*", `+times+` }]`, `at_end = "trust.converged"`)
		assert.Equal(t, want, r.Verdict, times)
	}
}
