package netfile

import (
	"errors"
	"strings"
)

// maxElement bounds one tag or text: the XML reader keeps it whole, and takes
// many times its size for one of many attributes.
const maxElement = 1 << 20

// meteredReader gives bytes until an element is too long.
type meteredReader struct {
	in   *strings.Reader
	left int
}

var errLong = errors.New("an element is longer than 1 MiB")

func (r *meteredReader) ReadByte() (byte, error) {
	if r.left--; r.left < 0 {
		return 0, errLong
	}
	return r.in.ReadByte()
}

func (r *meteredReader) Read(p []byte) (int, error) { // the XML reader reads bytes
	c, err := r.ReadByte()
	if err != nil || len(p) == 0 {
		return 0, err
	}
	p[0] = c
	return 1, nil
}
