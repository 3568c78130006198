package contactmodel

import (
	"fmt"
	"math"
	"slices"
	"sort"

	"meshsim/clock"
	"meshsim/netmodel/mobility"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// cause repeats the simulator's search for contacts on ever larger parts of the field, and names the
// first part for which it gives a link the wrong state at a time. It returns "" if none does.
func (f Field) cause(link topology.Ends, t clock.Time) string {
	if f.Range(link) > mobility.MaxCoordinate {
		return ""
	}
	f.Slack = max(f.Slack, 1/f.Range(link)) // search rounds the range to a micrometre
	var pair, legs []mobility.Track
	for _, node := range [...]sim.NodeID{link.From, link.To} {
		track := f.Mesh.Tracks[node]
		gotX, gotY := track.At(t)
		if x, y := f.position(node, t); math.Hypot(float64(gotX)-x, float64(gotY)-y) > 1 {
			return fmt.Sprintf("%s's position on its track is computed as %v; expected: %v", f.Mesh.Nodes[node].ID,
				pointText(point{T: t, X: gotX, Y: gotY}), pointText(point{T: t, X: int64(x), Y: int64(y)}))
		}
		next := sort.Search(len(track), func(i int) bool { return track[i].T > t })
		pair, legs = append(pair, track), append(legs, track[max(0, next-1):min(next+1, len(track))])
	}
	points := slices.Concat(f.Mesh.Tracks...)
	if what := checkGrid(points[:min(len(points), maxGridPoints)], int64(f.Range(link))); what != "" {
		return what
	}
	ends, longest := topology.Ends{From: 0, To: 1}, f.Range(link)
	unlimited := longest // with this MaxRange, the search must examine the pair at all times
	for _, p := range points {
		unlimited = max(unlimited, 2*math.Hypot(float64(p.X), float64(p.Y)))
	}
	for _, l := range f.Mesh.Links {
		longest = max(longest, f.Range(topology.Ends{From: l.From, To: l.To}))
	}
	first := "the positions are right, but even for the pair's current legs alone, the search solves for the wrong times or records them in no time window"
	if !legs[0].Moves() && !legs[1].Moves() {
		first = "the positions are right, but the search for contacts between resting nodes is wrong even for this pair alone"
	}
	for _, part := range []struct {
		tracks   []mobility.Track
		ends     topology.Ends
		maxRange float64
		fault    string
	}{
		{legs, ends, unlimited, first},
		{pair, ends, unlimited, "the contact is right for the pair's current legs alone, but wrong when the search steps through all legs and time windows and joins their contacts"},
		{f.Mesh.Tracks, link, min(longest, mobility.MaxCoordinate), "the contact is right if the pair is examined at all times, so the choice of nearby pairs for each time window, by bounding boxes and grid, is wrong"},
	} {
		contacts, examined := f.search(part.tracks, part.ends, part.maxRange, f.Range(link))
		found, nearest := "it finds no contact", clock.Never
		for _, c := range contacts {
			if apart := max(c.Start-t, t-c.End+1); apart < nearest {
				found, nearest = fmt.Sprintf("the nearest contact lasts from %v until %v", c.Start, min(c.End, f.End)), apart
			}
		}
		switch {
		case f.CheckState(link, t, nearest <= 0) == nil:
		case !examined:
			return "the search for contacts never examines the pair, so the choice of nearby pairs, by bounding boxes and grid, is wrong"
		default:
			return part.fault + ": " + found
		}
	}
	return ""
}

const maxGridPoints = 200

// checkGrid describes a pair of close points that the simulator's grid omits or repeats, or returns "".
func checkGrid(points []point, reach int64) string {
	near := map[[2]int]bool{}
	for i, j := range mobility.Near(points, max(reach, 1)) {
		if near[[2]int{i, j}] {
			return "the grid that finds overlapping boxes yields a pair twice"
		}
		near[[2]int{i, j}] = true
	}
	for j, q := range points {
		for i, p := range points[:j] {
			if !near[[2]int{i, j}] && math.Hypot(float64(p.X-q.X), float64(p.Y-q.Y)) <= float64(reach) {
				return fmt.Sprintf("the grid that finds overlapping boxes omits pairs that are in range, such as the points %v and %v", pointText(p), pointText(q))
			}
		}
	}
	return ""
}

// search has the simulator find the contacts of one link, and reports whether it examined that pair.
func (f Field) search(tracks []mobility.Track, link topology.Ends, maxRange, reach float64) (contacts []mobility.Contact, examined bool) {
	field := mobility.Field{Tracks: tracks, End: f.End, MaxRange: int64(math.Ceil(maxRange)), MaxLinks: 1 << 20, MaxContacts: 1 << 20}
	field.Range = func(from, to int) int64 {
		if from != int(link.From) || to != int(link.To) {
			return -1
		}
		examined = true
		return int64(math.Floor(reach))
	}
	contacts, _ = field.Contacts()
	return slices.DeleteFunc(contacts, func(c mobility.Contact) bool { return c.From != int32(link.From) || c.To != int32(link.To) }), examined
}
