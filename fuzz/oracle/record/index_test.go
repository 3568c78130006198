package record

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/trace"
)

func TestEveryKindIsATopic(t *testing.T) {
	t.Parallel()
	for _, k := range trace.Kinds() {
		assert.NotZero(t, Kinds(k)&EveryKind, k)
	}
}

func TestNumberingIsLikeAMap(t *testing.T) {
	t.Parallel()
	var numbers Numbering
	rapid.Check(t, func(t *rapid.T) {
		numbers.Reset(rapid.IntRange(0, 20).Draw(t, "room"))
		model := map[uint64]int32{}
		for _, key := range rapid.SliceOf(rapid.OneOf(rapid.Uint64Max(20), rapid.Uint64())).Draw(t, "keys") {
			_, known := model[key]
			if !known {
				model[key] = int32(len(model))
			}
			_, found := numbers.Find(key)
			n, isNew := numbers.Number(key)
			require.Equal(t, []any{model[key], known, known}, []any{n, found, !isNew})
		}
	})
}
