package graph

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSplit(t *testing.T) {
	links := []CostedLink{
		{0, 1, 1}, {1, 0, 1}, {1, 2, 1}, {2, 1, 1}, {2, 0, 1}, {0, 2, 1}, // a triangle of ties
		{2, 3, 5}, {3, 2, 6}, // the best link of node 3
		{1, 3, 0}, {3, 1, 9}, // its worse direction counts
		{0, 3, 0}, // one-way
	}
	for range 20 { // map order must not matter
		needed, spare := Backbone(links)
		require.Equal(t, []CostedLink{{3, 2, 6}, {1, 2, 1}, {2, 0, 1}}, needed)
		require.Equal(t, []CostedLink{{3, 1, 9}, {0, 1, 1}, {0, 3, 0}}, spare)
	}
}
