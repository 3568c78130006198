package topology_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/scenariotest"
)

func TestMovementFile(t *testing.T) {
	t.Parallel()
	const (
		field = "[topology]\nkind = \"field\"\nrange = \"10m\"\n"
		file  = "[[mobility]]\nkind = \"file\"\npath = \"moves\"\n"
		table = "time,node,x,y\n0,0,0,0\n0,1,-12,0\n24,1,12,0\n"
	)
	for _, text := range []string{
		table,
		"0 0 0\n0 -12 0 24 12 0\n",
		"$node_(0) set X_ 0\n$node_(0) set Y_ 0\n$node_(1) set X_ -12\n$node_(1) set Y_ 0\n$ns_ at 0 \"$node_(1) setdest 12 0 1\"\n",
	} {
		m := scenariotest.Mesh(t, field+file, "moves", text)
		if assert.Len(t, m.Contacts, 2, text) {
			assert.InDelta(t, 2e9, int64(m.Contacts[0].Start), 2, text)
		}
	}
	for _, c := range []struct{ scenario, text, want string }{
		{field + "nodes = 1\n" + file, table, `moves:3: node = "n1": is not one of the topology's 1 node`},
		{field + file, table + "5,1,NaN,0\n", `moves:5: x = "NaN": is not a coordinate`},
		{field + file, "time,node,x,y\n", "moves:1: has no nodes"},
	} {
		_, err := scenariotest.Parse(c.scenario, "moves", c.text)
		assert.ErrorContains(t, err, c.want)
	}
}
