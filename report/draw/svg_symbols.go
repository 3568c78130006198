package draw

import (
	"fmt"

	"meshsim/internal/text/xmlout"
)

const symbolReach = 1.4 // the room for a symbol, in radii of a plain node

func (s *sheet) drawSymbols() {
	for i, n := range s.picture.Nodes {
		shapes, title := "", n.ID
		for _, symbol := range n.Symbols {
			shapes += symbol.SVG(s.at[i].x, s.at[i].y, s.radius)
			title += ", " + symbol.Text
		}
		fmt.Fprintf(s.out, "<g stroke=\"%s\"><title>%s</title>%s</g>\n", ink, xmlout.Escape(title), shapes)
	}
}

func (s *sheet) symbolLegend() (entries []legendEntry) {
	for _, symbol := range s.picture.Legend {
		entries = append(entries, legendEntry{`<g stroke="` + ink + `">` + symbol.SVG(7, 0, 6) + `</g>`, 14, symbol.Text})
	}
	return entries
}
