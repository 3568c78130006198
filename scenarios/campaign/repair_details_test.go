package campaign

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/explain/fixes"
)

func TestNewLossesAreSideEffects(t *testing.T) {
	outcome := func(counts []int64) fixes.Outcome {
		o := fixes.Outcome{Losses: map[string]fixes.Loss{}}
		for i, n := range counts {
			if n > 0 {
				o.Losses[string(rune('a'+i))] = fixes.Loss{Count: n, MainCause: "loss"}
			}
		}
		return o
	}
	for _, row := range []struct {
		before, after []int64
		want          string
	}{
		{[]int64{9, 0}, []int64{0, 1}, `traffic "b" loses 1 delivery (loss) instead of 0`},
		{[]int64{100}, []int64{150}, `traffic "a" loses 150 deliveries (loss) instead of 100`},
		{[]int64{100, 1, 50}, []int64{110, 3, 2}, ""},
		{nil, []int64{1, 2, 3, 4, 5}, `traffic "e" loses 5 deliveries (loss) instead of 0; ` +
			`traffic "d" loses 4 deliveries (loss) instead of 0; ` +
			`traffic "c" loses 3 deliveries (loss) instead of 0; 2 other flows lose more too`},
	} {
		assert.Equal(t, row.want, strings.Join(newLosses(outcome(row.before), outcome(row.after)), "; "))
	}
}
