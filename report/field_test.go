package report

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// moving is a field of 100 steps of 1 s in which node 1 moves east by a pixel per second.
func moving(nodes int, links, up [][2]int) *Run {
	m := Mesh{Links: links, Duration: 100 * time.Second, Field: &Field{Up: up, Moves: true}}
	l := Layout{Width: 409.5, Height: 100, Radius: 5, Map: &Map{Bar: 50, BarText: "50 m"}}
	for i := range nodes {
		m.Names, l.Nodes = append(m.Names, fmt.Sprint("n", i)), append(l.Nodes, [2]float64{10, 20})
	}
	l.Map.At = func(node int, t time.Duration) [2]float64 {
		if node != 1 {
			t = 0
		}
		return [2]float64{10 + t.Seconds(), 20}
	}
	return &Run{Collector: NewCollector(m), Compare: strings.Compare, Arrange: func([]Mark) Layout { return l }}
}

func (r *Run) linkEvent(kind trace.Kind, ms int, from, to sim.NodeID) {
	r.Emit(&trace.Event{Kind: kind, T: clock.Time(ms) * clock.Time(time.Millisecond), Node: from, Peer: to})
}

// decoded reads numbers of some digits each, as the script does.
func decoded(text string, digits int) (numbers []int) {
	for i := range len(text) {
		if i%digits == 0 {
			numbers = append(numbers, 0)
		}
		numbers[i/digits] = numbers[i/digits]*64 + strings.IndexByte(letters, text[i])
	}
	return numbers
}

func TestSliderMovesNodesAndLinks(t *testing.T) {
	r := moving(3, [][2]int{{0, 1}, {1, 2}}, [][2]int{{0, 1}, {1, 0}})
	for _, e := range []struct {
		kind trace.Kind
		ms   int
		a, b sim.NodeID
	}{{trace.LinkDown, 5000, 0, 1}, {trace.LinkUp, 7100, 0, 1}, {trace.LinkDown, 7900, 0, 1}, {trace.LinkUp, 9000, 1, 2}} {
		r.linkEvent(e.kind, e.ms, e.a, e.b)
		r.linkEvent(e.kind, e.ms, e.b, e.a)
	}
	r.linkEvent(trace.LinkUp, 49_500, 1, 0)
	r.Reached = 60 * time.Second
	s := newPage([]*Run{r}).Runs[0].Slider
	assert.Equal(t, []int{100, 200, 400, 200, 100, 200}, decoded(s.Field.Places[29], 2), "at 30 s, in tenths of a pixel")
	assert.Equal(t, s.Field.Places[59], s.Field.Places[99], "nodes stop with the run, as their links do")
	spans := map[int][]int{}
	for i, text := range s.Field.Up {
		if text != "" {
			spans[i+1] = decoded(text, 2)
		}
	}
	assert.Equal(t, map[int][]int{1: {0, 1, 2 * 5}, 9: {1, 2, 2 * 101}, 50: {1, 0, 2*101 + 1}}, spans, "a contact between two steps is omitted")
	assert.Empty(t, s.Down, "a link that is out of range is not an outage")
}

func TestMapOmitsTooManyLinks(t *testing.T) {
	var links [][2]int
	for i := range maxStartLinks*2 + 1 {
		links = append(links, [2]int{i / 150, 150 + i%150})
	}
	page := written(t, moving(300, links, links))
	assert.Contains(t, page, "There are too many links to draw.")
	assert.Contains(t, page, `"places":[`)
	assert.NotContains(t, page, `"up":[`)
	assert.Less(t, len(page), 400_000)
}
