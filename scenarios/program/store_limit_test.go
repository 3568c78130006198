package program

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
)

func TestStoreLimit(t *testing.T) {
	var s mesh.Store
	s.Set("go", make([]byte, mesh.MaxStoreSize-len("go")-len(storePrefix+"z1")))
	one := json.RawMessage("1")
	for _, w := range []writes{{"z": &one}, {"a": &one, "z": nil}} {
		require.NoError(t, w.check(&s))
		w.apply(&s)
		assert.Equal(t, mesh.MaxStoreSize, s.Size())
	}
	assert.ErrorContains(t, writes{"b": &one}.check(&s), "allowed: at most 67108864")
}
