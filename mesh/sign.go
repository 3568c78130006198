package mesh

import (
	"crypto/ed25519"
	"encoding/binary"
	"fmt"
	"math/bits"

	"github.com/zeebo/xxh3"

	"meshsim/mesh/internal/payload"
	"meshsim/sim"
)

// Signature is an envelope's signature. By default signatures are modelled: the token
// is a keyed 64-bit code of the content, which costs nanoseconds where Ed25519 costs
// tens of microseconds. It gives the same verdicts: an unchanged copy passes; one that
// was altered, or made without the origin's secret, fails, except with probability
// 2⁻⁶⁴. It offers no protection outside a simulation.
type Signature struct {
	Token   uint64
	Ed25519 *[ed25519.SignatureSize]byte // nil: modelled
}

// Identity is the private part of a node's key: whoever holds it can sign in the node's
// name.
type Identity struct {
	ID     sim.NodeID
	secret uint64 // for tokens
	public *PublicKey
	ring   *Keyring
}

// Public returns the public part of the identity.
func (id Identity) Public() *PublicKey { return id.public }

// Keyring is the public part of all identities of a run: it can verify, but not sign.
// Since it keeps scratch buffers, it must be used by one goroutine only.
type Keyring struct {
	keys    []envelopeKey // by NodeID
	codec   *Codec        // for Ed25519; nil: signatures are modelled
	types   [16]typeCode  // hashes of recent message types, by length
	scratch []byte
	outside map[[ed25519.PublicKeySize]byte]*PublicKey // of programs

	onChange func(typ string, p Payload) // see WatchPayloads
	watched  map[uint32]*signedPayload   // by serial number
	serial   uint32                      // of the latest of them

	mistakes *ContactMistakes // see WatchContacts

	postponesSignatures bool
}

// PostponeSignatures signs CIP messages only when their signature is read. That changes the tokens of envelopes,
// though not their validity, so only built-in nodes may see envelopes afterwards.
func (r *Keyring) PostponeSignatures() { r.postponesSignatures = true }

// PostponesSignatures reports whether PostponeSignatures has been called.
func (r *Keyring) PostponesSignatures() bool { return r.postponesSignatures }

// typeCode is a message type and its hash.
type typeCode struct {
	text string
	code uint64
}

// envelopeKey is the key that verifies a node's envelopes. It contains the secret,
// which is why a token is only a model.
type envelopeKey struct {
	secret uint64
	name   uint64 // hash of the node's key; the number may differ between runs
	public *PublicKey
	// outside is the key with which the node's program signs its messages. The world signs
	// its envelopes.
	outside *PublicKey
}

var (
	everyoneName  = sim.Hash(everyone)      // replaces the destination of a broadcast
	noPayloadCode = sim.Hash(payload.Empty) // an absent payload is {}
)

// NewIdentities creates the identities of a run and their keyring. keys are the node
// keys by NodeID. With a codec, signatures are real Ed25519 signatures of what it
// writes; without one they are modelled.
func NewIdentities(seed sim.Seed, keys []string, codec *Codec) ([]Identity, *Keyring) {
	ring := &Keyring{keys: make([]envelopeKey, len(keys)), codec: codec}
	ring.types[0].code = sim.Hash("") // of the empty type
	ids := make([]Identity, len(keys))
	for i, key := range keys {
		id := Identity{ID: sim.NodeID(i), ring: ring}.withSecret(keyStream(seed, key).Block(sim.Key{}, 0, 0))
		ring.keys[i] = envelopeKey{secret: id.secret, name: sim.Hash(key), public: id.public}
		ids[i] = id
	}
	return ids, ring
}

// withSecret returns the identity with keys made from a random secret.
func (id Identity) withSecret(secret [4]uint64) Identity {
	algorithm := Modelled
	if id.ring.codec != nil {
		algorithm = Ed25519
	}
	id.secret, id.public = secret[0], newPublicKey(algorithm, secret)
	return id
}

// Renewed returns the identity of a node that lost its key for the nth time (from 1):
// the same id, and draw n of its stream as secret. The keyring is not updated. It holds
// the key that all others have pinned, so they refuse what the new identity signs until
// an override releases the pin. Only a CIP message, which carries its key, shows them
// that another identity signed it.
func (id Identity) Renewed(seed sim.Seed, key string, n uint64) Identity {
	return id.withSecret(keyStream(seed, key).Block(sim.Key{N: n}, 0, 0))
}

