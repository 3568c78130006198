package mesh

import (
	"crypto/ed25519"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCacheTellsKeysOfOneSlotApart(t *testing.T) {
	var c cache[int]
	one, other, computed := [32]byte{31: 1}, [32]byte{31: 2}, 0
	next := func() int { computed++; return computed }
	require.Equal(t, []int{1, 1, 2, 2, 3}, []int{c.get(one, next), c.get(one, next), c.get(other, next), c.get(other, next), c.get(one, next)})
}

func TestCachedSignaturesAreThoseOfEd25519(t *testing.T) {
	for range 2 { // the second time from the caches
		for secret := range uint64(3) {
			k := newPublicKey(Ed25519, [4]uint64{3: secret})
			private := ed25519.NewKeyFromSeed(k.seed[:])
			require.Equal(t, []byte(private.Public().(ed25519.PublicKey)), k.raw())
			for _, text := range [][]byte{[]byte("yes"), []byte("no")} {
				signature := k.sign(text)
				require.Equal(t, ed25519.Sign(private, text), signature)
				require.True(t, k.verify(text, signature))
				signature[0]++
				require.False(t, k.verify(text, signature))
			}
		}
	}
}
