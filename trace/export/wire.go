package export

import (
	"errors"
	"io"

	"meshsim/trace"
)

var wireFormat = Format{
	Name: "wire", Doc: "every envelope as it is sent, one JSON object per line", Opens: "programs that speak the same protocols", Endings: []string{".jsonl", ".ndjson"},
	Envelopes: true, open: newWire,
}

// wire is the encoder of wireFormat.
type wire struct {
	w   io.Writer
	run *Run
}

func newWire(w io.Writer, r *Run) (encoder, error) {
	if r.Envelope == nil {
		return nil, errors.New("a trace does not store envelopes; export the scenario instead")
	}
	return &wire{w, r}, nil
}

func (w *wire) Emit(e *trace.Event) {
	if e.Kind == trace.EnvelopeSent && w.run.chosen.has(e) {
		_, _ = w.w.Write(append(w.run.Envelope(), '\n'))
	}
}

func (w *wire) close() error    { return nil }
func (w *wire) notes() []string { return nil }
