package sessionmodel

import (
	"fmt"
	"slices"

	"meshsim/trace"
)

// checkFields checks what an event says about its message and its session.
func (s *end) checkFields(e *trace.Event, want *step) *finding {
	m := s.model
	if o := m.offers[e.ID]; o != nil && (e.Type != o.Type || e.Flow != o.Flow || e.N != o.N || e.Kind == trace.SessionDeliver && e.Size != o.Size) {
		return s.violation(because("S1", ""), e, "%s reports %v for a message with another type, size or flow than it was offered with", s.who(), e.Kind).Since(o)
	}
	if e.Kind == trace.SessionDrop || e.Kind == trace.SessionOverflow {
		return nil
	}
	id, known := m.ids[want.session]
	switch {
	case known && id != e.Session:
		return s.violation(because("S11", ""), e, "%s reports %v for its session with %s under the id %d, but that session's id is %d", s.who(), e.Kind, s.whom(), e.Session, id)
	case !known && m.named[e.Session]:
		return s.violation(because("S11", ""), e, "%s opens a new session with %s under the id %d of an earlier one", s.who(), s.whom(), e.Session)
	case e.Kind == trace.SessionDeliver && int(e.SegmentHops) != s.hops:
		return s.violation(because("S1", ""), e, "%s reads a message from %s with segment_hops = %d; the latest new segment crossed %d links", s.who(), s.whom(), e.SegmentHops, s.hops)
	case !known:
		m.ids[want.session], m.named[e.Session] = e.Session, true
	}
	return nil
}

// compare checks the fields and the size of a segment.
func (s *end) compare(e *trace.Event, g *Segment, p *step) *finding {
	want, mtu := &p.segment, s.model.mtu
	if n := len(g.Sack); mtu > 0 && n < len(want.Sack) && e.Size+int64(len(fmt.Sprintf("[%d,%d]", want.Sack[n][0], want.Sack[n][1]))+min(n, 1)) > mtu {
		want.Sack = want.Sack[:n] // the next range and its comma don't fit
	}
	var wrong reason
	differs(&wrong, "S16", "sender's incarnation", g.From, want.From)
	differs(&wrong, "S16", "field for the receiver's incarnation", g.To, want.To)
	differs(&wrong, "S15", "session number", g.Number, want.Number)
	differs(&wrong, "S15", "attempt, which grows at each close,", g.Attempt, want.Attempt)
	differs(&wrong, "S15", "echo of the peer's newest attempt", g.Echo, want.Echo)
	differs(&wrong, p.reason.rule, "reason", g.Reason, want.Reason)
	differs(&wrong, p.reason.rule, "final flag", g.Final, want.Final)
	differs(&wrong, "S3", "cumulative acknowledgement", g.Ack, want.Ack)
	if !slices.Equal(g.Sack, want.Sack) {
		differs(&wrong, "S3", "selective acknowledgement", fmt.Sprint(g.Sack), fmt.Sprint(want.Sack))
	}
	differs(&wrong, "S4", "credit, which is the first unread segment plus the window,", g.Credit, want.Credit)
	differs(&wrong, "L1", "retry number", g.Retry, want.Retry)
	differs(&wrong, "L1", "retry_echo", g.RetryEcho, want.RetryEcho)
	differs(&wrong, "S2", "channel, which priority and turns determine,", g.Channel, want.Channel)
	differs(&wrong, "S2", "message, which must be the oldest of its channel,", g.Message, want.Message)
	differs(&wrong, "S2", "message index", g.Index, want.Index)
	differs(&wrong, "S13", "fragment offset", g.Offset, want.Offset)
	differs(&wrong, "S13", "data size", g.Size, want.Size)
	differs(&wrong, "S13", "more flag", g.More, want.More)
	if e.Type == "RTT_DATA" {
		offer := p.offer
		differs(&wrong, "S1", "flow", e.Flow, offer.Flow)
		differs(&wrong, "S1", "number within the flow", e.N, offer.N)
		// The text holds no data of a fragment, and just {} for a message without content.
		if text := int64(len(s.model.PayloadOf(e).Text)); g.Content != 2 || e.Size != text+offer.Size {
			size := text + max(0, int64(g.Size)-g.Content)
			if mtu > 0 && g.Content > offer.Size { // content beyond the stated size counts only as far as it fits
				size = min(size, mtu)
			}
			differs(&wrong, "S13", "envelope size", e.Size, size)
		}
	}
	if wrong.rule == "" && mtu > 0 && e.Size > mtu && e.Type == "RTT_DATA" {
		wrong = because("S13", "its %d bytes exceed the session's MTU of %d", e.Size, mtu)
	}
	if wrong.rule != "" {
		return s.violation(wrong, e, "%s sends %s to %s, but %v", s.who(), segmentName(e.Type, g), s.whom(), wrong).Since(p.cause)
	}
	return nil
}

// differs records the first field that is wrong.
func differs[T comparable](wrong *reason, rule, field string, got, want T) {
	if got != want && wrong.rule == "" {
		*wrong = because(rule, "its %s is %v instead of %v", field, got, want)
	}
}
