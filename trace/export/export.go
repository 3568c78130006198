package export

import (
	"bufio"
	"cmp"
	"io"
	"slices"
	"strings"
	"time"

	"meshsim/trace"
	"meshsim/trace/observe"
)

// Format is a way to write a run down.
type Format struct {
	Name    string
	Doc     string   // what it holds
	Opens   string   // what to open it with
	Endings []string // of file names, the usual one first
	Binary  bool     // not to be read in a terminal
	Tables  bool     // it holds one of Tables

	HostPackets bool // it can show Run.HostPacket
	Envelopes   bool // it holds what only a run has: Run.Envelope is required

	open func(io.Writer, *Run) (encoder, error)
}

// Formats are all formats.
var Formats = []Format{
	csvFormat,
	parquetFormat,
	pcapngFormat,
	perfettoFormat,
	wireFormat,
	dotFormat,
	graphMLFormat,
	lamportFormat,
}

// Lookup finds a format by its name.
func Lookup(name string) (*Format, bool) {
	i := slices.IndexFunc(Formats, func(f Format) bool { return f.Name == name })
	if i < 0 {
		return nil, false
	}
	return &Formats[i], true
}

// ByEnding finds the format that the end of a file's name stands for; .zst or .gz,
// which compress any of them, may follow it.
func ByEnding(path string) (*Format, bool) {
	path = strings.TrimSuffix(strings.TrimSuffix(strings.ToLower(path), ".zst"), ".gz")
	i := slices.IndexFunc(Formats, func(f Format) bool {
		return slices.ContainsFunc(f.Endings, func(ending string) bool { return strings.HasSuffix(path, ending) })
	})
	if i < 0 {
		return nil, false
	}
	return &Formats[i], true
}

// Run says which run is exported, and what of it.
type Run struct {
	Header  trace.Header        // of its trace, or as a trace of it would have it
	Classes []observe.FlowClass // of its traffic
	Cut     Cut
	Table   string // of a format with tables; "" is the first
	Exact   bool   // csv: text as it is, also where spreadsheets take it for a formula

	// Envelope returns the JSON of the envelope whose envelope_sent is being emitted. It
	// is valid until the next call.
	Envelope func() []byte

	// HostPacket returns that envelope as an IP packet if a host sent it, and otherwise nil. It must
	// be called for every envelope_sent. It is nil if the run has no hosts, or is not being repeated.
	HostPacket func() []byte

	// Unmeasured reports whether the run's metrics leave out a message that was submitted at
	// a time; nil if they count all.
	Unmeasured func(time.Duration) bool

	Tracks *Tracks // for the table positions; nil without a field

	// Metrics gives the tables trust and nodes their adversaries, liars, anchors and warm-up; see explain.MetricsConfig.
	// It is nil if the scenario is unknown.
	Metrics *observe.MetricsConfig

	SessionMTU int64 // for the table queues; 0 if sessions don't fragment messages

	chosen *chosen  // what the cut chooses
	notes  []string // for readers of the output
}

// note adds a note for readers of the output, once.
func (r *Run) note(text string) {
	if !slices.Contains(r.notes, text) {
		r.notes = append(r.notes, text)
	}
}

// encoder makes a format of events. Its errors are those of the writer below it, which
// remembers the first.
type encoder interface {
	trace.Sink
	close() error    // writes what is left
	notes() []string // what a reader of the output has to know
}

// Writer is a sink that exports the events it gets.
type Writer struct {
	encoder encoder
	buffer  *bufio.Writer
	out     *output
	run     *Run
}

// NewWriter begins the output of a run in a format.
func NewWriter(w io.Writer, f *Format, r *Run) (*Writer, error) {
	run := *r
	run.notes = lacking(&r.Header)
	var err error
	if run.chosen, err = r.Cut.of(r.Header.Names); err != nil {
		return nil, err
	}
	out := &output{w: w}
	buffer := bufio.NewWriterSize(out, 1<<16)
	e, err := f.open(buffer, &run)
	if err != nil {
		return nil, err
	}
	return &Writer{encoder: e, buffer: buffer, out: out, run: &run}, nil
}

// lacking says what a trace did not record, and so no export of it has.
func lacking(h *trace.Header) (notes []string) {
	switch h.Level {
	case trace.LevelSummary:
		notes = append(notes, "the trace was recorded at level summary, so the export has no messages; export the scenario to get all events")
	case trace.LevelProtocol:
		notes = append(notes, "the trace was recorded at level protocol, so the export has no link transmissions")
	}
	if h.From != 0 || h.To != 0 || len(h.Nodes) > 0 {
		notes = append(notes, "the trace was recorded for only some nodes or part of the run; counts cover only that part, and arrivals outside it are missing")
	}
	return notes
}

// Emit exports an event, if the run's cut leaves it in.
func (w *Writer) Emit(e *trace.Event) {
	if _, table := w.encoder.(*tabular); w.out.err == nil && (table || !e.Kind.IsAnnotation()) { // other formats show packets
		w.encoder.Emit(e)
	}
}

// ReadsAnnotations implements trace.AnnotatedSink.
func (w *Writer) ReadsAnnotations() {}

// Err is the first error of the underlying writer: nothing is written after it.
func (w *Writer) Err() error { return w.out.err }

// Close completes the output.
func (w *Writer) Close() error {
	if w.out.err != nil {
		return w.out.err
	}
	return cmp.Or(w.encoder.close(), w.buffer.Flush())
}

// Notes are what readers of the output have to know, such as what was left out. They
// are complete when the Writer is closed.
func (w *Writer) Notes() []string { return slices.Concat(w.run.notes, w.encoder.notes()) }

// output is a writer that remembers its first error.
type output struct {
	w   io.Writer
	err error
}

func (o *output) Write(b []byte) (int, error) {
	if o.err != nil {
		return 0, o.err
	}
	n, err := o.w.Write(b)
	o.err = err
	return n, err
}
