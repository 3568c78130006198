package expect

import "meshsim/trace"

// meshsim claims nothing about what it can't follow. It sees only both ends of a message that custom nodes
// carry in their own envelopes, and it doesn't know why a program ignores a message. The metrics
// that depend on the hidden part are lower bounds: they can break a limit, but can't prove one.

const (
	hiddenHops = "carried messages whose hops only your nodes know (set SegmentHops in the event for Hand)"
	hiddenCopy = "carried messages whose duplicates only your nodes see (check traffic.redelivered instead)"
	hiddenLoss = "missing messages whose fate only your code knows (check traffic.availability instead, or have a program give drop a reason)"
)

// routingReasons are the reasons for a drop that a node's own routing decides.
var routingReasons = []trace.Reason{trace.HopLimit, trace.NoRoute, trace.Duplicate, trace.Loop}

// unknownHops is the value of envelope.hops for a carried message whose receiver doesn't state them.
var unknownHops = interval{1, infinity, &doubt{hiddenHops, unfinished}}

// boundUnfollowed bounds the metrics of a class.
func (m *metrics) boundUnfollowed(path string, c *trace.ClassSummary) {
	withoutHops := func() int64 { return c.Omitted.Carried.WithoutHops }
	m.boundBelow(join(path, "hops.max"), hiddenHops, withoutHops)
	m.boundBelow(join(path, "hops.mean"), hiddenHops, withoutHops)
	m.boundBelow(join(path, "duplicates"), hiddenCopy, func() int64 { return c.Omitted.Carried.Delivered })
	m.boundCount(join(path, "out_of_hops"), hiddenLoss, unexplainedLosses(c, trace.HopLimit))
	for _, reason := range routingReasons {
		m.boundCount(join(path, "lost_by."+reason.String()), hiddenLoss, unexplainedLosses(c, reason))
	}
}

// boundUnfollowedDrops does the same for the counts of packets.
func (m *metrics) boundUnfollowedDrops() {
	for _, reason := range routingReasons {
		m.boundBelow(join("drops", reason.String()), hiddenLoss, unexplainedLosses(&m.sum.Traffic.ClassSummary, reason))
	}
}

// unexplainedLosses returns a function that counts the deliveries which custom code may have lost to a reason unseen.
func unexplainedLosses(c *trace.ClassSummary, reason trace.Reason) func() int64 {
	return func() int64 {
		missing := c.Lost + c.InFlight - c.Undecided
		carried := min(c.Omitted.Carried.Missing, missing)
		switch {
		case reason != trace.HopLimit:
			return carried + c.LostBy.Of(trace.Program.LossCause())
		case c.Omitted.IgnoredAtLimit > 0:
			// One such packet may cost many receivers, and the drop of another copy may name the cause.
			return missing
		case c.Omitted.EndedAtLimit > 0: // a node that doesn't pass a broadcast on drops nothing
			return carried + c.LostBy.Of(trace.Unreached)
		}
		return carried
	}
}

// boundBelow makes a metric a lower bound while something is hidden.
func (m *metrics) boundBelow(path, what string, hidden func() int64) {
	l := m.byPath[path]
	l.bound = &bound{work: what, count: hidden, limits: func(float64) (lo, hi float64) { return l.get().(float64), infinity }}
}
