package oracle

import (
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/trace"
)

// order checks that packets leave a wire in the order in which they were sent, whatever its queue
// policy and its holds.
func order(c *Case) string {
	x := c.index()
	last := make([]*record.Brief, len(x.Links)) // by link: its last transmission
	for i, b := range x.About(record.Kinds(trace.EnvelopeTransmitted)) {
		if before, e := last[b.Link], &c.Events[i]; before != nil && b.Cause < before.Cause && !e.ByRadio() {
			return c.reportOnLink(record.Violation("N7", e, "the link %s → %s transmits a packet after one that was enqueued later", c.name(e.Node), c.name(e.Peer)).
				Since(&c.Events[before.Seq-1]))
		}
		last[b.Link] = b
	}
	return ""
}
