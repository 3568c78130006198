package report

import (
	"cmp"
	"math"
	"slices"

	"meshsim/internal/text/human"
)

// picture is the mesh with its traffic: a link's width is what it carries, the orange
// share of its length what it loses.
type picture struct {
	Layout
	Inside, Many bool
	Crowded      bool // small nodes and names
	Links        []pictureLink
	Nodes        []pictureNode
	Marks        []pictureMark
	Label        string
	Liars        bool
	Traffic      bool // links show what they carry and lose
	Stores       bool
	Ground       *ground       // nil without a field
	Air          *airKey       // nil without radios
	Trust        *trustChooser // nil without trust
}

type pictureLink struct {
	Width          float64
	X1, Y1, X2, Y2 float64
	Lost           [4]float64 // the middle part that is lost
	Title          string
	Wire           bool // in a mesh with radios
}

type pictureNode struct {
	Name, Title string
	X, Y, TextY float64
	Liar        bool
	Caught      bool   // a liar whom an honest node blocks at the end
	Shape       string // of a liar or a router
	Role        string // of a radio
	Levels      string // the rest of a radio's tooltip
}

type pictureMark struct {
	Label
	Bad bool
}

// notable are the links that stand out: those that carry and that lose most.
func (r *Run) notable() (busiest, lossiest []int) {
	l := r.links.all
	var shares []float64
	for i := range l {
		if l[i].offered > 0 {
			shares = append(shares, l[i].share())
		}
	}
	if len(l) == 0 {
		return nil, nil
	}
	usual := 0.0
	if len(shares) > 0 {
		usual = median(shares)
	}
	most := 3
	if len(l) < 40 {
		most = 2
	}
	busiest = sorted(len(l), func(a, b int) int { return cmp.Compare(l[b].carried, l[a].carried) })
	busiest = busiest[:min(most, len(busiest))]
	lossiest = sorted(len(l), func(a, b int) int { return cmp.Compare(l[b].share(), l[a].share()) })
	lossiest = slices.DeleteFunc(lossiest, func(i int) bool { // no more than chance does to an even mesh
		return l[i].lost <= 4 || l[i].share() <= 1.5*usual+3*math.Sqrt((usual+0.001)/float64(l[i].offered))
	})
	return busiest, lossiest[:min(3, len(lossiest))]
}

// share is the part of what the link was to carry that it lost.
func (l *link) share() float64 { return float64(l.lost) / max(float64(l.offered), 1) }

func median(values []float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	return sorted[(len(sorted)-1)/2] // the lower one, so that one of two links can stand out
}

// picture draws the mesh; nil if it is too large to be read.
func (r *Run) picture() *picture {
	field := r.mesh.Field
	if field == nil && !r.links.drawn || field != nil && !r.nodes.drawn || r.Arrange == nil || len(r.mesh.Names) == 0 {
		return nil
	}
	var busiest, lossiest []int
	plain := field != nil && (field.Moves || !r.links.drawn) // links have no traffic until a time is selected
	// Among many nodes, a text on a link would cover its neighbours.
	many := len(r.mesh.Names) > 24
	if !plain && !many {
		busiest, lossiest = r.notable()
	}
	var marks []Mark
	for _, i := range lossiest {
		marks = append(marks, Mark{i, percent(r.links.all[i].lost, r.links.all[i].offered) + " lost"})
	}
	var carried []float64
	for i := range r.links.all {
		carried = append(carried, float64(r.links.all[i].carried))
	}
	for _, i := range busiest {
		if n := r.links.all[i].carried; !slices.Contains(lossiest, i) && float64(n) > 1.5*median(carried) {
			marks = append(marks, Mark{i, human.Plural(n, "packet", "packets")})
		}
	}
	p := &picture{Layout: r.Arrange(marks), Many: many || field != nil, Traffic: r.links.drawn}
	p.Stores = r.stores != nil && r.nodes.drawn
	p.Trust = r.trustChooser()
	p.Crowded = p.Radius < 5
	p.Inside = p.Names == nil && field == nil
	for i, m := range p.Layout.Marks {
		p.Marks = append(p.Marks, pictureMark{m, i < len(lossiest)})
	}
	p.Label = "Topology: " + r.mesh.size()
	if field != nil {
		p.Ground = r.ground(&p.Layout, plain)
	}
	if !plain {
		r.drawLinks(p, slices.Max(append(carried, 1)))
	}
	r.drawNodes(p)
	if r.channel != nil {
		r.drawRadios(p)
	}
	return p
}

