package integration

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

// A scenario's hash knows its files by what is in them, wherever they lie, and
// does not know its comment.
func TestSHA256IdentifiesWhatRuns(t *testing.T) {
	t.Parallel()
	s, err := load.File(nil, "flood-abilene")
	require.NoError(t, err)
	want, err := assemble.SHA256(s)
	require.NoError(t, err)
	whole, err := assemble.SelfContained(s)
	require.NoError(t, err)
	whole.Comment = nil
	whole.Record = &schema.Record{Engine: scenarios.Engine}
	got, err := assemble.SHA256(whole)
	require.NoError(t, err)
	require.Equal(t, want, got)

	whole.Files["abilene.csv"] = schema.Pack([]byte("source,target,latency\nAtlanta,Houston,1ms\n"))
	got, err = assemble.SHA256(whole)
	require.NoError(t, err)
	require.NotEqual(t, want, got, "another file")
	s.Seed++
	got, err = assemble.SHA256(s)
	require.NoError(t, err)
	require.NotEqual(t, want, got, "another seed")
}
