package netfile

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
)

// checkSharedNames refuses a table in which one name has several ids at once. Consecutive ids are trips of one device.
func (r *sheetReader) checkSharedNames() {
	for _, place := range r.subIDs {
		ids := r.cellsByLine(place)
		if !r.wrong && slices.ContainsFunc(r.points, func(points []waypoint) bool { return idsOverlap(points, ids) }) {
			r.ambiguous("node", r.Places[r.id], place)
		}
	}
}

// idsOverlap reports whether one id of a track begins before another ends. It may begin when and where the other ends.
func idsOverlap(points []waypoint, ids map[int]string) bool {
	type span struct{ first, last waypoint }
	var spans []*span
	byID := map[string]*span{}
	for _, p := range slices.SortedFunc(slices.Values(points), byTime) {
		if id := ids[p.line]; byID[id] != nil {
			byID[id].last = p
		} else if id != "" {
			byID[id] = &span{p, p}
			spans = append(spans, byID[id])
		}
	}
	slices.SortStableFunc(spans, func(a, b *span) int { return cmp.Compare(a.last.T, b.last.T) })
	for i := 1; i < len(spans); i++ {
		if end, start := spans[i-1].last, spans[i].first; start.T <= end.T && start.Point != end.Point {
			return true
		}
	}
	return false
}

func (t *Table) cellsByLine(place int) map[int]string {
	cells := map[int]string{}
	for row := range t.Rows() {
		cells[row.Line] = cellAt(row, place)
	}
	return cells
}

// checkOneDevice refuses a table without names if its positions show that an unknown column tells devices apart.
func (r *sheetReader) checkOneDevice() {
	if r.wrong || r.id >= 0 || r.source != nil || len(r.points) != 1 {
		return
	}
	slices.SortFunc(r.points[0], byTime)
	var options []string
	for _, place := range r.unknownPlaces(func(place int) bool { return leapsBetween(r.points[0], r.cellsByLine(place)) }) {
		column := strings.Join(spell(r.Header[place]), "_")
		options = append(options, fmt.Sprintf("--assume %[1]s=node (or %[1]s=comment for one track)", column))
	}
	if len(options) > 0 {
		r.doubt("mixed_tracks", max(1, r.from-1), "seems to mix the tracks of several nodes; name them with "+strings.Join(options, " or "))
	}
}

// asOneTrack returns all positions in order of time. ok is false if one lacks a time.
// It works on a copy of the reader, so that problems are reported only once.
func (r *sheetReader) asOneTrack() (track []waypoint, ok bool) {
	rules, table := r.rules, *r.Table
	rules.Report, rules.summary, table.Notes = func(diagnostic.Diagnostic) bool { return true }, nil, nil
	trial := &sheetReader{locator: &locator{builder: newBuilder(rules)}, Table: &table, onEarth: r.onEarth, untimed: map[int]int{}}
	trial.decimal = r.decimal
	trial.chooseUnits()
	for row := range trial.Rows() {
		if p, _, valid := trial.position(row, ""); valid {
			p.T, _ = trial.time(row, 0)
			track = append(track, waypoint{p, row.Line})
		}
	}
	slices.SortFunc(track, byTime)
	return track, len(trial.untimed) == 0
}

// columnSteps describes how a track moves where the value of a column changes.
type columnSteps struct {
	values, changes int
	within          float64 // the highest speed between rows that share a value
	across          float64 // the median speed at a change
	simultaneous    bool    // two values are in different places at once
}

func stepsOf(points []waypoint, values map[int]string) (s columnSteps) {
	last := map[string]waypoint{}
	var across []float64
	for i, p := range points {
		value := values[p.line]
		if from, seen := last[value]; seen {
			s.within = max(s.within, coarseSpeed(from, p))
		}
		if i > 0 && value != values[points[i-1].line] {
			previous := points[i-1]
			across = append(across, coarseSpeed(previous, p))
			s.simultaneous = s.simultaneous || previous.T == p.T && previous.Point != p.Point
		}
		last[value] = p
	}
	s.values, s.changes = len(last), len(across)
	if s.changes > 0 {
		slices.Sort(across)
		s.across = across[s.changes/2]
	}
	return s
}

// leapsBetween reports whether a track mostly leaps where a column changes: it moves much faster
// there than between any rows that share a value. A column of states or measurements has no such effect.
func leapsBetween(points []waypoint, values map[int]string) bool {
	s := stepsOf(points, values)
	plausible := 100.0 // m/s, of a ride between two parts of a track
	if s.changes > s.values {
		plausible = 10 // the values alternate, which only a receiver's noise could explain
	}
	return 2*s.values <= len(points) && s.across > max(2*s.within, plausible)
}

// coarseSpeed returns the speed of a step in m/s, allowing for a clock that counts whole seconds.
func coarseSpeed(p, q waypoint) float64 {
	dx, dy := float64(q.X-p.X), float64(q.Y-p.Y)
	return math.Sqrt(float64(dx*dx)+float64(dy*dy)) / metre / max(1, float64(q.T-p.T)/float64(second))
}
