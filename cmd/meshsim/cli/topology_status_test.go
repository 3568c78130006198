package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAssumedStatusInEachFormat(t *testing.T) {
	scenario(t, "links.csv", "source,target,status\nx,y,up\ny,z,up\nz,x,planned\n")
	write(t, "links.dot", "graph { x -- y; y -- z; z -- x [status=planned] }")
	write(t, "links.yaml", "links: [{from: x, to: y}, {from: y, to: z}, {from: z, to: x, status: {value: planned}}]")
	write(t, "contacts.csv", "source,target,start,end,status\nx,y,0s,9s,up(1)\ny,z,0s,9s,up\nz,x,0s,9s,planned\n")
	for file, kind := range map[string]string{"links.csv": "file", "links.dot": "file", "links.yaml": "file", "contacts.csv": "contacts"} {
		for state, links := range map[string]string{"up": "3 links", "down": "2 links"} {
			write(t, "s.toml", "version = 5\nduration = '9s'\nassume = ['planned="+state+"']\n"+
				"topology = { kind = '"+kind+"', path = '"+file+"' }")
			got := meshsim("topology", "s.toml")
			assert.Contains(t, got.stdout, links, "%s: %s", file, got.stderr)
			assert.NotContains(t, got.stderr, "planned", file)
		}
	}
	assert.Contains(t, meshsim("topology", "links.csv", "--assume", "spare=down", "--assume", "planned=up").stderr, "was not used")
}

func TestMeshviewerFieldsGetNoWarning(t *testing.T) {
	scenario(t, "map.json", `{"nodes": [{"node_id": "x", "is_online": true, "uptime": 1, "model": "box", "lattitude": 47},
		{"node_id": "y", "is_online": false, "clients": 2}, {"node_id": "z", "owner": "me"}], "links": [{"source": "x", "target": "y"}]}`)
	got := meshsim("topology", "map.json").stderr
	for _, name := range []string{"lattitude", "is_online", "owner"} {
		assert.Contains(t, got, name+":unknown_for_nodes")
	}
	assert.Equal(t, 3, strings.Count(got, "unknown_for_nodes"))
}
