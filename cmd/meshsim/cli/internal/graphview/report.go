package graphview

import (
	"time"

	"meshsim/report"
	"meshsim/report/draw"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
)

// A report draws the whole paths of moving nodes only if they are few and simple, such as a bus route.
const (
	maxPaths           = 8
	maxCorners         = 2000
	maxDistinctCorners = 50
)

// maxAvoided is the number of links above which names in a field don't try to avoid them.
const maxAvoided = 1500

// ReportMesh describes the mesh of a scenario for a report. field is nil unless the scenario has one.
func ReportMesh(s *schema.Scenario, mesh *scenarios.Mesh, field *draw.Field) report.Mesh {
	m := report.Mesh{Names: mesh.IDs(), Duration: s.Duration, Anchors: assemble.Anchors(s, mesh), From: s.Measure.Warmup, To: s.Duration - s.Measure.Drain}
	for _, n := range mesh.Nodes {
		m.Labels = append(m.Labels, n.Label)
	}
	if field != nil {
		m.Field = &report.Field{Moves: field.Movers > 0}
	}
	m.SessionMTU = assemble.SessionMTU(s, mesh)
	up := upAtStart(mesh)
	m.Radio = reportRadio(s, mesh, up)
	for i := range mesh.Links {
		ends := [2]int{int(mesh.Links[i].From), int(mesh.Links[i].To)}
		back := [2]int{ends[1], ends[0]}
		if field != nil && up[ends] {
			m.Field.Up = append(m.Field.Up, ends)
		}
		if _, twoWay := up[back]; twoWay && ends[0] > ends[1] {
			continue
		}
		m.Links = append(m.Links, ends)
		if field == nil && !up[ends] && !up[back] {
			m.Down = append(m.Down, ends)
		}
	}
	return m
}

// upAtStart says for each direction of each link whether it is up at time 0.
func upAtStart(mesh *scenarios.Mesh) map[[2]int]bool {
	up := make(map[[2]int]bool, len(mesh.Links))
	for _, c := range mesh.Contacts {
		ends := [2]int{int(c.From), int(c.To)}
		up[ends] = up[ends] || c.Start == 0
	}
	for i := range mesh.Links {
		ends := [2]int{int(mesh.Links[i].From), int(mesh.Links[i].To)}
		if _, planned := up[ends]; !planned {
			up[ends] = true
		}
	}
	return up
}

// Arrange places the nodes and texts of a report as a drawing of the topology does. mesh is nil
// if only a trace is known, and field is nil unless the scenario has one.
func Arrange(m *report.Mesh, mesh *scenarios.Mesh, field *draw.Field, marks []report.Mark) report.Layout {
	p := &draw.Picture{Field: field}
	for i, id := range m.Names {
		n := draw.Node{ID: id} // without its label, as in the rest of the page
		if mesh != nil {
			n.Place = mesh.Nodes[i].Place
		}
		p.Nodes = append(p.Nodes, n)
	}
	if field == nil || field.Movers == 0 && len(m.Links) <= maxAvoided {
		for _, l := range m.Links {
			p.Links = append(p.Links, draw.Link{From: l[0], To: l[1]}, draw.Link{From: l[1], To: l[0]})
		}
	}
	var at []draw.Mark
	for _, mark := range marks {
		at = append(at, draw.Mark{A: m.Links[mark.Link][0], B: m.Links[mark.Link][1], Text: mark.Text})
	}
	drawn := p.Arrange(frameOf(p), at)
	l := report.Layout{Width: drawn.Width, Height: drawn.Height, Radius: drawn.Radius, Nodes: drawn.Nodes, Names: labels(drawn.Names), Marks: labels(drawn.Marks)}
	if field != nil {
		l.Map = &report.Map{At: drawn.Map.At, Bar: drawn.Map.Bar, BarText: drawn.Map.BarText, Paths: paths(field, drawn.Map, m.Duration)}
	}
	return l
}

// frameOf returns the frame for a picture. Short names are drawn inside larger nodes.
func frameOf(p *draw.Picture) draw.Frame {
	frame := draw.Frame{Width: 440, Height: 400, Font: 11.5, Radius: 5, Room: 12}
	switch n := len(p.Nodes); {
	case n > 60:
		frame = draw.Frame{Width: 580, Height: 580, Font: 10, Radius: 3.5}
	case n > 24 || p.Field != nil: // the page gives these a wider column
		frame.Width, frame.Height = 580, 580
	case n < 9:
		frame.Height = 240
	}
	return frame
}

func labels(texts []draw.Text) (out []report.Label) {
	for _, t := range texts {
		out = append(out, report.Label(t))
	}
	return out
}

// paths returns the paths of the moving nodes; nil if they would clutter the map.
func paths(field *draw.Field, m *draw.Map, end time.Duration) (all [][][2]float64) {
	if field.Movers > maxPaths {
		return nil
	}
	corners, distinct := 0, map[[2]float64]bool{}
	for node := range field.Tracks {
		path := m.Path(node, 0, end)
		for _, c := range path {
			distinct[c] = true
		}
		if corners += len(path); corners > maxCorners || len(distinct) > maxDistinctCorners {
			return nil
		}
		all = append(all, path)
	}
	return all
}
