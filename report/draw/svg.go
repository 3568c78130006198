package draw

import (
	"bufio"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"meshsim/internal/text/human"
	"meshsim/internal/text/scale"
	"meshsim/internal/text/xmlout"
)

// These are the measures of a picture, in pixels.
const (
	edgeLength          = 78.0 // desired between neighbours
	margin              = 60.0
	header              = 56.0 // title and caption
	footer              = 34.0 // legend
	legendRow           = 22.0 // each further row of the legend
	radius              = 8.0  // of a node
	fontSize            = 12.0
	minWidth            = 420.0  // of the picture
	maxSide             = 1300.0 // of the longer side, unless names would collide
	minEdge             = 44.0   // edge length in a picture that would exceed maxSide
	minGap              = 2.6 * radius
	maxNamedBesideSites = 30
	maxLabelledEdges    = 40 // with more edges, their latencies would hide the graph
)

// palette is that of Okabe and Ito, which colour-blind readers can tell apart too.
var palette = []string{"#56b4e9", "#e69f00", "#009e73", "#f0e442", "#cc79a7", "#0072b2", "#d55e00", "#999999"}

const (
	ink        = "#222222"
	lineColour = "#9aa5b1"
	warning    = "#c81d25" // cut points and bridges
	otherNode  = "#b8c0c8" // beside candidate sites

	bridgeStyle   = ` stroke="` + warning + `" stroke-width="2.4"`
	downStyle     = ` stroke="` + warning + `" stroke-opacity=".6" stroke-dasharray="1.5 4"`
	newStyle      = ` stroke="#007a58" stroke-width="4"`
	proposalStyle = newStyle + ` stroke-dasharray="9 4"`
)

// SVG draws the graph. Nodes are at their known places, or where stress majorization puts
// them; cut points and bridges are red.
func (p *Picture) SVG(w io.Writer) error {
	edges := p.edges()
	s := sheet{out: bufio.NewWriter(w), picture: p, edges: edges, caption: p.Caption, radios: p.hasRadios()}
	if len(p.Links) > 0 && s.sameLatency() && !s.radios && p.Ramp == nil && p.Legend == nil {
		s.caption += ", " + shortLatency(p.Links[0].Latency) + " per link"
	}
	if p.Field != nil {
		s.fitField()
	} else {
		s.at = layout(p, edges)
		s.fit()
	}
	s.width = max(s.width, 9.5*float64(utf8.RuneCountInString(p.Title))+margin)
	legend := s.legendRows()
	height := s.height + legendRow*float64(max(len(legend)-1, 0))
	fmt.Fprintf(s.out, "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%.0f\" height=\"%.0f\" viewBox=\"0 0 %.0f %.0f\" font-family=\"Liberation Sans, Arial, sans-serif\" font-size=\"%.0f\">\n",
		s.width, height, s.width, height, fontSize)
	fmt.Fprintf(s.out, "<title>%s</title>\n<rect width=\"100%%\" height=\"100%%\" fill=\"white\"/>\n", xmlout.Escape(p.Title))
	fmt.Fprintf(s.out, "<text x=\"%.0f\" y=\"26\" font-size=\"17\" font-weight=\"bold\" fill=\"%s\">%s</text>\n", margin/2, ink, xmlout.Escape(p.Title))
	fmt.Fprintf(s.out, "<text x=\"%.0f\" y=\"46\" fill=\"#555555\">%s</text>\n", margin/2, xmlout.Escape(s.caption))
	if p.Field != nil {
		s.drawField()
	} else if s.metres > 0 {
		metres := scale.RoundDown(s.width / 5 * s.metres)
		s.scaleBar(metres/s.metres, "about "+Distance(metres))
	}
	s.drawEdges()
	s.drawProposals()
	if p.Legend != nil {
		s.drawSymbols()
	} else {
		s.drawNodes()
	}
	s.drawLabels()
	s.drawLegend(legend)
	fmt.Fprintln(s.out, "</svg>")
	return s.out.Flush()
}

