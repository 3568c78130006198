package draw

import (
	"fmt"
	"math"
	"strings"
	"time"

	"meshsim/internal/text/scale"
)

const (
	mapSide     = 760.0 // pixels
	minMapSide  = 480.0
	mapMargin   = 110.0 // room for the names of nodes at the sides
	trailColour = "#0072b2"
	aheadStyle  = ` stroke-dasharray="0.1 6"`
)

// fitField places the nodes of a field. The size of the sheet doesn't depend on the time.
func (s *sheet) fitField() {
	side := min(mapSide, max(minMapSide, 100*math.Sqrt(float64(len(s.picture.Nodes))))) // a small map keeps its text legible in print
	s.ground = s.picture.Field.fit(box{mapMargin, header + margin/2, mapMargin + side, header + margin/2 + side})
	s.at, s.radius = s.ground.nodes(s.picture.At), radius
	s.width = max(side+2*mapMargin, 6.2*float64(len(s.caption))+margin)
	s.height = header + s.ground.height + margin + 2*footer
	if len(s.at) > maxAllNamed {
		s.radius = radius / 2
	}
}

// trailTime returns a round duration in which a typical node moves a short way on the map.
func (f *Field) trailTime() time.Duration {
	metres := max(f.Size()) / max(12, 2*math.Sqrt(float64(f.Movers)))
	seconds := min(metres/f.speed, f.end.Seconds())
	for _, unit := range []time.Duration{time.Hour, time.Minute} {
		if seconds >= unit.Seconds() {
			return time.Duration(scale.RoundDown(seconds/unit.Seconds())) * unit
		}
	}
	return time.Duration(math.Round(scale.RoundDown(seconds) * 1e9))
}

func (s *sheet) scaleBar(length float64, text string) {
	x, y := margin/2, s.height-footer-8
	fmt.Fprintf(s.out, "<path id=\"scale\" d=\"M%.0f %.0fv5h%.1fv-5\" fill=\"none\" stroke=\"%s\"/>\n", x, y-7, length, ink)
	s.text(Text{x + length + 8, y, "start", text + ", north is up"})
}

// drawField draws the scale bar, and the trails of moving nodes with their legend.
func (s *sheet) drawField() {
	f, y := s.picture.Field, s.height-footer-8
	s.scaleBar(s.ground.Bar, s.ground.BarText)
	if f.Movers == 0 {
		return
	}
	at, span := s.picture.At, f.trailTime()
	fmt.Fprintf(s.out, "<g stroke=\"%s\" stroke-opacity=\"0.25\" stroke-width=\"%.1f\" stroke-linecap=\"round\" stroke-linejoin=\"round\" fill=\"none\">\n", trailColour, s.radius*0.6)
	for node := range f.Tracks {
		s.trail(s.ground.Path(node, at-span, at), "")
		s.trail(s.ground.Path(node, at, at+span), aheadStyle)
	}
	x := s.width - 400
	s.trail([][2]float64{{x, y - 4}, {x + 24, y - 4}}, "")
	s.trail([][2]float64{{x + 190, y - 4}, {x + 214, y - 4}}, aheadStyle)
	fmt.Fprintln(s.out, "</g>")
	text := scale.Duration(span, 3)
	s.text(Text{x + 32, y, "start", "path in the last " + text})
	s.text(Text{x + 222, y, "start", "path in the next " + text})
}

func (s *sheet) trail(path [][2]float64, style string) {
	if path == nil {
		return
	}
	points := make([]string, len(path))
	for i, p := range path {
		points[i] = fmt.Sprintf("%.1f,%.1f", p[0], p[1])
	}
	fmt.Fprintf(s.out, "<polyline points=\"%s\"%s/>\n", strings.Join(points, " "), style)
}
