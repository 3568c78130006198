package abridge

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestShortTimes(t *testing.T) {
	for text, want := range map[string]string{
		"1m1.121228723s, 100ms, 9s, 6.123456ms, 812.345µs": "1m1.122s, 100ms, 9s, 6.124ms, 812.4µs",
		"5.1230004s, then 5.123020001s":                    "5.12301s, then 5.12303s",
		"15.000000001s exceeds '15s'":                      "15.000000001s exceeds '15s'",
		"try --at 1.234567s or --set x=2.345678s":          "try --at 1.234567s or --set x=2.345678s",
		"n1.234567s failed at 7.654321s":                   "n1.234567s failed at 7.654321s",
		"0s and 2562047h47m16.854775807s":                  "0s and 2562047h47m16.854775807s",
	} {
		var h Hints
		h.KeepExact("why it failed at 7.654321s")
		assert.Equal(t, want, h.ShortTimes([]string{text}).Shorten(text))
	}
}
