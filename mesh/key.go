package mesh

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"

	"meshsim/sim"
)

// Algorithm is a signature algorithm.
type Algorithm string

// The algorithms. Modelled signatures give the same verdicts as real ones at a
// thousandth of the cost.
const (
	Modelled Algorithm = "modelled"
	Ed25519  Algorithm = "ed25519"
)

// PublicKey is the public part of an identity, by which peers know it. It verifies
// everything that its holder signs except envelopes. It is a real Ed25519 key for both
// algorithms, generated when first needed.
//
// A modelled signature is the SHA-256 of the secret seed and the text, so a program
// that is given its seed can make one. Verification needs the seed too, which is why it
// is only a model.
type PublicKey struct {
	algorithm Algorithm
	seed      [ed25519.SeedSize]byte
	private   ed25519.PrivateKey // nil: not generated yet, or not known
	public    ed25519.PublicKey  // nil: not generated yet
	sum       [sha256.Size]byte  // fingerprint: SHA-256 of the raw public key
	sumJSON   []byte             // as messages have it; nil: not needed yet
	rawJSON   []byte             // the public key, likewise
}

// newPublicKey returns the key pair for a random 256-bit seed.
func newPublicKey(a Algorithm, block [4]uint64) *PublicKey {
	k := &PublicKey{algorithm: a}
	for i, word := range block {
		binary.BigEndian.PutUint64(k.seed[8*i:], word)
	}
	return k
}

// maxOutsideKeys bounds the keys of programs in a run; messages with further ones are
// refused.
const maxOutsideKeys = 1 << 16

// outsideKey returns the key with these bytes, by which a program signs its messages; nil
// if they are no key or there are too many. Equal bytes give the same pointer.
func (k *Keyring) outsideKey(raw []byte) *PublicKey {
	if len(raw) != ed25519.PublicKeySize {
		return nil
	}
	id := [ed25519.PublicKeySize]byte(raw)
	key := k.outside[id]
	if key == nil && len(k.outside) < maxOutsideKeys {
		if k.outside == nil {
			k.outside = make(map[[ed25519.PublicKeySize]byte]*PublicKey)
		}
		key = &PublicKey{algorithm: Ed25519, public: id[:], sum: sha256.Sum256(id[:])}
		k.outside[id] = key
	}
	return key
}

// isOutside reports whether this is the key of a program, of which only the public half
// is known.
func (k *PublicKey) isOutside() bool { return k.public != nil && k.private == nil }

// secret returns the secret for the tokens of modelled envelopes.
func (k *PublicKey) secret() uint64 { return binary.BigEndian.Uint64(k.seed[:8]) }

// generate generates the key pair, once.
func (k *PublicKey) generate() {
	if k.public == nil {
		pair := keyPairs.get(k.seed, func() keyPair {
			private := ed25519.NewKeyFromSeed(k.seed[:])
			return keyPair{private, sha256.Sum256(private[ed25519.SeedSize:])}
		})
		k.private, k.public, k.sum = pair.private, ed25519.PublicKey(pair.private[ed25519.SeedSize:]), pair.sum
	}
}

// raw returns the bytes of the public key.
func (k *PublicKey) raw() []byte {
	k.generate()
	return k.public
}

// fingerprint returns the SHA-256 of the raw public key.
func (k *PublicKey) fingerprint() []byte {
	k.generate()
	return k.sum[:]
}

// less orders keys by fingerprint.
func (k *PublicKey) less(other *PublicKey) bool {
	return bytes.Compare(k.fingerprint(), other.fingerprint()) < 0
}

// sign returns the key holder's signature of the text.
func (k *PublicKey) sign(text []byte) []byte {
	var modelled [sha256.Size]byte
	h := sha256.New()
	h.Write(k.seed[:])
	h.Write(text)
	h.Sum(modelled[:0])
	if k.algorithm == Modelled {
		return bytes.Clone(modelled[:])
	}
	signature := signatures.get(modelled, func() [ed25519.SignatureSize]byte {
		k.generate()
		return [ed25519.SignatureSize]byte(ed25519.Sign(k.private, text))
	})
	return signature[:]
}

// verify reports whether a signature of the text is by the key's holder. Nearly all that is
// verified was signed a moment ago, so signing it again is a look at the cache.
func (k *PublicKey) verify(text, signature []byte) bool {
	if !k.isOutside() && bytes.Equal(k.sign(text), signature) {
		return true
	}
	return k.algorithm == Ed25519 && ed25519.Verify(k.raw(), text, signature)
}

// signText returns the identity's signature of a text.
func (id Identity) signText(text []byte) []byte { return id.public.sign(text) }

// appendHexString appends bytes as a JSON string of lower-case hex.
func appendHexString(b, raw []byte) []byte {
	b = append(b, '"')
	b = hex.AppendEncode(b, raw)
	return append(b, '"')
}

// keyStream returns the random stream for the secrets of a node; secret n, from 0, is
// its draw n.
func keyStream(seed sim.Seed, key string) sim.Stream { return seed.Stream("node/" + key + "/secret") }
