package draw

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode/utf8"
)

// legendEntry explains one symbol. The symbol is SVG around the origin, and reaches to the right.
type legendEntry struct {
	symbol string
	width  float64 // of the symbol
	text   string
}

func lineEntry(style, text string) legendEntry {
	return legendEntry{`<line x2="24"` + style + `/>`, 24, text}
}

func swatch(x float64, fill, style string) string {
	return fmt.Sprintf(`<circle cx="%.0f" r="6" fill="%s"%s/>`, x, fill, style)
}

// nodeLegend lists the symbols of the picture's nodes.
func (s *sheet) nodeLegend() (entries []legendEntry) {
	if s.picture.Legend != nil {
		return s.symbolLegend()
	}
	nodes := s.picture.Nodes
	if s.picture.Ramp != nil {
		entries = s.picture.Ramp.legend()
	}
	groups := 0
	for _, n := range nodes {
		groups = max(groups, n.Group+1)
	}
	if groups > 1 {
		e := legendEntry{text: "communities: closely linked nodes"}
		for _, colour := range palette[:min(groups, len(palette))] {
			e.symbol, e.width = e.symbol+swatch(e.width+6, colour, ""), e.width+13
		}
		entries = append(entries, e)
	}
	if slices.ContainsFunc(nodes, func(n Node) bool { return n.isRouter() }) {
		entries = append(entries, legendEntry{routerMark(point{8, 0}, 6) + swatch(8, "white", ""), 16, "router"})
	}
	if slices.ContainsFunc(nodes, func(n Node) bool { return n.Cut }) {
		entries = append(entries, legendEntry{swatch(6, "white", ` stroke="`+warning+`" stroke-width="3"`), 12, "single point of failure (cut point)"})
	}
	return entries
}

// linkLegend lists the styles of the picture's links.
func (s *sheet) linkLegend() (entries []legendEntry) {
	plain := ` stroke="` + lineColour + `" stroke-width="1.4"`
	if s.radios {
		plain += radioStyle
	}
	oneWay := lineEntry(plain, "one way, to the receiver")
	oneWay.symbol += fmt.Sprintf(`<path d="M26 0l-8 4v-8z" fill="%s"/>`, ink)
	for _, row := range []struct {
		entry legendEntry
		has   func(edge) bool
	}{
		{lineEntry(bridgeStyle, "bridge"), func(e edge) bool { return e.anyLink().Bridge }},
		{lineEntry(plain, "radio link"), func(e edge) bool { return e.anyLink().Radio }},
		{lineEntry(downStyle+` stroke-width="1.4"`, "link cut by a fault"), edge.down},
		{oneWay, func(e edge) bool { return e.forward == nil || e.backward == nil }},
		{lineEntry(wireStyle, "wire"), func(e edge) bool { return s.radios && !e.anyLink().Radio }},
		{lineEntry(newStyle, "added link"), func(e edge) bool { return e.anyLink().Added }},
	} {
		if slices.ContainsFunc(s.edges, row.has) {
			entries = append(entries, row.entry)
		}
	}
	var strokes []*Stroke
	for _, e := range s.edges {
		if stroke := e.anyLink().Stroke; stroke != nil && !slices.Contains(strokes, stroke) {
			strokes = append(strokes, stroke)
			entries = append(entries, lineEntry(stroke.style(), stroke.Text))
		}
	}
	for _, p := range s.picture.Proposals {
		text := "proposed: " + s.picture.Nodes[p.A].displayName() + "–" + s.picture.Nodes[p.B].displayName()
		if p.Metres > 0 {
			text += ", " + Distance(p.Metres)
		}
		entries = append(entries, lineEntry(proposalStyle, text))
	}
	return entries
}

// legendRows breaks the legend into rows that fit the sheet.
func (s *sheet) legendRows() (rows [][]legendEntry) {
	x := s.width
	for _, e := range append(s.nodeLegend(), s.linkLegend()...) {
		if x += e.length(); x > s.width {
			rows, x = append(rows, nil), margin/2+e.length()
		}
		rows[len(rows)-1] = append(rows[len(rows)-1], e)
	}
	return rows
}

// length returns the room that an entry takes, with the gap after it.
func (e legendEntry) length() float64 {
	return e.width + 26 + 0.5*fontSize*float64(utf8.RuneCountInString(e.text))
}

// drawLegend draws the first row in the footer, and the others below it.
func (s *sheet) drawLegend(rows [][]legendEntry) {
	for i, row := range rows {
		x, y := margin/2, s.height-14+legendRow*float64(i)
		for _, e := range row {
			fmt.Fprintf(s.out, "<g transform=\"translate(%.0f %.0f)\">%s</g>\n", x, y-4, e.symbol)
			s.text(Text{x + e.width + 8, y, "start", e.text})
			x += e.length()
		}
	}
}

// Ramp gives the nodes that have a Value their colours.
type Ramp struct {
	Low, High float64
	Format    func(float64) string
}

// rampColours go from light to dark, so that they also work in grey and for colour-blind readers.
var rampColours = [][3]float64{{255, 244, 179}, {250, 160, 70}, {200, 50, 70}, {70, 15, 100}}

func (r *Ramp) colour(v float64) string {
	if math.IsNaN(v) {
		return "white"
	}
	at := float64(len(rampColours) - 1)
	if r.High > r.Low {
		at *= (v - r.Low) / (r.High - r.Low)
	}
	i := min(int(at), len(rampColours)-2)
	mix := func(channel int) int {
		return int(math.Round(rampColours[i][channel] + (rampColours[i+1][channel]-rampColours[i][channel])*(at-float64(i))))
	}
	return fmt.Sprintf("#%02x%02x%02x", mix(0), mix(1), mix(2))
}

func (r *Ramp) legend() []legendEntry {
	const steps = 8
	var bar strings.Builder
	for i := range steps {
		fmt.Fprintf(&bar, `<rect x="%d" y="-6" width="12" height="12" fill="%s"/>`, 12*i, r.colour(r.Low+(r.High-r.Low)*float64(i)/(steps-1)))
	}
	return []legendEntry{
		{bar.String(), 12 * steps, "candidate site: " + r.Format(r.Low) + " to " + r.Format(r.High)},
		{swatch(6, otherNode, ""), 12, "other node"},
	}
}