// sheet is a picture being drawn.
type sheet struct {
	out           *bufio.Writer
	picture       *Picture
	edges         []edge
	at            []point // in pixels after fit
	width, height float64
	radius        float64 // of a node
	caption       string
	ground        *Map    // nil without a field
	metres        float64 // per pixel, if nodes outside a field are at their places; else 0
	radios        bool    // the picture has radio links
}

// fit scales positions from edge lengths to pixels, and pushes apart nodes that overlap.
func (s *sheet) fit() {
	s.radius = radius
	low, high := bounds(s.at)
	zoom, gap := edgeLength, minGap
	if s.picture.Legend != nil {
		zoom, gap = zoom*symbolReach, gap*symbolReach
	}
	if wide := (high.x - low.x) * zoom; wide > 0 && wide < minWidth-2*margin {
		zoom *= min(3, (minWidth-2*margin)/wide)
	}
	side := max(high.x-low.x, high.y-low.y)
	if side*zoom > maxSide-2*margin {
		zoom = min(zoom, max(minEdge, (maxSide-2*margin)/side))
	}
	rescale(s.at, low, zoom)
	if side > 0 {
		s.metres = extent(s.picture.Nodes) / (side * zoom)
	}
	separate(s.at, gap)
	low, high = bounds(s.at)
	for i := range s.at {
		s.at[i] = point{s.at[i].x - low.x + margin, s.at[i].y - low.y + header + margin/2}
	}
	s.width = max(minWidth, high.x-low.x+2*margin, float64(len(s.caption))*6.6+margin)
	s.height = header + high.y - low.y + margin + footer
	if s.metres > 0 {
		s.height += legendRow // for the scale bar
	}
	if spare := s.width - (high.x - low.x) - 2*margin; spare > 0 {
		for i := range s.at {
			s.at[i].x += spare / 2
		}
	}
}

// separate pushes apart nodes that are closer than least. It compares all pairs, and
// leaves pictures alone that are too large to be read.
func separate(at []point, least float64) {
	if len(at) > maxRefined {
		return
	}
	for range 60 {
		moved := false
		for i := range at {
			for j := range i {
				gap := at[i].sub(at[j])
				d := gap.length()
				if d >= least {
					continue
				}
				if d < 1e-6 {
					sin, cos := math.Sincos(float64(i))
					gap, d = point{cos, sin}, 1
				}
				push := (least - min(d, least)) / 2 / d
				at[i] = point{at[i].x + gap.x*push, at[i].y + gap.y*push}
				at[j] = point{at[j].x - gap.x*push, at[j].y - gap.y*push}
				moved = true
			}
		}
		if !moved {
			return
		}
	}
}

func (s *sheet) drawEdges() {
	fmt.Fprintf(s.out, "<g stroke=\"%s\" stroke-width=\"1.4\" fill=\"none\">\n", lineColour)
	for i := range s.edges {
		e := &s.edges[i]
		a, b := s.at[e.a], s.at[e.b]
		style := ""
		if e.anyLink().Added {
			style = newStyle
		} else if e.anyLink().Bridge {
			style = bridgeStyle
		} else if s.radios && !e.anyLink().Radio {
			style = wireStyle
		}
		if e.anyLink().Radio {
			style += radioStyle
		}
		if e.down() {
			style = downStyle
		}
		if stroke := e.anyLink().Stroke; stroke != nil {
			style = stroke.style()
		}
		fmt.Fprintf(s.out, "<line x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\"%s><title>%s</title></line>\n", a.x, a.y, b.x, b.y, style, xmlout.Escape(s.describe(e)))
		if e.forward == nil || e.backward == nil {
			l := e.anyLink()
			s.arrow(s.at[l.From], s.at[l.To])
		}
	}
	fmt.Fprintln(s.out, "</g>")
}

func (s *sheet) drawProposals() {
	for _, p := range s.picture.Proposals {
		a, b := s.at[p.A], s.at[p.B]
		fmt.Fprintf(s.out, "<path d=\"M%.1f %.1fL%.1f %.1f\"%s/>\n", a.x, a.y, b.x, b.y, proposalStyle)
	}
}

