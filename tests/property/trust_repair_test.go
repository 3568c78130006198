package property_test

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// TestTrustConvergence would prove nothing if its scenarios were easy enough for nodes that repair nothing.
func TestTrustGuaranteeNeedsRepair(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	search := propertySearch{trustGuarantee, []int{6, 12, 50}}
	missingTrust := regexp.MustCompile("is probing, want trusted")
	for name, bug := range map[string]wrongCode{
		"retries end":              wrongNode(giveUpOnStatements),
		"restatements are ignored": ignoreRestatements,
	} {
		t.Run(name, func(t *testing.T) {
			require.True(t, search.catches(t, bug, missingTrust), "no example catches it")
		})
	}
}
