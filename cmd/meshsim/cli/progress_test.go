package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestProgress(t *testing.T) {
	for _, plain := range []bool{false, true} {
		var b strings.Builder
		p := &progressLine{w: &b, plain: plain, label: "sweep", started: time.Now().Add(-time.Minute)}
		p.runs(50, 100, 3, 0) // 49 were done before
		for _, part := range []string{"sweep  50 %, 50m", "left, 50 of 100 runs, 0.01", "/s, 3 failed"} {
			assert.Contains(t, b.String(), part)
		}
		p.runs(51, 100, 3, 0)
		assert.NotContains(t, b.String(), "51 of", "that is too soon")
		p.clear()
		if plain {
			assert.True(t, strings.HasSuffix(b.String(), " failed\n"))
			assert.NotRegexp(t, `[^\n[:print:]]`, b.String())
		}
	}
	var b strings.Builder
	p := &progressLine{w: &b, started: time.Now().Add(-time.Minute)}
	p.simulated(30*time.Second, 2*time.Minute)
	assert.Contains(t, b.String(), "30s, 25 %, 3m")
	p.simulated(time.Second, time.Minute)
	assert.Less(t, time.Since(p.started), time.Minute, "another run began")
}
