package graphview

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/text/human"
	"meshsim/report/draw"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/trace/export"
)

// FieldOf returns the field of a scenario with this mesh; nil for other topologies.
func FieldOf(s *schema.Scenario, mesh *scenarios.Mesh) *draw.Field {
	if _, ok := s.Topology.Kind.(schema.FieldTopology); !ok {
		return nil
	}
	if mesh.Tracks != nil {
		return draw.NewField(mesh.Tracks, s.Duration)
	}
	nodes := make([]draw.Node, len(mesh.Nodes))
	for i := range nodes {
		nodes[i].Place = mesh.Nodes[i].Place
	}
	return draw.NewField(draw.Project(nodes), s.Duration)
}

// Position is the position of a node in a field.
type Position struct {
	Node string   `json:"node"`
	X    float64  `json:"x_m"`
	Y    float64  `json:"y_m"`
	Lat  *float64 `json:"lat,omitempty"` // on Earth, where X and Y count from the centre of the nodes
	Lon  *float64 `json:"lon,omitempty"`
}

// Locate adds the positions of the nodes at v.At, or at the start, if the scenario has a field.
func (v *View) Locate(s *schema.Scenario, mesh *scenarios.Mesh) {
	if v.Field = FieldOf(s, mesh); v.Field == nil {
		return
	}
	v.Moving = v.Field.Movers
	v.Random = s.Topology.Kind.(schema.FieldTopology).Area != schema.Area{} // only random positions need an area
	for i, n := range mesh.Nodes {
		p := Position{Node: n.ID}
		p.X, p.Y = v.Field.At(i, v.time())
		if mesh.Tracks == nil {
			lat, lon := float64(n.Place.Y)/1e7, float64(n.Place.X)/1e7
			p.Lat, p.Lon = &lat, &lon
		}
		v.Positions = append(v.Positions, p)
	}
}

func (v *View) time() time.Duration {
	if v.At == nil {
		return 0
	}
	return time.Duration(*v.At)
}

// mergesTimes reports whether the graph has the links of all times although its nodes move.
func (v *View) mergesTimes() bool { return v.Moving > 0 && v.At == nil }

// field prints the size of a field, and the positions of a few nodes, or of all if verbose.
func (p *printer) field(v *View, verbose bool) {
	width, height := v.Field.Size()
	motion := "no node moves"
	if v.Moving > 0 {
		motion = human.Plural(int64(v.Moving), "node moves", "nodes move")
	}
	if v.mergesTimes() {
		motion += "; the positions are those at 0s"
	}
	p.Row("field", "%s × %s, %s", draw.Distance(width), draw.Distance(height), motion)
	if verbose {
		return
	}
	label := "positions"
	for _, at := range v.sortedPositions()[:min(maxNames, len(v.Positions))] {
		p.Row(label, "%s at %s", at.Node, strings.Join(at.coordinates(), ", "))
		label = ""
	}
	if more := len(v.Positions) - maxNames; more > 0 {
		p.Row("", "… and %s; -v lists them all", console.Plural(int64(more), "more node"))
	}
}

func (p *printer) positionTable(t io.Writer, v *View) {
	fmt.Fprintf(t, "\n  node\tposition\t\t\n")
	for _, at := range v.sortedPositions() {
		fmt.Fprintf(t, "  %s\t%s\t\n", at.Node, strings.Join(at.coordinates(), "\t"))
	}
}

func (v *View) sortedPositions() []Position {
	return slices.SortedFunc(slices.Values(v.Positions), func(a, b Position) int { return draw.Natural(a.Node, b.Node) })
}

func (p *Position) coordinates() []string {
	if p.Lat != nil {
		return []string{"lat " + strconv.FormatFloat(*p.Lat, 'f', -1, 64), "lon " + strconv.FormatFloat(*p.Lon, 'f', -1, 64)}
	}
	return []string{fmt.Sprintf("x %.2f m", p.X), fmt.Sprintf("y %.2f m", p.Y)}
}

// Tracks returns the tracks of a scenario's nodes for an export; nil if it has no field.
func Tracks(s *schema.Scenario) (*export.Tracks, error) {
	mesh, err := topology.New(s)
	if err != nil {
		return nil, err
	}
	field := FieldOf(s, mesh)
	if field == nil {
		return nil, nil
	}
	tracks := &export.Tracks{End: s.Duration, Projected: mesh.Tracks == nil, Corners: make([][]export.Corner, len(field.Tracks))}
	for node, track := range field.Tracks {
		for _, p := range track {
			tracks.Corners[node] = append(tracks.Corners[node], export.Corner{T: time.Duration(p.T), X: p.X, Y: p.Y})
		}
	}
	return tracks, nil
}

// when continues a title with v.At.
func (v *View) when() string {
	if v.IgnoresFaults {
		return " at " + v.time().String() + " (links ignore faults)"
	}
	return " at " + v.time().String()
}
