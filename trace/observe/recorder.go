package observe

import (
	"meshsim/clock"
	"meshsim/internal/usercode"
	"meshsim/trace"
)

// copyingSink gives a user's sink events that it may keep and change.
type copyingSink struct{ trace.Sink }

func (c copyingSink) Emit(e *trace.Event) { c.Sink.Emit(e.HeapCopy()) }

// CheckpointSink is a sink that also gets checkpoints.
type CheckpointSink interface {
	trace.Sink
	Checkpoint(trace.Checkpoint)
}

// checkpointEvery is the number of events between checkpoints, in addition to those at
// regular times.
const checkpointEvery = 1 << 16

// Recorder numbers events, adds them to the digest, and passes them to the observers
// and any number of sinks, always in the same order.
type Recorder struct {
	digest    *trace.Digest // nil: there is none
	observers *Observers
	sinks     []trace.Sink
	readers   [trace.KindCount][]trace.Sink // the sinks that read each kind
	annotated []trace.Sink                  // the sinks that read annotations
	seq       uint64
	backlog   *backlog // nil: events are recorded at once
}

// NewRecorder returns a recorder with the observers and the given sinks; names are the
// node ids by number.
func NewRecorder(names []string, o *Observers, sinks ...trace.Sink) *Recorder {
	return newRecorder(trace.NewDigest(names), o, sinks)
}

// NewRecorderWithoutDigest returns a recorder whose digest is "", and which makes no checkpoints.
func NewRecorderWithoutDigest(o *Observers, sinks ...trace.Sink) *Recorder {
	return newRecorder(nil, o, sinks)
}

func newRecorder(d *trace.Digest, o *Observers, sinks []trace.Sink) *Recorder {
	h := &Recorder{digest: d, observers: o}
	h.setSinks(sinks)
	return h
}

func (h *Recorder) setSinks(sinks []trace.Sink) {
	*h = Recorder{digest: h.digest, observers: h.observers, seq: h.seq}
	for _, s := range sinks {
		h.AddSink(s)
	}
}

// AddSink passes the events from now on to one more sink. It must not be called between Defer and Resume.
func (h *Recorder) AddSink(s trace.Sink) {
	h.sinks = append(h.sinks, s)
	reader := s
	if usercode.Type(s) {
		reader = copyingSink{s}
	}
	if _, ok := s.(trace.AnnotatedSink); ok {
		_, isBrief := s.(briefSink)
		misses := &h.observers.Metrics.misses
		misses.listsAll = misses.listsAll || !isBrief || usercode.Type(s)
		misses.active, misses.annotates = true, true
		h.annotated = append(h.annotated, reader)
	}
	if w, ok := s.(*trace.Writer); ok && h.digest != nil && w.Follow(h.digest) {
		return
	}
	selective, selects := s.(trace.Selective)
	for _, k := range trace.Kinds() {
		if !selects || selective.Reads(k) {
			h.readers[k] = append(h.readers[k], reader)
		}
	}
}

// Emit assigns the next number to the event, passes it on, and returns the number.
func (h *Recorder) Emit(e *trace.Event) uint64 {
	h.seq++
	e.Seq = h.seq
	if h.backlog != nil {
		h.backlog.add(e)
		return h.seq
	}
	if h.annotated != nil {
		h.annotateBefore(e.T)
	}
	if h.digest != nil {
		h.digest.Emit(e)
	}
	h.observers.Emit(e)
	if readers := h.readers[e.Kind]; len(readers) > 0 {
		emitTo(e, readers)
	}
	if h.seq%checkpointEvery == 0 {
		h.Checkpoint(e.T)
	}
	return h.seq
}

func emitTo(e *trace.Event, readers []trace.Sink) {
	for _, s := range readers {
		s.Emit(e)
	}
}

// Checkpoint creates a checkpoint at t, after all events up to then.
func (h *Recorder) Checkpoint(t clock.Time) {
	if h.digest == nil {
		return
	}
	if h.backlog != nil {
		h.backlog.call(func(later *Recorder) { later.Checkpoint(t) })
		return
	}
	c := h.digest.Checkpoint(t)
	for _, s := range h.sinks {
		if cs, ok := s.(CheckpointSink); ok {
			cs.Checkpoint(c)
		}
	}
}

// Events returns the number of events so far.
func (h *Recorder) Events() uint64 { return h.seq }

// Digest returns the digest of the run so far, 32 hex digits.
func (h *Recorder) Digest() string {
	if h.digest == nil {
		return ""
	}
	return h.digest.Sum()
}

// Checkpoints returns the checkpoints so far.
func (h *Recorder) Checkpoints() []trace.Checkpoint {
	if h.digest == nil {
		return nil
	}
	return h.digest.Checkpoints()
}

func init() {
	usercode.MarkBuiltIn(new(AttackImpacts), new(ClaimCheck), new(Radios), new(SessionOnce),
		new(ChannelOrder), new(Stores), new(TrustTransitions), new(TrustHandshake), new(Quorum), new(BlockedCheck),
		new(sharedInstant))
}
