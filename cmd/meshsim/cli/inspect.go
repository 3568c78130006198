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
	"meshsim/cmd/meshsim/cli/internal/nodeview"
	"meshsim/explain"
	"meshsim/internal/text/human"
	"meshsim/internal/text/termtext"
	"meshsim/netmodel"
	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/topology"
)

func (a *app) inspectCommand() *cobra.Command {
	var at string
	var nodes []string
	cmd := &cobra.Command{
		Use:   "inspect FILE --at TIME",
		Short: "Show the state of the network or a node at a given time",
		Long: `Show the state of the network at a given time: packets in flight, active faults
and unavailable links. If the scenario has handshakes, the nodes are also ranked
by trust.

FILE is a scenario, a failure file or a trace. meshsim reruns the scenario up to
that time, so a filtered trace shows as much as a complete one.

--node shows a node in full: its links, routes, sessions and undecided claims,
and what it knows about each peer.`,
		Example: `  meshsim inspect abilene-partition --at 12s
  meshsim inspect run.mtrace.zst --at 1.5s --node Denver --json`,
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
	nodes, err = nodesOf(p.Scenario, "--node", nodes...)
	if err != nil {
		return err
	}
	m, err := explain.Inspect(p, at, nodes)
	done()
	a.printNotes(p.Notes)
	if err != nil {
		return withFile(name, err)
	}
	if a.json {
		return a.printJSON(m)
	}
	out := a.printer()
	out.Quiet = false // -q does not affect this command
	out.midRun = true
	metric := netmodel.ByLatency
	if p.Scenario != nil {
		metric = effective.Metric(p.Scenario)
		if mesh, err := topology.New(p.Scenario); err == nil {
			out.called = func(id string) string { return tally.Called(mesh, id) }
		}
	}
	out.snapshot(m, len(nodes) > 0 || a.verbose, metric)
	return out.Err
}

func (p *printer) snapshot(m *scenarios.Snapshot, full bool, metric netmodel.Metric) {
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
		nodeview.PrintTraced(&p.Printer, m.Nodes, full)
		return
	}
	if full {
		for i := range m.Nodes {
			nodeview.Print(&p.Printer, p.name, &m.Nodes[i], metric)
		}
		return
	}
	const row = "  %-16v %-6v %9v %6v %7v %8v %7v  %v"
	rows := []string{fmt.Sprintf(row, "node", "state", "arriving", "held", "waiting", "at links", "timers", "unavailable links")}
	for i := range m.Nodes {
		n := &m.Nodes[i]
		text := termtext.Sprintf(row,
			n.ID, nodeview.UpOrDown(n), n.Arriving, n.Kept, n.Waiting, n.AtLinks, n.Timers, nodeview.UnavailableLinks(n))
		rows = append(rows, string(text))
	}
	p.Lines("", strings.Join(rows, "\n"))
}

// totals prints what has happened up to the time of a snapshot.
func (p *printer) totals(m *scenarios.Snapshot) {
	p.Line("at %v, after %s events (digest so far %s)", time.Duration(m.TNS), human.Count(int64(m.Events)), m.Digest)
	if t := &m.Metrics.Traffic; t.Sent > 0 {
		p.Row("traffic", "%s sent, %s of %s expected deliveries made, %s in flight", console.Plural(t.Sent, "message"), human.Count(t.Delivered), human.Count(t.Expected), human.Count(t.InFlight))
	}
	p.packets(&m.Metrics.Copies)
	p.drops(&m.Metrics)
	p.sessions(&m.Metrics)
	p.stores(m.Metrics.Store)
	p.radio(m.Metrics.Radio)
	p.peers(&scenarios.Result{Metrics: m.Metrics})
}
