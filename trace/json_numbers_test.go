package trace

import (
	"math"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNumbersAreThoseOfStrconv(t *testing.T) {
	all := []int64{math.MinInt64, math.MaxInt64}
	for n := range int64(10_000) { // every group of four digits, in both places
		all = append(all, n, n*10_000+9999-n)
	}
	for n := int64(1); n < 1e18; n *= 10 {
		all = append(all, 10*n-1, 10*n, -10*n-1)
	}
	for _, n := range all {
		require.Equal(t, "x"+strconv.FormatInt(n, 10), string(appendInt([]byte("x"), n)))
	}
	require.Equal(t, "18446744073709551615", string(appendUint(nil, math.MaxUint64)))
}
