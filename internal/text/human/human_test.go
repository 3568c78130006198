package human

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestCount(t *testing.T) {
	for n, want := range map[int64]string{
		0: "0", 999: "999", 1000: "1,000", 123456: "123,456", -1: "-1", -999: "-999", -123456: "-123,456",
		math.MinInt64: "-9,223,372,036,854,775,808",
	} {
		assert.Equal(t, want, Count(n))
	}
}

func TestPlural(t *testing.T) {
	for n, want := range map[int64][2]string{
		0:    {"0 copies", "0 copies"},
		1:    {"1 copy", "1 copy"},
		1001: {"1,001 copies", "1001 copies"},
	} {
		assert.Equal(t, want, [2]string{Plural(n, "copy", "copies"), PlainPlural(n, "copy", "copies")})
	}
}

func TestPercent(t *testing.T) {
	for fraction, want := range map[float64][2]string{
		0:         {"0.0", "0"},
		0.0000123: {"0.001", "0.00123"},
		0.12345:   {"12.3", "12.3"},
		0.9996:    {"99.96", "99.96"},
		0.999999:  {"99.9999", "99.9999"},
		1:         {"100.0", "100"},
	} {
		assert.Equal(t, want, [2]string{Percent(fraction, 'f', 1), Percent(fraction, 'g', 3)})
	}
	assert.Equal(t, "NaN", Percent(math.NaN(), 'f', 1))
}

func TestClipBytes(t *testing.T) {
	assert.Equal(t, "aä", ClipBytes("aä", 3))
	assert.Equal(t, "ä…", ClipBytes([]byte("ää"), 3))
}

func TestShortenAndClip(t *testing.T) {
	for _, c := range []struct{ text, shortened, clipped string }{
		{"", "", ""},
		{"abc", "abc", "abc"},
		{"abcd", "ab…", "abc…"},
		{"äöü", "äöü", "äöü"},
		{"𝔞𝔟𝔠", "𝔞𝔟𝔠", "𝔞𝔟𝔠"},
		{"𝔞𝔟𝔠𝔡𝔢", "𝔞𝔟…", "𝔞𝔟𝔠…"},
		{"a\xffcd", "a\uFFFD…", "a\uFFFDc…"},
	} {
		assert.Equal(t, c.shortened, Shorten(c.text, 3))
		assert.Equal(t, c.clipped, Clip(c.text, 3))
	}
}
