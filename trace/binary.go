package trace

import (
	"encoding/binary"
	"errors"
	"io"
)

// A binary trace contains the same as one of JSON Lines, but its events are the records
// that the digest is computed over (see Digest), so that writing it costs little. It
// begins with binaryMagic. Blocks follow, each with its kind, 1 byte; the length of its
// content, 4 bytes little-endian; and the content:
//
//	H  the header, as in JSON Lines
//	R  events of the whole run in order: the seq of the first, 8 bytes little-endian; the
//	   length of the records, 4 bytes little-endian; the records; the links of each event
//	S  selected events, or ones outside the record: the same, but links contain the seq
//	C  a checkpoint, as in JSON Lines
//	E  the end, as in JSON Lines
//
// The links of an event in a block R are a varint, twice the distance to its cause (0: it
// has none), plus 1 if there are further causes; their number and the distance to each
// follow. In a block S they are varints, too: seq, cause, the number of further causes,
// and those. An event of kind program_answer also has its error there, which is not part of
// the digest: length and text.
const binaryMagic = "\x93mtrace\n"

const (
	blockHeader     = 'H'
	blockRun        = 'R'
	blockSelected   = 'S'
	blockCheckpoint = 'C'
	blockEnd        = 'E'
)

// Sizes in bytes.
const (
	blockHead  = 1 + 4 // kind and length
	eventsHead = 8 + 4 // seq of the first event, and length of the records
)

// blocks reads the blocks of a binary trace.
type blocks struct {
	r       io.Reader
	number  int // of the latest block, from 1
	content []byte
}

var errBlockTooLong = errors.New("invalid block length")

// next returns the next block; its content is valid until the following call.
func (b *blocks) next(limit int) (kind byte, content []byte, err error) {
	var head [blockHead]byte
	if _, err := io.ReadFull(b.r, head[:]); err != nil {
		return 0, nil, err // io.EOF between two blocks
	}
	b.number++
	length := int(binary.LittleEndian.Uint32(head[1:]))
	if length > limit {
		return 0, nil, errBlockTooLong
	}
	if cap(b.content) < length {
		b.content = make([]byte, length)
	}
	b.content = b.content[:length]
	if _, err = io.ReadFull(b.r, b.content); errors.Is(err, io.EOF) {
		err = io.ErrUnexpectedEOF
	}
	return head[0], b.content, err
}
