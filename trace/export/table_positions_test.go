package export

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/trace"
)

func TestPositions(t *testing.T) {
	const s = time.Second
	tracks := &Tracks{End: 25 * s, Corners: [][]Corner{
		{{0, -1, 2_500_000}},
		{{0, 0, 0}, {10 * s, 1e6, 0}, {20*s + 1, 2e6, 0}, {30 * s, 3e6, 0}, {40 * s, 4e6, 0}},
	}}
	const still = "0,'=a,-0.000001,2.5 "
	for _, c := range []struct {
		cut  Cut
		want string
	}{
		{Cut{}, still + "0,b,0,0 10,b,1,0 20.000000001,b,2,0 30,b,3,0"},
		{Cut{From: 12 * s, Until: 13 * s}, still + "10,b,1,0 20.000000001,b,2,0"},
		{Cut{From: 10 * s, Until: 10 * s, Nodes: []string{"b"}}, "10,b,1,0"},
		{Cut{From: 26 * s}, ""},
	} {
		var b strings.Builder
		w, err := NewWriter(&b, &csvFormat, &Run{Header: trace.Header{Names: []string{"=a", "b"}}, Table: "positions", Tracks: tracks, Cut: c.cut})
		require.NoError(t, err)
		require.NoError(t, w.Close())
		assert.Equal(t, strings.Fields("time,node,x,y "+c.want), strings.Fields(b.String()), c.cut)
	}
}
