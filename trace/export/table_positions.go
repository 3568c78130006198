package export

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// Tracks are the positions of the nodes in a field, which no event records.
type Tracks struct {
	Corners   [][]Corner    // by node, in order of time
	End       time.Duration // of the run
	Projected bool          // the scenario gives latitudes and longitudes
}

// Corner is a position in micrometres. A node moves in a straight line from one to the next.
type Corner struct {
	T    time.Duration
	X, Y int64
}

// The table has the columns and units of a movement file, so that a scenario can read it.
var positionsTable = Table{Name: "positions", Doc: "a corner of a node's track in a field", Columns: columns(positionColumns), open: openPositions}

var positionColumns = []column[positionRow]{
	{Column{"time", Real, "seconds since the start of the run"}, func(p *positionRow) cell { return cell{real: float64(p.T) / 1e9} }},
	{Column{"node", Text, "id of the node"}, func(p *positionRow) cell { return text(p.node) }},
	{Column{"x", Real, "metres east"}, func(p *positionRow) cell { return cell{real: float64(p.X) / 1e6} }},
	{Column{"y", Real, "metres north"}, func(p *positionRow) cell { return cell{real: float64(p.Y) / 1e6} }},
}

type positionRow struct {
	Corner
	node string
}

// positions writes the tracks of a run, and ignores its events.
type positions struct {
	run *Run
	out rowWriter
}

func openPositions(r *Run, out rowWriter) rows { return &positions{r, out} }

func (*positions) Emit(*trace.Event) {}

func (t *positions) finish() {
	tracks, cut := t.run.Tracks, t.run.chosen
	if tracks == nil || len(tracks.Corners) > len(t.run.Header.Names) {
		t.run.note(`the table is empty: positions need a scenario with topology.kind = "field", or a trace of one from this engine or an older one`)
		return
	}
	if tracks.Projected {
		t.run.note("the nodes have latitudes and longitudes; x and y are metres from their centre, in an azimuthal equidistant projection")
	}
	from, until := time.Duration(cut.from), time.Duration(min(cut.until, clock.Time(tracks.End)))
	for node, corners := range tracks.Corners {
		if from > until || !cut.hasNode(sim.NodeID(node)) {
			continue
		}
		for _, c := range covering(corners, from, until) {
			writeRow(t.out, positionColumns, &positionRow{c, t.run.Header.Names[node]})
		}
	}
}

// covering returns the corners that determine all positions in an interval. It keeps the moves
// across the interval's ends whole, because an interpolated corner would be rounded.
func covering(corners []Corner, from, until time.Duration) []Corner {
	for len(corners) > 1 && corners[1].T <= from {
		corners = corners[1:]
	}
	for n := len(corners); n > 1 && corners[n-1].T > until && corners[n-2].T >= until; n-- {
		corners = corners[:n-1]
	}
	return corners
}
