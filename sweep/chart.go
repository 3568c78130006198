package sweep

import (
	"cmp"
	"html/template"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"meshsim/internal/text/scale"
)

// chart shows a metric at all points: one key along the axis, one as lines, and a panel
// for each combination of the others. Error bars are confidence intervals.
type chart struct {
	Metric        string
	Title         string // with the unit
	Key           string // explains dashed bars and hollow symbols
	Aliases       string // other metrics with the same values
	Width, Height int
	Right, Middle int    // of the x axis
	XKey, LineKey string // "" if there is none
	Slant         int    // of the labels of the x axis, in degrees; 0 if they fit side by side
	KeyY          int    // of XKey in a panel
	Panels        []panel
	Legend        []legendEntry
	LegendY       int
}

type panel struct {
	Title  string
	Y      int // of its top
	Ticks  []mark
	Labels []mark // below the axis
	Lines  []chartLine
}

// mark is a text at a place of an axis.
type mark struct {
	At   float64
	Text string
}

type chartLine struct {
	seriesStyle
	Path   string // between the means
	Points []chartPoint
}

type chartPoint struct {
	X, Y, Low, High float64
	Scale           float64 // of the symbol
	Text            string  // tooltip
	Unreliable      bool    // the bar is dashed
	Partial         bool    // the symbol is hollow: some runs lack the value or are censored
}

type legendEntry struct {
	X, Y int
	seriesStyle
	Text string
}

// Measures of a panel in px. In a column of 8.5 cm, labels have 8 pt and notes 7 pt.
const (
	chartWidth  = 480
	panelHeight = 290
	plotLeft    = 64
	plotRight   = 470
	plotTop     = 52
	plotBottom  = 240
	charWidth   = 9
	legendRow   = 22
	legendLine  = 46 // room for the sample of a line
)

// colours can be told apart by people who are colour-blind, on light and dark ground
// (Okabe and Ito).
var colours = []string{"#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#808080"}

// symbols are shapes around 0. With dashes, they tell lines apart without colour.
var symbols = []string{
	"m-5,0a5,5 0 1,0 10,0a5,5 0 1,0 -10,0", // circle
	"m0,-6l5.5,9h-11z",                     // triangle
	"m-4,-4h8v8h-8z",                       // square
	"m-1,-6h2v5h5v2h-5v5h-2v-5h-5v-2h5z",   // plus
	"m0,6l5.5,-9h-11z",                     // triangle, pointing down
	"m0,-6l5,6l-5,6l-5,-6z",                // diamond
	"m-4,-5h8l-8,10h8z",                    // hourglass
	"m6,0l-9,5.5v-11z",                     // triangle, pointing right
}

var dashes = []string{"none", "8 4", "2 3", "9 3 2 3", "4 5"}

type seriesStyle struct{ Colour, Mark, Dash string }

// styleOf returns the style of a series. The lists have coprime lengths, so 40 series differ in greyscale.
func styleOf(i int) seriesStyle {
	return seriesStyle{colours[i%len(colours)], symbols[i%len(symbols)], dashes[i%len(dashes)]}
}

// axes are the roles of the keys in charts. A key is given by its number; −1: none.
type axes struct {
	x, line int
	panels  []int
}

// axes puts the key with most values along the axis, and the next one into lines.
func (r *Results) axes() axes {
	order := make([]int, len(r.Plan.Keys))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(len(r.valuesOf(b)), len(r.valuesOf(a))) })
	a := axes{-1, -1, nil}
	if len(order) > 0 {
		a.x = order[0]
	}
	if len(order) > 1 {
		a.line, a.panels = order[1], slices.Sorted(slices.Values(order[2:]))
	}
	return a
}

// maxCategories limits the x axis. A table ranks more of them better.
const maxCategories = 60

func (r *Results) fitsChart() bool {
	values := r.valuesOf(r.axes().x)
	return len(values) <= maxCategories || newXAxis(values).numeric
}

