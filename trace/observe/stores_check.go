package observe

import (
	"fmt"

	"meshsim/sim"
	"meshsim/trace"
)

// check evaluates one rule of the invariant "store" for an event. Adversaries are exempt.
func (s *Stores) check(e *trace.Event, holds bool, words func() string) {
	if s.metrics.isDishonest(e.Node) {
		return
	}
	if s.Evaluations++; !holds {
		s.Violated(e.T, e.Seq, words)
	}
}

// checkLimits checks a store and the copies of a message after a store_put.
func (s *Stores) checkLimits(e *trace.Event, m *storedMessage) {
	node, used, size := s.NodeNames[e.Node], s.used[e.Node], s.cfg.Sizes[e.Node]
	s.check(e, used.Messages <= size.Messages, func() string {
		return fmt.Sprintf("%s stores %d messages; the limit is %d", node, used.Messages, size.Messages)
	})
	s.check(e, used.Bytes <= size.Bytes, func() string {
		return fmt.Sprintf("%s stores %d bytes; the limit is %d", node, used.Bytes, size.Bytes)
	})
	if s.cfg.Copies > 0 && !m.multiplied {
		s.check(e, m.copies <= s.cfg.Copies+m.surplus, func() string {
			return fmt.Sprintf("%s stores envelope %s, which brings its copies to %d; the limit is %d", node, e.ID, m.copies, s.cfg.Copies)
		})
	}
}

// checkLifetime checks a message that a node sends to a neighbour.
func (s *Stores) checkLifetime(e *trace.Event, m *storedMessage) {
	if age := e.T.Sub(m.sent); s.cfg.Lifetime > 0 {
		s.check(e, age <= s.cfg.Lifetime, func() string {
			return fmt.Sprintf("%s sends envelope %s at the age of %v; the lifetime is %v", s.NodeNames[e.Node], e.ID, age, s.cfg.Lifetime)
		})
	}
}

// checkDelivery checks that a node does not receive a message again while it should remember it.
func (s *Stores) checkDelivery(e *trace.Event, m *storedMessage) {
	before, again := m.receivers[e.Node]
	s.check(e, !again || s.received[e.Node]-before >= s.metrics.ledger.table.keep, func() string {
		return fmt.Sprintf("%s receives envelope %s again (path %s)", s.NodeNames[e.Node], e.ID, s.RouteText(e.Path))
	})
	if m.receivers == nil {
		m.receivers = map[sim.NodeID]int{}
	}
	s.received[e.Node]++
	m.receivers[e.Node] = s.received[e.Node]
}
