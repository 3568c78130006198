package cli

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"meshsim/cmd/meshsim/cli/internal/graphview"
	"meshsim/cmd/meshsim/cli/internal/packets"
	"meshsim/internal/output/outfile"
	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
	"meshsim/trace"
	"meshsim/trace/export"
)

// exportFlags are the flags of `export` alone.
type exportFlags struct {
	to       string
	out      string
	table    string
	envelope string
	from     time.Duration
	until    time.Duration
	nodes    []string
	kinds    []string
	exact    bool
	hasUntil bool
}

func (a *app) exportCommand() *cobra.Command {
	var f exportFlags
	cmd := &cobra.Command{
		Use:   "export TRACE|SCENARIO",
		Short: "Convert a run to CSV, Parquet, pcapng, Perfetto or other formats",
		Long: `Convert a run to a format that other tools read. Given a trace, export converts the
recorded run. Given a scenario, it runs the scenario and prints the verdict to stderr.

Formats:
` + exportFormatList() + `
Tables for csv and parquet (--table):
` + exportTableList() + `
--from-time, --to-time, --nodes and --kinds select events. A row that summarises several
events, such as a message, is written in full if any of its events is selected.

Exit status: 0 the output was written, whatever the verdict; 2 bad input, or the output
can't be written; 130 interrupted, and no file was written.`,
		Example: `  meshsim run my.toml --trace run.jsonl.zst
  meshsim export run.jsonl.zst --out run.parquet
  meshsim export abilene-partition --table messages --to csv | head
  meshsim export detour --out detour.pcapng --nodes n0,n1 --from-time 5s`,
		Args:              argCount(1, 1),
		ValidArgsFunction: completeScenarios,
		RunE: func(cmd *cobra.Command, args []string) error {
			f.hasUntil = cmd.Flags().Changed("to-time")
			return a.export(args[0], f)
		},
	}
	cmd.Flags().StringVar(&f.to, "to", "", "output `FORMAT` (default: from the extension of --out)")
	cmd.Flags().StringVarP(&f.out, "out", "o", "", "write to `FILE`, compressed if it ends in .zst or .gz (default: stdout)")
	tables := export.TableNames()
	cmd.Flags().StringVar(&f.table, "table", "",
		"`TABLE` to write as csv or parquet: "+strings.Join(tables, " ")+" (default: "+tables[0]+")")
	cmd.Flags().Var((*timeFlag)(&f.from), "from-time", "omit events before `TIME`, such as 1.5s")
	cmd.Flags().Var((*timeFlag)(&f.until), "to-time", "omit events after `TIME`, such as 1.5s")
	cmd.Flags().Var((*nameList)(&f.nodes), "nodes", "export only events that involve the nodes `A,B`")
	cmd.Flags().StringSliceVar(&f.kinds, "kinds", nil, "export only events of the kinds `K,L`, such as envelope_dropped")
	cmd.Flags().StringVar(&f.envelope, "envelope", "", "in a Lamport diagram, show only the message with this `NAME`, such as t1/3, or id")
	cmd.Flags().BoolVar(&f.exact, "exact", false, "in csv, don't add an apostrophe to text that a spreadsheet would run as a formula")
	for name, words := range map[string][]string{"to": exportFormats(), "table": tables, "kinds": kindNames()} {
		_ = cmd.RegisterFlagCompletionFunc(name, cobra.FixedCompletions(words, cobra.ShellCompDirectiveNoFileComp))
	}
	a.registerExplicitExec(cmd)
	return cmd
}

func exportFormats() []string {
	var names []string
	for _, f := range export.Formats {
		names = append(names, f.Name)
	}
	return names
}

func exportFormatList() string {
	var b strings.Builder
	for _, f := range export.Formats {
		fmt.Fprintf(&b, "  %-9s %s; for %s (%s)\n", f.Name, f.Doc, f.Opens, strings.Join(f.Endings, " "))
	}
	return b.String()
}

func exportTableList() string {
	var b strings.Builder
	for _, t := range export.Tables {
		fmt.Fprintf(&b, "  %-10s a row is %s\n", t.Name, t.Doc)
	}
	return b.String()
}

func kindNames() []string {
	var names []string
	for _, k := range trace.Kinds() {
		names = append(names, k.String())
	}
	return names
}

