package metricdef

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestFound(t *testing.T) {
	for _, c := range []struct{ name, rest, value, want string }{
		{"trust.detection_ratio", " == 1", "0.7272727272727273", "72.73 %"},
		{"traffic.availability", " >= 1", "0.99996", "99.996 %"},
		{"traffic.availability", " >= '95%'", "0.949996", "94.9996 %"},
		{"traffic.loss", " <= 0.01 && trust.converged", "0.010000412", "1.00004 %"},
		{"traffic.loss", " < 0.123412", "0.123412", "12.3412 %"},
		{"traffic.loss", " <= 1/3", "0.333341", "33.3341 %"},
		{"traffic.loss", " <= 1e-2", "0.010000412", "1.0000412 %"},
		{"traffic.loss", " <= link.loss", "0.100002, link.loss = 0.100001", "10.0002 %, link.loss = 10.0001 %"},
		{"last('1.5s').traffic.loss", " == 0", "between 0.25 and 0.666666", "between 25 % and 66.67 %"},
		{"link('a', 'b').loss", " == 0", "1", "100 %"},
		{"traffic.hops.mean", " < 2", "2.3333333", "2.3333"},
		{"traffic.latency_ns.max", " <= '1s'", "1.000000001s", "1.000000001s"},
		{"envelope.type", " == 'x'", "'traffic.loss = 0.5, b'", "'traffic.loss = 0.5, b'"},
	} {
		assert.Equal(t, c.name+" = "+c.want, FormatFound(c.name+c.rest, c.name+" = "+c.value))
	}
	assert.Equal(t, "traffic.loss = 1.00001 %", FormatFound("", "traffic.loss = 0.0100001"), "a trace lacks the expression")
}

func TestRoundTimes(t *testing.T) {
	const name = "traffic.latency_ns.max"
	for _, c := range []struct{ rest, value, want string }{
		{" < '500ms'", "939.339711ms", "939ms"},
		{" < '500ms'", "at least 1m1.0004s", "at least 1m1s"},
		{" <= '1s'", "1.000000001s", "1.000000001s"},
		{" <= 2 * traffic.latency_ns.min", "1.0004s", "1.0004s"},
		{" == 'x'", "'a = 1.0004s'", "'a = 1.0004s'"},
	} {
		got := RoundTimes(name+c.rest, name+" = "+c.value, func(d time.Duration) time.Duration { return d.Round(time.Millisecond) })
		assert.Equal(t, name+" = "+c.want, got)
	}
}
