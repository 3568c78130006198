package mesh

import (
	"bytes"
	"encoding/base64"

	"meshsim/mesh/internal/payload"
)

// Bytes is a payload of plain bytes, for protocols with their own encoding. Its size on a link
// is the number of bytes, and its JSON is {"base64":"…"}. Unlike other payloads, its content
// enters the digest, through a payload_bytes event.
type Bytes struct {
	seal
	data []byte

	// The simulator sets these fields for a host's packet. They are in neither the JSON nor the digest.
	TTL       uint8 // as sent; 0 for other payloads
	LinkLocal bool  // the source or the destination is a link-local address
	MaxHops   uint8 // the limit that follows from those two; 0 if the scenario doesn't enforce it
}

const bytesPrefix, bytesSuffix = `{"base64":"`, `"}`

// NewBytes returns a payload with a copy of data.
func NewBytes(data []byte) *Bytes {
	p := &Bytes{data: bytes.Clone(data)}
	var buf [2048]byte // stays on the stack, and holds the JSON of a 1,500-byte packet
	p.seal = payload.SealOf(p.AppendJSON(buf[:0]))
	payload.Resize(p, int64(len(data)))
	return p
}

// AppendJSON implements Payload.
func (p *Bytes) AppendJSON(b []byte) []byte {
	return append(base64.StdEncoding.AppendEncode(append(b, bytesPrefix...), p.data), bytesSuffix...)
}

// BytesOf returns a copy of the bytes in a payload, and whether it has any. It accepts a
// *Bytes, or the same JSON from a program or a submit action.
func BytesOf(p Payload) (data []byte, ok bool) {
	switch p := p.(type) {
	case nil:
		return nil, false
	case *Bytes:
		return bytes.Clone(p.data), true
	}
	text, begins := bytes.CutPrefix(p.AppendJSON(nil), []byte(bytesPrefix))
	text, ends := bytes.CutSuffix(text, []byte(bytesSuffix))
	if !begins || !ends {
		return nil, false
	}
	data, err := base64.StdEncoding.AppendDecode(nil, text)
	if err != nil {
		return nil, false
	}
	return data, true
}
