package oracle

import (
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/trace"
)

// order checks that packets leave a wire in the order in which they were enqueued, whatever its
// queue policy.
func order(c *Case) string {
	x := c.index()
	mayHold := record.ByLink(x, c.outageTable().mayHold)
	handed := make([]int32, len(x.Links)) // by link: the event that enqueued its last packet
	for i, b := range x.About(record.Kinds(trace.EnvelopeTransmitted)) {
		if b.Cause < handed[b.Link] && !mayHold[b.Link] && !c.Events[i].ByRadio() {
			return "a link transmits a packet after one that was enqueued later: " + c.cite(&c.Events[i])
		}
		handed[b.Link] = b.Cause
	}
	return ""
}
