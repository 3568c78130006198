package contactmodel

import (
	"fmt"
	"math"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/netmodel/mobility"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// CheckTracks describes a node of a field that doesn't start or move as the scenario says, or returns
// "". It takes the tracks of a movement file as they are.
func CheckTracks(s *schema.Scenario, m *topology.Mesh, area schema.Area) string {
	var walks []schema.RandomWaypoint
	hasFile := false
	for _, entry := range s.Mobility {
		walk, walking := entry.Kind.(schema.RandomWaypoint)
		if hasFile = hasFile || !walking; walking {
			walks = append(walks, walk)
		}
	}
	given := map[string]*schema.Node{}
	for i := range s.Nodes {
		given[s.Nodes[i].ID] = &s.Nodes[i]
	}
	namedBy := slices.Repeat([]int{-1}, len(m.Nodes)) // by node: the entry that names it, or -1
	for k, walk := range walks {
		for _, node := range m.Named(walk.Nodes.IDs) {
			namedBy[node] = k
		}
	}
	walkers := make([]int64, len(walks)) // by entry: the nodes whose tracks agree with it
	for i := range m.Nodes {
		n := &m.Nodes[i]
		if n.Host != "" {
			continue
		}
		track := m.Tracks[i]
		w := walker{area: area, end: clock.Time(s.Duration), random: s.Seed.Stream("node/" + n.Key + "/move")}
		w.start = w.place(s.Seed.Stream("topology/"+n.Key+"/pos").Block(sim.Key{}, 0, 0))
		fromFile := hasFile && (track[0] != w.start || area == schema.Area{})
		if own := given[n.ID]; own != nil && own.X != nil {
			w.start = point{X: int64(*own.X), Y: int64(*own.Y)}
		}
		named := namedBy[i]
		problem, agrees := w.check(track, nil), false
		for k := range walks {
			if named >= 0 && k != named {
				continue
			}
			if what := w.check(track, &walks[k]); what == "" {
				walkers[k]++
				agrees = true
			} else if k == named || walks[k].Nodes.All() || problem != "" && len(track) > 1 {
				problem = what
			}
		}
		if !agrees && problem != "" && (!fromFile || named >= 0) {
			return n.ID + " " + problem
		}
	}
	for k, walk := range walks {
		if walkers[k] < walk.Nodes.Random {
			return fmt.Sprintf("%d nodes follow a random_waypoint entry for %d random nodes", walkers[k], walk.Nodes.Random)
		}
	}
	return ""
}

type point = mobility.Point

func pointText(p point) string {
	return fmt.Sprintf("(%.6f m, %.6f m) at %v", float64(p.X)/1e6, float64(p.Y)/1e6, p.T)
}

// walker repeats the random choices of a node.
type walker struct {
	area   schema.Area
	start  point
	end    clock.Time
	random sim.Stream
}

func between(word uint64, low, high int64) int64 {
	return low + int64(schema.Draw(word).Below(uint64(high-low)+1))
}

func (w *walker) place(words [4]uint64) point {
	return point{X: between(words[0], 0, int64(w.area.Width)), Y: between(words[1], 0, int64(w.area.Height))}
}

// check describes the first point of a track that isn't the expected one, or returns "". walk is nil
// for a node that stands still.
func (w *walker) check(track []point, walk *schema.RandomWaypoint) string {
	from := track[0]
	if from != w.start {
		return fmt.Sprintf("starts at %s; expected: %s", pointText(from), pointText(w.start))
	}
	if track = track[1:]; walk == nil && len(track) > 0 {
		return "moves, although no [[mobility]] entry selects it"
	}
	for leg := uint64(0); walk != nil && from.T < w.end; leg++ {
		words := w.random.Block(sim.Key{N: leg}, 0, 0)
		to, speed := w.place(words), between(words[2], int64(walk.Speed.Min), int64(walk.Speed.Max))
		hours := math.Hypot(float64(to.X-from.X), float64(to.Y-from.Y)) / float64(speed)
		if hours > 2*8760 { // longer than any run, so the simulator may end it early
			return ""
		}
		ns := max(1, hours*float64(time.Hour))
		to.T = from.T + clock.Time(math.Round(ns))
		if len(track) == 0 {
			return fmt.Sprintf("stops at %s; expected: leg %d, to %s", pointText(from), leg, pointText(to))
		} else if got := track[0]; got.X != to.X || got.Y != to.Y || math.Abs(float64(got.T-from.T)-ns) > 0.501+ns*1e-14 {
			return fmt.Sprintf("ends leg %d at %s; expected: %s", leg, pointText(got), pointText(to))
		}
		from, track = track[0], track[1:]
		if pause := between(words[3], int64(walk.Pause.Min), int64(walk.Pause.Max)); pause > 0 {
			if from.T += clock.Time(pause); len(track) == 0 || track[0] != from {
				return fmt.Sprintf("doesn't pause for %v after leg %d", time.Duration(pause), leg)
			}
			track = track[1:]
		}
	}
	return ""
}
