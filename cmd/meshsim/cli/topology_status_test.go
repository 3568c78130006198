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

func TestMeshviewerFieldsTakeOneLine(t *testing.T) {
	scenario(t, "map.json", `{"nodes": [{"node_id": "x", "uptime": 1, "model": "box", "nproc": 1, "clients": 2, "lattitude": 47},
		{"node_id": "y", "is_online": false}], "links": [{"source": "x", "target": "y"}]}`)
	got := meshsim("topology", "map.json").stderr
	assert.Contains(t, got, "ignored 5 standard node attributes")
	assert.Contains(t, got, "lattitude:unknown_for_nodes")
	assert.Equal(t, 1, strings.Count(got, "unknown_for_nodes"))
	assert.Equal(t, 6, strings.Count(meshsim("topology", "map.json", "-v").stderr, "unknown_for_nodes"))
}
