package draw

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode/utf8"
)

// box is a rectangle on the sheet.
type box struct{ left, top, right, bottom float64 }

func (b box) overlap(c box) float64 {
	w := min(b.right, c.right) - max(b.left, c.left)
	h := min(b.bottom, c.bottom) - max(b.top, c.top)
	if w <= 0 || h <= 0 {
		return 0
	}
	return w * h
}

// distance returns the distance of a point from the box; 0 inside.
func (b box) distance(p point) float64 {
	return math.Hypot(max(b.left-p.x, 0, p.x-b.right), max(b.top-p.y, 0, p.y-b.bottom))
}

// lengthInside returns the length of the part of a segment that is inside the box (Liang,
// Barsky 1984).
func (b box) lengthInside(p, q point) float64 {
	d := q.sub(p)
	from, to := 0.0, 1.0
	for _, side := range [4][2]float64{{-d.x, p.x - b.left}, {d.x, b.right - p.x}, {-d.y, p.y - b.top}, {d.y, b.bottom - p.y}} {
		slope, gap := side[0], side[1]
		switch {
		case slope == 0 && gap < 0:
			return 0
		case slope < 0:
			from = max(from, gap/slope)
		case slope > 0:
			to = min(to, gap/slope)
		}
	}
	return max(0, to-from) * d.length()
}

// Text is a positioned text: Anchor is the text-anchor of SVG, and Y the base line.
type Text struct {
	X, Y   float64
	Anchor string // start, middle, end
	Text   string
}

// label is a text with its possible positions.
type label struct {
	text   string
	node   int // the node that it names; −1: it belongs to a link
	places []placement
	chosen int
}

// placement is a possible position of a label. The text is anchored at the side towards
// its node, so that it stays close in fonts of another width.
type placement struct {
	box
	anchor string
	cost   float64 // base cost: some positions read better than others
}

func (p placement) text(words string) Text {
	x := p.left
	switch p.anchor {
	case "middle":
		x = (p.left + p.right) / 2
	case "end":
		x = p.right
	}
	return Text{x, p.bottom - 0.22*(p.bottom-p.top), p.anchor, words}
}

// labeller chooses positions for texts, so that they cover little and are not mistaken
// for the names of other nodes.
type labeller struct {
	at           []point // positions of the nodes
	radius, font float64
	edges        []edge
	paper        box
}

const (
	maxLabelRunes = 18
	clearance     = 4.0 // between a name and its node
)

// nodeLabel returns the label of a node.
func (l *labeller) nodeLabel(node int, text string) label {
	out := label{text: text, node: node}
	at, w, h := l.at[node], l.width(text), l.font
	out.places = append(out.places, // right, left, above, below: the most readable first
		l.beside(at, 1, 0, w, h, 0), l.beside(at, -1, 0, w, h, 0.5),
		l.beside(at, 0, -1, w, h, 1), l.beside(at, 0, 1, w, h, 1.5))
	for i, slant := range []float64{math.Pi / 4, math.Pi / 8, 3 * math.Pi / 8} {
		sin, cos := math.Sincos(slant)
		for _, side := range [4][2]float64{{1, -1}, {1, 1}, {-1, -1}, {-1, 1}} {
			out.places = append(out.places, l.beside(at, side[0]*cos, side[1]*sin, w, h, 2+float64(i)))
		}
	}
	return out
}

// beside returns the placement of a name in a direction from its node, x to the right and
// y down.
func (l *labeller) beside(at point, x, y, w, h, cost float64) placement {
	gap := l.radius + clearance
	centre := at.y + y*(gap+h/2)
	p := placement{box{top: centre - h/2, bottom: centre + h/2}, "middle", cost}
	switch {
	case x > 0.01:
		p.anchor, p.left = "start", at.x+x*gap
	case x < -0.01:
		p.anchor, p.left = "end", at.x+x*gap-w
	default:
		p.left = at.x - w/2
	}
	p.right = p.left + w
	return p
}

// linkLabel returns the label of a link, on its line or off pixels away from it.
func (l *labeller) linkLabel(a, b int, text string, off float64) label {
	out := label{text: text, node: -1}
	from, along := l.at[a], l.at[b].sub(l.at[a])
	length := max(along.length(), 1e-9)
	w, h := l.width(text), l.font
	across := point{-along.y / length, along.x / length}
	clear := off + math.Abs(across.x)*w/2 + math.Abs(across.y)*h/2 // distance from the line to the middle of the text
	sides := []float64{1, -1}
	if off == 0 {
		sides = []float64{0}
	}
	for i, share := range []float64{0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74} {
		for _, side := range sides {
			x, y := from.x+along.x*share+across.x*side*clear, from.y+along.y*share+across.y*side*clear
			out.places = append(out.places, placement{box{x - w/2, y - h/2, x + w/2, y + h/2}, "middle", 2 * float64(i)})
		}
	}
	return out
}

// placeAll chooses the positions: three times one by one, each time with the others where
// they are.
func (l *labeller) placeAll(labels []label) []Text {
	if len(l.at) <= maxRefined {
		for range 3 {
			for i := range labels {
				labels[i].chosen = l.best(labels, i)
			}
		}
	}
	texts := make([]Text, len(labels))
	for i, one := range labels {
		texts[i] = one.places[one.chosen].text(one.text)
	}
	return texts
}

// best returns the index of the placement with the lowest cost.
func (l *labeller) best(labels []label, i int) int {
	cost := make([]float64, len(labels[i].places))
	for k, p := range labels[i].places {
		cost[k] = p.cost + l.coverCost(p.box, labels[i].node)
		for j := range labels {
			if j != i {
				cost[k] += 3 * p.overlap(labels[j].places[labels[j].chosen].box)
			}
		}
	}
	return slices.Index(cost, slices.Min(cost))
}

// coverCost returns the cost of a text in a box: what it covers of nodes and links, and
// how easily it is mistaken for the name of another node.
func (l *labeller) coverCost(b box, own int) float64 {
	cost := 0.0
	if b.left < l.paper.left || b.right > l.paper.right || b.top < l.paper.top || b.bottom > l.paper.bottom {
		cost += 1000
	}
	const touching, mistaken = 120, 40
	for j, at := range l.at {
		gap := b.distance(at) - l.radius
		switch {
		case gap < 1:
			cost += touching * (1.5 - max(gap, -l.radius)/l.radius)
		case j != own && own >= 0 && gap < clearance+3:
			cost += mistaken
		}
	}
	for i := range l.edges {
		cost += 1.2 * b.lengthInside(l.at[l.edges[i].a], l.at[l.edges[i].b])
	}
	return cost
}

// width estimates the width of a text in a font such as Helvetica.
func (l *labeller) width(text string) float64 {
	em := 0.0
	for _, c := range text {
		switch {
		case strings.ContainsRune(" .,:;'|!ijlftIr()[]/-", c):
			em += 0.29
		case strings.ContainsRune("mwMW@%", c):
			em += 0.86
		case c >= 'A' && c <= 'Z':
			em += 0.69
		case c > 0x2e80: // East Asian
			em++
		default:
			em += 0.55
		}
	}
	return em * l.font
}

// displayName returns the name of a node in drawings: its label, or its id if there is
// none or it is too long.
func (n *Node) displayName() string {
	if text := cmp.Or(n.Label, n.ID); utf8.RuneCountInString(text) <= maxLabelRunes {
		return text
	}
	return n.ID
}
