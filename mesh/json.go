package mesh

import (
	"encoding/binary"
	"encoding/hex"
	"time"

	"meshsim/internal/text/human"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/trace"
)

// Codec converts the envelopes of one run to mesh/1.0 JSON and back.
type Codec struct {
	names   []string
	numbers map[string]sim.NodeID
	epoch   time.Time
}

// everyone is the destination of a broadcast in JSON.
const everyone = "*"

// NewCodec returns the codec of a run. names are the distinct node ids by NodeID, none
// of them "*"; epoch is the date of virtual time 0.
func NewCodec(names []string, epoch time.Time) *Codec {
	c := &Codec{names: names, numbers: make(map[string]sim.NodeID, len(names)), epoch: epoch}
	for i, name := range names {
		c.numbers[name] = sim.NodeID(i)
	}
	return c
}

// AppendEnvelope appends the whole envelope as JSON, with sorted keys and no white
// space.
func (c *Codec) AppendEnvelope(b []byte, e *Envelope) []byte { return c.append(b, e, true, true) }

// AppendCanonical appends what a signature covers: the envelope's JSON without hops and
// sign.
func (c *Codec) AppendCanonical(b []byte, e *Envelope) []byte { return c.append(b, e, false, false) }

// AppendUnsigned appends the envelope as JSON, without its signature.
func (c *Codec) AppendUnsigned(b []byte, e *Envelope) []byte { return c.append(b, e, true, false) }

func (c *Codec) append(b []byte, e *Envelope, hops, sign bool) []byte {
	b = append(b, `{"created_at":"`...)
	b = e.Created.AppendRFC3339(b, c.epoch)
	b = append(b, `","destination":`...)
	b = c.AppendNode(b, e.Destination)
	if hops {
		b = append(b, `,"hops":[`...)
		for i, hop := range e.Hops {
			if i > 0 {
				b = append(b, ',')
			}
			b = c.AppendNode(b, hop)
		}
		b = append(b, ']')
	}
	b = append(b, `,"id":"`...)
	b, _ = e.ID.AppendText(b)
	b = append(b, `","mesh":"`+Version+`","origin":`...)
	b = c.AppendNode(b, e.Origin)
	b = append(b, `,"payload":`...)
	if e.Payload == nil {
		b = append(b, payload.Empty...)
	} else {
		b = e.Payload.AppendJSON(b)
	}
	if sign {
		b = append(b, `,"sign":{"algo":"`...)
		b = append(b, e.Sign.algorithm()...)
		b = append(b, `","signature":"`...)
		b = e.Sign.appendHex(b)
		b = append(b, `"}`...)
	}
	b = append(b, `,"type":`...)
	b = trace.AppendJSONString(b, WireType(e.Type))
	return append(b, '}')
}

func (c *Codec) AppendNode(b []byte, id sim.NodeID) []byte {
	if id == sim.Everyone {
		return append(b, `"`+everyone+`"`...)
	}
	return trace.AppendJSONString(b, c.names[id])
}

func (s Signature) algorithm() Algorithm {
	if s.Ed25519 != nil {
		return Ed25519
	}
	return Modelled
}

// appendHex appends the signature, or the token in 16 digits, in lower-case hex.
func (s Signature) appendHex(b []byte) []byte {
	if s.Ed25519 != nil {
		return hex.AppendEncode(b, s.Ed25519[:])
	}
	var raw [8]byte
	binary.BigEndian.PutUint64(raw[:], s.Token)
	return hex.AppendEncode(b, raw[:])
}

// excerpt shortens a value for use in an error message.
func excerpt(value []byte) string { return human.ClipBytes(value, 60) }
