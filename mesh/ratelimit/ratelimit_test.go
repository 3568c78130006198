package ratelimit

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
)

func TestBucket(t *testing.T) {
	for name, c := range map[string]struct {
		arrivals []clock.Time
		want     string // + for a packet that passes, - for one that doesn't
	}{
		"starts full":                      {[]clock.Time{0, 0, 0}, "++-"},
		"starts full at a negative time":   {[]clock.Time{-50, -50, -50, -40}, "++-+"},
		"earns a token per interval":       {[]clock.Time{0, 0, 9, 10, 19, 20}, "++-+-+"},
		"keeps a partly earned token":      {[]clock.Time{0, 0, 15, 20}, "++++"},
		"earns nothing while full":         {[]clock.Time{0, 1005, 1005, 1014, 1015}, "+++-+"},
		"resumes after the clock is reset": {[]clock.Time{100, 100, 5, 14, 15}, "++--+"},
	} {
		b, got := bucket{}, ""
		for _, now := range c.arrivals {
			got += map[bool]string{true: "+", false: "-"}[b.take(now, Limit{Interval: 10, Burst: 2})]
		}
		assert.Equal(t, c.want, got, name)
	}
}