// Sign sets the envelope's signature. It verifies only if this is the identity of
// e.Origin.
func (id Identity) Sign(e *Envelope) {
	e.verified = nil
	if id.ring.onChange != nil {
		e.watch = id.ring.watch(e.Payload)
	}
	if id.ring.codec == nil {
		to, exists := id.ring.nameOf(e.Destination)
		known := &id.ring.keys[e.Origin]
		key := envelopeKey{secret: id.secret, name: known.name}
		e.Sign = Signature{Token: id.ring.token(&key, to, e)}
		if exists && known.secret == id.secret {
			e.verified = known
		}
		return
	}
	e.Sign = Signature{Ed25519: (*[ed25519.SignatureSize]byte)(id.public.sign(id.ring.signedText(e)))}
}

// Verify reports whether e is, apart from its hops, what its origin signed. It is false
// if the origin or destination is not a node of the run.
func (k *Keyring) Verify(e *Envelope) bool {
	return k.verifyBy(k.key(e.Origin), e)
}

// key returns the key of a node, or nil if there is no such node.
func (k *Keyring) key(id sim.NodeID) *envelopeKey {
	if i := uint(id); i < uint(len(k.keys)) {
		return &k.keys[i]
	}
	return nil
}

// verifyBy is Verify with the given key of the origin; nil means that the origin does
// not exist. A CIP message by the origin is verified with the key that it carries:
// whether that is the pinned one is for the receiver's handshake to check.
func (k *Keyring) verifyBy(key *envelopeKey, e *Envelope) bool {
	to, exists := k.nameOf(e.Destination)
	if key == nil || !exists {
		return false
	}
	if m, ok := e.Payload.(*cipMessage); ok && m.sender == e.Origin {
		key = &envelopeKey{secret: m.key.secret(), name: key.name, public: m.key}
	}
	if k.codec == nil {
		return k.token(key, to, e) == e.Sign.Token
	}
	return e.Sign.Ed25519 != nil && key.public.verify(k.signedText(e), e.Sign.Ed25519[:])
}

// signedText returns what Ed25519 signs: the canonical JSON, followed by the properties
// that only simulated envelopes have, a size that differs from the payload and the
// control flag.
func (k *Keyring) signedText(e *Envelope) []byte {
	var size int64
	if e.Payload != nil {
		k.scratch = e.Payload.AppendJSON(k.scratch[:0])
		size = int64(len(k.scratch))
	}
	k.scratch = k.codec.AppendCanonical(k.scratch[:0], e)
	if e.Control || e.Size != size {
		k.scratch = fmt.Appendf(k.scratch, "size %d, control %t", e.Size, e.Control)
	}
	return k.scratch
}

// nameOf returns the number that stands for a destination in a token, and whether the
// destination exists.
func (k *Keyring) nameOf(to sim.NodeID) (name uint64, exists bool) {
	if to == sim.Everyone {
		return everyoneName, true
	}
	if key := k.key(to); key != nil {
		return key.name, true
	}
	return 0, false
}

// token returns the code of everything that a signature covers: every field except Hops
// and Sign, and the size that stands for the payload. key is that of the origin, to the
// name of the destination.
func (k *Keyring) token(key *envelopeKey, to uint64, e *Envelope) uint64 {
	typ := &k.types[len(e.Type)%len(k.types)]
	if typ.text != e.Type { // a run has few types
		*typ = typeCode{e.Type, sim.Hash(e.Type)}
	}
	payload := noPayloadCode
	if e.Payload != nil {
		payload = k.payloadCode(e.Payload)
	}
	var control uint64
	if e.Control {
		control = 1
	}
	secret, le := key.secret, binary.LittleEndian
	a := mum(le.Uint64(e.ID[:8])^secret, le.Uint64(e.ID[8:])^salts[0])
	b := mum(key.name^secret, to^salts[1])
	c := mum(uint64(e.Created)^secret, uint64(e.Size)^salts[2])
	d := mum(typ.code^secret, payload^salts[3])
	// The products are chained, so that exchanging two of them changes the result.
	return mum(mum(a^salts[0], b^salts[1])^c, d^control^salts[2])
}

// salts are the first words of the fraction of π.
var salts = [...]uint64{
	0x243F6A8885A308D3, 0x13198A2E03707344, 0xA4093822299F31D0, 0x082EFA98EC4E6C89,
}

// mum multiplies two words and folds the product: the mixing step of wyhash (Wang
// Yi, 2019).
func mum(a, b uint64) uint64 {
	hi, lo := bits.Mul64(a, b)
	return hi ^ lo
}

// payloadCode returns the hash of the payload's canonical JSON.
func (k *Keyring) payloadCode(p Payload) uint64 {
	if sealed, ok := p.(SealedPayload); ok {
		return sealed.Code()
	}
	k.scratch = p.AppendJSON(k.scratch[:0])
	return xxh3.Hash(k.scratch)
}
