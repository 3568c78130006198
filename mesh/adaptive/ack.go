package adaptive

import (
	"crypto/ed25519"
	"encoding/base64"
	"encoding/binary"

	"meshsim/internal/usercode"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

const typeAck = "ROUTE_ACK"

// ack is the payload of an acknowledgement: {"id":"…","signature":"…"}. The destination creates
// it, and each node on the way back sends it on in an envelope of its own.
type ack struct {
	id        trace.EnvelopeID // of the packet
	signature mesh.Signature   // of the packet's receipt, by its destination
	size      int64
	code      uint64
}

// receipt returns the statement that a destination signs. It names the packet and both ends of its
// flow, so the signature is worthless for any other packet. It is never sent.
func receipt(p *packet) *mesh.Envelope {
	return &mesh.Envelope{ID: p.id, Type: typeAck, Origin: p.ends.destination, Destination: p.ends.origin}
}

func newAck(signer mesh.Identity, p *packet) *ack {
	statement := receipt(p)
	signer.Sign(statement)
	a := &ack{id: p.id, signature: statement.Sign}
	text := a.AppendJSON(nil)
	a.size, a.code = int64(len(text)), sim.Hash(string(text))
	return a
}

// proves reports whether the packet's destination signed the acknowledgement.
func (a *ack) proves(c *mesh.Context, p *packet) bool {
	statement := receipt(p)
	statement.Sign = a.signature
	return c.Verify(statement)
}

// AppendJSON implements mesh.Payload. A modelled signature is padded to the length of a real one,
// so that both take the same link capacity.
func (a *ack) AppendJSON(b []byte) []byte {
	signature := a.signature.Ed25519
	if signature == nil {
		signature = new([ed25519.SignatureSize]byte)
		binary.BigEndian.PutUint64(signature[:], a.signature.Token)
	}
	b, _ = a.id.AppendText(append(b, `{"id":"`...))
	b = base64.StdEncoding.AppendEncode(append(b, `","signature":"`...), signature[:])
	return append(b, `"}`...)
}

// Size implements mesh.SealedPayload.
func (a *ack) Size() int64 { return a.size }

// Code implements mesh.SealedPayload.
func (a *ack) Code() uint64 { return a.code }

func init() { usercode.MarkBuiltIn(new(ack)) }
