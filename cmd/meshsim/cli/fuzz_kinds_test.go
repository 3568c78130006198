package cli

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios/schema"
)

func TestDefaultKindsCanBeExtended(t *testing.T) {
	model := &schema.Fuzz{Kinds: []string{"crash", "loss"}}
	require.Equal(t, []string{"crash", "loss", "disk"}, expandKinds("default,disk", model))
	require.Equal(t, []string{"disk"}, expandKinds("disk", model))

	kinds, err := schema.FuzzKinds(expandKinds("default,disk", nil))
	require.NoError(t, err)
	require.Subset(t, kinds, []string{"stall", "disk"})
	require.NotContains(t, kinds, "permanent_crash")
	require.NotContains(t, kinds, "permanent_cut")
}

func TestDefaultKindsAskForNoOneWayCuts(t *testing.T) {
	require.Equal(t, []string{"default", "permanent_cut"}, expandKinds("default,permanent_cut", nil))
	model := &schema.Fuzz{Kinds: []string{"oneway_link"}}
	require.Equal(t, []string{"oneway_link", "permanent_cut"}, expandKinds("default,permanent_cut", model))
}
