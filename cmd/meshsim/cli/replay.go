package cli

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"github.com/spf13/cobra"

	"meshsim/internal/outfile"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

func (a *app) replayCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "replay FILE",
		Short: "Repeat a recorded run and check that it is identical",
		Long: `Repeat the run recorded in a trace or failure file (.fail.toml), and print
"same" or the first event that differs. FILE includes the scenario and its data
files, so no other file is needed. Only Go daemons (nodes with the key command)
need their binaries, and --allow-exec.

Checkpoints and the end line are compared too, so even a filtered trace shows
whether the run is the same. A truncated trace is compared up to its last event,
with a warning.

A file from an older engine version is tried too. If its run has changed, the
error names the commit that can repeat it.

Exit status: 0 same, 3 different, whatever the scenario's verdict; 2 the file
needs another engine version, or the trace has no events.`,
		Example: "  meshsim replay run.mtrace.zst\n  meshsim replay starter-1.fail.toml --json",
		Args:    argCount(1, 1),
		RunE:    func(_ *cobra.Command, args []string) error { return a.replay(args[0]) },
	}
	a.registerExplicitExec(cmd)
	cmd.Flag("allow-exec").Usage = "start the programs that a failure file names, instead of using their recorded responses"
	return cmd
}

func (a *app) replay(path string) error {
	if err := a.refuseOverrides("replay"); err != nil {
		return err
	}
	f, name, err := a.openFile(path)
	if err != nil {
		return err
	}
	defer f.Close()
	o, _, done := a.watch(name)
	defer done()
	var out *rerun.Replayed
	in := bufio.NewReader(f)
	if looksLikeTOML(in) {
		out, err = a.replayRecord(in, name, o)
	} else {
		var r *trace.Reader
		if r, err = trace.NewReader(in); err == nil {
			out, err = a.replayTrace(r, o)
			done()
			a.traceWarnings(name, r)
		}
	}
	done()
	if err != nil {
		return withFile(name, err)
	}
	return a.comparison(out, exitNotDeterministic)
}

func (a *app) replayTrace(r *trace.Reader, o scenarios.Options) (*rerun.Replayed, error) {
	if a.exec.allow {
		s, err := load.FromTrace(r.Header())
		if err == nil && !hasCommands(s) { // "same" would wrongly suggest that the programs were checked
			return nil, errors.New("a trace is replayed without starting its programs; use --allow-exec with a failure file")
		}
	}
	out, err := rerun.Trace(r, a.repeating(r.Header().Code, o))
	isNewer := r.Header().Engine > scenarios.Engine // its new events may look like damage
	if isNewer || errors.Is(err, rerun.ErrInterrupted) {
		return out, err
	}
	isSame := err == nil && out.Same
	if damage := r.Verify(); damage != nil && !isSame { // then the run is not to blame
		return nil, damage
	}
	return out, err
}

func (a *app) replayRecord(in io.Reader, name string, o scenarios.Options) (*rerun.Replayed, error) {
	s, err := untilInterrupt(a.context(), func() (*schema.Scenario, error) {
		return load.Reader(nil, in, name, append(a.exec.option(), scenarios.WithNodes(a.code))...)
	})
	if err != nil {
		return nil, err
	}
	return rerun.Record(asRecorded(s), o)
}

// looksLikeTOML distinguishes a scenario, which begins with a comment or a key, from a
// trace, which begins with a JSON object or is compressed.
func looksLikeTOML(r *bufio.Reader) bool {
	if start, _ := r.Peek(4); trace.IsCompressed(start) {
		return false
	}
	first, _ := r.Peek(1)
	return len(first) == 1 && bytes.Contains([]byte("# \n\r\t[abcdefghijklmnopqrstuvwxyz\"'\xef"), first)
}

// comparison prints the result of a comparison, and sets the status for a difference.
func (a *app) comparison(out *rerun.Replayed, different int) error {
	if !out.Same {
		a.setStatus(different)
	}
	if a.json {
		return a.printJSON(out)
	}
	p := a.printer()
	p.comparison(out)
	return p.Err
}

// openFile opens a file, or - for stdin, and returns its name for messages.
func (a *app) openFile(path string) (f io.ReadCloser, name string, err error) {
	if path == "-" {
		return io.NopCloser(a.in), "<stdin>", nil
	}
	file, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		hint := ""
		if unfinished := outfile.Unfinished(path); len(unfinished) > 0 {
			hint = fmt.Sprintf("; %s exists, probably from a run that was killed", unfinished[0])
		}
		return nil, path, &fileError{path, errors.New("no such file" + hint)}
	}
	if err != nil {
		return nil, path, err
	}
	if info, err := file.Stat(); err == nil && info.IsDir() {
		file.Close()
		return nil, path, &fileError{path, errors.New("must be a file, not a folder")}
	}
	return file, path, nil
}

// traceFile is an open trace.
type traceFile struct {
	*trace.Reader
	io.Closer
}

func (a *app) openTrace(path string) (*traceFile, error) {
	f, name, err := a.openFile(path)
	if err != nil {
		return nil, err
	}
	r, err := trace.NewReader(f)
	if err != nil {
		f.Close()
		return nil, withFile(name, err)
	}
	return &traceFile{r, f}, nil
}

// traceWarnings prints the problems of a trace. Even -q shows damage, since a result then covers only the readable parts.
func (a *app) traceWarnings(path string, r *trace.Reader) {
	if a.quiet {
		if damage := r.Damage(); damage != nil {
			a.stderrLine("%s: warning: %v", path, damage)
		}
		return
	}
	for _, w := range r.Warnings() {
		a.stderrLine("%s:%d: warning: %s", path, w.Line, w.Message)
	}
}
