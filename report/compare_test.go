package report

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMeasuresFollowTheCatalogue(t *testing.T) {
	assert.Equal(t, []difference{{"Delivery ratio", "100 %", "99.996 %", "−0.004 pp (worse)"}},
		measure("traffic.delivery_ratio", "", 1, 0.99996, true))
	assert.Empty(t, measure("traffic.delivery_ratio", "", 1, math.NaN(), true))
	assert.Equal(t, "−2 (better)", measure("drops.collision", "", 2.0, 0, true)[0].Change)
	assert.Equal(t, "−2", measure("drops.collision", "", 2.0, 0, false)[0].Change)
	assert.Equal(t, "−2", measure("traffic.expected", "", 2.0, 0, true)[0].Change)
}

func TestACutWaitIsNoImprovement(t *testing.T) {
	var a, b Run
	a.Expectations = []Expectation{{Name: "up", Verdict: passed, Took: 2e9}}
	b.Expectations = []Expectation{{Name: "up", Verdict: passed, Took: 1e9, TookAtLeast: true}}
	assert.Equal(t, []difference{{"Time until met: up", lasting(2e9), "at least " + lasting(1e9), none}}, recoveryMeasures(&a, &b))
}
