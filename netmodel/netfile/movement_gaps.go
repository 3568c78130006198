package netfile

import (
	"fmt"
	"math"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/diagnostic"
	"meshsim/netmodel/mobility"
)

// gapSteps is the number of a node's median steps that a gap exceeds.
const gapSteps = 10

const acrossGap = "the node crosses this gap in a straight line, so its contacts there may not be real"

// noteGaps warns if a node changes its position while its recording is interrupted. Points are a recording if
// they are measured or mostly regular. Others are the waypoints of a plan, whose legs may have any length.
func (r *locator) noteGaps(id string, points []waypoint, measured bool) {
	var steps []clock.Time
	for i, p := range points[1:] {
		if step := p.T - points[i].T; step > 0 {
			steps = append(steps, step)
		}
	}
	if r.jumps || len(steps) == 0 {
		return
	}
	slices.Sort(steps)
	last := len(steps) - 1
	median := steps[last/2]
	regular := last > 1 && steps[last*3/4]-steps[last/4] <= median/10
	if !measured && !r.vehicles && !regular {
		return
	}
	noise := float64(max(10*metre, r.rules.Range/10))
	for i, p := range points[1:] {
		from := points[i]
		if distance := math.Hypot(float64(p.X-from.X), float64(p.Y-from.Y)); p.T-from.T > gapSteps*median && distance > noise {
			r.notes.Add("gaps", 1, diagnostic.Diagnostic{Mistake: "gaps", Line: p.line, Message: fmt.Sprintf(
				"%s reappears %.0f m away after %v without a record; %s", id, distance/metre, time.Duration(p.T-from.T), acrossGap)})
		}
	}
}

// jumpTime is the duration of a step that relocates a node, and so has no speed.
const jumpTime clock.Time = 1

// jump makes a track wait, and then reach p within a nanosecond, so that it is never in between.
func jump(track mobility.Track, p mobility.Point) mobility.Track {
	last := track[len(track)-1]
	if last.T < p.T-jumpTime {
		track = append(track, mobility.Point{T: p.T - jumpTime, X: last.X, Y: last.Y})
	}
	p.T = max(p.T, last.T+jumpTime)
	return append(track, p)
}
