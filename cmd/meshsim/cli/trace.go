package cli

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"meshsim/internal/outfile"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// binaryTrace is the extension of binary traces. All others are JSON Lines.
const binaryTrace = ".mtrace"

// traceFlags say what a trace contains and where it goes.
type traceFlags struct {
	path     string
	level    string
	from, to time.Duration
	nodes    []string
}

func (f *traceFlags) register(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.path, "trace", "", "write a trace to `FILE`: JSON Lines, or a faster binary format for .mtrace; add .zst or .gz to compress; - writes it to stdout and the summary to stderr")
	cmd.Flags().StringVar(&f.level, "trace-level", "all", "`LEVEL` of detail: all, protocol (omits transmitted and forwarded events) or summary")
	cmd.Flags().Var((*timeFlag)(&f.from), "trace-from", "start tracing at `TIME`, such as 1.5s")
	cmd.Flags().Var((*timeFlag)(&f.to), "trace-to", "stop tracing after `TIME`, such as 1.5s (default: the end of the run)")
	cmd.Flags().Var((*nameList)(&f.nodes), "trace-nodes", "trace only events that involve the nodes `A,B`")
	_ = cmd.RegisterFlagCompletionFunc("trace-level", cobra.FixedCompletions([]string{"all", "protocol", "summary"}, cobra.ShellCompDirectiveNoFileComp))
}

// toStdout reports whether the trace goes to stdout.
func (f *traceFlags) toStdout() bool { return f.path == "-" || f.path == "/dev/stdout" }

// open prepares the options for a trace of the scenario that the argument names.
// Without --trace the file is nil, and committing or aborting it does nothing.
func (f *traceFlags) open(s *schema.Scenario, argument string, o *scenarios.Options) (*outfile.File, error) {
	if err := f.check(argument); err != nil {
		return nil, err
	}
	nodes, err := nodesOf(s, "--trace-nodes", f.nodes...)
	if err != nil {
		return nil, err
	}
	filter, err := run.TraceFilter(s, f.level, f.from, f.to, nodes)
	if err != nil {
		return nil, err
	}
	if f.path == "" {
		return nil, nil
	}
	header, err := run.TraceHeader(s)
	if err != nil {
		return nil, err
	}
	path := f.path
	if f.toStdout() {
		path = "-"
	}
	file, err := outfile.Create(path)
	if err != nil {
		return nil, withFile(f.path, err)
	}
	newWriter := trace.NewWriter
	if ending(f.path) == binaryTrace {
		newWriter = trace.NewBinaryWriter
	}
	o.Trace = func(names []string) (*trace.Writer, error) {
		if !assemble.Describe(s).ChangesNodes() { // only now has PerRun been called
			header.Code = ""
		}
		return newWriter(file, names, header, filter)
	}
	return file, nil
}

// check refuses combinations of flags that make no sense.
func (f *traceFlags) check(argument string) error {
	switch {
	case f.path == "" && (f.level != "all" || f.from != 0 || f.to != 0 || len(f.nodes) > 0):
		return errors.New("--trace-level, --trace-from, --trace-to and --trace-nodes need --trace FILE")
	case f.from < 0 || f.to < 0 || f.to != 0 && f.to < f.from:
		return fmt.Errorf("--trace-from %v, --trace-to %v: invalid time range", f.from, f.to)
	}
	if command := otherFormat(f.path, argument); command != "" {
		return fmt.Errorf("--trace %s: traces are JSON Lines (run.jsonl.zst) or binary (run.mtrace); for this format, use: %s", f.path, command)
	}
	return nil
}

// otherFormat returns the command that makes a file whose name promises another format than
// that of a trace, or "".
func otherFormat(path, scenario string) string {
	switch ending := ending(path); ending {
	case ".csv", ".parquet", ".pcapng":
		return fmt.Sprintf("meshsim export %s --to %s --out %s", fileArgument(scenario), ending[1:], fileArgument(path))
	case ".html":
		return fmt.Sprintf("meshsim report %s --out %s", fileArgument(scenario), fileArgument(path))
	}
	return ""
}

// ending returns the extension of a name in lower case, without that of compression.
func ending(path string) string {
	path = strings.ToLower(path)
	return filepath.Ext(strings.TrimSuffix(strings.TrimSuffix(path, ".zst"), ".gz"))
}
