package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"meshsim/cmd/meshsim/cli/internal/cireport"
	"meshsim/cmd/meshsim/cli/internal/packets"
	"meshsim/explain/sharedstate"
	"meshsim/host/isolate"
	"meshsim/internal/outfile/cleanup"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/trace"
)

func (a *app) checkCommand() *cobra.Command {
	var f batchFlags
	cmd := &cobra.Command{
		Use:   "check SCENARIO…",
		Short: "Check that a scenario runs deterministically",
		Long: `Run the scenario in this process and in four new ones: with GOMAXPROCS=1, with
GOMAXPROCS=7, without the CPU's fused multiply-add, and with a trace. All runs
must have the same digest.

Simulated hosts must also end with the same reports and the same files on their
disks. If their packets differ, check prints the bytes of the first that does.

Given several scenarios, a folder or a pattern such as 'net-*.toml', check
prints a table with the worst result first.

Exit status: 0 same, 3 different. The scenario's verdict doesn't affect it,
unless the watchdog stops a host: check then writes a failure file and exits
with status 1.`,
		Example: "  meshsim check abilene-partition\n  meshsim check my.toml --seed 7 --json",
		Args:    someScenarios, ValidArgsFunction: completeSeveral,
		RunE: func(_ *cobra.Command, args []string) error {
			files, single, err := a.selectScenarios(args)
			if err = errors.Join(err, f.check()); err != nil {
				return err
			}
			return a.check(files, single, f)
		},
	}
	a.registerExec(cmd)
	a.registerDenyWarnings(cmd)
	f.register(cmd)
	return cmd
}

// runVariant is a way to run a scenario that must not change the result.
type runVariant struct {
	how    string
	env    []string
	traced bool
}

var runVariants = []runVariant{
	{how: "new process, GOMAXPROCS=1", env: []string{"GOMAXPROCS=1"}},
	{how: "new process, GOMAXPROCS=7", env: []string{"GOMAXPROCS=7"}},
	{how: "new process, no fused multiply-add", env: []string{"GODEBUG=cpu.fma=off"}},
	{how: "new process, traced", traced: true},
}

type checkedRun struct {
	How    string `json:"how"`
	Digest string `json:"digest"`
}

type checked struct {
	OK              bool              `json:"ok"`
	Digest          string            `json:"digest"`
	Runs            []checkedRun      `json:"runs"`
	FirstDifference *trace.Difference `json:"first_difference"`
	LikelyCause     string            `json:"likely_cause,omitempty"`

	FirstPacket *packets.Difference `json:"first_packet,omitempty"`

	File string `json:"file,omitempty"` // the failure file of a run that the watchdog stopped

	ScenarioWarnings []string     `json:"scenario_warnings,omitempty"`
	AllWarnings      []run.Notice `json:"all_warnings,omitempty"`
}

// verdict returns the exit status, and a word for it.
func (c *checked) verdict() (status int, word string) {
	switch {
	case c.OK:
		return exitPassed, "same"
	case c.File != "":
		return exitFailed, scenarios.Failed
	}
	return exitNotDeterministic, "different"
}

func (a *app) check(files []string, single bool, f batchFlags) error {
	if !single {
		return a.runBatch(&batch{verb: "check", good: "same", batchFlags: f, do: func(ctx context.Context, file string) *fileOutcome {
			o := &fileOutcome{file: file}
			s, out, err := a.checkFile(ctx, file, scenarios.Options{Stop: func() bool { return ctx.Err() != nil }}, nil)
			if err != nil {
				a.fail(o, err)
				return o
			}
			o.checked(s, out)
			return o
		}}, files)
	}
	o, ctx, done := a.watch("checking " + files[0])
	defer done()
	started := time.Now()
	line := a.progress("checking " + files[0])
	s, out, err := a.checkFile(ctx, files[0], o, func(done int) { line.runs(done, 1+len(runVariants), 0, 0) })
	line.clear()
	if err != nil {
		return err
	}
	done()
	for _, w := range out.AllWarnings {
		if !a.json && !isPrintedByRun(w) && w.Kind != changedRun {
			a.printWarning(w)
		}
	}
	a.noteCurrentCode(s)
	one := &fileOutcome{file: files[0], took: time.Since(started)}
	one.checked(s, out)
	a.judgeWarnings(one)
	a.outcomes = []*fileOutcome{one}
	return a.reportCheck(s.Name, out)
}

