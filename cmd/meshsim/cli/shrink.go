package cli

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/schema/engines"
	"meshsim/scenarios/topology"
	"meshsim/selfcheck"
)

func (a *app) shrinkCommand() *cobra.Command {
	var c campaign.Shrinker
	var out, expectation string
	cmd := &cobra.Command{
		Use:   "shrink SCENARIO",
		Short: "Reduce a failing scenario to a minimal one",
		Long: `Remove faults, traffic, links and nodes from a failing scenario, shorten the run
and simplify its numbers, as long as the same expectation, invariant or oracle
still fails. Your protocol settings, such as [routing], [trust] and [radio],
stay as they are. SCENARIO may be a failure file (.fail.toml).

The result is NAME-SEED.min.fail.toml. The file is updated after each step, so
it holds the smallest scenario so far if shrink is interrupted. To resume,
shrink that file.`,
		Example: "  meshsim shrink starter-1.fail.toml\n  meshsim shrink my.toml --seed 7 --attempts 500 --json",
		Args:    argCount(1, 1), ValidArgsFunction: completeScenarios,
		RunE: func(_ *cobra.Command, args []string) error { return a.shrink(args[0], expectation, c, out) },
	}
	a.registerExec(cmd)
	registerExpectation(cmd, &expectation)
	cmd.Flags().IntVar(&c.Attempts, "attempts", 2000, "stop after `N` attempts")
	cmd.Flags().StringVarP(&out, "out", "o", ".", "write NAME-SEED.min.fail.toml to `DIR`, which is created if needed")
	registerWorkers(cmd, &c.Workers)
	registerKeepNodes(cmd, &c.KeepNodes)
	return cmd
}

// shrinkDocument is the JSON document of `shrink`.
type shrinkDocument struct {
	File      string   `json:"file"`
	Signature string   `json:"signature"`
	Attempts  int      `json:"attempts"`
	Steps     []string `json:"steps"`
	Done      bool     `json:"done"`
	TOML      string   `json:"toml"`

	Repair *campaign.Repair `json:"repair,omitempty"`
}

func (a *app) shrink(name, expectation string, c campaign.Shrinker, out string) error {
	attempts := c.Attempts
	if attempts < 1 {
		return fmt.Errorf("--attempts %d: must be at least 1", attempts)
	}
	if err := checkWorkers(c.Workers); err != nil {
		return err
	}
	s, err := a.load(name)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(out, 0o777); err != nil {
		return err
	}
	o, ctx, done := a.watch(s.Name)
	defer done()
	if err := selectExpectation(s, expectation, o.Stop); err != nil {
		return withFile(name, err)
	}
	c.AllOracles = selfcheck.Oracles()
	c.Stop, c.Workers = o.Stop, searchWorkers(s, c.Workers)
	saver, steps := campaign.Saver{Folder: out, From: fmt.Sprintf("%q with seed %d", s.Name, s.Seed), AllOracles: c.AllOracles}, 0
	p, line := a.printer(), a.progress("shrinking "+s.Name)
	stages := a.stagesOf(line)
	c.Searching = func(runs int) {
		stages.set("looking for the cause", runs)
		line.text("looking for the cause", console.Plural(int64(runs), "run"))
	}
	c.Progress = func(now campaign.Shrunk) {
		if len(now.Kept) != steps {
			steps = len(now.Kept)
			err = cmp.Or(err, saver.Keep(&now))
		}
		stages.set("trying smaller scenarios", now.Attempts)
		line.text(console.Plural(int64(now.Attempts), "attempt"), p.scenarioSize(&now))
	}
	got, failure := c.Shrink(s)
	line.clear()
	switch interrupted := ctx.Err() != nil; {
	case failure != nil && interrupted: // before it was known to fail
		return rerun.ErrInterrupted
	case failure != nil:
		return withFile(name, withAdvice(failure, s))
	case err != nil:
		return err
	case interrupted:
		a.setStatus(exitInterrupted)
	}
	file, err := saver.Save(got, o.Stop)
	if err != nil {
		return err
	}
	if a.json {
		kept := append([]string{}, got.Kept...)
		return a.printJSON(shrinkDocument{
			file, string(got.Signature), got.Attempts, kept, got.Done, string(restrictedTOML(got.Scenario)), got.Repair,
		})
	}
	return a.reportShrunk(p, s, got, file)
}

