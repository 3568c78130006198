package netfile

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/sim"
)

// This file reads single attributes of a link. link_values.go combines those of an entry.

// value reads one attribute of a link.
func (b *builder) value(a attribute, m meaning) (g given, ok bool) {
	b.rules.summary.value(a, m)
	if m.key == loss || m.key == quality || m.key == etx {
		g, ok = b.share(a, m)
	} else {
		g.values, ok = b.otherValue(a, m)
	}
	g.attribute = a
	g.meaning = m
	return g, ok
}

// otherValue is value for all attributes but losses, qualities and ETXs.
func (b *builder) otherValue(a attribute, m meaning) (v values, ok bool) {
	switch m.key {
	case latency, roundTrip:
		return b.latency(a, m)
	case bandwidth:
		return b.bandwidth(a, m)
	case queue:
		text, _ := a.text()
		if problem := b.rules.checkQueue(text); problem != "" {
			b.leaveOut(a, problem)
			return v, false
		}
		return values{words: &OwnWords{Queue: strings.Clone(text)}}, true
	case pathLoss, rssi:
		return b.level(a, m)
	case netem:
		return b.netem(a), true
	}
	return v, false
}

// leastLatency, in ns, stands for a stated 0 unless the scenario allows links without delay.
const leastLatency = 1

// dropUnmeasuredLatency forgets a 0 beside a total loss. Scripts write it when no reply arrives,
// so it must neither lower a mean nor beat a parallel link.
func (v *values) dropUnmeasuredLatency() {
	if v.wasZero && v.loss == int64(sim.One) {
		v.latency = 0
		v.known &^= HasLatency
	}
}

func (b *builder) latency(a attribute, m meaning) (v values, ok bool) {
	if text, _ := a.text(); strings.HasPrefix(text, "{") && b.rules.Distribution != nil {
		mean, problem := b.rules.Distribution(text)
		if problem != "" {
			b.problem(a.line, a.name, a.value, "%s", problem)
			return v, false
		}
		return values{known: HasLatency, latency: mean, words: &OwnWords{Latency: strings.Clone(text)}}, true
	}
	unit := m.unit
	if unit == 0 {
		unit = 1e6
	}
	n, bare, ok := b.quantity(a, timeQuantity, unit)
	if !ok {
		return v, false
	}
	if m.key == roundTrip {
		n = (n + 1) / 2
	}
	switch {
	case n > b.rules.MaxLatency:
		b.leaveOutOfRange(a, fmt.Sprintf("is too large; allowed: at most %ds", b.rules.MaxLatency/1e9))
		return v, false
	case n == 0 && !b.rules.ZeroLatency:
		return values{known: HasLatency, latency: leastLatency, wasZero: true}, true
	case bare && m.unit == 0:
		b.note(a.remark("no_unit", bareTime(m.key)))
	}
	return values{known: HasLatency, latency: n}, true
}

// bareTime is the note on a latency or round trip without unit.
func bareTime(k key) string {
	if k == roundTrip {
		return "has no unit; assuming milliseconds (--assume rtt=s overrides this)"
	}
	return "has no unit; assuming milliseconds (--assume latency=s overrides this)"
}

// share reads the share that is lost, or that arrives: 0.9, 90 or 90%; or the expected transmissions.
func (b *builder) share(a attribute, m meaning) (g given, ok bool) {
	n, bare, ok := b.quantity(a, shareQuantity, cmp.Or(m.unit, int64(sim.One)))
	if !ok {
		return g, false
	}
	one := int64(sim.One)
	switch {
	case m.key == etx && n == 0:
		b.leaveOutOfRange(a, "is out of range; allowed: above 0")
		return g, false
	case m.key == etx && !b.oneWayETX:
		n = max(n, one) // olsrd gives a lossless Ethernet link an ETX of about 0.1
		// ETX covers a packet and its acknowledgement, so each direction gets the square root.
		n = int64(math.Round(float64(one) / math.Sqrt(float64(n)/float64(one))))
	case m.key == etx && n >= one:
		text, _ := a.text()
		times, err := strconv.ParseFloat(text, 64)
		if err != nil {
			return g, false
		}
		n = int64(math.Floor(float64(float64(one)/times) + 0.5))
	case m.key != etx && bare && m.unit == 0:
		return b.readBare(a, m, n), true
	}
	if n > one {
		b.leaveOutOfRange(a, "is out of range; allowed: "+shareQuantity.want)
		return g, false
	}
	if m.key != loss {
		n = one - n
	}
	return given{values: values{known: HasLoss, loss: n}}, true
}

func (b *builder) bandwidth(a attribute, m meaning) (v values, ok bool) {
	n, bare, ok := b.quantity(a, rateQuantity, m.unit)
	bare = bare && m.unit == 0
	v = values{known: HasBandwidth, bandwidth: n}
	if bare && n <= fast { // it may be Mbit/s, and then its fraction counts
		v.bare = HasBandwidth
		v.bandwidth, _, _ = b.quantity(a, rateQuantity, mega)
	}
	switch {
	case !ok:
		return v, false
	case v.bandwidth == 0 && b.tabular: // other formats use 0 for no limit
		b.note(a.unreadable("zero", "may mean a dead link or no limit; remove the row, or leave the cell empty"))
		return v, false
	case v.bandwidth == 0:
		b.noteAbsent("zero", a, "is zero")
		return v, false
	case n > b.rules.MaxBandwidth:
		b.leaveOutOfRange(a, fmt.Sprintf("is too large; allowed: at most %d bit/s", b.rules.MaxBandwidth))
		return v, false
	}
	if bare {
		if b.rates.count == 0 || n < b.rates.slowest {
			b.rates.slowest = n
		}
		b.countBare(&b.rates.bareNumbers, a)
	}
	return v, true
}

// netem reads the options of netem(8) that a link can have, in the units of tc(8): a bare
// time is in microseconds, and bps are bytes.
func (b *builder) netem(a attribute) (v values) {
	text, _ := a.text()
	isFiller := func(word string) bool { return word == "netem" || word == "random" }
	words := slices.DeleteFunc(strings.Fields(text), isFiller)
	options := map[string]meaning{
		"delay": {key: latency, unit: 1e3},
		"loss":  {key: loss, unit: int64(sim.One) / 100},
		"rate":  {key: bandwidth, unit: 1},
	}
	var others []string
	for i := 0; i < len(words); i++ {
		m, known := options[words[i]]
		if !known || i+1 == len(words) {
			others = append(others, words[i])
			continue
		}
		i++
		value := words[i]
		if number, bytes := strings.CutSuffix(strings.ToLower(value), "bps"); bytes {
			value = number + "bytes/s"
		}
		if part, ok := b.value(attribute{a.name, value, a.line}, m); ok {
			v.set(part.values)
		}
	}
	if len(others) > 0 {
		b.note(diagnostic.Diagnostic{Mistake: "netem_options", Line: a.line, Key: a.name, RawValue: strings.Join(others, " "),
			Message: "is ignored; only the netem options delay, loss and rate are read, with one value each"})
	}
	return v
}
