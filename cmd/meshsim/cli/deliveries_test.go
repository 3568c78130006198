package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

func TestDeliveriesOverTime(t *testing.T) {
	testsize.FullOnly(t)
	d := &deliveries{duration: 50 * time.Second}
	arrive := func(second, n int) {
		for range n {
			d.Emit(&trace.Event{Kind: trace.EnvelopeDelivered, T: clock.Time(second * 1e9)})
		}
	}
	arrive(0, 8)
	arrive(2, 1)
	arrive(49, 3)
	arrive(50, 1) // the last moment belongs to the last block
	d.Emit(&trace.Event{Kind: trace.EnvelopeDelivered, T: 1e9, Payload: trace.Payload{Control: true}})
	blocks, most := d.line()
	assert.Equal(t, "█ ▁"+strings.Repeat(" ", 46)+"▄", blocks)
	assert.EqualValues(t, 8, most)

	got := meshsim("run", "full-stack", "-v", "--no-file", "--set", "duration=60s")
	assert.Contains(t, got.stdout, "deliveries per ")
	assert.Regexp(t, `(?m)^  flow +sent +delivered +lost`, got.stdout)
}