// valuesOf returns the values of a key as texts, in the order of the plan.
func (r *Results) valuesOf(key int) []string {
	if key < 0 {
		return []string{""}
	}
	var all []string
	for i := range r.Points {
		all = append(all, valueLabel(r.Points[i].Values[key]))
	}
	return distinct(all)
}

func (r *Results) keyName(key int) string {
	if key < 0 {
		return ""
	}
	return r.Plan.Keys[key]
}

// chart draws a metric.
func (r *Results) chart(m metric) *chart {
	at := make([]Summary, len(r.Points))
	for i := range at {
		at[i] = m.summarize(r.Points[i].Runs, Confidence)
	}
	a := r.axes()
	y := newYAxis(m, at)
	c := &chart{
		Metric: m.name, Title: m.title(), Width: chartWidth,
		XKey: capitalized(words(r.keyName(a.x))), LineKey: words(r.keyName(a.line)),
	}
	if y.unit.Name != "" {
		c.Title += " (" + y.unit.Name + ")"
	}
	if siteKey.MatchString(r.keyName(a.x)) {
		c.XKey = "Site"
	}
	x, height := newXAxis(r.valuesOf(a.x)), panelHeight
	if x.logarithmic {
		c.XKey += " (log scale)"
	}
	c.Width += x.right - plotRight
	c.Right, c.Middle = x.right, (plotLeft+x.right)/2
	degrees, depth := x.slant()
	c.Slant, height = degrees, height+depth
	groups, titles := r.panelsOf(a)
	for i, points := range groups {
		p := panel{Title: titles[i], Y: i * height, Labels: x.labels()}
		for _, tick := range y.ticks {
			p.Ticks = append(p.Ticks, mark{y.at(tick * y.unit.Size), tickText(tick)})
		}
		r.fillPanel(&p, m, a, points, at, x, y)
		c.Panels = append(c.Panels, p)
	}
	c.KeyY, c.LegendY, c.Height = height-10, len(groups)*height, len(groups)*height
	if a.line >= 0 {
		c.addLegend(r.valuesOf(a.line))
	}
	if c.Key = markKey(at); c.Key != "" {
		c.Height += legendRow
	}
	return c
}

// Wide reports whether the chart needs a row of the page to itself.
func (c *chart) Wide() bool { return c.Width > chartWidth }

// markKey explains the marks that some of the points have.
func markKey(at []Summary) string {
	var parts []string
	if slices.ContainsFunc(at, func(s Summary) bool { return s.seedsNeeded() > 0 }) {
		parts = append(parts, "dashed bar: too few runs")
	}
	if slices.ContainsFunc(at, func(s Summary) bool { return s.N > 0 && (s.N < s.Runs || s.Censored > 0) }) {
		parts = append(parts, "hollow: missing or censored values")
	}
	return strings.Join(parts, "; ")
}

func textWidth(text string) int { return charWidth * utf8.RuneCountInString(text) }

// addLegend lists the lines below the panels, in as many rows as they need.
func (c *chart) addLegend(lines []string) {
	x, y := 12+textWidth(c.LineKey), 0
	for i, text := range lines {
		if x+legendLine+textWidth(text) > chartWidth {
			x, y = 0, y+legendRow
		}
		c.Legend = append(c.Legend, legendEntry{x, y, styleOf(i), text})
		x += legendLine + 8 + textWidth(text)
	}
	c.Height += y + legendRow
}

// panelsOf groups the points by the keys that are neither along the axis nor lines.
func (r *Results) panelsOf(a axes) (groups [][]int, titles []string) {
	for i := range r.Points {
		var keys []string
		var values []any
		for _, k := range a.panels {
			keys, values = append(keys, r.Plan.Keys[k]), append(values, r.Points[i].Values[k])
		}
		title := settingsText(keys, values)
		at := slices.Index(titles, title)
		if at < 0 {
			at = len(titles)
			titles, groups = append(titles, title), append(groups, nil)
		}
		groups[at] = append(groups[at], i)
	}
	return groups, titles
}