// drawLabels writes the names of the nodes and, in a small graph, the latencies of its
// links, unless they are equal and in the caption.
func (s *sheet) drawLabels() {
	if s.ground != nil && len(s.at) > maxRefined { // too crowded for names
		return
	}
	l, names := s.nodeLabels()
	placed := l.placeAll(names)
	if s.ground != nil { // nodes of a field can't be pushed apart
		placed = l.legibleNames(names, placed, 0)
	}
	if s.picture.Legend != nil {
		s.drawLinkLabels(l, names, 11, ink, func(e *edge) string { return e.anyLink().Label })
	} else if len(s.edges) <= maxLabelledEdges && (s.radios || !s.sameLatency()) {
		s.drawLinkLabels(l, names, 9, "#667", s.latency)
	}
	fmt.Fprintf(s.out, "<g fill=\"%s\" stroke=\"white\" stroke-width=\"2.5\" paint-order=\"stroke\">\n", ink)
	for _, t := range placed {
		s.text(t)
	}
	fmt.Fprintln(s.out, "</g>")
}

// nodeLabels returns the labels of the nodes, not placed yet.
func (s *sheet) nodeLabels() (*labeller, []label) {
	l := &labeller{at: s.at, radius: s.radius, font: fontSize, edges: s.edges, paper: box{2, header, s.width - 2, s.height - footer}}
	if s.picture.Legend != nil {
		l.radius *= symbolReach
	}
	var names []label
	for i := range s.picture.Nodes {
		name := s.picture.Nodes[i].displayName() + s.picture.Nodes[i].Note
		if s.picture.Ramp != nil && s.picture.Nodes[i].Value == nil && len(s.at) > maxNamedBesideSites {
			name = "" // the values of the sites matter more
		}
		names = append(names, l.nodeLabel(i, name))
	}
	return l, names
}

// drawLinkLabels writes texts on the links, clear of the names.
func (s *sheet) drawLinkLabels(l *labeller, names []label, font float64, colour string, text func(*edge) string) {
	fmt.Fprintf(s.out, "<g font-size=\"%g\" fill=\"%s\" stroke=\"white\" stroke-width=\"3\" paint-order=\"stroke\">\n", font, colour)
	small := *l
	small.font, small.edges = font, nil // they are drawn on the lines
	all := slices.Clone(names)
	for i := range s.edges {
		e := &s.edges[i]
		if s.at[e.a].sub(s.at[e.b]).length() > 50 && text(e) != "" {
			all = append(all, small.linkLabel(e.a, e.b, text(e), 0))
		}
	}
	for i := len(names); i < len(all); i++ {
		all[i].chosen = small.best(all[:i+1], i)
		s.text(all[i].places[all[i].chosen].text(all[i].text))
	}
	fmt.Fprintln(s.out, "</g>")
}

func (s *sheet) text(t Text) {
	anchor := ""
	if t.Anchor != "start" {
		anchor = fmt.Sprintf(" text-anchor=\"%s\"", t.Anchor)
	}
	fmt.Fprintf(s.out, "<text x=\"%.1f\" y=\"%.1f\"%s>%s</text>\n", t.X, t.Y, anchor, xmlout.Escape(t.Text))
}

// sameLatency reports whether all links have the same latency.
func (s *sheet) sameLatency() bool {
	for i := range s.picture.Links {
		if s.picture.Links[i].Latency != s.picture.Links[0].Latency {
			return false
		}
	}
	return true
}