// checkFile checks one scenario. It calls finished with the number of runs so far.
func (a *app) checkFile(ctx context.Context, file string, o scenarios.Options, finished func(int)) (*schema.Scenario, *checked, error) {
	s, err := a.load(file)
	if err != nil {
		return nil, nil, err
	}
	if s.EachFailure != nil {
		failures, err := topology.FailuresOf(s)
		if err != nil {
			return nil, nil, err
		}
		s = s.WithFailure(failures[0].Faults...)
	}
	whole, err := assemble.SelfContained(s)
	if err != nil {
		return nil, nil, err
	}
	program, err := isolate.Executable()
	if err != nil {
		return nil, nil, err
	}
	dir, remove, err := cleanup.TempDir("meshsim-check-")
	if err != nil {
		return nil, nil, err
	}
	defer remove()
	o.HashFiles = true
	out, err := (&checker{ctx: ctx, program: program, text: whole.TOML(), dir: dir, exec: execArguments(s), scenario: s, options: o, finished: finished}).check()
	if err == nil {
		all := warnings(out.AllWarnings)
		all.add(s, changedRun, a.checkRecordedRun(s))
		out.AllWarnings = all
	}
	return s, out, err
}

// checked fills the outcome of a scenario that was checked.
func (o *fileOutcome) checked(s *schema.Scenario, out *checked) {
	o.document, o.note = out, "digest "+out.Digest
	o.warnings = out.AllWarnings
	out.ScenarioWarnings = scenarioWarnings(s)
	c := cireport.Case{Name: "deterministic"}
	if !out.OK {
		status, word := out.verdict()
		o.status, o.note = status, "digests differ"
		if d := out.FirstDifference; d != nil {
			o.note = fmt.Sprintf("event #%d at %v differs", d.Seq, d.T)
		}
		if out.LikelyCause != "" {
			o.note = out.LikelyCause
		}
		c.Failure = &cireport.Problem{Type: word, Message: o.note, Text: o.note}
	}
	o.cases = []cireport.Case{c}
}

// checker runs one scenario in all variants.
type checker struct {
	ctx      context.Context
	program  string   // the executable of the new processes
	text     []byte   // the scenario, self-contained
	dir      string   // for the files that they write
	exec     []string // flags for the programs of nodes
	scenario *schema.Scenario
	options  scenarios.Options
	finished func(runs int) // shows the progress; may be nil
}

func (c *checker) check() (*checked, error) {
	r, err := run.Run(c.scenario, c.options)
	if err != nil {
		return nil, err
	}
	if r.Interrupted {
		return nil, rerun.ErrInterrupted
	}
	out := &checked{OK: true, Digest: r.Digest, Runs: []checkedRun{{"this process", r.Digest}}}
	defer func() { out.AllWarnings = r.AllWarnings }() // CheckProbes may add one
	if r.MachineDependent {                            // equal digests would prove nothing
		out.OK, out.LikelyCause = false, r.HostFailure.Error()
		out.File, err = run.SaveFailure(c.scenario, ".", r)
		return out, err
	}
	again, err := sharedstate.RepeatHosts(c.scenario, c.options, r)
	if err != nil {
		return nil, err
	}
	if again != nil {
		out.Runs = append(out.Runs, checkedRun{"this process, again", again.Digest})
		if again.Cause != "" { // further runs in this process would differ too, or crash
			out.OK, out.LikelyCause = false, again.Cause
			out.FirstPacket, err = packets.CompareRuns(c.scenario, c.options, nil)
			return out, err
		}
	}
	for i, how := range runVariants {
		if c.finished != nil {
			c.finished(1 + i)
		}
		other, err := c.resultInProcess(how)
		if err != nil {
			return nil, err
		}
		out.Runs = append(out.Runs, checkedRun{how.how, other.Digest})
		if hasHosts := again != nil; hasHosts && other.Digest == r.Digest && out.OK {
			if what := sharedstate.ReportDifference(r, other); what != "" {
				out.OK = false
				out.LikelyCause = fmt.Sprintf("another run (%s) has the same digest, but %s; the host program may depend on its process or machine", how.how, what)
			}
		}
		if other.Digest != r.Digest && out.OK {
			out.OK = false
			if out.FirstDifference, err = c.difference(how); err != nil {
				return nil, err
			}
			if out.FirstPacket, err = packets.CompareRuns(c.scenario, c.options, how.env); err != nil {
				return nil, err
			}
		}
	}
	if !out.OK {
		return out, nil
	}
	if disturbance := run.CheckProbes(c.scenario, c.options, r); disturbance != "" {
		out.OK, out.LikelyCause = false, disturbance
	}
	return out, nil
}

