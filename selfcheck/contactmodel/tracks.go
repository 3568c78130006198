package contactmodel

import (
	"math"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/netmodel"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

const (
	randomTimes = 4 // for each pair
	maxPairs    = 2000
)

// aroundChange lists how long before and after a link's change its state is checked. The nearest
// times show a small error only if the nodes are fast enough.
var aroundChange = [...]time.Duration{4, time.Microsecond, time.Millisecond}

// Field is a mesh whose nodes have tracks.
type Field struct {
	Mesh  *topology.Mesh
	Range func(topology.Ends) float64 // in micrometres
	Slack float64                     // the fraction by which a range may be off
	End   clock.Time
	Seed  sim.Seed
	Rule  string // that gives the range

	// Exempt reports whether a link's state doesn't follow from the distance.
	Exempt func(topology.Ends) bool
}

// Check finds a link that is up out of range or down in range, or whose contacts overlap. It examines a
// pair at random times, around each change of its link, and whenever the two are closest. In a large
// field, it examines a random sample of the pairs.
func (f Field) Check() *record.Finding {
	contacts := map[topology.Ends][]Contact{}
	for _, c := range Contacts(f.Mesh, func(*topology.MeshLink) time.Duration { return 0 }) {
		contacts[c.Ends] = append(contacts[c.Ends], c)
	}
	random, n := f.Seed.Stream("swarm/tracks"), uint64(len(f.Mesh.Tracks))
	for i := range min(n*n, maxPairs) {
		if n*n > maxPairs {
			i = random.Draw(sim.Key{N: i}, randomTimes) % (n * n)
		}
		link := topology.Ends{From: sim.NodeID(i / n), To: sim.NodeID(i % n)}
		if link.From == link.To || f.Exempt(link) {
			continue
		}
		times := f.closest(link)
		for k := range uint32(randomTimes) {
			times = append(times, clock.Time(random.Draw(sim.Key{N: i}, k)%uint64(f.End)))
		}
		for k, c := range contacts[link] {
			if k > 0 && c.Start < contacts[link][k-1].End {
				return record.Violation(f.Rule, nil, "the link %s → %s has two contacts at %v: the search has recorded one in several time windows or grid cells", f.Mesh.Nodes[link.From].ID, f.Mesh.Nodes[link.To].ID, c.Start)
			}
			for _, d := range aroundChange {
				times = append(times, c.Start-clock.Time(d), c.Start.Add(d), c.End-clock.Time(d), c.End.Add(d))
			}
		}
		for _, t := range times {
			up := slices.ContainsFunc(contacts[link], func(c Contact) bool { return c.Start <= t && t < c.End })
			if wrong := f.CheckState(link, t, up); wrong != nil {
				return wrong
			}
		}
	}
	return nil
}

// CheckState returns a finding if a link can't be in a state at a time. Since changes are rounded to
// nanoseconds, the state may be that of a neighbouring nanosecond.
func (f Field) CheckState(link topology.Ends, t clock.Time, up bool) *record.Finding {
	if t < 0 || t >= f.End {
		return nil
	}
	for _, node := range [...]sim.NodeID{link.From, link.To} {
		switch {
		case f.Mesh.Present == nil || f.Mesh.Present[node].Start <= t && t < f.Mesh.Present[node].End:
		case up:
			return record.Violation(f.Rule, nil, "a link of %s is up at %v, when that node is absent", f.Mesh.Nodes[node].ID, t)
		default:
			return nil
		}
	}
	reach := f.Range(link)
	rounding := 0.01 + f.Slack*reach // micrometres
	for _, near := range [...]clock.Time{t, t - 2, t + 2} {
		if d := math.Hypot(f.offset(link, near)); up && d <= reach+rounding || !up && d >= reach-rounding {
			return nil
		}
	}
	state := "down"
	if up {
		state = "up"
	}
	return record.Violation(f.Rule, nil, "the link %s → %s is %s at %v, when the nodes are %.6f m apart; the range is %.6f m",
		f.Mesh.Nodes[link.From].ID, f.Mesh.Nodes[link.To].ID, state, t, math.Hypot(f.offset(link, t))/1e6, reach/1e6)
}

// closest returns the time of the closest approach between each turn of either node and the next.
func (f Field) closest(link topology.Ends) (times []clock.Time) {
	turns := []clock.Time{0, f.End}
	for _, p := range slices.Concat(f.Mesh.Tracks[link.From], f.Mesh.Tracks[link.To]) {
		turns = append(turns, min(p.T, f.End))
	}
	slices.Sort(turns)
	for i, end := range turns[1:] {
		x, y := f.offset(link, turns[i])
		endX, endY := f.offset(link, end)
		if dx, dy := endX-x, endY-y; dx != 0 || dy != 0 {
			fraction := min(1, max(0, -(x*dx+y*dy)/(dx*dx+dy*dy)))
			times = append(times, turns[i]+clock.Time(fraction*float64(end-turns[i])))
		}
	}
	return times
}

// Distance returns the length of a link of a field at a time, in micrometres.
func Distance(m *topology.Mesh, link topology.Ends, t clock.Time) float64 {
	if m.Tracks != nil {
		return math.Hypot(Field{Mesh: m}.offset(link, t))
	}
	return GreatCircle(m.Nodes[link.From].Place, m.Nodes[link.To].Place)
}

// GreatCircle returns the distance between two places on Earth, in micrometres.
func GreatCircle(a, b netmodel.Place) float64 {
	const radius, radians = 6371e9, math.Pi / 180 / float64(schema.Degree)
	north, east := math.Sin(float64(a.Y-b.Y)*radians/2), math.Sin(float64(a.X-b.X)*radians/2)
	return 2 * radius * math.Asin(min(1, math.Sqrt(north*north+math.Cos(float64(a.Y)*radians)*math.Cos(float64(b.Y)*radians)*east*east)))
}

// offset returns the position of a link's receiver relative to its sender.
func (f Field) offset(link topology.Ends, t clock.Time) (x, y float64) {
	fromX, fromY := f.position(link.From, t)
	x, y = f.position(link.To, t)
	return x - fromX, y - fromY
}

func (f Field) position(node sim.NodeID, t clock.Time) (x, y float64) {
	track := f.Mesh.Tracks[node]
	last := track[0]
	for _, next := range track {
		if last.T < t && t < next.T {
			done := float64(t-last.T) / float64(next.T-last.T)
			return float64(last.X) + done*float64(next.X-last.X), float64(last.Y) + done*float64(next.Y-last.Y)
		}
		if next.T > t {
			break
		}
		last = next
	}
	return float64(last.X), float64(last.Y)
}
