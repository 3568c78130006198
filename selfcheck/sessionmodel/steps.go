package sessionmodel

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/trace"
)

// step is an event that the model predicts.
type step struct {
	kind        trace.Kind
	word        string // the type of a segment, the reason for a close or drop, or the overflow policy
	id, channel string // of a message
	n           uint64 // a sequence number, a message's index or the number of reconnects
	session     name
	segment     Segment
	offer       *trace.Event // of the message in the segment
	key         int          // to which the segment is addressed
	reason      reason
	cause       *trace.Event
}

// reason says why a step is due or forbidden. It is formatted only for a finding.
type reason struct {
	rule, format string
	args         []any
}

func because(rule, format string, args ...any) reason { return reason{rule, format, args} }

func (r reason) String() string { return fmt.Sprintf(r.format, r.args...) }

// settings lists the scenario keys on which each rule rests.
var settings = map[string]string{
	"S4": "session.window session.read_interval", "S5": "session.max_queue session.overflow", "S6": "session.overflow session.block_timeout",
	"S7": "session.heartbeat", "S8": "session.heartbeat_timeout", "S9": "session.reconnect_min session.reconnect_max session.jitter",
	"S17": "session.rto_min session.heartbeat",
	"S10": "session.window", "S11": "session.on_reconnect", "S15": "session.on_reconnect", "S13": "session.mtu", "S14": "session.mtu",
	"L2": "session.rto_min session.rto_max session.fast_retransmit", "L3": "session.rto_min session.rto_max", "L4": "session.fast_retransmit",
	"L5": "session.on_reconnect", "L6": "session.congestion", "L7": "session.congestion",
}

func (s *end) violation(why reason, e *trace.Event, format string, args ...any) *finding {
	f := s.Violation(why.rule, e, format, args...).Given(settings[why.rule]).Since(s.cause)
	if !s.model.Steady(s.Node()) {
		return f.Because("the summary gives times by the clock of the node's sessions, which starts at the true time and never runs backwards")
	}
	return f
}

func (s *end) notice(p step) {
	p.session, p.cause = s.opened, s.cause
	s.notices = append(s.notices, p)
}

func (s *end) drop(offer *trace.Event, word string, why reason) {
	s.drops = append(s.drops, step{kind: trace.SessionDrop, id: offer.ID.String(), channel: offer.Channel, word: word, reason: why, cause: offer})
}

// isDelivery reports whether an event hands a message to the node, which may refuse it.
func isDelivery(e *trace.Event) bool {
	own := []string{"error", "drop_oldest", "drop_newest", "timeout", "disconnected", "lost", "unread"}
	return e.Kind == trace.SessionDeliver || e.Kind == trace.SessionDrop && !slices.Contains(own, e.Why)
}

// stepOf converts an event for comparison with a prediction.
func stepOf(e *trace.Event, g *Segment) step {
	p := step{kind: e.Kind, channel: e.Channel}
	switch e.Kind {
	case trace.EnvelopeSent:
		p.word, p.channel, p.segment = e.Type, "", *g
	case trace.SessionDeliver:
		p.id, p.n = e.ID.String(), uint64(e.Index)
	case trace.SessionDrop:
		p.id, p.word = e.ID.String(), e.Why
	case trace.SessionOpen:
		p.n = uint64(e.Reconnects)
	case trace.SessionClose:
		p.word = e.Why
	case trace.SessionRetransmit:
		p.n = uint64(e.Seqno)
	case trace.SessionOverflow:
		p.word = e.Policy
	}
	return p
}

// predicted returns the list that must hold a step, and its position there or −1.
func (s *end) predicted(e *trace.Event, got *step) (list *[]step, i int) {
	sameMessage := func(p step) bool { return p.id == got.id }
	switch list = &s.notices; {
	case e.Kind == trace.EnvelopeSent:
		list = &s.segments
	case e.Kind == trace.SessionDrop && (!isDelivery(e) || slices.ContainsFunc(s.drops, sameMessage)):
		if list = &s.drops; e.Why == "blocked" { // an offer may come between a block and the close
			return list, slices.IndexFunc(s.drops, sameMessage)
		}
	case isDelivery(e):
		list = &s.deliveries
	}
	return list, min(len(*list), 1) - 1
}

// observe compares an event with the prediction.
func (s *end) observe(e *trace.Event, g *Segment) *finding {
	got := stepOf(e, g)
	list, i := s.predicted(e, &got)
	if g != nil && len(s.notices) > 0 && (i < 0 || s.segments[0].word != got.word) { // events precede the segments of their step
		return s.missing(false)
	}
	if i < 0 || got.word == "RTT_DATA" && (*list)[i].word != got.word {
		why := s.forbidden(e, &got)
		return s.violation(why, e, "%s must not %s at %v, because %v", s.who(), s.describe(&got), s.now, why)
	}
	want := (*list)[i]
	*list = slices.Delete(*list, i, i+1)
	if list == &s.deliveries {
		s.allowRefusal(e, &got, &want)
	}
	if got.kind != want.kind || got.word != want.word || got.id != want.id || got.channel != want.channel || got.n != want.n || got.segment.Seq != want.segment.Seq {
		return s.violation(want.reason, e, "%s must %s, because %v, but its next step is to %s", s.who(), s.describe(&want), want.reason, s.describe(&got)).Since(want.cause)
	}
	if g != nil {
		s.model.toKey[g] = want.key
		return s.compare(e, g, &want)
	}
	return s.checkFields(e, &want)
}

