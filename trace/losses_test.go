package trace

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCausesInJSON(t *testing.T) {
	var web, all ClassSummary
	web.LostBy[BufferFull.LossCause()] = 1
	all.LostBy[BufferFull.LossCause()] = 3
	all.LostBy[Overflow] = 2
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
