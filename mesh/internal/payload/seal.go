package payload

import "github.com/zeebo/xxh3"

// Empty is the canonical JSON of an absent payload.
const Empty = "{}"

// Seal implements mesh.SealedPayload for the types that embed it.
type Seal struct {
	size int64
	code uint64
}

// Size returns the length of the JSON in bytes.
func (s *Seal) Size() int64 { return s.size }

// Code returns the XXH3-64 of the JSON.
func (s *Seal) Code() uint64 { return s.code }

func (s *Seal) seal() *Seal { return s }

// sealHolder is implemented by Seal, and by the types that embed it.
type sealHolder interface{ seal() *Seal }

// Sealable is a payload that embeds a Seal.
type Sealable interface {
	sealHolder
	AppendJSON([]byte) []byte
}

// SealOf returns the seal of a payload's JSON.
func SealOf(text []byte) Seal { return Seal{int64(len(text)), xxh3.Hash(text)} }

// Finish seals a complete payload. It renders into buf and returns it for reuse.
func Finish(p Sealable, buf []byte) []byte {
	buf = p.AppendJSON(buf[:0])
	*p.seal() = SealOf(buf)
	return buf
}

// Resize gives a sealed payload a size other than the length of its JSON.
func Resize(p Sealable, size int64) { p.seal().size = size }
