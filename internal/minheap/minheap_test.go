package minheap

import (
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/tests/testsize"
)

func TestMain(m *testing.M) { testsize.Main(m, os.LookupEnv) }

type number int

func (n number) Before(m number) bool { return n < m }

func TestPopReturnsTheLeast(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var h Heap[number]
		var model []number
		for _, n := range rapid.SliceOf(rapid.IntRange(-9, 20)).Draw(t, "a negative number pops") {
			if n >= 0 {
				h.Push(number(n))
				model = append(model, number(n))
			} else if len(model) > 0 {
				slices.Sort(model)
				require.Equal(t, model[0], h.Pop())
				model = model[1:]
			}
		}
		require.Len(t, h, len(model))
	})
}
