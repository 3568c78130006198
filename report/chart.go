package report

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"meshsim/internal/text/scale"
)

// plot is a chart that is stretched to the width of its column: a step of time, or a
// column of a distribution, is one unit wide. Its texts keep their size.
type plot struct {
	Columns int
	Height  int
	Layers  []layer
	Lines   []upright
	Texts   []note
	Label   string // for who can't see it; "" if the text beside it says the same
}

// layer is a shape with a class of the style sheet.
type layer struct{ Class, Path string }

// upright is a vertical line at a share of the width, in percent, from Top down.
type upright struct {
	X   float64
	Top int
}

// note is a text at a share of the width, in percent.
type note struct {
	X      float64
	Y      int
	Class  string
	Anchor string
	Text   string
}

// gridLine adds a horizontal line at y pixels from the top, labelled left of the plot.
func (p *plot) gridLine(y float64, label string) {
	var line path
	line.to("M", 0, y)
	line.to("H", float64(p.Columns))
	p.Layers = slices.Insert(p.Layers, 0, layer{"grid", line.String()})
	p.Texts = append(p.Texts, note{0, int(math.Round(y)) + 4, "tick", "end", label})
}

const minGap = 14 // pixels between the labels of a y axis

// linearAxis adds a y axis for counts from 0 to top. Each label is the count times factor.
func (p *plot) linearAxis(top, factor float64) {
	height := float64(p.Height)
	step := scale.RoundUp(max(1, math.Ceil(top*max(minGap/height, 0.2))))
	for v := 0.0; v <= top; v += step {
		p.gridLine(height-height*v/max(top, 1), amount(v*factor))
	}
}

// rateAxis adds a y axis for counts per step from 0 to top, labelled per second.
func (p *plot) rateAxis(top int64, a axis) {
	if a.step%3 != 0 { // round counts are round rates
		p.linearAxis(float64(top), a.perSecond(1))
		return
	}
	p.fractionalAxis(a.perSecond(float64(top)), "")
}

// fractionalAxis adds a y axis from 0 to a top that may be below 1.
func (p *plot) fractionalAxis(top float64, unit string) {
	const resolution = 1e9
	height := float64(p.Height)
	step := scale.RoundUp(max(1, math.Floor(resolution*top*max(minGap/height, 0.2)))) / resolution
	for i := 0.0; top > 0 && i*step <= top; i++ {
		p.gridLine(height-height*i*step/top, amount(i*step)+unit)
	}
}

// path builds the data of an SVG path with as few characters as it takes.
type path struct{ strings.Builder }

func (p *path) to(command string, numbers ...float64) {
	p.WriteString(command)
	for i, n := range numbers {
		if i > 0 {
			p.WriteByte(' ')
		}
		p.WriteString(short(n))
	}
}

// short is a number with at most one decimal.
func short(n float64) string { return strconv.FormatFloat(math.Round(n*10)/10, 'f', -1, 64) }

// area fills a series from the ground up. What is there at all can be seen.
func area(values []float64, top float64, height int) string {
	var p path
	h := float64(height)
	p.to("M", 0, h)
	last := h
	for i, v := range values {
		y := h
		if v > 0 {
			y = h - max(1.5, min(1, v/max(top, 1e-9))*h)
		}
		if y = math.Round(y*10) / 10; y != last {
			p.to("H", float64(i))
			p.to("V", y)
		}
		last = y
	}
	p.to("H", float64(len(values)))
	p.to("V", h)
	return p.String() + "z"
}

func (s series) floats() []float64 {
	out := make([]float64, len(s))
	for i, v := range s {
		out[i] = float64(v)
	}
	return out
}

// rooted shows small numbers beside large ones.
func (s series) rooted() []float64 {
	out := s.floats()
	for i, v := range out {
		out[i] = math.Sqrt(max(v, 0))
	}
	return out
}

func (s series) area(top int64, height int) string { return area(s.floats(), float64(top), height) }

const sparkHeight = 18

// sparkline is a small chart of what went well below what did not; nil if nothing happened.
func sparkline(good, bad series) *plot {
	all := good.plus(bad)
	if all.max() == 0 {
		return nil
	}
	p := &plot{Columns: len(all), Height: sparkHeight}
	if bad.max() > 0 {
		p.Layers = append(p.Layers, layer{"bad", all.area(all.max(), sparkHeight)})
	}
	if good.max() > 0 {
		p.Layers = append(p.Layers, layer{"good", good.area(all.max(), sparkHeight)})
	}
	return p
}
