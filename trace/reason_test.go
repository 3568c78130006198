package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestEveryReasonHasARow(t *testing.T) {
	for _, r := range Reasons() {
		row := reasons[r]
		assert.True(t, row.name != "" && row.brief != "" && row.doc != "", "reason %d: %+v", r, row)
	}
}

func TestEveryReasonHasALossCause(t *testing.T) {
	for _, r := range Reasons() {
		want := r.String()
		if r == RateLimited {
			want = "overflow"
		}
		assert.Equal(t, want, r.LossCause().String())
		assert.Contains(t, LossCauses(), r.LossCause())
	}
}
