package expect

import "fmt"

// overdueNote says how many overdue deliveries worsened a metric of a window that the condition has
// just read. It returns "" if there are none.
func (c *condition) overdueNote(s *Set) string {
	for _, n := range c.names {
		if n.hasExactDeadline() { // its messages are late, however long the run goes on
			continue
		}
		countsOverdue := n.isDeliveryRatio() || n.isMetric("traffic.in_time traffic.latency_ns")
		if !n.read || n.of.Last == 0 || !countsOverdue {
			continue
		}
		window := &s.part(n.part()).sum
		if overdue := window.InFlight - window.Undecided; overdue > 0 {
			return fmt.Sprintf("overdue deliveries in the last %v: %d of %d; "+
				"if they are only slow, check availability_within(…) with a limit of at most a third of the window",
				n.of.Last, overdue, window.Due-window.Undecided)
		}
	}
	return ""
}
