package explain_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
)

func TestALossAndItsExampleAreExplainedOnce(t *testing.T) {
	for _, expr := range []string{"traffic.due - traffic.delivered < 5", "traffic.lost < 5 || traffic.delivery_ratio == 1"} {
		p, err := explain.OfScenario(mustLoad(t, cut, fmt.Sprintf("[[expect]]\nat_end = %q", expr)), scenarios.Options{})
		require.NoError(t, err)
		x, err := explain.ExplainFailure(p)
		require.NoError(t, err)
		text := strings.Join(x.Answer, "\n")
		for _, a := range x.Accounts {
			text += "\n" + a.Title
		}
		assert.Equal(t, 1, strings.Count(text, "deliveries are missing"), text)
		assert.Equal(t, 1, strings.Count(text, "for example, "), text)
	}
}
