package draw

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/netmodel"
	"meshsim/netmodel/mobility"
)

// crossing is a field of 100 s. The bus drives east from a at 4 m/s, and would go on after the
// end. Nodes b and c stand 300 m north of a, 1 m apart.
func crossing(at time.Duration) *Picture {
	const m = mobility.Metre
	tracks := []mobility.Track{{{}}, {{Y: 300 * m}}, {{X: m, Y: 300 * m}}, {{}, {T: clock.Time(200 * time.Second), X: 800 * m}}}
	return &Picture{Nodes: []Node{{ID: "a"}, {ID: "b"}, {ID: "c"}, {ID: "<bus>"}}, Field: NewField(tracks, 100*time.Second), At: at}
}

// numbersIn returns the numbers in the groups of all matches.
func numbersIn(t *testing.T, text, pattern string) (numbers []float64) {
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		for _, group := range match[1:] {
			v, err := strconv.ParseFloat(group, 64)
			require.NoError(t, err)
			numbers = append(numbers, v)
		}
	}
	return numbers
}

func TestFieldIsDrawnToScale(t *testing.T) {
	const perMetre, left, top = minMapSide / 400, mapMargin, header + margin/2
	const south = top + 300*perMetre
	for _, seconds := range []float64{0, 25, 100} {
		var b strings.Builder
		require.NoError(t, crossing(time.Duration(seconds)*time.Second).SVG(&b))
		svg, bus := b.String(), left+4*seconds*perMetre
		assert.InDeltaSlice(t, []float64{left, south, left, top, left + perMetre, top, bus, south}, numbersIn(t, svg, `<circle cx="(\S+)" cy="(\S+)"`), 0.05)
		assert.Equal(t, []float64{100 * perMetre, 100}, numbersIn(t, svg, `v5h(\S+)v-5.*\n.*>(\d+) m, north is up`))
		assert.Contains(t, svg, ">&lt;bus&gt;</text>")
		assert.Contains(t, svg, "path in the last 5\u00a0s")
		trail := func(from, to float64) string {
			return fmt.Sprintf(`points="%.1f,%.1f %.1f,%.1f"`, from, south, to, south)
		}
		assert.Equal(t, seconds > 0, strings.Contains(svg, trail(bus-20*perMetre, bus)+"/>"))
		assert.Equal(t, seconds < 100, strings.Contains(svg, trail(bus, bus+20*perMetre)+aheadStyle))
	}
}

func TestFilesHavePositionsInMetres(t *testing.T) {
	var dot, graphML strings.Builder
	p := crossing(25 * time.Second)
	require.NoError(t, p.DOT(&dot))
	require.NoError(t, p.GraphML(&graphML))
	assert.Equal(t, []float64{0, 0, 0, 300, 1, 300, 100, 0}, numbersIn(t, dot.String(), `x="(\S+)" y="(\S+)"`))
	assert.Equal(t, []float64{0, 0, 0, 570, 1.9, 570, 190, 0}, numbersIn(t, dot.String(), `pos="(\S+),(\S+)!"`))
	assert.Equal(t, []float64{0, 0, 0, 300, 1, 300, 100, 0}, numbersIn(t, graphML.String(), `>([\d.]+)</data>`))
}

// A single point and a line have no area, but need a finite scale.
func TestFlatFieldsStayInTheirFrame(t *testing.T) {
	for _, other := range []mobility.Point{{}, {X: 1}, {Y: -mobility.MaxCoordinate}} {
		p := &Picture{Nodes: []Node{{ID: "a"}, {ID: "b"}}, Field: NewField([]mobility.Track{{{}}, {other}}, time.Second)}
		drawn := p.Arrange(Frame{Width: 400, Height: 400, Radius: 5, Font: 10}, nil)
		for _, at := range drawn.Nodes {
			assert.True(t, 0 < at[0] && at[0] < drawn.Width && 0 < at[1] && at[1] < drawn.Height, "%v at %v", other, at)
		}
		assert.True(t, 20 < drawn.Map.Bar && drawn.Map.Bar <= 100, drawn.Map.Bar)
	}
}

func TestProjectionKeepsDistancesAndDirections(t *testing.T) {
	for _, centre := range [][2]float64{{0, 0}, {52.5, 13.4}, {-17, 179.99}, {-78, -166}} {
		var nodes []Node
		for _, d := range [][2]float64{{0, 0}, {0.1, 0}, {0, 0.2}, {-0.1, -0.2}} { // centre, north, east, south-west
			lon := math.Remainder(centre[1]+d[1], 360)
			nodes = append(nodes, Node{Place: netmodel.Place{Kind: netmodel.OnEarth, X: int64(lon * 1e7), Y: int64((centre[0] + d[0]) * 1e7)}})
		}
		f := NewField(Project(nodes), time.Second)
		at := func(node int) point { x, y := f.At(node, 0); return point{x, y} }
		for i := range nodes {
			for j := range i {
				km, _ := netmodel.Distance(nodes[i].Place, nodes[j].Place)
				assert.InEpsilon(t, 1000*km, at(i).sub(at(j)).length(), 1e-4, centre)
			}
		}
		north, east := at(1).sub(at(0)), at(2).sub(at(0))
		assert.InDelta(t, math.Pi/2, math.Atan2(north.y, north.x), 0.01, centre)
		assert.InDelta(t, 0, math.Atan2(east.y, east.x), 0.01, centre)
	}
}
