package trace

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"meshsim/internal/diagnostic"
)

const (
	maxWarnings    = 100
	maxCheckpoints = 1 << 20 // of 7·10¹⁰ events, or of twelve days in a trace with one per second
)

// headerStart is how a trace in JSON Lines begins.
const headerStart = `{"trace":`

var errDamaged = errors.New("the trace is damaged")

// Reader reads a trace, compressed by zstd, by gzip or not, as far as possible: it skips
// damaged or unknown parts with a warning. It holds one line at a time, and checks a
// complete trace against its recorded digests.
type Reader struct {
	lines       lineReader
	blocks      *blocks // nil: the trace is JSON Lines
	records     recordDecoder
	header      Header
	dec         decoder
	digest      *Digest // nil: the trace is incomplete, so its digests can't be checked
	last        uint64  // seq of the last event
	end         *EndLine
	done        bool
	checkpoints []Checkpoint
	damaged     int   // skipped lines that may have contained an event
	hasUnknown  bool  // events of an unknown type were skipped, so the digests can't match
	damage      error // see Damage
	warnings    []diagnostic.Diagnostic
	unreported  int             // warnings beyond maxWarnings
	once        map[string]bool // warnings that are not repeated
}

// NewReader reads the header of a trace. Without a valid header a trace can't be read;
// the error says why.
func NewReader(r io.Reader) (*Reader, error) {
	raw := bufio.NewReaderSize(r, 1<<16)
	br, err := decompressed(raw)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errDamaged, err)
	}
	start, _ := br.Peek(len(headerStart)) // shorter if the file is
	isTrace := string(start) == headerStart || bytes.HasPrefix(start, []byte(binaryMagic))
	t := &Reader{lines: lineReader{r: br}, once: map[string]bool{}}
	if err = t.readHeader(); err == nil {
		return t, nil
	}
	if isTrace {
		return nil, fmt.Errorf("%w: %w", errDamaged, err)
	}
	if isCompressed := br != raw; isCompressed {
		if _, err := io.Copy(io.Discard, br); err != nil {
			return nil, fmt.Errorf("%w: %w", errDamaged, err)
		}
	}
	return nil, fmt.Errorf("not a trace: %w", err)
}

// headerLine reads the header as JSON, and finds out which kind of trace it is.
func (r *Reader) headerLine() ([]byte, error) {
	if start, _ := r.lines.r.Peek(len(binaryMagic)); string(start) == binaryMagic {
		_, _ = r.lines.r.Discard(len(binaryMagic)) // they are in its buffer
		return r.openBinary(r.lines.r)
	}
	if first, err := r.lines.r.Peek(1); errors.Is(err, io.EOF) {
		return nil, errors.New("the file is empty")
	} else if err != nil {
		return nil, err
	} else if first[0] != '{' {
		return nil, errors.New("line 1: the header must be a JSON object")
	}
	line, err := r.lines.next(maxHeader)
	if err != nil {
		return nil, fmt.Errorf("line 1: %w", err)
	}
	return line, nil
}

func (r *Reader) readHeader() error {
	line, err := r.headerLine()
	if err != nil {
		return err
	}
	h := Header{Level: LevelAll}
	if err := json.Unmarshal(line, &h); err != nil {
		return fmt.Errorf("line 1: %w", err)
	}
	if h.Trace < 1 {
		return errors.New(`line 1: the header must have the key "trace" with a version of 1 or higher`)
	}
	if h.Names == nil {
		return errors.New(`line 1: the header must have the key "names" with the node ids`)
	}
	numbers, err := numbersOf(h.Names)
	if err != nil {
		return fmt.Errorf("line 1: names: %w", err)
	}
	if h.Trace > FormatVersion {
		r.warn("the trace has format version %d, newer than %d; ignoring unknown content", h.Trace, FormatVersion)
	}
	if h.Complete() && h.Record == RecordVersion {
		r.digest = NewDigest(h.Names)
	}
	r.header = h
	r.records = recordDecoder{nodes: len(h.Names), texts: map[string]string{}}
	r.dec = decoder{numbers: numbers, unknown: func(key string) { r.warnOnce("ignoring unknown key %q", key) }}
	return nil
}

// Header returns the trace's header.
func (r *Reader) Header() Header { return r.header }