func (a *app) export(name string, f exportFlags) error {
	format, err := f.format()
	if err != nil {
		return err
	}
	toStdout := f.out == "" || f.out == "-"
	switch {
	case a.json && toStdout:
		return errors.New("--json and the export can't both use stdout; add --out FILE")
	case toStdout && format.Binary && a.colour:
		return fmt.Errorf("--to %s: can't write binary data to a terminal; use --out FILE or a pipe", format.Name)
	}
	source, err := a.exportSource(name)
	if err != nil {
		return err
	}
	defer source.close()
	hostPacket, lacksBytes := packets.ForExport(format, source.header, source.scenario, source.text)
	confused := f.showsClasses() && source.confusesFlowFiles()
	needsRun := format.Envelopes || hostPacket != nil || confused && source.repeatable()
	if needsRun || f.table == "positions" { // neither is in the events
		if err := a.tryOtherEngine(source); err != nil {
			return withFile(source.name, err)
		}
	}
	if needsRun {
		if err := source.repeat(); err != nil {
			return withFile(source.name, err)
		}
	}
	run := &export.Run{Envelope: source.text.JSON, Header: source.header, Classes: source.classes(), Table: f.table, Exact: f.exact}
	if run.HostPacket = hostPacket; lacksBytes {
		a.printNotes([]string{"a trace has only hashes of the hosts' packets; " +
			"to get their bytes, export it with the binary and engine that recorded it"})
	}
	if confused && !needsRun {
		a.printNotes([]string{"this trace doesn't tell flow files apart, and a rerun can't replace it, " +
			"so their rows have no class; export the scenario to get it"})
	}
	if err := source.describe(run); err != nil {
		return err
	}
	if run.Tracks != nil && source.refusal != nil {
		a.printNotes([]string{"the positions come from the trace's scenario, but no rerun confirms them, because an older engine recorded it"})
	}
	f.nodes = nodesOf(source.scenario, f.nodes)
	if run.Cut, err = f.cut(source.header.Names); err != nil {
		return err
	}
	if toStdout {
		var notes []string
		err := a.printData(func(w io.Writer) (err error) {
			notes, err = a.exportTo(w, source, format, run)
			return err
		})
		a.printNotes(notes)
		return err
	}
	file, err := outfile.Create(f.out)
	if err != nil {
		return withFile(f.out, err)
	}
	notes, err := a.exportTo(file, source, format, run)
	if err != nil {
		file.Abort()
		return err
	}
	if err := file.Commit(); err != nil {
		return withFile(f.out, err)
	}
	if a.json {
		return a.printJSON(exported{true, f.out, format.Name, append([]string{}, notes...)})
	}
	a.printNotes(notes)
	return nil
}

// exported is the JSON document of the verb.
type exported struct {
	OK     bool     `json:"ok"`
	File   string   `json:"file"`
	Format string   `json:"format"`
	Notes  []string `json:"notes"`
}

// format is the one that the flags ask for.
func (f *exportFlags) format() (*export.Format, error) {
	allowed := "; allowed: " + strings.Join(exportFormats(), " ")
	format, known := export.Lookup(f.to)
	switch {
	case f.to == "" && (f.out == "" || f.out == "-"):
		return nil, errors.New("--to FORMAT is missing" + allowed)
	case f.to == "":
		if format, known = export.ByEnding(f.out); !known {
			return nil, fmt.Errorf("--out %s: unknown file extension; add --to FORMAT%s", f.out, allowed)
		}
	case !known:
		return nil, fmt.Errorf("--to %s: unknown format%s", f.to, allowed)
	}
	switch {
	case f.table != "" && !format.Tables:
		return nil, fmt.Errorf("--table %s: %s has no tables; use csv or parquet", f.table, format.Name)
	case f.table != "" && !slices.Contains(export.TableNames(), f.table):
		return nil, fmt.Errorf("--table %s: unknown table; allowed: %s", f.table, strings.Join(export.TableNames(), " "))
	case f.envelope != "" && format.Name != "lamport":
		return nil, errors.New("--envelope: applies only to the format lamport")
	case f.exact && format.Name != "csv":
		return nil, fmt.Errorf("--exact: applies only to csv; %s never alters text", format.Name)
	}
	return format, nil
}

// showsClasses reports whether the chosen table has the classes of traffic.
func (f *exportFlags) showsClasses() bool {
	i := slices.Index(export.TableNames(), f.table)
	return i >= 0 && slices.ContainsFunc(export.Tables[i].Columns, func(c export.Column) bool { return c.Name == "class" })
}