func (r *Results) fillPanel(p *panel, m metric, a axes, points []int, at []Summary, x xAxis, y yAxis) {
	lines := r.valuesOf(a.line)
	for l, name := range lines {
		line := chartLine{seriesStyle: styleOf(l)}
		for _, i := range points {
			n := at[i]
			if r.valueText(i, a.line) != name || n.N == 0 {
				continue
			}
			low, high := errorBar(n)
			c := chartPoint{
				X: x.at(r.valueText(i, a.x), l, len(lines)), Y: y.at(n.Mean), Low: y.at(low), High: y.at(high),
				Text:       settingsText(r.Plan.Keys, r.Points[i].Values) + ": " + m.estimate(n),
				Unreliable: !n.Reliable, Partial: n.N < n.Runs || n.Censored > 0,
			}
			line.Points = append(line.Points, c)
		}
		if x.numeric { // nothing lies between categories
			line.Path = pathThrough(line.Points)
		}
		p.Lines = append(p.Lines, line)
	}
	p.nestMarkers()
}

// nestMarkers enlarges each marker that later series would cover, since moving it would misstate its value.
func (p *panel) nestMarkers() {
	const near, growth, maxScale = 3, 0.6, 4
	above := map[float64][]float64{} // the Y of later markers, by X
	for _, line := range slices.Backward(p.Lines) {
		for i := range line.Points {
			at, covering := &line.Points[i], 0.0
			for _, y := range above[at.X] {
				if math.Abs(y-at.Y) < near {
					covering++
				}
			}
			at.Scale = rounded(min(1+growth*covering, maxScale))
			above[at.X] = append(above[at.X], at.Y)
		}
	}
}

// pathThrough joins points from left to right.
func pathThrough(points []chartPoint) string {
	var path strings.Builder
	command := "M"
	for _, p := range slices.SortedFunc(slices.Values(points), func(a, b chartPoint) int { return cmp.Compare(a.X, b.X) }) {
		path.WriteString(command + decimal(p.X) + " " + decimal(p.Y))
		command = "L"
	}
	return path.String()
}

func (r *Results) valueText(point, key int) string {
	if key < 0 {
		return ""
	}
	return valueLabel(r.Points[point].Values[key])
}

// errorBar returns the ends of the error bar of a mean.
func errorBar(s Summary) (low, high float64) {
	if !s.hasInterval() {
		return s.Mean, s.Mean
	}
	return s.Low, s.High
}

// yAxis is a vertical axis whose ticks are round in its unit.
type yAxis struct {
	unit  scale.Unit
	ticks []float64
}

func newYAxis(m metric, at []Summary) yAxis {
	low, high := math.Inf(1), math.Inf(-1)
	for _, s := range at {
		if s.N > 0 {
			from, to := errorBar(s)
			low, high = min(low, from), max(high, to)
		}
	}
	if low > high || low == 0 && high == 0 {
		low, high = 0, 1
	}
	size := max(high, -low)
	if high-low > 0.3*size || high-low < 1e-9*size {
		low, high = min(low, 0), max(high, 0) // close enough, or flat enough, to show how large the values are
	}
	unit := m.unit(size)
	return yAxis{unit, scale.Ticks(low/unit.Size, high/unit.Size)}
}

func (a yAxis) at(v float64) float64 {
	first, top := a.ticks[0], a.ticks[len(a.ticks)-1]
	return rounded(plotBottom - scale.Fraction(v/a.unit.Size, first, top)*(plotBottom-plotTop))
}

func rounded(v float64) float64 { return math.Round(v*10) / 10 }

func decimal(v float64) string { return strconv.FormatFloat(v, 'f', -1, 64) }

// write writes the chart as an SVG file.
func (c *chart) write(w io.Writer) error { return templates.ExecuteTemplate(w, "chart", c) }

var templates = template.Must(template.ParseFS(files, "page/*.html"))