// Next returns the next event, valid until the following call. The only error is
// io.EOF, at the end or where a damaged trace can't read any further.
func (r *Reader) Next() (*Event, error) {
	if r.blocks != nil && !r.done {
		if e := r.nextRecord(); e != nil {
			return e, nil
		}
	}
	for !r.done {
		line, err := r.lines.next(maxLine)
		if errors.Is(err, errLineTooLong) {
			r.damaged++
			r.warnOfDamage("skipped: longer than %d bytes", maxLine)
			continue
		}
		if err != nil {
			r.finish(err)
			break
		}
		e, err := r.line(bytes.TrimSpace(line))
		switch {
		case err != nil && r.lines.err != nil: // a killed run leaves its last line unfinished
			r.damaged++
			r.warn("damaged, skipped: %v", err)
		case err != nil:
			r.damaged++
			r.warnOfDamage("skipped: %v", err)
		case e != nil:
			return e, nil
		}
	}
	return nil, io.EOF
}

// line reads one line. The event is nil if the line contains something else.
func (r *Reader) line(line []byte) (*Event, error) {
	if len(line) == 0 {
		return nil, nil
	}
	if r.end != nil {
		r.warnOnce("ignoring data after the end line")
		return nil, nil
	}
	if !json.Valid(line) {
		return nil, errors.New("not JSON")
	}
	raw, err := r.dec.split(line)
	switch {
	case err != nil:
		return nil, err
	case raw.eventType != nil:
		return r.event(&raw)
	case raw.checkpoint != nil:
		return nil, r.checkpoint(raw.checkpoint)
	case raw.end != nil:
		return nil, r.endLine(line)
	}
	return nil, errors.New("not an event, checkpoint or end line")
}

func (r *Reader) event(raw *rawLine) (*Event, error) {
	name, err := stringOf(raw.eventType)
	if err != nil {
		return nil, err
	}
	k, known := kindByName[name]
	if !known {
		r.damaged++
		r.hasUnknown = true
		r.warnOnce("skipping unknown event type %q", name)
		return nil, nil
	}
	if err := r.dec.decode(raw, k); err != nil {
		return nil, err
	}
	r.count(&r.dec.event)
	return &r.dec.event, nil
}

// count checks the number of an event, and adds it to the digest.
func (r *Reader) count(e *Event) {
	if e.Seq != 0 {
		if e.Seq <= r.last {
			r.warnOfDamage("seq %d follows seq %d", e.Seq, r.last)
		}
		r.last = e.Seq
	}
	if r.digest != nil {
		r.digest.Emit(e)
	}
}

func (r *Reader) checkpoint(value []byte) error {
	var c Checkpoint
	if err := json.Unmarshal(value, &c); err != nil {
		return err
	}
	if r.digest != nil && (r.digest.events != c.Events || r.digest.Sum() != c.Digest) {
		r.warnOfMismatch("from here on, the events don't match the checkpoint digests")
	}
	if len(r.checkpoints) == maxCheckpoints {
		r.warnOnce("ignoring further checkpoints")
		return nil
	}
	r.checkpoints = append(r.checkpoints, c)
	return nil
}

func (r *Reader) endLine(line []byte) error {
	var end EndLine
	if err := json.Unmarshal(line, &end); err != nil {
		return err
	}
	if !end.End {
		return errors.New("end is not true")
	}
	if r.digest != nil && (r.digest.events != end.Events || r.digest.Sum() != end.Digest) {
		r.warnOfMismatch(fmt.Sprintf("the end line declares %d events with digest %s, but the trace has %d with digest %s",
			end.Events, end.Digest, r.digest.events, r.digest.Sum()))
	}
	r.end = &end
	return nil
}

// finish records how the trace ended.
func (r *Reader) finish(err error) {
	r.done = true
	switch {
	case errors.Is(err, io.EOF):
	case errors.Is(err, io.ErrUnexpectedEOF): // it is only truncated
		r.warn("can't read any further: %v", err)
	default:
		r.warnOfDamage("can't read any further: %v", err)
	}
	if r.end == nil {
		r.warn("the end line is missing: the trace is incomplete")
	}
}

// Checkpoints returns those read so far.
func (r *Reader) Checkpoints() []Checkpoint { return r.checkpoints }

// End returns the end line; ok is false if it was not reached or is missing.
func (r *Reader) End() (end EndLine, ok bool) {
	if r.end == nil {
		return EndLine{}, false
	}
	return *r.end, true
}

// Damaged returns the number of skipped lines so far that may have contained an event:
// too long, not JSON, of an unknown type, or with an impossible value.
func (r *Reader) Damaged() int { return r.damaged }
