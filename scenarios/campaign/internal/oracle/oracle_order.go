package oracle

import "meshsim/trace"

// order checks that packets leave a wire in the order in which they were enqueued, whatever its
// queue policy.
func order(c *Case) string {
	x := c.index()
	mayHold := byLink(x, c.outageTable().mayHold)
	handed := make([]int32, len(x.links)) // by link: the event that enqueued its last packet
	for i, b := range x.about(kinds(trace.EnvelopeTransmitted)) {
		if b.cause < handed[b.link] && !mayHold[b.link] && !c.Events[i].ByRadio() {
			return "a link transmits a packet after one that was enqueued later: " + c.cite(&c.Events[i])
		}
		handed[b.link] = b.cause
	}
	return ""
}
