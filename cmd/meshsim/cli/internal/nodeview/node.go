// Package nodeview prints the state of nodes, for inspect and for failures.
package nodeview

import (
	"fmt"
	"strings"
	"time"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/text/human"
	"meshsim/netmodel"
	"meshsim/scenarios/world"
)

// printer prints nodes. name returns what people call one.
type printer struct {
	*console.Printer
	name   func(id string) string
	metric netmodel.Metric
}

// Print prints everything about a node. metric gives the unit of its routing costs.
func Print(out *console.Printer, name func(id string) string, n *world.State, metric netmodel.Metric) {
	(&printer{out, name, metric}).node(n)
}

// PrintTraced prints nodes whose state comes from the events of a trace.
func PrintTraced(out *console.Printer, nodes []world.State, full bool) {
	(&printer{Printer: out}).tracedNodes(nodes, full)
}

// UpOrDown returns "up", "down" or "paused".
func UpOrDown(n *world.State) string {
	switch {
	case n.Paused:
		return "paused"
	case n.Up:
		return "up"
	}
	return "down"
}

// UnavailableLinks lists the links of a node that would not deliver a packet now.
func UnavailableLinks(n *world.State) string {
	var out []string
	for _, l := range n.Links {
		if l.Now != "arrives" {
			out = append(out, l.To+" ("+l.Now+")")
		}
	}
	return strings.Join(out, ", ")
}

// LinkState names the state of a link, which snapshots give as the outcome of a packet.
func LinkState(now string) string {
	if now == "arrives" {
		return "up"
	}
	return now
}

// node prints everything about a node.
func (p *printer) node(n *world.State) {
	p.Line("  %s: %s, %d packets arriving, %d held, %d waiting, %d at links, %d timers", p.name(n.ID), UpOrDown(n), n.Arriving, n.Kept, n.Waiting, n.AtLinks, n.Timers)
	for _, l := range n.Links {
		p.Line("    link to %-14s %-12s %s sent, %s dropped, busy %v, longest wait %v", l.To, LinkState(l.Now), human.Count(l.Transmissions), human.Count(l.Drops), console.Short(l.BusyNS), console.Short(l.WaitMaxNS))
	}
	for _, r := range byNext(n.Routes) {
		p.Line("    %s", r)
	}
	if n.Knows != nil {
		p.learntRoutes(n.Knows)
	}
	p.peerStates(n)
	p.peerRecords(n)
	p.ownState(n)
}

// learntRoutes prints what a node has learnt about routes.
func (p *printer) learntRoutes(k *world.Knowledge) {
	for _, f := range k.Flows {
		p.Line("    estimates for the flow from %s to %s:", f.Origin, f.Destination)
		for _, s := range f.Estimates {
			p.Line("      neighbour %-12s reliability %.2f, %s acknowledged, %s not", s.Neighbour, s.Reliability, console.Plural(s.Acknowledged, "packet"), human.Count(s.Unacknowledged))
		}
	}
	if len(k.Flows) > 0 {
		return // adaptive routing has no other state
	}
	p.Line("    routing state, local sequence number %d:", k.Seqno)
	for _, a := range k.Adjacencies {
		state := "adjacent"
		if !a.Adjacent {
			if state = "not heard"; a.Heard {
				state = "heard, not adjacent"
			}
		}
		p.Line("      neighbour %-12s %s, cost %v", a.Neighbour, state, p.cost(a.CostNS))
	}
	for _, a := range k.Adverts {
		var links []string
		for _, l := range a.Links {
			links = append(links, fmt.Sprintf("%s (%v)", l.To, p.cost(l.CostNS)))
		}
		p.Line("      advertisement %d from %s, %v old: %s", a.Seqno, a.Origin, time.Duration(a.AgeNS), strings.Join(links, ", "))
	}
	for _, r := range k.Routes {
		route := "none"
		if r.Next != "" {
			route = fmt.Sprintf("via %s, metric %v, sequence number %d", r.Next, p.cost(r.MetricNS), r.Seqno)
		}
		p.Line("      route to %s: %s; feasibility distance %v at sequence number %d", r.Destination, route, p.cost(r.Feasible.MetricNS), r.Feasible.Seqno)
	}
}

// cost formats the cost of a link or route in the unit of the routing metric.
func (p *printer) cost(ns int64) string {
	return p.metric.Format(time.Duration(ns))
}

// peerStates prints the handshakes and sessions of a node.
func (p *printer) peerStates(n *world.State) {
	p.Line("    knows %s", console.Plural(int64(n.Peers), "peer"))
	for _, m := range n.Meetings {
		p.Line("    handshake with %-10s %s", m.Peer, meetingText(&m))
	}
	for i := range n.Sessions {
		p.Line("    session with %-12s %s", n.Sessions[i].Peer, sessionText(&n.Sessions[i]))
	}
}

func sessionText(s *world.Session) string {
	text := fmt.Sprintf("%s, %d queued, %d in flight, %s sent, %s delivered", s.State, s.Queue, s.UnderWay, human.Count(int64(s.Sent)), human.Count(int64(s.Delivered)))
	if s.SRTTNS > 0 {
		text += fmt.Sprintf(", round trip %v", console.Short(s.SRTTNS))
	}
	return text + fmt.Sprintf(", timeout %v, %s, %s, %s lost", console.Short(s.RTONS),
		console.Plural(int64(s.Reconnects), "reconnect"), console.Plural(int64(s.Retransmits), "retransmission"), human.Count(int64(s.Lost)))
}

func meetingText(m *world.HandshakeStatus) string {
	text := m.State + ", " + m.Trust
	if m.Authenticated {
		text += ", authenticated"
	}
	if m.Incarnation > 0 {
		text += fmt.Sprintf(", incarnation %d", m.Incarnation)
	}
	if m.Session > 0 {
		text += fmt.Sprintf(", session %d", m.Session)
	}
	return text
}

// byNext groups destinations by next hop.
func byNext(routes []world.NextHops) []string {
	var order []string
	to := map[string][]string{}
	for _, r := range routes {
		next := strings.Join(r.Next, ", ")
		if to[next] == nil {
			order = append(order, next)
		}
		to[next] = append(to[next], r.Destination)
	}
	var lines []string
	for _, next := range order {
		destinations := strings.Join(to[next], " ")
		if len(to) == 1 && len(routes) > 1 {
			destinations = "all nodes"
		}
		if next == "" {
			lines = append(lines, "no route to "+destinations)
		} else {
			lines = append(lines, "routes via "+next+" to "+destinations)
		}
	}
	return lines
}
