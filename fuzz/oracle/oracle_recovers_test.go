package oracle

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

func TestRecoveryIsNotDemandedAfterALostIdentity(t *testing.T) {
	t.Parallel()
	s := &schema.Scenario{Duration: time.Second, Faults: []schema.Fault{
		{Kind: schema.NodeCrash{Lose: "identity"}},
		{Kind: schema.Churn{Lose: "identity"}},
		{Name: "kept", Kind: schema.Churn{Lose: "state"}},
	}}
	if faults := (&Case{Scenario: (*scenarios.Scenario)(s)}).overCleanLinks().Faults; assert.Len(t, faults, 1) {
		assert.Equal(t, "kept", faults[0].Name)
	}
}