// namesNodes reports whether the text of a repair, which may be nil, lists nodes.
func namesNodes(r *campaign.Repair) bool {
	isAdversary := func(c campaign.Cause) bool { return c.Kind == "adversary" }
	return r != nil && (r.Split != "" || slices.ContainsFunc(r.Causes, isAdversary))
}

// reportShrunk prints the result of shrinking, which has been saved in the file.
func (a *app) reportShrunk(p *printer, original *schema.Scenario, got *campaign.Shrunk, file string) error {
	p.Line("%s: %s", p.Paint("failed"), got.Title())
	p.Line("  %s: %s", p.Wording(
		fmt.Sprintf("%d attempts, %d steps", got.Attempts, len(got.Kept)),
		fmt.Sprintf("%s, %s kept; result", console.Plural(int64(got.Attempts), "attempt"), console.Plural(int64(len(got.Kept)), "step"))), p.scenarioSize(got))
	if got.Attack != nil {
		p.Line("  attack: %s", got.Attack.String())
		if !a.quiet {
			p.Line("  only the attack is shrunk; the network, traffic and defences stay as they are")
		}
	}
	if namesNodes(got.Repair) && got.Attack == nil && !a.quiet {
		p.Line("  the following may name nodes that shrinking has removed")
	}
	p.repair("  ", got.Repair)
	p.shrinkingCaveats("  ", got.Repair)
	if got.Scenario.Seed != original.Seed && !a.quiet {
		p.Line("  shrinking changed the seed from %d to %d, which the file's name shows", original.Seed, got.Scenario.Seed)
	}
	if !got.Done {
		p.Line(p.Wording("  ended early; to go on: %s shrink %s%s", "  stopped early; to resume: %s shrink %s%s"),
			a.program, fileArgument(file), execFor(got.Scenario, file))
	}
	if !a.quiet {
		p.Line("")
		p.Verbatim("", string(restrictedTOML(got.Scenario)))
	}
	note := p.Wording("", renamedNote(usualName(got.Scenario, ".min.fail.toml"), file))
	args := fileArgument(file)
	if hasCommands(got.Scenario) { // other programs have recorded responses
		args += execFor(got.Scenario, file)
	}
	p.Line(p.Wording("left %s; to see why: %s explain %s", "wrote %s; to see why it fails: %s explain %s"), file+note, a.program, args)
	return p.Err
}

// shrinkingCaveats says how a shrunk scenario may mislead. r may be nil.
func (p *printer) shrinkingCaveats(indent string, r *campaign.Repair) {
	if r == nil || p.Quiet {
		return
	}
	if r.NewLinks {
		p.Line("%sthe shrunk scenario has links that the original lacks", indent)
	}
	if len(r.Causes) == 0 {
		p.Line("%swithout a cause, the shrunk scenario may fail for another reason", indent)
	} else if r.Causes[0].Kind == "code" {
		p.Line("%sa shrunk scenario can demand more of your code; if it still fails after your fix, check the original", indent)
	}
}

// withAdvice adds what to try to the error for a recorded failure that no longer occurs.
func withAdvice(err error, s *schema.Scenario) error {
	var gone *campaign.NotReproducedError
	if !errors.As(err, &gone) {
		return err
	}
	if s.Record != nil && engines.Commits[s.Record.Engine] != "" {
		err = fmt.Errorf("%w. The file %v", err, rerun.EngineError{Recorded: s.Record.Engine})
	}
	if runsCurrentCode(s) {
		err = fmt.Errorf("%w. This run used the current code, which may have changed", err)
	}
	if programs, _ := assemble.Programs(s); len(programs) > 0 {
		err = fmt.Errorf("%w. The scenario's programs were started in %q; if they are elsewhere, try --exec-dir DIR", err, s.Origin().ExecDir())
	}
	if gone.Instead != "" {
		err = fmt.Errorf("%w. To work on the new failure instead, remove [record] from the file", err)
	}
	return err
}

// scenarioSize describes how large a scenario is.
func (p *printer) scenarioSize(s *campaign.Shrunk) string {
	nodes := p.Wording("no mesh", "invalid topology")
	if m, err := topology.New(s.Scenario); err == nil {
		nodes = p.Wording(fmt.Sprintf("%d nodes", len(m.Nodes)), console.Plural(int64(len(m.Nodes)), "node"))
	}
	faults, traffic := int64(len(s.Scenario.Faults)), int64(len(s.Scenario.Traffic))
	return nodes + ", " + p.Wording(fmt.Sprintf("%d faults, %d traffic entries", faults, traffic), console.Plural(faults, "fault")+", "+console.Plural(traffic, "traffic source"))
}
