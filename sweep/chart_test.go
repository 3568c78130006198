package sweep

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestQuantitiesArePlacedToScale(t *testing.T) {
	for values, want := range map[string]float64{
		"0 10% 40%":                 0.25,
		"0% 0.1% 40%":               0.0025,
		"10% 0% 50%":                -0.25,
		"500ms 1s 2.5s":             0.25,
		"500m 1km 2.5km":            0.25,
		"500B 1kB 2500B":            0.25,
		"30/m 1/s 150/m":            0.25,
		"1 10 10000":                0.25, // logarithmic
		"1Mbit/s 2Mbit/s unlimited": 0.5,
	} {
		x := newXAxis(strings.Fields(values)).centres
		assert.InDelta(t, want, (x[1]-x[0])/(x[2]-x[0]), 1e-9, values)
	}
	x := newXAxis([]string{"0%", "0.1%", "40%"})
	assert.Equal(t, x.at("0%", 0, 5), x.at("0%", 4, 5), "series are not shifted")
	assert.Len(t, x.labels(), 2)
}

func TestEveryCategoryIsLabelled(t *testing.T) {
	var names []string
	for i := range 30 {
		names = append(names, "n"+strconv.Itoa(i))
	}
	labels := newXAxis(names).labels()
	assert.Len(t, labels, len(names))
	assert.GreaterOrEqual(t, labels[1].At-labels[0].At, float64(minLabelGap))
}

func TestSeriesDifferWithoutColour(t *testing.T) {
	seen := map[string]bool{}
	for i := range 40 {
		seen[styleOf(i).Mark+styleOf(i).Dash] = true
	}
	assert.Len(t, seen, 40)
}

func TestCoincidingMarkersAreNested(t *testing.T) {
	var p panel
	for _, y := range []float64{100, 100, 150, 101} {
		p.Lines = append(p.Lines, chartLine{Points: []chartPoint{{X: 80, Y: y}}})
	}
	p.nestMarkers()
	for i, want := range []float64{2.2, 1.6, 1, 1} {
		assert.Equal(t, want, p.Lines[i].Points[0].Scale, i)
	}
}

func TestLinksAreLabelledWithBothEnds(t *testing.T) {
	var names []string
	for i := range 20 {
		names = append(names, valueLabel([]any{[]any{"Student Union"}, []any{"Dormitory " + strconv.Itoa(i)}}))
	}
	x := newXAxis(names)
	assert.Equal(t, "Student Union–Dormitory 19", x.labels()[19].Text)
	degrees, depth := x.slant()
	assert.Equal(t, 90, degrees, "a slanted label would leave the chart")
	assert.Equal(t, textWidth(names[19]), depth)
	assert.Equal(t, `[["a", "b"], ["c"]]`, valueLabel([]any{[]any{"a", "b"}, []any{"c"}}))
}
