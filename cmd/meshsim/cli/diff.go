package cli

import (
	"errors"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"meshsim/cmd/meshsim/cli/internal/packets"
	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/schema/engines"
	"meshsim/trace"
)

func (a *app) diffCommand() *cobra.Command {
	var f sweepDiffFlags
	cmd := &cobra.Command{
		Use:   "diff BEFORE AFTER",
		Short: "Compare two sweep folders, or find where two traces first differ",
		Long: `For two sweep folders, pair the runs by parameter combination and seed, and say
what got worse. The sweeps may come from different builds or scenarios. The exit
status is 0 if no regression was found, 1 if a verdict or metric got worse, and
4 if the comparison is inconclusive.

For two traces, print the first event that differs, the chain of events that
caused it, and the state of the affected nodes just before it. The exit status
is 0 if they are the same, 1 if they differ, and 2 if a trace has no events.`,
		Example: "  meshsim sweep detour --out main\n  meshsim sweep detour --set link.loss=5% --out pr\n  meshsim diff main pr\n" +
			"  meshsim run detour --trace a.mtrace.zst\n  meshsim run detour --seed 8 --trace b.mtrace.zst\n" +
			"  meshsim diff a.mtrace.zst b.mtrace.zst",
		Args: argCount(2, 2),
		RunE: func(cmd *cobra.Command, args []string) error {
			if namesFolder(args[0]) || namesFolder(args[1]) {
				return a.diffSweeps(args[0], args[1], f)
			}
			if slices.ContainsFunc([]string{"metric", "tolerance", "markdown"}, cmd.Flags().Changed) {
				a.stderrLine("warning: --metric, --tolerance and --markdown have no effect on traces")
			}
			return a.diff(args[0], args[1])
		},
	}
	f.register(cmd)
	a.registerExplicitExec(cmd)
	cmd.Flag("allow-exec").Usage = "allow the traces to start their Go daemons, which the key command names"
	return cmd
}

func (a *app) diff(pathA, pathB string) error {
	if err := a.refuseOverrides("diff"); err != nil {
		return err
	}
	if pathA == "-" && pathB == "-" {
		return errors.New("diff - -: only one trace can be read from stdin")
	}
	traceA, err := a.openTrace(pathA)
	if err != nil {
		return err
	}
	defer traceA.Close()
	traceB, err := a.openTrace(pathB)
	if err != nil {
		return err
	}
	defer traceB.Close()
	out, err := rerun.Traces(traceA.Reader, traceB.Reader)
	isSame := err == nil && out.Same
	if damage := errors.Join(withFile(pathA, traceA.Verify()), withFile(pathB, traceB.Verify())); damage != nil && !isSame {
		err = damage
	}
	a.traceWarnings(pathA, traceA.Reader)
	a.traceWarnings(pathB, traceB.Reader)
	if err != nil {
		return err
	}
	if err := a.comparison(out, exitFailed); err != nil || out.Same || a.json || a.quiet {
		return err
	}
	p := a.printer()
	if (a.code.Hosts != nil || a.exec.allow) && pathA != "-" && pathB != "-" {
		packet, err := a.firstDifferentPacket(pathA, pathB)
		if packet.Print(&p.Printer); err != nil {
			p.Line("  the bytes of the hosts' packets are unknown: %v", err)
		}
	}
	d := out.FirstDifference
	before, err := a.stateBefore(pathA, traceA.Header(), d.A)
	p.stateBefore("a", before, err)
	before, err = a.stateBefore(pathB, traceB.Header(), d.B)
	p.stateBefore("b", before, err)
	return p.Err
}

func (a *app) firstDifferentPacket(pathA, pathB string) (*packets.Difference, error) {
	var readers []*trace.Reader
	for _, path := range []string{pathA, pathB} {
		t, err := a.openTrace(path)
		if err != nil {
			return nil, err
		}
		defer t.Close()
		readers = append(readers, t.Reader)
	}
	return packets.CompareTraces(readers[0], readers[1], a.repeating(readers[0].Header().Code, scenarios.Options{}))
}

// stateBefore returns the state of the nodes of an event, just before it. The run needs
// what its programs answered, which the trace at path has.
func (a *app) stateBefore(path string, h trace.Header, event string) (*explain.Before, error) {
	s, err := load.FromTrace(h)
	codeMayDiffer := h.Code != "" || hasCommands(s)
	likeness := engines.CompareRun(h.Engine, h.Files, s)
	filesMayDiffer := likeness == engines.OftenMisread || likeness == engines.RarelyMisread && path != "-"
	if (codeMayDiffer || filesMayDiffer) && event != "" {
		if err := a.confirmTrace(path); err != nil {
			return nil, err
		}
	}
	if err != nil || path == "-" {
		return explain.StateBefore(a.repeating(h.Code, scenarios.Options{}), h, event)
	}
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	r, err := trace.NewReader(f)
	if err != nil {
		return nil, err
	}
	o := a.repeating(h.Code, scenarios.Options{})
	if o.Answers, err = explain.Answers(s, r); err != nil {
		return nil, err
	}
	return explain.StateBefore(o, h, event)
}

// confirmTrace returns an error unless the current code repeats the run of a trace.
func (a *app) confirmTrace(path string) error {
	if path == "-" {
		return errors.New("a trace from stdin can't be read again to confirm a rerun")
	}
	p, err := a.recordedRun(path, scenarios.Options{Stop: a.interrupted})
	if err == nil && p.Scenario == nil {
		return errors.New(strings.Join(p.Notes, "; "))
	}
	return err
}
