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

	"meshsim/internal/output/human"
	"meshsim/internal/output/scale"
)

// chart shows a metric at all points: one key along the axis, one as lines, and a panel
// for each combination of the others. Error bars are confidence intervals.
type chart struct {
	Metric        string
	Title         string // with the unit
	Key           string // explains dashed bars and hollow symbols
	Aliases       string // other metrics with the same values
	Width, Height int
	XKey, LineKey string // "" if there is none
	Slanted       bool   // the labels of the x axis don't fit side by side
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
	Colour string
	Path   string // between the means
	Points []chartPoint
}

type chartPoint struct {
	X, Y, Low, High float64
	Mark            string // path of the symbol
	Text            string // tooltip
	Unreliable      bool   // the bar is dashed
	Partial         bool   // the symbol is hollow: some runs lack the value or are censored
}

type legendEntry struct {
	X, Y         int
	Colour, Mark string
	Text         string
}

// Measures of a panel in px. At the width of a paper's column, its text has about 7 pt.
const (
	chartWidth  = 480
	panelHeight = 290
	slantHeight = 56 // further room for slanted labels
	plotLeft    = 56
	plotRight   = 470
	plotTop     = 52
	plotBottom  = 240
	charWidth   = 7
	legendRow   = 20
)

// colours can be told apart by people who are colour-blind, on light and dark ground
// (Okabe and Ito).
var colours = []string{"#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#808080"}

// symbols are shapes around 0, so that lines can be told apart without colour.
var symbols = []string{"m-4,0a4,4 0 1,0 8,0a4,4 0 1,0 -8,0", "m-3.5,-3.5h7v7h-7z", "m0,-5l4.5,8h-9z", "m0,-5l5,5l-5,5l-5,-5z"}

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