// cut is what the flags choose of a run with these nodes.
func (f *exportFlags) cut(names []string) (export.Cut, error) {
	c := export.Cut{From: f.from, Until: f.until, Nodes: f.nodes, Envelope: f.envelope}
	var problems []error
	if f.from < 0 || f.hasUntil && (f.until <= 0 || f.until < f.from) {
		problems = append(problems, fmt.Errorf("--from-time %v, --to-time %v: invalid time range", f.from, f.until))
	}
	for _, name := range f.nodes {
		if !slices.Contains(names, name) {
			problems = append(problems, fmt.Errorf("--nodes %s: unknown node; allowed: %s", name, someOf(names)))
		}
	}
	for _, name := range f.kinds {
		i := slices.Index(kindNames(), name)
		if i < 0 {
			problems = append(problems, fmt.Errorf("--kinds %s: unknown event kind; allowed: %s", name, strings.Join(kindNames(), " ")))
			continue
		}
		c.Kinds = append(c.Kinds, trace.Kinds()[i])
	}
	return c, errors.Join(problems...)
}

// someOf lists names, not more than fit a message.
func someOf(names []string) string {
	const most = 20
	if len(names) <= most {
		return strings.Join(names, " ")
	}
	return fmt.Sprintf("%s … (%d nodes)", strings.Join(names[:most], " "), len(names))
}

// exportSource is a run to export: a recorded one, or one that is yet to happen.
type exportSource struct {
	name     string
	header   trace.Header
	scenario *scenarios.Scenario // nil: not known of the trace
	recorded *trace.Reader       // nil: the run is yet to happen
	text     *rerun.EnvelopeText
	options  scenarios.Options // of the run: what programs answered, if it was recorded
	repeated bool              // the events come from a rerun
	close    func()

	refusal error // why a rerun can't stand in for the trace of another engine; see tryOtherEngine

	// play hands every event to the writer. It says now and then which share of the run
	// is done, and asks whether to stop.
	play func(w *export.Writer, done func(share float64), stop func() bool) error
}

// exportSource opens what the argument names: a trace, a scenario or a .fail.toml.
func (a *app) exportSource(name string) (*exportSource, error) {
	f, shown, err := a.openFile(name)
	if err != nil {
		return a.exportScenario(name) // a built-in, or it says what is wrong
	}
	in := bufio.NewReader(f)
	if looksLikeTOML(in) {
		defer f.Close()
		a.in = in // if it was stdin, of which the beginning has been read
		return a.exportScenario(name)
	}
	r, err := trace.NewReader(in)
	if err == nil {
		err = a.refuseOverrides("export of a trace")
	}
	if err != nil {
		f.Close()
		return nil, withFile(shown, err)
	}
	s := &exportSource{name: shown, header: r.Header(), recorded: r, text: rerun.NewEnvelopeText(r.Header()), close: func() { f.Close() }}
	if recorded, err := scenarios.FromTrace(s.header); err == nil {
		s.scenario = recorded.WithNodes(a.repeating(s.header.Code, scenarios.Options{}))
	}
	s.play = func(w *export.Writer, done func(float64), stop func() bool) error {
		defer a.traceWarnings(shown, r)
		share := shareRead(f)
		return withFile(shown, export.Copy(w, r, func() bool {
			done(share())
			return !stop()
		}))
	}
	return s, nil
}

// repeatable reports whether a rerun is sure to yield the events of the trace.
func (s *exportSource) repeatable() bool {
	return s.header.Engine == scenarios.Engine && s.header.Code == "" && s.header.Complete()
}

// repeat makes a trace be exported from its run, which happens again, since the trace
// itself has no envelopes.
func (s *exportSource) repeat() error {
	switch {
	case s.recorded == nil:
		return nil
	case s.refusal != nil:
		return s.refusal
	case s.scenario == nil:
		return errors.New("this format requires a rerun, but the trace does not contain its scenario")
	}
	programs, err := s.scenario.Programs()
	if err != nil {
		return err
	}
	s.repeated = true
	s.header.Level, s.header.From, s.header.To, s.header.Nodes = trace.LevelAll, 0, 0, nil
	s.play = func(w *export.Writer, done func(float64), stop func() bool) error {
		if len(programs) > 0 && s.options.Answers == nil {
			var err error
			if s.options.Answers, err = rerun.Answers(s.scenario, s.recorded); err != nil {
				return withFile(s.name, err)
			}
		}
		r, err := s.run(w, done, stop)
		if err != nil || r.Interrupted {
			return err
		}
		for err == nil {
			_, err = s.recorded.Next()
		}
		if end, whole := s.recorded.End(); whole && !end.Interrupted && end.Digest != r.Digest {
			return withFile(s.name, fmt.Errorf("the rerun differs from the recorded run; its digest is %s", r.Digest))
		}
		return nil
	}
	return nil
}

