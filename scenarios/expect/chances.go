package expect

import (
	"slices"
	"strings"

	"meshsim/trace"
)

// Subject is something that a scenario may have, and that metrics are about.
type Subject string

// The subjects.
const (
	Messages    Subject = "messages"
	Requests    Subject = "requests"
	Handshakes  Subject = "handshakes"
	Liars       Subject = "liars that leave evidence"
	Claims      Subject = "claims"
	FalseClaims Subject = "false claims"
	Sessions    Subject = "sessions"
	Records     Subject = "records"
)

// chance says what a metric that counts mistakes or losses needs to be more than 0. A
// metric that stayed 0 without any chance to rise proves nothing: an expectation that
// passes because of it is vacuous, unless the scenario does not have the subject at all.
type chance struct {
	metrics string // names, separated by spaces; a group stands for all in it
	of      Subject
	count   func(*trace.Summary, *trace.ClassSummary) int64 // the second one: of the messages that the metric is about
	none    string                                          // what a count of 0 means
}

var chances = []chance{
	{"traffic.requests.answered traffic.requests.unanswered traffic.requests.undecided traffic.requests.timed_out", Requests,
		func(_ *trace.Summary, t *trace.ClassSummary) int64 { return t.Requests.Sent }, "no request was sent"},
	{"traffic.duplicates traffic.in_flight traffic.undecided traffic.waiting traffic.lost traffic.lost_by traffic.late", Messages,
		func(_ *trace.Summary, t *trace.ClassSummary) int64 { return t.Expected }, noneExpected},
	{"traffic.delivered", Messages, func(_ *trace.Summary, t *trace.ClassSummary) int64 { return t.Sent }, "no message was sent"},
	{"traffic.last_delivery_ns", Messages, func(_ *trace.Summary, t *trace.ClassSummary) int64 { return t.Delivered }, noneDelivered},
	{"drops copies.dropped copies.in_flight", Messages, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Copies.Created }, "nothing was sent"},
	{"handshakes.completed handshakes.failed handshakes.deferred", Handshakes, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Handshakes.Started }, "no handshake was started"},
	{"trust.missed_liars", Liars, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Trust.MetLiars }, "no honest node met a liar"},
	{"trust.false_blocked trust.false_accusations trust.oscillations", Handshakes, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Trust.Met }, "no honest nodes met"},
	{"claims.false_accepted", FalseClaims, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Claims.FalseReceived }, "no honest node received a false claim"},
	{"claims.accepted claims.pending claims.rejected claims.disputed claims.dropped", Claims, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Claims.Received }, "no claim was received"},
	{"sessions.closed sessions.reconnects sessions.retransmits sessions.overflow sessions.lost", Sessions, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Sessions.Opened }, "no session was opened"},
	{"memory.behind", Records, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Memory.Records }, "no record was made"},
}

// chanceOf returns what a metric needs to be more than 0, or nil.
func chanceOf(path string) *chance {
	for i := range chances {
		for metric := range strings.FieldsSeq(chances[i].metrics) {
			if path == metric || strings.HasPrefix(path, metric+".") {
				return &chances[i]
			}
		}
	}
	return nil
}

// idleLink is the chance of the numbers in harmsOfLinks.
var idleLink = &chance{of: Messages, none: "no copy was sent over it"}

// harmsOfLinks are the fields of link('a', 'b') that count losses and delays.
var harmsOfLinks = []string{"drops", "wait_ns", "wait_max_ns", "queue_max"}

// question makes an expectation vacuous that passed without being put to the test, once
// the run has ended.
func (x *expectation) question(s *Set) {
	if x.verdict != Passed {
		return
	}
	var vacuous bool
	if x.note, vacuous = x.cond.untested(s); vacuous {
		x.verdict = Vacuous
	}
}

// untested looks for what the last evaluation read as 0 without any chance to be more. That
// is not vacuous if the scenario does not have the subject at all.
func (c *condition) untested(s *Set) (note string, vacuous bool) {
	for _, n := range c.names {
		if n.chance == nil || !n.read || n.value != any(0.0) || n.hadChance(s) {
			continue
		}
		if s.subjects[n.chance.of] {
			return n.title() + ": " + n.chance.none, true
		}
		note = n.title() + ": the scenario has no " + string(n.chance.of)
	}
	return note, false
}

// hadChance reports whether a name could have been more than 0 so far.
func (n *name) hadChance(s *Set) bool {
	if n.partial || n.call != nil {
		return n.tested
	}
	s.summary()
	messages := &s.metrics.sum.Traffic.ClassSummary
	if n.metric.class != nil {
		messages = &n.metric.class.sum
	}
	return n.chance.count(&s.metrics.sum, messages) != 0
}

// watchPart returns a function that reads as read does, and notes whether the part had a
// chance. The end can't tell: a window moves on, and node(#) stands for one node after
// another.
func (n *name) watchPart(p *part, read func() any) func() any {
	if n.chance == nil {
		return read
	}
	return func() any {
		value := read()
		n.tested = n.tested || p.says && n.chance.count(nil, &p.sum) != 0
		return value
	}
}

// readCall reads the world, and notes whether the link that it names had a chance.
func (n *name) readCall(s *Set) any {
	if n.chance == idleLink && !n.tested {
		n.tested = linkOf(s.world, n.args[0], n.args[1]).Copies > 0
	}
	return s.defined(n.call.read(s.world, n.args[0], n.args[1]))
}

// chanceOfCall returns what a call needs to be more than 0, or nil.
func chanceOfCall(c *call) *chance {
	if c.name == "link" && slices.Contains(harmsOfLinks, c.field) {
		return idleLink
	}
	return nil
}