// valuesOf returns the values of a key as texts, in the order of the plan.
func (r *Results) valuesOf(key int) []string {
	if key < 0 {
		return []string{""}
	}
	var all []string
	for i := range r.Points {
		if text := plainText(r.Points[i].Values[key]); !slices.Contains(all, text) {
			all = append(all, text)
		}
	}
	return all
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
	c := &chart{Metric: m.name, Title: m.title(), Width: chartWidth, XKey: capitalized(words(r.keyName(a.x))), LineKey: words(r.keyName(a.line))}
	if y.unit.Name != "" {
		c.Title += " (" + y.unit.Name + ")"
	}
	if siteKey.MatchString(r.keyName(a.x)) {
		c.XKey = "Site"
	}
	columns, height := r.valuesOf(a.x), panelHeight
	_, width := placeColumns(columns)
	if c.Slanted = slices.ContainsFunc(columns, func(text string) bool { return float64(textWidth(text)) > width }); c.Slanted {
		height += slantHeight
	}
	groups, titles := r.panelsOf(a)
	for i, points := range groups {
		p := panel{Title: titles[i], Y: i * height}
		for _, tick := range y.ticks {
			p.Ticks = append(p.Ticks, mark{y.at(tick * y.unit.Size), tickText(tick)})
		}
		r.fillPanel(&p, m, a, points, at, y)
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

// markKey explains the marks that some of the points have.
func markKey(at []Summary) string {
	var parts []string
	if slices.ContainsFunc(at, func(s Summary) bool { return s.seedsNeeded() > 0 }) {
		parts = append(parts, "dashed: too few runs")
	}
	if slices.ContainsFunc(at, func(s Summary) bool { return s.N > 0 && (s.N < s.Runs || s.Censored > 0) }) {
		parts = append(parts, "hollow: some runs lack a value or are censored")
	}
	return strings.Join(parts, "; ")
}

func textWidth(text string) int { return charWidth * utf8.RuneCountInString(text) }

// addLegend lists the lines below the panels, in as many rows as they need.
func (c *chart) addLegend(lines []string) {
	x, y := 12+textWidth(c.LineKey), 0
	for i, text := range lines {
		if x+16+textWidth(text) > chartWidth {
			x, y = 0, y+legendRow
		}
		c.Legend = append(c.Legend, legendEntry{x, y, colours[i%len(colours)], symbols[i%len(symbols)], text})
		x += 24 + textWidth(text)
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

func (r *Results) fillPanel(p *panel, m metric, a axes, points []int, at []Summary, s yAxis) {
	columns, lines := r.valuesOf(a.x), r.valuesOf(a.line)
	centres, width := placeColumns(columns)
	for i, text := range columns {
		if i%int(math.Ceil(minLabelGap/width)) == 0 {
			p.Labels = append(p.Labels, mark{rounded(centres[i]), human.Shorten(text, max(int(width/charWidth), maxSlantedLabel))})
		}
	}
	apart := min(9, width/float64(len(lines)+1)) // so that error bars don't cover each other
	for l, name := range lines {
		line := chartLine{Colour: colours[l%len(colours)]}
		var path strings.Builder
		for _, i := range points {
			x, n := slices.Index(columns, r.valueText(i, a.x)), at[i]
			if r.valueText(i, a.line) != name || n.N == 0 {
				continue
			}
			low, high := errorBar(n)
			c := chartPoint{
				X: rounded(centres[x] + apart*(float64(l)-float64(len(lines)-1)/2)),
				Y: s.at(n.Mean), Low: s.at(low), High: s.at(high), Mark: symbols[l%len(symbols)],
				Text:       settingsText(r.Plan.Keys, r.Points[i].Values) + ": " + m.estimate(n),
				Unreliable: !n.Reliable, Partial: n.N < n.Runs || n.Censored > 0,
			}
			path.WriteString(map[bool]string{true: "M", false: "L"}[path.Len() == 0] + decimal(c.X) + " " + decimal(c.Y))
			line.Points = append(line.Points, c)
		}
		if ordered := strings.ContainsAny(columns[0][:min(1, len(columns[0]))], "-0123456789"); ordered { // nothing lies between categories
			line.Path = path.String()
		}
		p.Lines = append(p.Lines, line)
	}
}

func (r *Results) valueText(point, key int) string {
	if key < 0 {
		return ""
	}
	return plainText(r.Points[point].Values[key])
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

const (
	minColumnWidth  = 30 // the room that a label such as "100%" needs
	minLabelGap     = 18 // between slanted labels; denser values share one
	maxSlantedLabel = 16 // characters
)

// placeColumns returns the centre of each value on the x axis, and the room for its label.
// Ascending percentages are placed to scale if their labels fit; other values are evenly spaced.
func placeColumns(values []string) (centres []float64, width float64) {
	width = float64(plotRight-plotLeft) / float64(len(values))
	var numbers []float64
	for i, text := range values {
		centres = append(centres, plotLeft+width*(float64(i)+0.5))
		if digits, ok := strings.CutSuffix(text, "%"); ok {
			if v, err := strconv.ParseFloat(digits, 64); err == nil && (len(numbers) == 0 || v > numbers[len(numbers)-1]) {
				numbers = append(numbers, v)
			}
		}
	}
	last := len(values) - 1
	if last < 2 || len(numbers) != len(values) {
		return centres, width
	}
	scaled, narrowest := slices.Clone(centres), width
	for i := 1; i <= last; i++ {
		scaled[i] = centres[0] + (centres[last]-centres[0])*(numbers[i]-numbers[0])/(numbers[last]-numbers[0])
		narrowest = min(narrowest, scaled[i]-scaled[i-1])
	}
	if narrowest < minColumnWidth {
		return centres, width
	}
	return scaled, narrowest
}

func rounded(v float64) float64 { return math.Round(v*10) / 10 }

func decimal(v float64) string { return strconv.FormatFloat(v, 'f', -1, 64) }

// write writes the chart as an SVG file.
func (c *chart) write(w io.Writer) error { return templates.ExecuteTemplate(w, "chart", c) }

var templates = template.Must(template.ParseFS(files, "page/*.html"))
