package draw

import (
	"fmt"
	"slices"
	"strings"
)

// In a picture with radios, wires are solid and dark, and radio links are dashed.
const (
	radioStyle = ` stroke-dasharray="5 3"`
	wireStyle  = ` stroke="` + ink + `" stroke-width="2.4"`
)

func (p *Picture) hasRadios() bool {
	return slices.ContainsFunc(p.Links, func(l Link) bool { return l.Radio })
}

// levels is the label of a radio link: the level of each direction, unless they are equal.
func (e *edge) levels() string {
	var texts []string
	for _, l := range []*Link{e.forward, e.backward} {
		if l != nil && l.Level != nil {
			texts = append(texts, fmt.Sprintf("%.0f", *l.Level))
		}
	}
	if texts == nil {
		return ""
	}
	return strings.Join(slices.Compact(texts), "/") + " dBm"
}

// radioLegend explains the lines of a picture with radios, in a row below the other legend.
func (s *sheet) radioLegend() {
	x, y := margin/2, s.height+legendRow-14
	entry := func(style, text string) {
		fmt.Fprintf(s.out, "<line x1=\"%.0f\" y1=\"%.0f\" x2=\"%.0f\" y2=\"%.0f\"%s/>\n", x, y-4, x+24, y-4, style)
		s.text(Text{x + 32, y, "start", text})
		x += 50 + 6*float64(len(text))
	}
	radio := ` stroke="` + lineColour + `" stroke-width="1.4"` + radioStyle
	entry(radio, "radio link")
	if slices.ContainsFunc(s.edges, func(e edge) bool { return e.forward == nil || e.backward == nil }) {
		s.arrow(point{x, y - 4}, point{x + 28 + s.radius, y - 4})
		entry(radio, "one way, to the receiver")
	}
	if slices.ContainsFunc(s.picture.Links, func(l Link) bool { return !l.Radio }) {
		entry(wireStyle, "wire")
	}
}
