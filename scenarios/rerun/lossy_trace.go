package rerun

import "meshsim/trace"

// lossyComparer compares a run with a trace that may have lost lines. Where lines are
// damaged, it skips events of the run until the trace continues.
type lossyComparer struct {
	*trace.Comparison
	recorded       *lookahead
	lastCheckpoint trace.Checkpoint // of the run
}

func newLossyComparer(r *trace.Reader, live trace.Header) *lossyComparer {
	l := &lookahead{Reader: r}
	return &lossyComparer{Comparison: trace.NewComparison(l, live), recorded: l}
}

// Emit implements trace.Sink.
func (p *lossyComparer) Emit(e *trace.Event) {
	if e.Seq != 0 && !p.Differs() && p.recorded.lost(e.Seq) {
		return
	}
	p.Comparison.Emit(e)
}

// Checkpoint implements observe.CheckpointSink.
func (p *lossyComparer) Checkpoint(c trace.Checkpoint) { p.lastCheckpoint = c }

// finished reports whether the rest of the run can't change the result. A trace that
// was cut off may contain no events for a while before its last checkpoint, which must
// still be compared.
func (p *lossyComparer) finished() bool {
	if !p.recorded.cutOff() {
		return p.Differs()
	}
	checkpoints := p.recorded.Checkpoints()
	if len(checkpoints) == 0 {
		return true
	}
	last := checkpoints[len(checkpoints)-1]
	return p.lastCheckpoint.T > last.T || p.lastCheckpoint.T == last.T && p.lastCheckpoint.Events >= last.Events
}

// lookahead reads a trace one event ahead.
type lookahead struct {
	*trace.Reader
	peeked        bool
	event         *trace.Event
	err           error
	last          uint64 // number of the last event returned
	damagedBefore int    // damaged lines up to the previous event
	gap           bool   // damaged lines directly before the event, or the end
	early         earlyEvents
}

// Next implements trace.Stream.
func (l *lookahead) Next() (*trace.Event, error) {
	l.peek()
	l.peeked = false
	if l.err == nil {
		l.last = l.event.Seq
	}
	return l.event, l.err
}

func (l *lookahead) peek() {
	if l.peeked || l.err != nil {
		return
	}
	l.peeked = true
	var damaged int
	for l.event, damaged, l.err = l.early.next(l.Reader); l.err == nil && l.event.Seq == 0; {
		l.event, damaged, l.err = l.early.next(l.Reader) // not part of the record
	}
	l.gap = damaged > l.damagedBefore
	l.damagedBefore = damaged
}

// skipTo skips all events before number seq.
func (l *lookahead) skipTo(seq uint64) {
	for l.peek(); l.err == nil && l.event.Seq < seq; l.peek() {
		l.last = l.event.Seq
		l.peeked = false
	}
}

// drain reads to the end.
func (l *lookahead) drain() {
	for l.err == nil {
		l.peeked = false
		l.peek()
	}
}

// lost reports whether event seq was on a damaged line.
func (l *lookahead) lost(seq uint64) bool {
	l.peek()
	if l.err != nil {
		return l.gap && !l.cutOff()
	}
	return l.gap && seq < l.event.Seq
}

// cutOff reports whether the trace was read to its end, and ends before its run did.
func (l *lookahead) cutOff() bool {
	end, whole := l.End()
	return l.err != nil && (!whole || end.Interrupted)
}

// empty reports whether nothing behind the header could be read.
func (l *lookahead) empty() bool {
	_, whole := l.End()
	return l.err != nil && l.last == 0 && len(l.Checkpoints()) == 0 && !whole
}
