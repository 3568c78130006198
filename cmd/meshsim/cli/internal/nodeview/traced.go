package nodeview

import (
	"cmp"
	"fmt"
	"strings"

	"meshsim/scenarios/world"
)

// tracedNodes prints nodes whose state comes from recorded events. It omits what a trace does
// not contain, where a zero would look like a measurement.
func (p *printer) tracedNodes(nodes []world.State, full bool) {
	if !full {
		p.Line("  %-16s %-6s  %s", "node", "state", "unavailable links")
	}
	for i := range nodes {
		n := &nodes[i]
		if !full {
			p.Line("%s", strings.TrimRight(fmt.Sprintf("  %-16s %-6s  %s", n.ID, UpOrDown(n), UnavailableLinks(n)), " "))
			continue
		}
		p.Line("  %s: %s", n.ID, UpOrDown(n))
		for _, l := range n.Links {
			p.Line("    link to %-14s %s", l.To, LinkState(l.Now))
		}
		for _, r := range n.Routes {
			p.Line("    route to %-13s last changed to %s", r.Destination, cmp.Or(strings.Join(r.Next, ", "), "none"))
		}
		for _, m := range n.Meetings {
			p.Line("    handshake with %-10s %s", m.Peer, meetingText(&m))
		}
		for _, s := range n.Sessions {
			p.Line("    session with %-12s %s", s.Peer, s.State)
		}
	}
}
