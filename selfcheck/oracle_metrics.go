package selfcheck

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"meshsim/trace"
)

// metricLaws checks the metrics of a run against each other, and against its number of events.
func metricLaws(c *inspection) string {
	s := &c.Result.Metrics
	return cmp.Or(strings.TrimPrefix(walkMetrics(reflect.ValueOf(*s), ""), "."), totalsAddUp(s), warmUpIsExcluded(s, &c.record.SinceWarmUp))
}

// walkMetrics checks the laws that follow from a metric's type and key, so that new metrics are
// covered too. A violation begins with its path below v.
func walkMetrics(v reflect.Value, key string) string {
	switch v.Kind() {
	case reflect.Int64:
		if v.Int() < 0 {
			return fmt.Sprintf(" is negative: %d", v.Int())
		}
	case reflect.Float64:
		if x := v.Float(); !(x >= 0) || x > 1 && isFraction(key) { // the negation catches NaN
			return fmt.Sprintf(" is out of range: %v", x)
		}
	case reflect.Pointer:
		return walkMetrics(v.Elem(), key)
	case reflect.Map:
		var broken []string
		for name, value := range v.Seq2() {
			if what := walkMetrics(value, ""); what != "" {
				broken = append(broken, "."+name.String()+what)
			}
		}
		if broken != nil {
			return slices.Min(broken)
		}
	case reflect.Struct:
		return walkFields(v)
	}
	return ""
}

func walkFields(v reflect.Value) string {
	for field, value := range v.Fields() {
		key, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if !field.IsExported() || key == "programs" { // programs may report any number
			continue
		}
		if what := walkMetrics(value, key); what != "" {
			return strings.TrimSuffix("."+key, ".") + what // an embedded struct has no key
		}
	}
	if v.Type() == reflect.TypeFor[trace.ClassSummary]() {
		return deliveriesAddUp(new(v.Interface().(trace.ClassSummary)))
	}
	return ""
}

// isFraction reports whether a metric is at most 1. The overhead ratio counts transfers per delivery.
func isFraction(key string) bool {
	return strings.HasSuffix(key, "_ratio") && key != "overhead_ratio" || key == "availability" || key == "loss" || key == "fairness" || key == "completeness"
}

func deliveriesAddUp(c *trace.ClassSummary) string {
	var causes int64
	for _, cause := range trace.LossCauses() {
		causes += c.LostBy.Of(cause)
	}
	return cmp.Or(
		mustEqual(".expected", c.Expected, "delivered + lost + in_flight", c.Delivered+c.Lost+c.InFlight),
		mustEqual(".lost", c.Lost, "the sum of lost_by", causes),
		atMost(".expected", c.Expected, "due", c.Due),
		atMost(".undecided", c.Undecided, "in_flight", c.InFlight),
		mustEqual(".requests.sent", c.Requests.Sent, "answered + unanswered + undecided", c.Requests.Answered+c.Requests.Unanswered+c.Requests.Undecided),
	)
}

func totalsAddUp(s *trace.Summary) string {
	what := cmp.Or(
		mustEqual("copies.created", s.Copies.Created, "delivered + dropped + in_flight", s.Copies.Delivered+s.Copies.Dropped+s.Copies.InFlight),
		mustEqual("copies.dropped", s.Copies.Dropped, "the sum of drops", sumOf(s.Drops)),
		mustEqual("links.transmissions", s.Links.Transmissions, "control + data", s.Control.Transmissions+s.Data.Transmissions),
		mustEqual("links.bytes", s.Links.Bytes, "control + data", s.Control.Bytes+s.Data.Bytes),
		mustEqual("control.bytes", s.Control.Bytes, "the sum of control_bytes", sumOf(s.ControlBytes)),
		atMost("control.drops", s.Control.Drops, "copies.dropped", s.Copies.Dropped),
	)
	total := countsOf(s.Traffic.ClassSummary)
	flows, classes := countsOf(slices.Collect(maps.Values(s.Traffic.Flows))...), countsOf(slices.Collect(maps.Values(s.Traffic.Classes))...)
	for i, name := range [...]string{"traffic.sent", "traffic.expected", "traffic.delivered", "traffic.lost"} {
		what = cmp.Or(what,
			mustEqual(name, total[i], "the sum over flows", flows[i]),
			atMost("the sum over classes", classes[i], name, total[i])) // a message need not have a class
	}
	return what
}

// countsOf returns the sums of sent, expected, delivered and lost.
func countsOf(parts ...trace.ClassSummary) (sums [4]int64) {
	for _, c := range parts {
		sums = [4]int64{sums[0] + c.Sent, sums[1] + c.Expected, sums[2] + c.Delivered, sums[3] + c.Lost}
	}
	return sums
}

func sumOf(counts map[string]int64) (sum int64) {
	for _, n := range counts {
		sum += n
	}
	return sum
}

// warmUpIsExcluded checks that no counter exceeds the events that can raise it, as one that
// survives the warm-up would. Drops are omitted, because some of them have no numbered event.
func warmUpIsExcluded(s *trace.Summary, events *[256]int64) string {
	radio := cmp.Or(s.Radio, &trace.RadioSummary{})
	for _, counter := range []struct {
		name  string
		value int64
		kind  trace.Kind
	}{
		{"copies.delivered", s.Copies.Delivered, trace.EnvelopeDelivered},
		{"links.transmissions", s.Links.Transmissions, trace.EnvelopeTransmitted},
		{"control.envelopes", s.Control.Envelopes, trace.EnvelopeSent},
		{"handshakes.completed", s.Handshakes.Completed, trace.HandshakeCompleted},
		{"handshakes.failed", s.Handshakes.Failed, trace.HandshakeFailed},
		{"handshakes.deferred", s.Handshakes.Deferred, trace.HandshakeDeferred},
		{"sessions.opened", s.Sessions.Opened, trace.SessionOpen},
		{"sessions.closed", s.Sessions.Closed, trace.SessionClose},
		{"sessions.retransmits", s.Sessions.Retransmits, trace.SessionRetransmit},
		{"sessions.overflow", s.Sessions.Overflow, trace.SessionOverflow},
		{"radio.frames + radio.acks", radio.Frames + radio.Acks, trace.RadioFrame},
	} {
		if n := events[counter.kind]; counter.value > n {
			return fmt.Sprintf("%s is %d, but only %d %v events follow the warm-up", counter.name, counter.value, n, counter.kind)
		}
	}
	return ""
}

func mustEqual(name string, value int64, otherName string, other int64) string {
	if value == other {
		return ""
	}
	return fmt.Sprintf("%s is %d, but %s is %d", name, value, otherName, other)
}

func atMost(name string, value int64, limitName string, limit int64) string {
	return mustEqual(name, value, limitName, min(value, limit))
}
