package features_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/tests/scenariotest"
)

const ringOfTen = `topology = { kind = "ring", nodes = 10 }
handshake.auto = "neighbours"
`

func TestPercentageOfAdversaries(t *testing.T) {
	t.Parallel()
	var smaller []string
	for _, c := range []struct {
		percentage string
		nodes      int
	}{{"0%", 0}, {"1%", 1}, {"24.9%", 2}, {"25%", 3}, {"60%", 6}, {"100%", 10}} {
		s := scenariotest.MustParse(t, ringOfTen+fmt.Sprintf(`adversary = [{ behaviour = "blackhole", nodes = { random = %q } }]`, c.percentage))
		r := scenariotest.Run(t, s, scenarios.Options{})
		assert.Len(t, r.Adversaries[0].Nodes, c.nodes, c.percentage)
		assert.Subset(t, r.Adversaries[0].Nodes, smaller, c.percentage)
		smaller = r.Adversaries[0].Nodes

		resolved, err := assemble.Resolved(s)
		assert.NoError(t, err)
		assert.Equal(t, r.Digest, scenariotest.Run(t, resolved, scenarios.Options{}).Digest, c.percentage)
	}
}

func TestPercentageMeansItsCount(t *testing.T) {
	t.Parallel()
	for _, line := range []string{
		`traffic = [{ rate = "5/s", from = { random = %s } }]`,
		`fault = [{ kind = "crash", at = "1s", nodes = { random = %s, among = "honest" } }]`,
		`fault = [{ kind = "link_down", at = "0s", links = { random = %s } }]`,
	} {
		digest := func(amount string) string {
			return scenariotest.Run(t, scenariotest.MustParse(t, ringOfTen+fmt.Sprintf(line, amount)), scenarios.Options{}).Digest
		}
		assert.Equal(t, digest("3"), digest(`"30%"`), line)
		_, err := scenariotest.Parse(ringOfTen + fmt.Sprintf(line, `"0%"`))
		assert.ErrorContains(t, err, "selects no", line)
	}
}

func TestActionsOnZeroAdversariesAreSkipped(t *testing.T) {
	t.Parallel()
	s := scenariotest.MustParse(t, ringOfTen+`adversary = [{ behaviour = "blackhole", nodes = { random = "0%" } }]
action = [{ at = "1s", kind = "override", node = "honest", peer = "adversaries" }]`)
	assert.Equal(t, scenariotest.Run(t, scenariotest.MustParse(t, ringOfTen), scenarios.Options{}).Digest, scenariotest.Run(t, s, scenarios.Options{}).Digest)
}
