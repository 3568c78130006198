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
	Attackers   Subject = "adversaries"
	Claims      Subject = "claims"
	FalseClaims Subject = "false claims"
	Sessions    Subject = "sessions"
	Records     Subject = "records"
	Stores      Subject = "stores"
	Field       Subject = "field"
	Radios      Subject = "radios"
	MuteNodes   Subject = "mute nodes"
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

const (
	noHonestHandshake = "no two running honest nodes have completed a handshake"
	noLiarHandshake   = "no running honest node has completed a handshake with a liar that could have lied"
)

var chances = []chance{
	{"traffic.requests.answered traffic.requests.unanswered traffic.requests.undecided traffic.requests.timed_out", Requests,
		func(_ *trace.Summary, t *trace.ClassSummary) int64 { return t.Requests.Sent }, "no request was sent"},
	{"traffic.in_flight traffic.undecided traffic.waiting traffic.lost traffic.lost_by traffic.late", Messages,
		func(_ *trace.Summary, t *trace.ClassSummary) int64 { return t.Expected }, noneExpected},
	{"traffic.connected.delivered traffic.connected.undecided", Messages,
		func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Traffic.Connected.Expected }, noneExpected},
	{"traffic.delivered", Messages, func(_ *trace.Summary, t *trace.ClassSummary) int64 { return t.Sent }, "no message was sent"},
	{"traffic.duplicates traffic.last_delivery_ns", Messages, func(_ *trace.Summary, t *trace.ClassSummary) int64 { return t.Delivered }, noneDelivered},
	{"drops.collision drops.half_duplex", Radios, framesHeard, noneHeard},
	{"drops copies.dropped copies.in_flight", Messages, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Copies.Created }, "nothing was sent"},
	{"handshakes.completed handshakes.failed handshakes.deferred handshakes.pending handshakes.overdue", Handshakes, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Handshakes.Started }, "no handshake was started"},
	{"trust.missed_liars", Liars, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Trust.MetLiars }, noLiarHandshake},
	{"trust.trusted_liars trust.eclipse_ratio", Attackers,
		func(s *trace.Summary, _ *trace.ClassSummary) int64 {
			return s.Trust.MetAttackers + s.Trust.BlockedAttackers
		}, "no honest node met or blocked an adversary"},
	{"trust.blocked_attackers trust.attacker_pairs", Attackers,
		func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Trust.AttackerPairs }, "no honest node is running"},
	{"claims.true_rejected", Claims, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Claims.Received - s.Claims.FalseReceived }, "no honest node received a true claim"},
	{"trust.false_blocked trust.false_accusations trust.oscillations trust.evicted", Handshakes,
		func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Trust.Met }, noHonestHandshake},
	{"claims.false_accepted", FalseClaims, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Claims.FalseReceived }, "no honest node received a false claim"},
	{"claims.accepted claims.pending claims.rejected claims.disputed claims.dropped", Claims, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Claims.Received }, "no claim was received"},
	{"claims.lost claims.in_flight claims.overdue", Claims, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Claims.Sent }, "no claim was sent"},
	{"sessions.closed sessions.reconnects sessions.retransmits sessions.overflow sessions.lost sessions.stalled", Sessions, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Sessions.Opened }, "no session was opened"},
	{"store.transfers store.transfers_per_message store.overhead_ratio store.held store.peak store.peak_bytes", Stores, storedMessages, "no message was stored"},
	{"radio", Radios, framesSent, noFrame},
	{"memory.behind", Records, func(s *trace.Summary, _ *trace.ClassSummary) int64 { return s.Memory.Records }, "no record was created"},
}

func storedMessages(s *trace.Summary, _ *trace.ClassSummary) int64 {
	if s.Store == nil {
		return 0
	}
	return s.Store.Peak
}

func framesSent(s *trace.Summary, _ *trace.ClassSummary) int64 {
	if s.Radio == nil {
		return 0
	}
	return s.Radio.Frames
}

func framesHeard(s *trace.Summary, _ *trace.ClassSummary) int64 {
	if s.Radio == nil {
		return 0
	}
	return s.Radio.Heard + s.Drops[trace.HalfDuplex.String()]
}

// chanceOf returns what a metric needs to be more than 0, or nil.
func chanceOf(path string) *chance {
	for i := range chances {
		if isAmong(path, chances[i].metrics) {
			return &chances[i]
		}
	}
	return nil
}

// isAmong reports whether a list of metrics and groups, separated by spaces, covers a path.
func isAmong(path, list string) bool {
	for metric := range strings.FieldsSeq(list) {
		if rest, ok := strings.CutPrefix(path, metric); ok && (rest == "" || rest[0] == '.') {
			return true
		}
	}
	return false
}

// idleLink is the chance of the numbers in harmsOfLinks.
var idleLink = &chance{of: Messages, none: "no packet was sent over the link"}

// harmsOfLinks are the fields of link('a', 'b') that count losses and delays.
var harmsOfLinks = []string{"drops", "wait_ns", "wait_max_ns", "queue_max"}

// scrutinize says why a condition that holds proves nothing, or returns nil. It evaluates
// the condition again, strictly: every value that proves nothing is replaced by a doubt. If
// the condition still holds, it does not depend on them.
func (x *expectation) scrutinize(s *Set) *doubt {
	if !x.cond.questionable {
		return nil
	}
	truth, err := x.cond.peek(s, true)
	if err != nil { // in a term that only a value which proves nothing had kept from being evaluated
		return &doubt{oneLine(err, x.cond.source), missing}
	}
	x.remark = s.machine.remark
	return doubtIn(truth)
}

// question returns the value of a name in a strict evaluation.
func (n *name) question(v any) any {
	s := n.set
	if n.survivors != nil {
		if why := n.survivors.bias(s, n.expectation, n.title(), n.metric, n.part()); why != "" {
			return &doubt{why, missing}
		}
	}
	if n.call != nil && n.call.name == "claim" && v == claims[trace.NoClaim] && !s.claims[n.args[0]] {
		return &doubt{"no node received a claim with the id '" + n.args[0] + "'", missing}
	}
	if n.chance == nil || v != any(0.0) || n.hadChance() {
		return v
	}
	if !s.subjects[n.chance.of] {
		s.machine.remark = n.title() + ": the scenario has no " + string(n.chance.of)
		return v
	}
	weight := missing
	switch {
	case n.computed && s.machine.lenient:
		return v
	case n.computed:
		weight = silent
	case n.of.Last > 0:
		weight = idle
	}
	return &doubt{n.title() + ": " + n.chance.none, weight}
}

// hadChance reports whether the name that was just read could have been more than 0.
func (n *name) hadChance() bool {
	if n.chance == idleLink {
		return linkOf(n.set.world, n.args[0], n.args[1]).Copies > 0
	}
	if n.set.connected[n.chance.of] && !strings.HasPrefix(n.metric.path, "trust.") {
		return true // the counts of handshakes and sessions leave out the warm-up, where most begin
	}
	return n.chance.count(&n.set.metrics.sum, n.metric.messages) != 0
}

// chanceOfCall returns what a call needs to be more than 0, or nil.
func chanceOfCall(c *call) *chance {
	if c.name == "link" && slices.Contains(harmsOfLinks, c.field) {
		return idleLink
	}
	return nil
}
