package assemble

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// A fault can set every key of a link except queue_policy, which decides about copies
// that already wait, and geo, which depends on the position of nodes. Each key reaches
// the network.
func TestLinkValuesCoverLinkKeys(t *testing.T) {
	t.Parallel()
	values, link := reflect.TypeFor[schema.LinkValues](), reflect.TypeFor[schema.Link]()
	mesh, err := topology.New(&schema.Scenario{Duration: 1, Topology: schema.Topology{Kind: schema.Line{Nodes: 2}}})
	require.NoError(t, err)
	var keys []string
	for _, key := range schema.Schemas[link].Keys(nil) {
		if key == "queue_policy" || key == "geo" {
			continue
		}
		keys = append(keys, key)
		of, is := schema.Schemas[link].ByKey[key], schema.Schemas[values].ByKey[key]
		require.NotNil(t, is, key)
		assert.Equal(t, reflect.PointerTo(of.Type), is.Type, key)
		assert.Equal(t, of.Bounds(), is.Bounds(), key)
		if key == "zero_latency" {
			continue
		}
		var v schema.LinkValues
		reflect.ValueOf(&v).Elem().Field(is.Index).Set(reflect.New(of.Type))
		if v.Latency != nil {
			*v.Latency = schema.Constant(1)
		}
		spec, err := valuesSpec(&v, mesh)
		require.NoError(t, err)
		given := 0
		for i := range reflect.TypeOf(spec).NumField() {
			if !reflect.ValueOf(spec).Field(i).IsNil() {
				given++
			}
		}
		assert.Equal(t, 1, given, key)
	}
	assert.Equal(t, keys, schema.Schemas[values].Keys(nil))
}