// thickness is the width of the busiest link: thinner where there are many.
func (r *Run) thickness() float64 {
	width := min(8, max(1.5, 40/math.Sqrt(max(1, float64(len(r.mesh.Links))))))
	if r.channel != nil { // a frame uses all links of its sender, so most links are busy
		return width / 3
	}
	return width
}

func (r *Run) drawLinks(p *picture, top float64) {
	for i, ends := range r.mesh.Links {
		one := &r.links.all[i]
		a, b := p.Layout.Nodes[ends[0]], p.Layout.Nodes[ends[1]]
		at := func(share float64) (x, y float64) {
			return round(a[0] + (b[0]-a[0])*share), round(a[1] + (b[1]-a[1])*share)
		}
		l := pictureLink{Width: round(0.7 + r.thickness()*math.Sqrt(float64(one.carried)/top))}
		l.X1, l.Y1 = at(0)
		l.X2, l.Y2 = at(1)
		half := min(one.share(), 1) / 2
		l.Lost[0], l.Lost[1] = at(0.5 - half)
		l.Lost[2], l.Lost[3] = at(0.5 + half)
		l.Title = r.linkName(i) + ": " + human.Plural(one.carried, "packet", "packets") + " carried, " + human.Count(one.lost) + " lost (" + percent(one.lost, one.offered) + ")"
		p.Links = append(p.Links, l)
	}
}

func (r *Run) drawNodes(p *picture) {
	behaviours := r.behaviours()
	p.Liars = len(r.Adversaries) > 0
	_, blockedBy := r.judged()
	for i, at := range p.Layout.Nodes {
		n := pictureNode{Name: r.mesh.Names[i], Title: r.title(i), X: round(at[0]), Y: round(at[1]), TextY: round(at[1] + 3)}
		if behaviour := behaviours[i]; behaviour != "" {
			n.Liar, n.Caught, n.Title = true, blockedBy[i] > 0, n.Title+", adversary: "+behaviour
			var shape path
			side := p.Radius * 1.45 // large enough for a name inside
			shape.to("M", n.X, n.Y-side)
			shape.to("l", side, side)
			shape.to("l", -side, side)
			shape.to("l", -side, -side)
			n.Shape = shape.String() + "z"
		}
		p.Nodes = append(p.Nodes, n)
	}
}

func round(v float64) float64 { return math.Round(v*10) / 10 }

// label is what people call a node, if that is not its id.
func (r *Run) label(node int) string {
	if r.mesh.Labels == nil || r.mesh.Labels[node] == r.mesh.Names[node] {
		return ""
	}
	return r.mesh.Labels[node]
}

func (r *Run) title(node int) string {
	if label := r.label(node); label != "" {
		return r.mesh.Names[node] + " (" + label + ")"
	}
	return r.mesh.Names[node]
}

// linkName names a link by its ends.
func (r *Run) linkName(i int) string { return r.pairName(endsOf(r.mesh.Links[i]), " – ") }

// linkEnds is linkName within a sentence.
func (r *Run) linkEnds(i int) string { return r.pairName(endsOf(r.mesh.Links[i]), " and ") }

func (r *Run) pairName(p pair, between string) string {
	x, y := r.mesh.Names[p.a], r.mesh.Names[p.b]
	if r.Compare(x, y) > 0 {
		x, y = y, x
	}
	return x + between + y
}
