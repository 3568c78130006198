package expect

import (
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
	{"traffic.requests.unanswered traffic.requests.timed_out", Requests,
		func(_ *trace.Summary, t *trace.ClassSummary) int64 { return t.Requests.Sent }, "no request was sent"},
	{"traffic.duplicates traffic.in_flight traffic.lost traffic.lost_by traffic.late", Messages,
		func(_ *trace.Summary, t *trace.ClassSummary) int64 { return t.Expected }, noneExpected},
	{"drops", Messages, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Copies.Created }, "nothing was sent"},
	{"handshakes.failed handshakes.deferred", Handshakes, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Handshakes.Started }, "no handshake was started"},
	{"trust.missed_liars", Liars, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Trust.MetLiars }, "no honest node met a liar"},
	{"trust.false_blocked trust.false_accusations trust.oscillations", Handshakes, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Trust.Met }, "no honest nodes met"},
	{"claims.false_accepted", FalseClaims, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Claims.FalseReceived }, "no honest node received a false claim"},
	{"claims.pending claims.rejected claims.disputed claims.dropped", Claims, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Claims.Received }, "no claim was received"},
	{"sessions.reconnects sessions.retransmits sessions.overflow sessions.lost", Sessions, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Sessions.Opened }, "no session was opened"},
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

// question looks for metrics that were 0 without any chance to be more, once the run has
// ended.
func (x *expectation) question(s *Set) {
	if x.verdict != Passed {
		return
	}
	for _, n := range x.cond.names {
		if !n.read || n.metric == nil || n.value != any(0.0) {
			continue
		}
		c := chanceOf(n.metric.path)
		if c == nil {
			continue
		}
		if messages := s.messagesOf(n); c.count(&s.metrics.sum, messages) != 0 {
			continue
		}
		x.note = n.title() + ": " + c.none
		if s.subjects[c.of] {
			x.verdict = Vacuous
			return
		}
		x.note = n.title() + ": the scenario has no " + string(c.of)
	}
}

// messagesOf returns the numbers of the messages that a metric is about.
func (s *Set) messagesOf(n *name) *trace.ClassSummary {
	s.summary()
	switch {
	case n.partial:
		of := n.of
		if n.nodeOf != nil {
			of.Node = n.nodeOf(n.args[0])
		}
		p := s.part(of)
		p.update(s)
		return &p.sum
	case n.metric.class != nil:
		return &n.metric.class.sum
	}
	return &s.metrics.sum.Traffic.ClassSummary
}
