package mesh

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPostponedSignatureIsTheSameAndSignsNoForgery(t *testing.T) {
	signed := newCourt(t, nil).states(2, 0, false)
	lazy := altered(signed, func(m *cipMessage) { m.signature = nil })
	lazy.sealUnsigned(nil)
	assert.Equal(t, signed.Size(), lazy.Size())
	assert.True(t, lazy.verify())
	require.Nil(t, lazy.signature, "nothing has read it yet")

	assert.False(t, altered(lazy, func(m *cipMessage) { m.fact.holds = true }).verify())
	assert.Equal(t, string(signed.AppendJSON(nil)), string(lazy.AppendJSON(nil)))
}
