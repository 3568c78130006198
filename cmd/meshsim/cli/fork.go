package cli

import (
	"errors"
	"time"

	"github.com/spf13/cobra"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
)

func (a *app) forkCommand() *cobra.Command {
	var at time.Duration
	cmd := &cobra.Command{
		Use:   "fork SCENARIO --at TIME --set KEY=VALUE",
		Short: "Change a setting in mid-run and compare the outcomes",
		Long: `Run a scenario twice and compare the runs. The first is unchanged, and the
second applies --set at the time --at. Until then, both runs have identical
events.

You can change any link parameter, as in --set link.loss=5%. You can change
faults, adversaries, actions and traffic if the change only affects times after
--at, as in --set fault[0].until=20s.`,
		Example: "  meshsim fork three-nodes --at 5s --set link.loss=20%\n  meshsim fork my.toml --at 10s --set 'fault[0].until=12s' --json",
		Args:    argCount(1, 1), ValidArgsFunction: completeScenarios,
		RunE: func(_ *cobra.Command, args []string) error { return a.fork(args[0], at) },
	}
	a.registerExec(cmd)
	cmd.Flags().Var((*timeFlag)(&at), "at", "apply the change at `TIME`, such as 1.5s")
	return cmd
}

func (a *app) fork(name string, at time.Duration) error {
	set := a.set
	if len(set) == 0 {
		return errors.New("fork needs --set KEY=VALUE, the change to apply at --at")
	}
	a.set = nil // not from the beginning
	s, err := a.loadAsWritten(name)
	if err != nil {
		return err
	}
	a.noteCurrentCode(s)
	o, _, done := a.watch(s.Name)
	f, err := rerun.Fork((*scenarios.Scenario)(s), at, set, o)
	done()
	if err != nil {
		return withFile(name, err)
	}
	if a.json {
		return a.printJSON(f)
	}
	p := a.printer()
	p.Quiet = false // -q does not affect this command
	p.forked(f)
	return p.Err
}

func (p *printer) forked(f *rerun.Forked) {
	if f.FirstDifference == nil {
		p.Line("%s: the change takes effect at %v, but no event differs.", p.Paint("same"), time.Duration(f.CouldDiffer))
	} else {
		p.Line("%s from %v onwards; the change takes effect at %v.", p.Paint("different"), time.Duration(f.SameUntil), time.Duration(f.CouldDiffer))
		p.difference(f.FirstDifference)
	}
	for i, row := range changedRows(f.A, f.B) {
		if i == 0 {
			p.Line("")
			p.Row("", "%-24s %s", "original", "changed")
		}
		p.Row(row[0], "%-24s %s", row[1], row[2])
	}
}

// changedRows lists what two results say differently: verdicts first, then numbers.
func changedRows(a, b *scenarios.Result) [][3]string {
	var rows [][3]string
	add := func(name, x, y string) {
		if x != y {
			rows = append(rows, [3]string{name, x, y})
		}
	}
	add("verdict", a.Verdict, b.Verdict)
	for i := range min(len(a.Expectations), len(b.Expectations)) {
		if x, y := &a.Expectations[i], &b.Expectations[i]; x.Verdict != y.Verdict {
			add("expectation", x.Verdict, y.Verdict+": "+y.Name)
		}
	}
	x, y := &a.Metrics, &b.Metrics
	add("delivered", human.Count(x.Traffic.Delivered)+console.Percent(x.Traffic.Delivered, x.Traffic.Expected-x.Traffic.Undecided), human.Count(y.Traffic.Delivered)+console.Percent(y.Traffic.Delivered, y.Traffic.Expected-y.Traffic.Undecided))
	add("latency", console.Short(x.Traffic.LatencyNS.Mean).String()+" mean", console.Short(y.Traffic.LatencyNS.Mean).String()+" mean")
	add("dropped", console.Plural(x.Copies.Dropped, "packet"), console.Plural(y.Copies.Dropped, "packet"))
	add("links", console.Plural(x.Links.Transmissions, "transmission"), console.Plural(y.Links.Transmissions, "transmission"))
	add("sessions", console.Plural(x.Sessions.Retransmits, "retransmit"), console.Plural(y.Sessions.Retransmits, "retransmit"))
	add("trust", console.Plural(x.Trust.Transitions, "transition"), console.Plural(y.Trust.Transitions, "transition"))
	return rows
}