// arrow points at the receiving end of a one-way link.
func (s *sheet) arrow(from, to point) {
	along := to.sub(from)
	d := max(along.length(), 1e-9)
	u := point{along.x / d, along.y / d}
	tip := point{to.x - u.x*(s.radius+2), to.y - u.y*(s.radius+2)}
	back := point{tip.x - u.x*8, tip.y - u.y*8}
	colour := lineColour
	if s.radios { // among dashes, a grey arrow is hard to see
		colour = ink
	}
	fmt.Fprintf(s.out, "<path d=\"M%.1f %.1fL%.1f %.1fL%.1f %.1fZ\" fill=\"%s\" stroke=\"none\"/>\n",
		tip.x, tip.y, back.x-u.y*4, back.y+u.x*4, back.x+u.y*4, back.y-u.x*4, colour)
}

// latency is the label of a link. A radio link has its levels instead.
func (s *sheet) latency(e *edge) string {
	if e.anyLink().Radio {
		return e.levels()
	}
	if e.forward != nil && e.backward != nil && e.forward.Latency != e.backward.Latency {
		return shortLatency(e.forward.Latency) + "/" + shortLatency(e.backward.Latency)
	}
	return shortLatency(e.anyLink().Latency)
}

// shortLatency formats a latency with about three significant digits.
func shortLatency(d time.Duration) string {
	switch {
	case d >= 10*time.Second:
		return d.Round(time.Second / 10).String()
	case d >= time.Second:
		return d.Round(10 * time.Millisecond).String()
	case d >= 10*time.Millisecond:
		return d.Round(100 * time.Microsecond).String()
	case d >= time.Millisecond:
		return d.Round(10 * time.Microsecond).String()
	}
	return d.String()
}

func (s *sheet) describe(e *edge) string {
	var directions []string
	for _, l := range []*Link{e.forward, e.backward} {
		if l == nil {
			continue
		}
		text := s.picture.Nodes[l.From].ID + " → " + s.picture.Nodes[l.To].ID + ": "
		switch {
		case l.Level != nil:
			text += fmt.Sprintf("radio, %.1f dBm", *l.Level)
		case l.Radio:
			text += "radio"
		default:
			text += l.Latency.String()
		}
		if l.Bandwidth > 0 {
			text += fmt.Sprintf(", %d bit/s", l.Bandwidth)
		}
		if l.Loss != "" {
			text += ", loss " + l.Loss
		}
		directions = append(directions, text)
	}
	return strings.Join(directions, "\n")
}

func (s *sheet) drawNodes() {
	degree := make([]int, len(s.at))
	for _, e := range s.edges {
		degree[e.a]++
		degree[e.b]++
	}
	fmt.Fprintf(s.out, "<g stroke=\"%s\" stroke-width=\"1\">\n", ink)
	for i := range s.picture.Nodes {
		n, style := &s.picture.Nodes[i], ""
		if n.Cut {
			style = fmt.Sprintf(" stroke=\"%s\" stroke-width=\"%g\"", warning, 3*s.radius/radius)
		}
		text := n.ID
		if n.Label != "" && n.Label != n.ID {
			text += " (" + n.Label + ")"
		}
		if n.Role != "" {
			text += ", " + n.Role
		}
		text += ", " + n.Kind + ", " + human.PlainPlural(degree[i], "link", "links")
		fill, r := palette[n.Group%len(palette)], s.radius
		switch ramp := s.picture.Ramp; {
		case ramp != nil && n.Value != nil:
			fill, text = ramp.colour(*n.Value), n.ID
		case ramp != nil:
			fill, r, style = otherNode, r/2, ` stroke="none"`
		}
		if n.isRouter() {
			fmt.Fprintln(s.out, routerMark(s.at[i], r))
		}
		fmt.Fprintf(s.out, "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"%.0f\" fill=\"%s\"%s><title>%s</title></circle>\n",
			s.at[i].x, s.at[i].y, r, fill, style, xmlout.Escape(text))
	}
	fmt.Fprintln(s.out, "</g>")
}

// routerMark returns the dark square behind a router of this radius.
func routerMark(at point, r float64) string {
	r += 2
	return fmt.Sprintf(`<rect x="%.1f" y="%.1f" width="%.0f" height="%.0f" fill="%s"/>`, at.x-r, at.y-r, 2*r, 2*r, ink)
}