// allowRefusal adjusts a delivery: the node may refuse any message, and must refuse those of a blocked peer (S12).
func (s *end) allowRefusal(e *trace.Event, got, want *step) {
	if got.kind != want.kind && (e.Why == "blocked") == s.memory.blocked {
		got.kind, got.word, got.n = want.kind, "", want.n
	} else if s.memory.blocked {
		want.kind, want.word, want.n, want.reason = trace.SessionDrop, "blocked", 0, because("S12", "it has blocked the peer")
	}
}

// missing returns a finding if a predicted step has not happened. A delivery may come later in the
// same instant.
func (s *end) missing(deliveries bool) *finding {
	for _, list := range []*[]step{&s.notices, &s.drops, &s.segments, &s.deliveries} {
		if len(*list) > 0 && (deliveries || list != &s.deliveries) {
			p := &(*list)[0]
			return s.violation(p.reason, cmp.Or(p.cause, s.cause), "%s does not %s at %v, although %v", s.who(), s.describe(p), s.now, p.reason)
		}
	}
	return nil
}

// forbidden explains why nothing predicts a step.
func (s *end) forbidden(e *trace.Event, got *step) reason {
	switch {
	case isDelivery(e) && s.readable(e.Channel) != nil:
		return because("S4", "its reader is busy until %v", s.nextRead)
	case isDelivery(e):
		return because("S14", "no complete, unread message is next in that channel")
	case got.word == "timeout":
		return because("S6", "the message has not waited for room for %v", s.model.config.BlockTimeout)
	case e.Kind == trace.SessionOverflow, e.Kind == trace.SessionDrop && e.Why != "lost" && e.Why != "unread":
		return because("S5", "its send queue holds %d messages, %d more wait for room, and the session is %s", len(s.queued), len(s.waiting), cmp.Or(s.phase, "idle"))
	case s.phase == opening && got.word == "RTT_OPEN":
		return s.backOffReason()
	case e.Kind == trace.SessionDrop:
		return because("S11", "the message belongs to no session that has ended")
	case s.phase != open || e.Kind == trace.SessionOpen || got.word == "RTT_OPEN" || got.word == "RTT_CLOSE":
		return because("S15", "the session is %s, and nothing calls for that step", cmp.Or(s.phase, "idle"))
	case e.Kind == trace.SessionRetransmit:
		return s.held(got.n)
	case got.word == "RTT_DATA":
		return s.held(got.segment.Seq)
	case got.word == "RTT_ACK" && got.segment.Credit > s.grant():
		return because("S4", "it grants credit up to %d, but its reader has freed only %d segments and is busy until %v", got.segment.Credit, s.unread, s.nextRead)
	case got.word == "RTT_ACK":
		return because("S3", "it has nothing to acknowledge, and less than half a window to grant beyond %d", s.granted)
	case got.word == "RTT_HEARTBEAT" && got.segment.Retry > 0:
		return because("S17", "no probe is due, after %d probes and silence since %v (%v)", s.probes, s.quietSince, estimateText(s.path))
	case got.word == "RTT_HEARTBEAT":
		return because("S7", "it last sent a segment at %v", s.spoke)
	}
	return because("S8", "it last heard from the peer at %v", s.heard)
}

// describe completes "n0 must …".
func (s *end) describe(p *step) string {
	switch p.kind {
	case trace.EnvelopeSent:
		return fmt.Sprintf("send %s to %s", segmentName(p.word, &p.segment), s.whom())
	case trace.SessionDeliver:
		return fmt.Sprintf("read message %d (%.8s) of channel %s from %s", p.n, p.id, p.channel, s.whom())
	case trace.SessionDrop:
		return fmt.Sprintf("drop the message %.8s of channel %s from its session with %s as %q", p.id, p.channel, s.whom(), p.word)
	case trace.SessionOpen:
		return fmt.Sprintf("open its session with %s (reconnects = %d)", s.whom(), p.n)
	case trace.SessionClose:
		return fmt.Sprintf("close its session with %s as %q", s.whom(), p.word)
	case trace.SessionRetransmit:
		return fmt.Sprintf("retransmit segment %d (channel %s) to %s", p.n, p.channel, s.whom())
	case trace.SessionOverflow:
		return fmt.Sprintf("report an overflow (%s, channel %s) of its session with %s", p.word, p.channel, s.whom())
	}
	return "time out its session with " + s.whom()
}

func segmentName(typ string, g *Segment) string {
	if typ == "RTT_DATA" {
		return fmt.Sprintf("RTT_DATA with sequence number %d", g.Seq)
	}
	return typ
}
