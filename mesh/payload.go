package mesh

import "github.com/zeebo/xxh3"

// Payload is the payload of an envelope, a JSON object. It is rendered only when it is
// traced, signed with Ed25519, or given to a program. It is immutable, because all
// copies of the envelope share it.
type Payload interface {
	AppendJSON([]byte) []byte // canonical: keys sorted, no white space
}

// SealedPayload is a Payload that knows length and hash of its JSON, so that sending
// and verifying copies need not render it again.
type SealedPayload interface {
	Payload
	Size() int64  // length of the JSON in bytes
	Code() uint64 // XXH3-64 of the JSON
}

// seal implements SealedPayload for the types that embed it.
type seal struct {
	size int64
	code uint64
}

func (s *seal) Size() int64  { return s.size }
func (s *seal) Code() uint64 { return s.code }

func sealOf(text []byte) seal { return seal{int64(len(text)), xxh3.Hash(text)} }

// computeSeal computes the seal of a complete payload. It renders into buf and returns
// it for reuse.
func (s *seal) computeSeal(p Payload, buf []byte) []byte {
	buf = p.AppendJSON(buf[:0])
	*s = sealOf(buf)
	return buf
}

// slab allocates zero values in chunks. A chunk is freed when none of its values is in
// use. Chunks begin small, because most nodes of a short run need only a few values.
type slab[T any] struct {
	free []T
	size int // of the latest chunk
}

const slabSize = 64 // of the largest chunks

func (s *slab[T]) take() *T {
	if len(s.free) == 0 {
		s.size = min(max(2*s.size, 4), slabSize)
		s.free = make([]T, s.size)
	}
	v := &s.free[0]
	s.free = s.free[1:]
	return v
}
