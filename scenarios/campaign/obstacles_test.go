package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAKindIsImpossibleOnlyIfNoSeedCanHaveIt(t *testing.T) {
	var all obstacles
	for _, seed := range []obstacles{nil, {"a": "why", "b": "why"}, nil, {"a": "because"}} {
		all.intersect(seed)
	}
	assert.Equal(t, obstacles{"a": "because"}, all)
}
