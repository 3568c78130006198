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
	if s.readsUnseen() && g.Credit > want.Credit && g.Credit <= want.Ack+uint64(s.model.config.Window) {
		want.Credit = g.Credit
	}
	if n := len(g.Sack); mtu > 0 && n < len(want.Sack) && e.Size+int64(len(fmt.Sprintf("[%d,%d]", want.Sack[n][0], want.Sack[n][1]))+min(n, 1)) > mtu {
		want.Sack = want.Sack[:n] // the next range and its comma don't fit
	}
	var wrong reason
	differs(&wrong, "S16", "its own incarnation", g.From, want.From)
	differs(&wrong, "S16", "the peer's incarnation", g.To, want.To)
	differs(&wrong, "S15", "the session number", g.Number, want.Number)
	differs(&wrong, "S15", "the attempt (which grows at each close)", g.Attempt, want.Attempt)
	differs(&wrong, "S15", "the echo of the peer's newest attempt", g.Echo, want.Echo)
	differs(&wrong, p.reason.rule, "the reason", g.Reason, want.Reason)
	differs(&wrong, p.reason.rule, "the flag final", g.Final, want.Final)
	differs(&wrong, "S3", "the cumulative acknowledgement", g.Ack, want.Ack)
	if !slices.Equal(g.Sack, want.Sack) {
		differs(&wrong, "S3", "the selective acknowledgement", fmt.Sprint(g.Sack), fmt.Sprint(want.Sack))
	}
	differs(&wrong, "S4", "the credit (first unread segment plus window)", g.Credit, want.Credit)
	differs(&wrong, "L1", "the transmission number retry", g.Retry, want.Retry)
	differs(&wrong, "L1", "the retry_echo", g.RetryEcho, want.RetryEcho)
	differs(&wrong, "S2", "the channel (by priority and turns)", g.Channel, want.Channel)
	differs(&wrong, "S2", "the message (oldest of its channel)", g.Message, want.Message)
	differs(&wrong, "S2", "the message index", g.Index, want.Index)
	differs(&wrong, "S13", "the fragment offset", g.Offset, want.Offset)
	differs(&wrong, "S13", "the data size", g.Size, want.Size)
	differs(&wrong, "S13", "the flag more", g.More, want.More)
	if e.Type == "RTT_DATA" {
		offer := p.offer
		differs(&wrong, "S1", "the flow", e.Flow, offer.Flow)
		differs(&wrong, "S1", "the number in its flow", e.N, offer.N)
		// The text holds no data of a fragment, and just {} for a message without content.
		if text := int64(len(s.model.PayloadOf(e).Text)); g.Content != 2 || e.Size != text+offer.Size {
			differs(&wrong, "S13", "the envelope size", e.Size, text+max(0, int64(g.Size)-g.Content))
		}
	}
	if wrong.rule == "" && mtu > 0 && e.Size > mtu && e.Type == "RTT_DATA" {
		wrong = because("S13", "%d bytes; the session's MTU is %d", e.Size, mtu)
	}
	if wrong.rule != "" {
		return s.violation(wrong, e, "%s sends %s %s with %v", s.who(), s.whom(), segmentName(e.Type, g), wrong).Since(p.cause)
	}
	return nil
}

// differs records the first field that is wrong.
func differs[T comparable](wrong *reason, rule, field string, got, want T) {
	if got != want && wrong.rule == "" {
		*wrong = because(rule, "%s %v; expected: %v", field, got, want)
	}
}
