package observe

import (
	"fmt"

	"meshsim/clock"
	"meshsim/internal/protocol/datagram"
	"meshsim/sim"
	"meshsim/trace"
)

// Conservation checks that no copy appears or vanishes: every event must be consistent
// with the previous ones, created = delivered + dropped + open must hold after each
// event, and at audits the open copies must be those really in flight.
type Conservation struct {
	trace.ViolationLog
	ledger  *Ledger
	missing int64  // imbalance that was already reported
	seq     uint64 // of the current event
}

// NewConservation returns the checker of "conservation"; names are the node ids by
// number.
func NewConservation(l *Ledger, names []string) *Conservation {
	return &Conservation{ViolationLog: trace.NewViolationLog("conservation", names), ledger: l}
}

// holds checks the counts after an event of an envelope.
func (c *Conservation) holds() bool {
	c.Evaluations++
	return c.ledger.current.violation == noViolation && c.ledger.missing() == c.missing
}

// broken reports why the counts did not hold after an event.
func (c *Conservation) broken(e *trace.Event) {
	l := c.ledger
	c.missing = l.missing()
	if violation := l.current.violation; violation != noViolation {
		c.OfPacket = c.OfPacket || c.Violations == 0
		c.Violated(e.T, e.Seq, func() string { return c.describe(e, violation) })
	} else {
		c.Violated(e.T, e.Seq, func() string {
			return fmt.Sprintf("%d packets created, but %d delivered + %d dropped + %d in flight", l.created, l.delivered, l.dropped, l.open)
		})
	}
}

// Audit compares the open copies with those that event queue, links and nodes hold at
// time t, between two events: held is their number, and fingerprint the sum of their
// CopyHash.
func (c *Conservation) Audit(t clock.Time, held int64, fingerprint uint64) {
	c.Evaluations++
	open, sum := c.ledger.Open(), c.ledger.Fingerprint()
	if held == open && fingerprint == sum {
		return
	}
	c.Violated(t, c.seq, func() string {
		if held != open {
			return fmt.Sprintf("%d packets are in flight, but the events account for %d", held, open)
		}
		return fmt.Sprintf("%d packets are in flight; the events account for as many, but for different packets", held)
	})
}

func (c *Conservation) describe(e *trace.Event, f violation) string {
	switch f {
	case sentTwice:
		return fmt.Sprintf("%s submits envelope %s, whose id is already in use", c.NodeNames[e.Node], e.ID)
	case unknownID:
		return fmt.Sprintf("%s at %s for envelope %s, which has no packet in flight", e.Kind, c.NodeNames[e.Node], e.ID)
	case notHandedOver:
		return fmt.Sprintf("a link accepts a packet of envelope %s (path %s) that %s never sent", e.ID, c.RouteText(e.Path), c.NodeNames[e.Node])
	case notHeldForward:
		return fmt.Sprintf("%s forwards a packet of envelope %s (path %s) that it does not hold", c.NodeNames[e.Node], e.ID, c.RouteText(e.Path))
	}
	return fmt.Sprintf("%s at %s for a packet of envelope %s (path %s) that is not in flight", e.Kind, c.NodeNames[e.Node], e.ID, c.RouteText(e.Path))
}

// HopLimitCheck checks that no envelope travels past its hop limit. Events don't carry that limit, so deliveries
// are compared with the highest one, which a trace knows too. A run also reports each forwarding past the envelope's own.
type HopLimitCheck struct {
	trace.ViolationLog
	maxHops int
}

// NewHopLimitCheck returns the checker of "hop_limit" for a limit of 1 … 255.
func NewHopLimitCheck(maxHops int, names []string) *HopLimitCheck {
	return &HopLimitCheck{ViolationLog: trace.NewViolationLog("hop_limit", names), maxHops: maxHops}
}

// check checks a delivery.
func (c *HopLimitCheck) check(e *trace.Event) {
	c.Evaluations++
	if hops := len(e.Path) - 1; hops > c.maxHops {
		c.Violated(e.T, e.Seq, func() string {
			return fmt.Sprintf("%s accepts envelope %s after %d hops (path %s); the limit is %d", c.NodeNames[e.Node], e.ID, hops, c.RouteText(e.Path), c.maxHops)
		})
	}
}

// exceeded records that e forwards an envelope that has reached its limit.
func (c *HopLimitCheck) exceeded(e *trace.Event, limit int) {
	c.Evaluations++
	c.Violated(e.T, e.Seq, func() string {
		return fmt.Sprintf("%s forwards envelope %s after %d hops (path %s); its limit is %d",
			c.NodeNames[e.Node], e.ID, len(e.Path)-1, c.RouteText(e.Path), limit)
	})
}

// NoRevisit checks that no honest node processes an envelope twice. A node processes an
// envelope when it forwards or delivers a copy of it, or when the handler of its type
// refuses it; together these count once. The origin processes it by submitting it.
// Sending an envelope that the node does not hold does not count, and a node may
// process an id again after newer ones displaced it. If a link has duplicated a datagram
// of a socket, each node may process two copies, but deliver them only if they have the same path.
type NoRevisit struct {
	trace.ViolationLog
	ledger    *Ledger
	dishonest []bool
	datagrams *datagram.Log
}

// NewNoRevisit returns the checker of "no_revisit", which ignores dishonest nodes.
func NewNoRevisit(l *Ledger, names []string, dishonest ...sim.NodeID) *NoRevisit {
	c := &NoRevisit{ViolationLog: trace.NewViolationLog("no_revisit", names), ledger: l, dishonest: make([]bool, len(names))}
	c.datagrams = datagram.NewLog(datagram.OfHost, datagram.OfProgram)
	for _, node := range dishonest {
		c.dishonest[node] = true
	}
	return c
}

// holds checks that the ledger knows of no earlier visit.
func (c *NoRevisit) holds(e *trace.Event) bool {
	if c.dishonest[e.Node] {
		return true
	}
	c.Evaluations++
	return !c.ledger.current.revisit
}

// noteDelivery remembers the path of a duplicated datagram, because only a copy with that path may follow it.
// Relays don't get this check, which would slow down every hop.
func (c *NoRevisit) noteDelivery(e *trace.Event) { c.datagrams.Accepted(e.ID.Hash(), e.Node, e.Path) }

// broken reports a repeated visit, unless a link's duplicate explains it. It is not inlined,
// to keep its code out of the path of every event.
//
//go:noinline
func (c *NoRevisit) broken(e *trace.Event) {
	id := e.ID.Hash()
	if (e.Kind != trace.EnvelopeDelivered || c.datagrams.IsRepeat(id, e.Node, e.Path)) && c.datagrams.Repeat(id, e.Node) {
		return
	}
	c.Violated(e.T, e.Seq, func() string {
		return fmt.Sprintf("%s processes envelope %s again (path %s)", c.NodeNames[e.Node], e.ID, c.RouteText(e.Path))
	})
}
