package report

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/trace"
)

// Limits that keep the page of a field small. Above them, its map has no links.
const (
	maxSpans      = 150_000 // spans of links, counted once if both directions have the same
	maxStartLinks = 10_000  // links that are up at the start
)

// upLinks records at which steps each direction of a link in a field is up.
type upLinks struct {
	axis  axis
	since map[pair]int // first step, for the links that are up
	spans map[upSpan]bool
}

// upSpan is a link that is up at the ends of the steps from … until − 1, counted from 1. Its
// value in upLinks.spans says whether the link is up in one direction only.
type upSpan struct {
	pair
	from, until int
}

func newUpLinks(a axis, f *Field) *upLinks {
	u := &upLinks{axis: a, since: map[pair]int{}, spans: map[upSpan]bool{}}
	for _, l := range f.Up {
		u.since[pair{sim.NodeID(l[0]), sim.NodeID(l[1])}] = 1
	}
	return u
}

func (u *upLinks) emit(e *trace.Event) {
	link, step := pair{e.Node, e.Peer}, u.axis.after(time.Duration(e.T))
	switch _, up := u.since[link]; {
	case e.Kind == trace.LinkUp && !up:
		u.since[link] = step
	case e.Kind == trace.LinkDown && up:
		u.end(link, step)
	}
}

// end ends the span of a link, and merges it with an equal span of the opposite direction.
func (u *upLinks) end(link pair, step int) {
	s, back := upSpan{link, u.since[link], step}, upSpan{pair{link.b, link.a}, u.since[link], step}
	delete(u.since, link)
	if s.from == s.until || len(u.spans) > 2*maxSpans { // too many even if all were merged
		return
	}
	if u.spans[back] {
		delete(u.spans, back)
		s.pair = either(link.a, link.b)
		u.spans[s] = false
	} else {
		u.spans[s] = true
	}
}

// finish ends the spans of the links that are up at the end of the run.
func (u *upLinks) finish() {
	for link := range u.since {
		u.end(link, u.axis.n+1)
	}
}

// coded returns, for each step, the spans that begin at it: both nodes, and twice the end
// plus 1 for one direction only.
func (u *upLinks) coded() []string {
	steps := make([]strings.Builder, u.axis.n)
	for _, s := range slices.SortedFunc(maps.Keys(u.spans), func(x, y upSpan) int { return cmp.Or(int(x.a-y.a), int(x.b-y.b), x.until-y.until) }) {
		end := 2 * s.until
		if u.spans[s] {
			end++
		}
		coded(&steps[s.from-1], 2, int(s.a), int(s.b), end)
	}
	texts := make([]string, len(steps))
	for i := range steps {
		texts[i] = steps[i].String()
	}
	return texts
}

// ground is the part of a picture that only a field has.
type ground struct {
	Paths, Links string // SVG paths: of the moving nodes, and of links without their traffic
	Wires        string // the same for wires in a mesh with radios
	Bar          string
	BarLabel     Label
	Key          string // the caption
	linkless     bool   // there are too many links to draw
}

// ground draws the field of a layout at the start of the run, and its links if they are plain.
func (r *Run) ground(l *Layout, plain bool) *ground {
	f := r.mesh.Field
	g := &ground{linkless: len(r.up.spans) > maxSpans || len(f.Up) > 2*maxStartLinks}
	var bar, paths, links, wires path
	bar.to("M", 1, l.Height-12)
	bar.to("v", 5)
	bar.to("h", l.Map.Bar)
	bar.to("v", -5)
	for _, corners := range l.Map.Paths {
		command := "M"
		for _, c := range corners {
			paths.to(command, c[0], c[1])
			command = "L"
		}
	}
	drawn := map[pair]bool{}
	for _, ends := range f.Up {
		if link := endsOf(ends); plain && !g.linkless && !drawn[link] {
			drawn[link] = true
			lines := &links
			if r.channel.isWire(ends) {
				lines = &wires
			}
			lines.to("M", l.Nodes[link.a][0], l.Nodes[link.a][1])
			lines.to("L", l.Nodes[link.b][0], l.Nodes[link.b][1])
		}
	}
	g.Bar, g.Paths, g.Links, g.Wires = bar.String(), paths.String(), links.String(), wires.String()
	g.BarLabel = Label{round(l.Map.Bar + 8), round(l.Height - 6), "start", l.Map.BarText + ", north is up"}
	g.Key = r.groundKey(g)
	return g
}

func (r *Run) groundKey(g *ground) string {
	key := "The map is to scale."
	if r.mesh.Field.Moves {
		key += " It shows the start of the run until you select a time."
	}
	if g.Paths != "" {
		key += " Dotted lines are the paths of the moving nodes."
	}
	if g.linkless {
		return key + " There are too many links to draw."
	}
	if !r.links.drawn {
		key += " Lines are the links that are up. With over " + human.Count(mostDrawn) + " links in the run, their traffic is not drawn."
	}
	return key
}

// fieldSlider is the data from which the script draws a field at any step.
type fieldSlider struct {
	Places []string `json:"places,omitempty"` // by step, x and y of each node, in units of Unit; absent if no node moves
	Unit   float64  `json:"unit"`             // in pixels
	Up     []string `json:"up,omitempty"`     // see upLinks.coded; absent if there are too many
}

func (r *Run) fieldSlider(p *picture) *fieldSlider {
	s := &fieldSlider{Unit: max(p.Width, p.Height) / (64*64 - 1)}
	if !p.Ground.linkless {
		s.Up = r.up.coded()
	}
	for step := 1; r.mesh.Field.Moves && step <= r.axis.n; step++ {
		var places strings.Builder
		for node := range r.mesh.Names {
			at := p.Map.At(node, min(time.Duration(step)*r.axis.step, r.reached()))
			coded(&places, 2, int(math.Round(at[0]/s.Unit)), int(math.Round(at[1]/s.Unit)))
		}
		s.Places = append(s.Places, places.String())
	}
	return s
}
