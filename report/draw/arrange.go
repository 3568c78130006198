package draw

import (
	"unicode/utf8"

	"meshsim/internal/text/human"
)

// Frame is the area that a drawing fills, in pixels.
type Frame struct {
	Width, Height float64 // the drawing may be lower
	Radius        float64 // of a node
	Font          float64 // size of texts

	// Room is the radius at which a name of three letters fits into a node. If all names
	// are that short, they are drawn inside; 0: never.
	Room float64
}

// Mark is a text at the link between two nodes.
type Mark struct {
	A, B int
	Text string
}

// Arrangement is the positions of the parts of a drawing within its frame.
type Arrangement struct {
	Width, Height float64
	Radius        float64 // of a node
	Nodes         [][2]float64
	Names         []Text // nil if names are inside the nodes or omitted; a crowded mesh has only those that fit
	Marks         []Text
	Map           *Map // nil without a field
}

const (
	minFrameHeight = 100.0 // pixels
	maxNameRunes   = 24    // characters of a name
	maxAllNamed    = 60    // nodes; with more, names that do not fit are left out
	maxNamedAtRest = 150   // nodes of a field; more names would hide its links
)

// abbreviate shortens a name so that it fits into a frame.
func abbreviate(name string) string { return human.Shorten(name, maxNameRunes) }

// Arrange positions the nodes, their names and the marks, for drawings that are not made
// by SVG.
func (p *Picture) Arrange(f Frame, marks []Mark) *Arrangement {
	if p.Field != nil {
		return p.arrangeField(f, marks)
	}
	inside := f.Room > 0
	for i := range p.Nodes {
		inside = inside && utf8.RuneCountInString(p.Nodes[i].displayName()) <= 3
	}
	plain := Frame{Width: f.Width, Height: f.Height, Radius: f.Radius, Font: f.Font}
	if inside {
		f.Radius = f.Room
	}
	edges := p.edges()
	l := labeller{at: layout(p, edges), radius: f.Radius, font: f.Font, edges: edges}
	side := f.Radius + 4
	if !inside {
		side += min(l.widestName(p)*0.7, f.Width/8)
	}
	top := f.Radius + f.Font + 4
	l.at = scaleToFit(l.at, f.Width-2*side, f.Height-2*top)
	separate(l.at, 2.3*f.Radius)
	low, high := bounds(l.at)
	if inside && high.x-low.x+2*f.Radius > f.Width { // a row of large nodes doesn't fit
		return p.Arrange(plain, marks)
	}
	for i := range l.at {
		l.at[i].x += f.Width/2 - (low.x+high.x)/2
		l.at[i].y += top - low.y
	}
	if spare := minFrameHeight - (high.y - low.y + 2*top); spare > 0 { // a flat drawing needs room for its texts
		top += spare / 2
		for i := range l.at {
			l.at[i].y += spare / 2
		}
	}
	out := &Arrangement{Radius: f.Radius, Width: f.Width, Height: high.y - low.y + 2*top}
	l.paper = box{1, 1, out.Width - 1, out.Height - 1}
	l.fill(out, p, marks, !inside)
	return out
}

// arrangeField arranges a field to scale, and leaves a line at the bottom for the scale bar.
// Many moving nodes get no names, because the names would cover other nodes as they move.
func (p *Picture) arrangeField(f Frame, marks []Mark) *Arrangement {
	l := labeller{radius: f.Radius, font: f.Font, edges: p.edges()}
	named := len(p.Nodes) <= maxAllNamed || p.Field.Movers == 0 && len(p.Nodes) <= maxNamedAtRest
	top := f.Radius + f.Font + 2*clearance
	side := top
	if named {
		side = max(top, f.Radius+clearance+min(l.widestName(p), f.Width/6))
	}
	m := p.Field.fit(box{side, top, f.Width - side, f.Height - top})
	out := &Arrangement{Radius: f.Radius, Width: f.Width, Height: m.height + 2*top + 2*f.Font, Map: m}
	l.at, l.paper = m.nodes(p.At), box{1, 1, out.Width - 1, m.height + 2*top}
	l.fill(out, p, marks, named)
	return out
}

func (l *labeller) widestName(p *Picture) (widest float64) {
	for i := range p.Nodes {
		widest = max(widest, l.width(abbreviate(p.Nodes[i].displayName())))
	}
	return widest
}

// fill adds the nodes and marks to an arrangement, and the names if named is set.
func (l *labeller) fill(out *Arrangement, p *Picture, marks []Mark, named bool) {
	var labels []label
	for _, m := range marks {
		labels = append(labels, l.markLabel(m))
	}
	for i := range p.Nodes {
		out.Nodes = append(out.Nodes, [2]float64{l.at[i].x, l.at[i].y})
		if named {
			labels = append(labels, l.nodeLabel(i, abbreviate(p.Nodes[i].displayName())))
		}
	}
	texts := l.placeAll(labels)
	out.Marks = texts[:len(marks)]
	out.Names = append(out.Names, l.legibleNames(labels, texts, len(marks))...)
}

// legibleNames returns the texts from index first on, which are names. In a crowded mesh it
// omits those that would cover a node or another text.
func (l *labeller) legibleNames(labels []label, texts []Text, first int) (names []Text) {
	for i := first; i < len(labels); i++ {
		if len(l.at) <= maxAllNamed || l.legible(labels[:i+1], i) {
			names = append(names, texts[i])
		} else {
			labels[i].places[labels[i].chosen].box = box{} // left out, so it covers nothing
		}
	}
	return names
}

// markLabel returns the label of a mark. It is beside its link, or further out if the link is so
// short that the text would cover the nodes at its ends.
func (l *labeller) markLabel(m Mark) label {
	const furtherCost = 30
	out := l.linkLabel(m.A, m.B, m.Text, l.font/2)
	for _, p := range l.linkLabel(m.A, m.B, m.Text, l.radius+clearance).places {
		p.cost += furtherCost
		out.places = append(out.places, p)
	}
	return out
}

// legible reports whether a text covers no node and none of the texts before it.
func (l *labeller) legible(labels []label, i int) bool {
	b := labels[i].places[labels[i].chosen].box
	for k := range i {
		if b.overlap(labels[k].places[labels[k].chosen].box) > 2 {
			return false
		}
	}
	for _, at := range l.at {
		if b.distance(at) < l.radius {
			return false
		}
	}
	return true
}

// scaleToFit moves and scales points so that they fill the width or the height.
func scaleToFit(at []point, width, height float64) []point {
	low, high := bounds(at)
	scale := min(width/max(high.x-low.x, 1e-9), height/max(high.y-low.y, 1e-9))
	if len(at) < 2 {
		scale = 1
	}
	rescale(at, low, scale)
	return at
}
