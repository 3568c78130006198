package recent

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestSetKeepsTheLatest(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := Set{Limit: rapid.SampledFrom([]int{1, 3, few, few + 1, 2 * few}).Draw(t, "limit")}
		step := rapid.IntRange(1, 7).Draw(t, "step")
		var latest [][16]byte
		for i := range 6 * few {
			nonce := [16]byte{byte(i * step / 3)}
			known := slices.Contains(latest, nonce)
			require.Equal(t, known, m.Has(nonce))
			if m.Add(nonce); !known {
				latest = append(latest, nonce)
				latest = latest[max(0, len(latest)-m.Limit):]
			}
			require.True(t, m.Has(latest[0]))
		}
	})
}
