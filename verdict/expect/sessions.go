package expect

import (
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/verdict/exprsyntax"
)

// sessionTypes is the prefix of the types of envelopes that sessions exchange.
const sessionTypes = "RTT_"

// namesSessionType reports whether a string in an expression is such a type, or a pattern for one.
func (c *compiler) namesSessionType(expression string) (found bool) {
	ownNames := slices.Concat(c.env.Nodes, c.env.Faults, c.env.Flows, c.env.Classes)
	exprsyntax.Walk(expression, func(node ast.Node) {
		if s, ok := node.(*ast.StringNode); ok && strings.Contains(s.Value, sessionTypes) {
			found = found || !slices.Contains(ownNames, s.Value)
		}
	})
	return found
}

// view is what an envelope event stands for. A message in a session has no envelope of its own, so
// the events of its segments and its delivery are presented as if it had one.
type view uint8

const (
	ofEnvelope        view = iota
	ofCarriedMessage       // a segment, with the type of its message
	ofSessionDelivery      // with the latency since the message was due
	ofCustomDelivery       // likewise, of a message that custom nodes carried; no segment shows its hops
)

// sees reports whether the expectation is evaluated at an envelope event. Only type and latency
// distinguish a message from its segments, whose latency leaves out the wait in the session.
func (x *expectation) sees(e *trace.Event, v view) bool {
	if !x.onlyDelivered {
		return v == ofEnvelope || x.readsType || v == ofCustomDelivery && x.cond.ofHops
	}
	return e.Kind == trace.EnvelopeDelivered && v != ofCarriedMessage && (x.ofSegments || !strings.HasPrefix(e.Type, sessionTypes))
}

// carriedMessage identifies a message by what the events of its segments say.
type carriedMessage struct {
	flow trace.Flow
	n    int64
	to   sim.NodeID
}

// followSessions evaluates the expectations on envelopes for the messages in sessions.
func (s *Set) followSessions(e *trace.Event) {
	switch e.Kind {
	case trace.SessionOffer:
		if s.carried[e.Node] == nil {
			s.carried[e.Node] = map[carriedMessage]string{}
		}
		if e.Flow.Name != "" {
			s.carried[e.Node][carriedMessage{e.Flow, e.N, e.Peer}] = e.Type
		}
	case trace.SessionDrop:
		delete(s.carried[e.Node], carriedMessage{e.Flow, e.N, e.Peer})
	case trace.NodeDown:
		delete(s.carried, e.Node)
	case trace.SessionDeliver:
		delete(s.carried[e.Peer], carriedMessage{e.Flow, e.N, e.Node})
		m := s.copyEvent(e, int(e.SegmentHops))
		m.Kind, m.Origin, m.Destination = trace.EnvelopeDelivered, e.Peer, e.Node
		v := ofSessionDelivery
		if e.IsCarried() {
			v = ofCustomDelivery
		}
		s.noHops = e.LacksHops()
		s.onEnvelope(m, v)
		s.noHops = false
	default:
		if !e.Segment() {
			return
		}
		if messageType, ok := s.carried[e.Origin][carriedMessage{e.Flow, e.N, e.Destination}]; ok {
			m := s.copyEvent(e, len(e.Path)-1)
			m.Type = messageType
			s.onEnvelope(m, ofCarriedMessage)
		}
	}
}

// copyEvent returns a copy that is valid until the next call. Only the length of its path has a meaning.
func (s *Set) copyEvent(e *trace.Event, hops int) *trace.Event {
	path := slices.Grow(s.message.Path[:0], hops+1)[:hops+1]
	s.message = *e
	s.message.Path = path
	return &s.message
}
