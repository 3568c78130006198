package expect

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestLowerBound(t *testing.T) {
	const metric = "traffic.delivery_ratio"
	for text, want := range map[string]float64{
		"traffic.delivery_ratio >= 0.9":                              0.9,
		"traffic.delivery_ratio>'95%'":                               0.95,
		"traffic.delivery_ratio == 1":                                1,
		"traffic.late == 0 && (0.8 <= traffic.delivery_ratio)":       0.8,
		"traffic.delivery_ratio > .5 && traffic.delivery_ratio > .7": 0.7,
		"traffic.delivery_ratio < 0.9":                               0,
		"traffic.delivery_ratio >= 0.9 || traffic.sent == 0":         0,
		"!(traffic.delivery_ratio >= 0.9)":                           0,
		"traffic.delivery_ratio >= 1 - traffic.loss":                 0,
		"node('a').traffic.delivery_ratio >= 0.9":                    0,
	} {
		assert.Equal(t, want, Result{Form: AtEnd, Expr: text}.LowerBound(metric), text)
	}
	assert.Zero(t, Result{Form: Eventually, Expr: "traffic.delivery_ratio >= 0.9"}.LowerBound(metric))
}