func (c *checker) tracePath() string { return filepath.Join(c.dir, "trace.jsonl") }

// runInProcess runs the scenario in a new process and returns the digest.
func (c *checker) runInProcess(how runVariant) (string, error) {
	r, err := c.resultInProcess(how)
	if err != nil {
		return "", err
	}
	return r.Digest, nil
}

// resultInProcess runs the scenario in a new process.
func (c *checker) resultInProcess(how runVariant) (*scenarios.Result, error) {
	args := append([]string{"run", "-", "--reloaded", "--json", "--no-rerun", "--out", c.dir}, c.exec...)
	if c.options.HashFiles {
		args = append(args, "--hash-files")
	}
	if how.traced {
		args = append(args, "--trace", c.tracePath())
	}
	cmd := exec.CommandContext(c.ctx, c.program, args...)
	cmd.Env = append(withoutFlags(os.Environ()), how.env...)
	cmd.Stdin = bytes.NewReader(c.text)
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	err := runChild(cmd)
	var result scenarios.Result
	unread := json.Unmarshal(stdout.Bytes(), &result)
	var exit *exec.ExitError
	switch {
	case c.ctx.Err() != nil || result.Interrupted:
		return nil, rerun.ErrInterrupted
	case err != nil && !errors.As(err, &exit):
		return nil, fmt.Errorf("%s: %w", how.how, err)
	case unread != nil || result.Digest == "":
		return nil, fmt.Errorf("%s: produced no result: %v: %s", how.how, cmd.ProcessState, bytes.TrimSpace(stderr.Bytes()))
	}
	return &result, nil
}

// withoutFlags removes the variables that stand for flags from the environment: they
// are already applied to the scenario.
func withoutFlags(env []string) []string {
	return slices.DeleteFunc(slices.Clone(env), func(e string) bool { return strings.HasPrefix(e, variable("")) })
}

// difference runs a variant again with a trace, and compares every event with a run in
// this process. It returns nil if there is no difference this time.
func (c *checker) difference(how runVariant) (*trace.Difference, error) {
	how.traced = true
	if _, err := c.runInProcess(how); err != nil {
		return nil, err
	}
	f, err := os.Open(c.tracePath())
	if err != nil {
		return nil, err
	}
	defer f.Close()
	r, err := trace.NewReader(f)
	if err != nil {
		return nil, err
	}
	replayed, err := rerun.Compare(r, c.scenario, c.options)
	if err != nil {
		return nil, err
	}
	return replayed.FirstDifference, nil
}

func (a *app) reportCheck(name string, out *checked) error {
	status, word := out.verdict()
	a.setStatus(status)
	if a.json {
		return a.printJSON(a.judgedDocument(a.outcomes[0]))
	}
	p := a.printer()
	p.Line("%s: %s  (digest %s)", name, p.headline(word), out.Digest)
	for _, r := range out.Runs {
		if !a.quiet || r.Digest != out.Digest {
			p.Line("  %s  %s", r.Digest, r.How)
		}
	}
	switch {
	case out.LikelyCause != "":
		p.Line("  %s", out.LikelyCause)
	case out.FirstDifference != nil:
		p.Line("  %s", p.Wording("a is the run of a new process, b that of this one", "a is the run in a new process, b is the run in this process"))
		p.difference(out.FirstDifference)
	case !out.OK:
		p.Line("  %s", p.Wording("run again and traced, no event differs: it does not happen each time", "the difference is intermittent: no event differed in a traced rerun"))
	}
	if out.File != "" {
		p.Line("  wrote %s", out.File)
	}
	out.FirstPacket.Print(&p.Printer)
	return p.Err
}
