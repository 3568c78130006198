package trace

import (
	"errors"
	"io"
)

// Diff compares two recorded runs. It returns nil if they are equal, and an error only
// if a stream returns one. A damaged trace that ends early is a difference like any
// other; its reader reports the damage.
func Diff(a, b Stream) (*Difference, error) {
	c := NewComparison(a, b.Header())
	for c.diff == nil && c.err == nil {
		e, err := b.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, err
		}
		c.Emit(e)
	}
	return c.Done()
}
