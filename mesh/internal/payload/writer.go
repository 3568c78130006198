package payload

import (
	"strconv"

	"github.com/zeebo/xxh3"
)

// Writer computes the seal of a payload that is rendered piece by piece, because its
// content may be too long to be rendered as a whole. With Keep it collects the text
// instead.
type Writer struct {
	Text []byte // rendered since the last flush
	Keep bool
	size int64
	hash xxh3.Hasher
}

// Flush adds the rendered text to the seal.
func (w *Writer) Flush() {
	if w.Keep {
		return
	}
	w.size += int64(len(w.Text))
	w.hash.Write(w.Text) // never fails
	w.Text = w.Text[:0]
}

// Seal returns the seal of everything rendered, and resets the Writer.
func (w *Writer) Seal() Seal {
	if text := w.Text; w.size == 0 { // in one piece, as most are
		w.Text = text[:0]
		return SealOf(text)
	}
	w.Flush()
	sealed := Seal{size: w.size, code: w.hash.Sum64()}
	w.size = 0
	w.hash.Reset()
	return sealed
}

// Number renders a number after a text. It is small enough to be inlined, which makes the copy of
// a constant text a few stores.
func (w *Writer) Number(before string, v uint64) {
	w.Text = strconv.AppendUint(append(w.Text, before...), v, 10)
}
