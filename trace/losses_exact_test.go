package trace

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEveryLaterReasonKeepsItsName(t *testing.T) {
	for r := BufferFull; r < ReasonCount; r++ {
		var s ClassSummary
		s.CountLost(r.ExactCause(), 3)
		s.CountLost(r.LossCause(), 2)
		assert.Equal(t, r.String(), r.ExactCause().String())
		assert.EqualValues(t, 5, s.LostBy.Of(r.LossCause()), "Losses includes it")
		assert.Equal(t, []int64{3, 2}, []int64{s.LostTo(r.ExactCause()), s.LostTo(r.LossCause())})
	}
}

func TestExactCausesInJSON(t *testing.T) {
	var web, all ClassSummary
	web.CountLost(BufferFull.ExactCause(), 1)
	all.CountLost(BufferFull.ExactCause(), 3)
	all.CountLost(Overflow, 2)
	want := TrafficSummary{ClassSummary: all, Classes: map[string]ClassSummary{"<web>": web}, Honest: &web}

	var text strings.Builder
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	require.NoError(t, e.Encode(want))
	assert.Contains(t, text.String(), `"loss":0,"lost_by":{"overflow":2,"buffer_full":3},"late":0`)
	assert.Contains(t, text.String(), `"<web>"`)
	assert.Equal(t, 2, strings.Count(text.String(), `"lost_by":{"buffer_full":1}`))

	var got TrafficSummary
	require.NoError(t, json.Unmarshal([]byte(text.String()), &got))
	assert.Equal(t, want, got)
}
