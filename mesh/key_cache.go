package mesh

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"sync/atomic" //meshsim:allow import: the caches hold results of pure functions, so their content changes no run
)

// Runs with the same seed have the same keys and sign mostly the same texts, and each of these
// takes some tens of microseconds. So the runs of a process share recent results.
var (
	keyPairs   cache[keyPair]                     // by secret seed
	signatures cache[[ed25519.SignatureSize]byte] // by modelled signature, which stands for key and text
)

// keyPair is a generated key with its fingerprint.
type keyPair struct {
	private ed25519.PrivateKey
	sum     [sha256.Size]byte
}

// cache maps random keys to values that never change. A new entry replaces the one in its
// slot. It is safe for concurrent use.
type cache[V any] struct {
	slots [cacheSlots]atomic.Pointer[cacheEntry[V]]
}

// cacheSlots bounds each cache to about 1 MB.
const cacheSlots = 1 << 13

type cacheEntry[V any] struct {
	key   [32]byte
	value V
}

// get returns the value of a key, which it computes if the cache does not have it.
func (c *cache[V]) get(key [32]byte, compute func() V) V {
	slot := &c.slots[binary.LittleEndian.Uint32(key[:])%cacheSlots]
	e := slot.Load()
	if e == nil || e.key != key {
		e = &cacheEntry[V]{key, compute()}
		slot.Store(e)
	}
	return e.value
}
