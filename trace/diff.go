package trace

import (
	"bytes"
	"errors"
	"io"

	"meshsim/clock"
)

// Stream is a recorded run, such as a Reader: its header, and its events in order until
// io.EOF, each valid until the next call.
type Stream interface {
	Header() Header
	Next() (*Event, error)
}

// Difference is the first event in which two runs differ.
type Difference struct {
	Seq uint64     `json:"seq"` // of the earlier of the two
	T   clock.Time `json:"t"`   // of the earlier of the two, ns
	A   string     `json:"a"`   // the first run's event as JSON; "" if the run has ended
	B   string     `json:"b"`   // the second run's

	// Causes is the chain of causes of A, or of B if there is no A, the nearest first.
	// CausesB is that of B if its cause is another event.
	Causes  []string `json:"causes"`
	CausesB []string `json:"causes_b,omitempty"`

	// Unseen means that the event itself is unknown: A and B are lines with digests,
	// and Seq and T are lower bounds.
	Unseen bool `json:"-"`
}

// Comparison is a sink that compares a run with a recorded one. Two events are equal if
// their lines in a trace are. It compares the events that both filters keep, and
// ignores events with Seq 0, which are not part of the record.
type Comparison struct {
	a          Stream
	encA, encB encoder
	keepA      Filter // a's filter, with node numbers of b
	keepB      Filter // b's filter, with node numbers of a
	lineA      []byte
	lineB      []byte
	history    history
	aEnded     bool
	diff       *Difference
	err        error
}

// NewComparison compares a with the run whose events will be emitted and whose header
// is b. For a live run, b needs Names, Epoch and Level only.
func NewComparison(a Stream, b Header) *Comparison {
	header := a.Header()
	return &Comparison{
		a:       a,
		encA:    newEncoder(header.Names, header.Epoch),
		encB:    newEncoder(b.Names, b.Epoch),
		keepA:   header.filterOver(b.Names),
		keepB:   b.filterOver(header.Names),
		history: newHistory(),
	}
}

// Emit compares the next event of the second run.
func (c *Comparison) Emit(e *Event) {
	if c.diff != nil || c.err != nil || e.Seq == 0 || !c.keepA.keep(e) {
		return
	}
	a := c.next()
	if c.err != nil {
		return
	}
	if a == nil {
		c.differ(nil, e)
		return
	}
	c.lineA = c.encA.event(c.lineA[:0], a)
	c.lineB = c.encB.event(c.lineB[:0], e)
	if !bytes.Equal(c.lineA, c.lineB) {
		c.differ(a, e)
		return
	}
	c.history.add(a)
}

// Differs reports whether a difference was found. Later events are not compared.
func (c *Comparison) Differs() bool { return c.diff != nil }

// Done ends the second run. It returns the first difference, or nil, or the error of
// the recorded stream.
func (c *Comparison) Done() (*Difference, error) {
	if c.diff == nil && c.err == nil {
		if a := c.next(); a != nil {
			c.differ(a, nil)
		}
	}
	return c.diff, c.err
}

// next returns the next event of a to compare, or nil at its end or on an error.
func (c *Comparison) next() *Event {
	for !c.aEnded {
		e, err := c.a.Next()
		if err != nil {
			c.aEnded = true
			if !errors.Is(err, io.EOF) {
				c.err = err
			}
			break
		}
		if e.Seq != 0 && c.keepB.keep(e) {
			return e
		}
	}
	return nil
}

// differ stores the difference between two events, one of which may be nil.
func (c *Comparison) differ(a, b *Event) {
	d := &Difference{}
	switch {
	case b == nil:
		d.Seq, d.T = a.Seq, a.T
		d.Causes = c.history.causes(a.Cause, c.encA.names)
	case a == nil:
		d.Seq, d.T = b.Seq, b.T
		d.Causes = c.history.causes(b.Cause, c.encA.names)
	default:
		d.Seq, d.T = min(a.Seq, b.Seq), min(a.T, b.T)
		d.Causes = c.history.causes(a.Cause, c.encA.names)
		if a.Cause != b.Cause {
			d.CausesB = c.history.causes(b.Cause, c.encA.names)
		}
	}
	if a != nil {
		d.A = string(c.encA.event(nil, a))
	}
	if b != nil {
		d.B = string(c.encB.event(nil, b))
	}
	c.diff = d
}
