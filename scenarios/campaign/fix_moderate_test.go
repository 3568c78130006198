package campaign_test

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios/campaign"
	"meshsim/tests/testsize"
)

func TestAFixIsModerateAndStatesItsCost(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		file, fix   string
		sideEffects []string
		quick       bool
	}{
		{"meters", "link.queue=32", nil, true},
		{"call", "link.queue=15kB", []string{`traffic "backup" loses 76 deliveries (queue_full) instead of 0`}, false},
		{"on-off", "trust.strikes=4", []string{"an honest node is blocked after 4 mistakes"}, false},
		{"clock", "trust.timestamp_window=960s", []string{"a node that has lost its state accepts replayed messages for 960s"}, false},
	} {
		t.Run(c.file, func(t *testing.T) {
			if !c.quick {
				testsize.FullOnly(t)
			}
			t.Parallel()
			s := causeCase(t, c.file)
			repair := campaign.Repairer{Workers: 3}.Repair(s, runWith(t, s))
			fix := cmp.Or(repair.Fix, repair)
			_, sideEffects := fix.WithoutSideEffects()
			assert.Equal(t, []string{c.fix}, fix.Set)
			assert.Equal(t, c.sideEffects, sideEffects)
			assert.True(t, runWith(t, s, c.fix).OK)
		})
	}
}
