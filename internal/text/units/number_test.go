package units

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestExactInWordsAgreesWithFractions(t *testing.T) {
	t.Parallel()
	_, err := Exact("4294967296", 1<<32, 1)
	require.EqualError(t, err, "is too large", "2⁶⁴ is 0 in a word")
	factor := rapid.OneOf(rapid.SampledFrom([]int64{1, 8, 1000, 1e6, 1e9, 3600e9}), rapid.Int64Min(1))
	rapid.Check(t, func(t *rapid.T) {
		for range 50 {
			number := rapid.StringMatching(`[+-]?0?[0-9]{0,18}(\.[0-9]{0,11})?(e1|\.|_0)?`).Draw(t, "number")
			num, den := factor.Draw(t, "num"), factor.Draw(t, "den")
			got, gotErr := Exact(number, num, den)
			want, wantErr := exactInFractions(number, num, den)
			require.Equal(t, wantErr, gotErr)
			require.Equal(t, want, got)
		}
	})
}
