package routing

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/tests/nodetest"
)

// sealed is the interface of routing payloads.
type sealed interface {
	mesh.SealedPayload
	payload.Sealable
}

// drawPayload draws a payload of a routing protocol, with node names that need escapes.
func drawPayload(t *rapid.T) sealed {
	names := []string{"a", `quo"te`, `back\slash`, "line\nbreak", "<&>", "Zürich", "\u2028"}
	node := rapid.Map(rapid.IntRange(0, len(names)-1), func(i int) sim.NodeID { return sim.NodeID(i) })
	nodes := rapid.SliceOfN(node, 0, 5).Draw(t, "nodes")
	seqno := uint64(rapid.Int64Min(0).Draw(t, "seqno"))
	switch rapid.IntRange(0, 3).Draw(t, "kind") {
	case 0:
		return &helloPayload{names: names, heard: nodes, seqno: seqno}
	case 1:
		a := &advert{names: names, origin: node.Draw(t, "origin"), seqno: seqno}
		for _, to := range nodes {
			a.links = append(a.links, adjacency{to, time.Duration(rapid.Int64Min(0).Draw(t, "cost"))})
		}
		return &advertPayload{advert: a, age: time.Duration(rapid.Int64Min(0).Draw(t, "age"))}
	case 2:
		p := &vectorPayload{names: names}
		for _, to := range nodes {
			d := distance{seqno, time.Duration(rapid.Int64Min(0).Draw(t, "metric"))}
			p.entries = append(p.entries, vectorEntry{to, d, rapid.Bool().Draw(t, "reachable")})
		}
		return p
	}
	return &requestPayload{names: names, destination: node.Draw(t, "destination"), seqno: seqno}
}

// TestRoutingPayloadsAreCanonicalAndSealed checks that routing payloads are canonical
// JSON and that their seal matches it.
func TestRoutingPayloadsAreCanonicalAndSealed(t *testing.T) {
	ids, ring := mesh.NewIdentities(1, nodetest.Keys(3), nil)
	rapid.Check(t, func(t *rapid.T) {
		p := drawPayload(t)
		buf := payload.Finish(p, []byte("left over"))
		rendered := string(p.AppendJSON(nil))
		require.Equal(t, rendered, string(buf))
		require.True(t, json.Valid(buf))
		canonical, err := mesh.ParsePayload(buf)
		require.NoError(t, err)
		require.Equal(t, string(canonical), rendered, "keys in order, nothing escaped that need not be")
		require.Equal(t, int64(len(rendered)), p.Size())

		e := &mesh.Envelope{ID: nodetest.ID(1), Type: "T", Origin: 1, Destination: 2, Payload: p, Size: p.Size()}
		ids[1].Sign(e)
		require.True(t, ring.Verify(e))
		e.Payload = mesh.RawPayload(rendered)
		require.True(t, ring.Verify(e), "rendered, it is the same")
		other := drawPayload(t)
		if payload.Finish(other, nil); string(other.AppendJSON(nil)) != rendered {
			e.Payload = other
			require.False(t, ring.Verify(e))
		}
	})
}

// TestRoutingPayloadsByName checks the fields of each payload.
func TestRoutingPayloadsByName(t *testing.T) {
	for _, c := range []struct {
		payload mesh.Payload
		want    string
	}{
		{&helloPayload{names: nodetest.Keys(3), seqno: 7, heard: []sim.NodeID{0, 2}}, `{"heard":["n000","n002"],"seqno":7}`},
		{advertOf(1, 7, 2, 2, 3), `{"age_ns":200000000,"links":[{"cost_ns":10000000,"to":"n002"},{"cost_ns":10000000,"to":"n003"}],"origin":"n001","seqno":7}`},
		{vectorOf(vectorTo(2, 1, 20), vectorTo(3, 0, unreachable)), `{"routes":[{"destination":"n002","metric_ns":20000000,"seqno":1},{"destination":"n003","seqno":0}]}`},
		{requestOf(2, 9), `{"destination":"n002","seqno":9}`},
	} {
		assert.Equal(t, c.want, string(c.payload.AppendJSON(nil)))
	}
}
