package cli

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/cmd/meshsim/cli/internal/graphview"
	"meshsim/internal/human"
	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/world"
)

func (a *app) inspectCommand() *cobra.Command {
	var at string
	var nodes []string
	cmd := &cobra.Command{
		Use:   "inspect FILE --at TIME",
		Short: "Show the state of the network or a node at a given time",
		Long: `Show the state of the network at a given time: packets in flight, active faults and
unavailable links.

FILE is a scenario, a failure file or a trace. meshsim reruns the scenario up to that time,
so a filtered trace shows as much as a complete one. The trace's checkpoints confirm that
the rerun is identical. If this engine version can't repeat a trace's run, the state
is rebuilt from its events. Warnings (with --json, also "missing") list the gaps.

--node shows a node in full: its links, routes, sessions and undecided claims, and its
record of each peer (key, statements, their verification, warnings and introductions).

If the scenario has handshakes, nodes are also ranked by trust. EigenTrust weights each
node's opinion by the trust placed in that node, starting from the anchors. PageRank does
the same, starting from all nodes. Reputation is (r+1)/(r+s+2) for a node that r nodes
trust and s nodes block. --json lists the ranks of all nodes. The ranks do not affect
the simulation.`,
		Example: `  meshsim inspect abilene-partition --at 12s
  meshsim inspect run.jsonl.zst --at 1.5s --node Denver --json`,
		Args: argCount(1, 1), ValidArgsFunction: completeScenarios,
		RunE: func(cmd *cobra.Command, args []string) error {
			if !cmd.Flags().Changed("at") {
				return errors.New("inspect: --at TIME is missing; give a time within the run, such as 12s")
			}
			t, err := parseAt(at)
			if err != nil {
				return err
			}
			return a.inspect(args[0], t, nodes)
		},
	}
	a.registerExec(cmd)
	cmd.Flags().StringVar(&at, "at", "", "simulated `TIME` within the run, such as 12s")
	cmd.Flags().Var((*nameList)(&nodes), "node", "show the full state of nodes `A,B`")
	return cmd
}

func (a *app) inspect(name string, at time.Duration, nodes []string) error {
	o, _, done := a.watch(name)
	defer done()
	p, err := a.recordedRun(name, o)
	if err != nil {
		return err
	}
	nodes = nodesOf(p.Scenario, nodes)
	m, err := rerun.Inspect(p, at, nodes)
	done()
	if err != nil {
		return withFile(name, err)
	}
	a.printNotes(p.Notes)
	if a.json {
		return a.printJSON(m)
	}
	out := a.printer()
	out.Quiet = false // -q does not affect this command
	if p.Scenario != nil {
		if mesh, err := p.Scenario.Mesh(); err == nil {
			out.called = func(id string) string { return called(mesh, id) }
		}
	}
	out.snapshot(m, len(nodes) > 0 || a.verbose)
	return out.Err
}

func (p *printer) snapshot(m *scenarios.Snapshot, full bool) {
	if slices.Contains(m.Missing, "metrics") {
		p.Line("at %v", time.Duration(m.TNS))
	} else {
		p.totals(m)
	}
	if len(m.Faults) > 0 {
		p.Row("faults", "%s", strings.Join(m.Faults, ", "))
	}
	if m.Trust != nil {
		graphview.PrintTrust(&p.Printer, m.Trust)
	}
	p.Line("")
	if len(m.Missing) > 0 {
		p.tracedNodes(m.Nodes, full)
		return
	}
	if full {
		for i := range m.Nodes {
			p.node(&m.Nodes[i])
		}
		return
	}
	p.Line("  %-16s %-6s %9s %6s %7s %8s %7s  %s", "node", "state", "arriving", "held", "waiting", "at links", "timers", "unavailable links")
	for i := range m.Nodes {
		n := &m.Nodes[i]
		p.Line("  %-16s %-6s %9d %6d %7d %8d %7d  %s", n.ID, upOrDown(n), n.Arriving, n.Kept, n.Waiting, n.AtLinks, n.Timers, notUp(n))
	}
}

// totals prints what has happened up to the time of a snapshot.
func (p *printer) totals(m *scenarios.Snapshot) {
	p.Line("at %v, after %s events (digest so far %s)", time.Duration(m.TNS), human.Count(int64(m.Events)), m.Digest)
	if t := &m.Metrics.Traffic; t.Sent > 0 {
		p.Row("traffic", "%s sent, %s of %s expected deliveries made, %s in flight", console.Plural(t.Sent, "message"), human.Count(t.Delivered), human.Count(t.Expected), human.Count(t.InFlight))
	}
	p.packets(&m.Metrics.Copies)
	p.drops(&m.Metrics)
	p.sessions(&m.Metrics.Sessions)
	p.stores(m.Metrics.Store)
	p.radio(m.Metrics.Radio)
	p.peers(&m.Metrics)
}

func upOrDown(n *world.State) string {
	switch {
	case n.Paused:
		return "paused"
	case n.Up:
		return "up"
	}
	return "down"
}

func notUp(n *world.State) string {
	var out []string
	for _, l := range n.Links {
		if l.Now != "arrives" {
			out = append(out, l.To+" ("+l.Now+")")
		}
	}
	return strings.Join(out, ", ")
}

// linkStateText names the state of a link, which snapshots give as the outcome of a packet.
func linkStateText(now string) string {
	if now == "arrives" {
		return "up"
	}
	return now
}

// node prints everything about a node.
func (p *printer) node(n *world.State) {
	p.Line("  %s: %s, %d packets arriving, %d held, %d waiting, %d at links, %d timers", p.name(n.ID), upOrDown(n), n.Arriving, n.Kept, n.Waiting, n.AtLinks, n.Timers)
	for _, l := range n.Links {
		p.Line("    link to %-14s %-12s %s sent, %s dropped, busy %v, longest wait %v", l.To, linkStateText(l.Now), human.Count(l.Transmissions), human.Count(l.Drops), console.Short(l.BusyNS), console.Short(l.WaitMaxNS))
	}
	for _, r := range byNext(n.Routes) {
		p.Line("    %s", r)
	}
	if n.Knows != nil {
		p.learntRoutes(n.Knows)
	}
	p.peerStates(n)
	p.peerRecords(n)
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
		p.Line("      neighbour %-12s %s, cost %v", a.Neighbour, state, time.Duration(a.CostNS))
	}
	for _, a := range k.Adverts {
		var links []string
		for _, l := range a.Links {
			links = append(links, fmt.Sprintf("%s (%v)", l.To, time.Duration(l.CostNS)))
		}
		p.Line("      advertisement %d from %s, %v old: %s", a.Seqno, a.Origin, time.Duration(a.AgeNS), strings.Join(links, ", "))
	}
	for _, r := range k.Routes {
		route := "none"
		if r.Next != "" {
			route = fmt.Sprintf("via %s, metric %v, sequence number %d", r.Next, time.Duration(r.MetricNS), r.Seqno)
		}
		p.Line("      route to %s: %s; feasibility distance %v at sequence number %d", r.Destination, route, time.Duration(r.Feasible.MetricNS), r.Feasible.Seqno)
	}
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
