package mesh

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestNonceCacheKeepsTheLatest(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := nonceCache{limit: rapid.SampledFrom([]int{1, 3, fewNonces, fewNonces + 1, 2 * fewNonces}).Draw(t, "limit")}
		step := rapid.IntRange(1, 7).Draw(t, "step")
		var latest []token
		for i := range 6 * fewNonces {
			nonce := token{byte(i * step / 3)}
			known := slices.Contains(latest, nonce)
			require.Equal(t, known, m.has(nonce))
			if m.add(nonce); !known {
				latest = appendBounded(latest, nonce, m.limit)
			}
			require.True(t, m.has(latest[0]))
		}
	})
}
