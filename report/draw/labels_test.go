package draw

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/topology"
)

// TestNamesAreNearestToTheirNodes: each name touches no node, and is nearest to its own:
// on real maps with crowded cities, and in a mesh of fifty nodes.
func TestNamesAreNearestToTheirNodes(t *testing.T) {
	for _, name := range []string{"geant2001", "full-stack", "abilene-partition", "nsfnet", "karate"} {
		t.Run(name, func(t *testing.T) {
			s, err := load.File(nil, name)
			require.NoError(t, err)
			mesh, err := topology.New(s)
			require.NoError(t, err)
			p := &Picture{}
			for _, n := range mesh.Nodes {
				p.Nodes = append(p.Nodes, Node{ID: n.ID, Label: n.Label, Place: n.Place})
			}
			for _, l := range mesh.Links {
				p.Links = append(p.Links, Link{From: int(l.From), To: int(l.To)})
			}
			drawing := sheet{picture: p, edges: p.edges(), at: layout(p, p.edges())}
			drawing.fit()
			l, names := drawing.nodeLabels()
			l.placeAll(names)
			for _, one := range names {
				b := one.places[one.chosen].box
				own := b.distance(l.at[one.node]) - l.radius
				assert.Positive(t, own, "%s touches its node", one.text)
				for i, at := range l.at {
					if i != one.node {
						assert.Greater(t, b.distance(at)-l.radius, own, "%s stands at %s", one.text, p.Nodes[i].displayName())
					}
				}
			}
		})
	}
}

func TestMarkOnAShortLinkCoversNoNode(t *testing.T) {
	l := &labeller{at: []point{{100, 100}, {130, 100}}, radius: 12, font: 11, paper: box{0, 0, 300, 300}}
	labels := []label{l.markLabel(Mark{A: 0, B: 1, Text: "7,960 packets"})}
	l.placeAll(labels)
	assert.True(t, l.legible(labels, 0))
}

func TestArrange(t *testing.T) {
	p := picture(3)
	for _, l := range [][2]int{{0, 1}, {1, 2}} {
		p.Links = append(p.Links, Link{From: l[0], To: l[1]}, Link{From: l[1], To: l[0]})
	}
	frame := Frame{Width: 440, Height: 400, Radius: 5, Font: 11, Room: 12}
	a := p.Arrange(frame, []Mark{{A: 0, B: 1, Text: "busy"}})
	assert.Nil(t, a.Names, "names are inside the nodes")
	assert.Equal(t, 12.0, a.Radius)
	assert.Equal(t, "busy", a.Marks[0].Text)
	assert.InDelta(t, a.Nodes[1][0]*2, a.Nodes[0][0]+a.Nodes[2][0], 1, "in a row, the second between the others")
	assert.Less(t, a.Nodes[0][0], a.Nodes[2][0], "from left to right")
	p.Nodes[0].ID = "a name of more letters than a frame has room for"
	a = p.Arrange(frame, nil)
	assert.Equal(t, 5.0, a.Radius)
	assert.Equal(t, "a name of more letters …", a.Names[0].Text)
	for _, n := range a.Nodes {
		assert.True(t, n[0] > 5 && n[0] < 435 && n[1] > 5 && n[1] < a.Height-5, "%v", n)
	}
}
