package exprsyntax

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestLargeIntegerLiteralsBecomeDoubles(t *testing.T) {
	for text, want := range map[string]string{
		"a == 2147483647":                "a == 2147483647",
		"a == 2147483648":                "a == 2147483648.0",
		"a == 10459135542805 && b < -5":  "a == 10459135542805.0 && b < -5",
		"a < -9_000_000_000 || a > 1e12": "a < -9_000_000_000.0 || a > 1e12",
		"n99999999999 == '99999999999'":  "n99999999999 == '99999999999'",
		"é == 3000000000 ":               "é == 3000000000.0 ",
		"'unclosed 3000000000":           "'unclosed 3000000000",
	} {
		assert.Equal(t, want, FloatLargeIntegers(text))
	}
}

func TestUsesIn(t *testing.T) {
	assert.Equal(t, []Use{
		{Name: "traffic[].size", Text: "traffic[0].size", Operator: ">"},
		{Name: "last().traffic.lost", Text: "last('1s').traffic.lost", Operator: "=="},
		{Name: "drops.mtu", Text: "drops.mtu", Operator: ">=", Number: 0.5},
		{Name: "drops.loss", Text: "drops.loss"},
	}, UsesIn(`traffic[0].size > 0 and last("1s").traffic.lost == 0 and 0.5 <= drops['mtu'] and drops.loss * 2 < 3`))
}
