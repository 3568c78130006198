package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestEveryReasonHasARow(t *testing.T) {
	assert.Len(t, Reasons(), int(reasonCount)-1-len(causeNames), "every other number is a reason")
	for _, r := range Reasons() {
		row := reasons[r]
		assert.True(t, row.name != "" && row.brief != "" && row.doc != "", "reason %d: %+v", r, row)
	}
}