// run runs the scenario.
func (s *exportSource) run(w *export.Writer, done func(float64), stop func() bool) (*scenarios.Result, error) {
	o := s.options
	o.Sinks, o.OnFailed, o.Stop, o.OnSent = []trace.Sink{w}, w.Emit, stop, s.text.Sent
	o.Advance = func(now, end time.Duration) { done(float64(now) / float64(end)) }
	return s.scenario.Run(o)
}

// shareRead tells how much of a file has been read; of what has no size, nothing.
func shareRead(in io.Reader) func() float64 {
	f, ok := in.(*os.File)
	if !ok {
		return func() float64 { return 0 }
	}
	info, err := f.Stat()
	if err != nil || !info.Mode().IsRegular() || info.Size() == 0 {
		return func() float64 { return 0 }
	}
	return func() float64 {
		at, _ := f.Seek(0, io.SeekCurrent)
		return float64(at) / float64(info.Size())
	}
}

func (a *app) exportScenario(name string) (*exportSource, error) {
	s, err := a.load(name)
	if err != nil {
		return nil, err
	}
	a.warn(s)
	header, err := s.TraceHeader()
	if err != nil {
		return nil, err
	}
	header.Level = trace.LevelAll
	source := &exportSource{name: s.Name, header: header, scenario: s, text: rerun.NewEnvelopeText(header), close: func() {}}
	source.play = func(w *export.Writer, done func(float64), stop func() bool) error {
		r, err := source.run(w, done, stop)
		if err != nil || r.Interrupted {
			return err
		}
		done(1)
		a.noteChangedRun(s, r)
		p := a.printer()
		p.W, p.Colour = a.err, false
		p.result(r, true, false)
		return nil
	}
	return source, nil
}

// describe adds the facts that only the scenario has, if it is known.
func (s *exportSource) describe(run *export.Run) (err error) {
	x := s.scenario
	if x == nil {
		return nil
	}
	run.Unmeasured = func(t time.Duration) bool { return t < x.Measure.Warmup || t > x.Duration-x.Measure.Drain }
	if run.Table == "positions" && s.header.Engine <= scenarios.Engine { // a later engine may move nodes differently
		run.Tracks, err = graphview.Tracks(x)
	}
	return err
}

// confusesFlowFiles reports whether the source is a trace of a run with several flow files whose classes differ.
func (s *exportSource) confusesFlowFiles() bool {
	if s.recorded == nil || s.repeated || s.scenario == nil {
		return false
	}
	classes := map[string]bool{}
	for _, t := range s.scenario.Traffic {
		if t.File != "" && t.Counts() {
			classes[t.Class] = true
		}
	}
	return len(classes) > 1
}

// classes are those of the scenario's traffic.
func (s *exportSource) classes() []trace.FlowClass {
	var classes []trace.FlowClass
	if s.scenario == nil {
		return nil
	}
	var file int32
	for i, t := range s.scenario.Traffic {
		switch {
		case t.Class == "":
		case t.File == "":
			classes = append(classes, trace.FlowClass{Flow: trace.Flow{Name: t.Name}, Class: t.Class})
		case !s.confusesFlowFiles():
			m, err := s.scenario.Mesh()
			if err != nil {
				return nil
			}
			rows, _ := s.scenario.Flows(m, i)
			for row := range rows {
				flow := trace.RowFlow(row)
				flow.File = file
				classes = append(classes, trace.FlowClass{Flow: flow, Class: t.Class})
			}
		}
		if t.File != "" && t.Counts() {
			file++
		}
	}
	return classes
}

// exportTo writes the whole export, and returns what is to be known of it, or why there
// is none.
func (a *app) exportTo(out io.Writer, source *exportSource, format *export.Format, run *export.Run) ([]string, error) {
	w, err := export.NewWriter(out, format, run)
	if err != nil {
		return nil, err
	}
	_, ctx, release := a.watch(source.name)
	defer release()
	progress := a.progress("exporting " + source.name)
	err = source.play(w, progress.show, func() bool { return ctx.Err() != nil || w.Err() != nil || a.unheard() })
	progress.clear()
	switch {
	case err != nil:
		return nil, err
	case ctx.Err() != nil:
		return nil, rerun.ErrInterrupted
	case a.unheard():
		return nil, nil
	}
	err = w.Close()
	return w.Notes(), err
}

// unheard reports whether whoever reads stdout has left.
func (a *app) unheard() bool {
	l, ok := a.out.(*pipeWriter)
	return ok && l.closed
}
