package netfile

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"meshsim/clock"
	"meshsim/netmodel/mobility"
)

const ns2Commands = `allowed: $node_(N) set X_ METRES, the same for Y_ and Z_, and $ns_ at SECONDS "$node_(N) setdest X Y SPEED"`

// ns2Node holds the commands for one node of an ns-2 file.
type ns2Node struct {
	start [2]int64 // x and y
	lines [2]int   // that set them; 0 if none did
	moves []setdest
	hasZ  bool
}

// setdest is a command to head for X and Y, from time T on.
type setdest struct {
	waypoint
	speed float64 // µm/s
}

// ns2Reader reads the Tcl commands that setdest, BonnMotion and SUMO write for ns-2.
type ns2Reader struct {
	*locator
	commands []ns2Node // by node
	spatial  int       // a line whose setdest has four numbers, or 0
}

func (l *locator) ns2(text string) {
	r := ns2Reader{locator: l}
	line := 0
	for command := range strings.Lines(text) {
		if line++; r.full {
			return
		}
		command, _, _ = strings.Cut(command, "#")
		r.command(strings.TrimRight(command, "; \t\n"), line)
	}
	if r.wrong {
		return // a bad line may be the missing start
	}
	for i, c := range r.commands {
		n := &r.nodes[i]
		if missing := slices.Index(c.lines[:], 0); missing >= 0 {
			r.problem(n.Line, "", nil, "%s has no start position; add $node_(%s) set %c_ METRES", n.ID, n.ID[1:], "XY"[missing])
		}
		if r.spatial > 0 && !c.hasZ {
			r.stop(r.spatial, "has a fourth number, but %s has no Z_; the status values of BonnMotion's DisasterArea "+
				"are not supported, so export it with NSFile -d", n.ID)
		}
		n.Track, n.Fixed = c.track(), len(c.moves) == 0
		for k, m := range c.moves {
			if n.Last = m.T; k > 0 {
				r.noteStep(m.T - c.moves[k-1].T)
			} else { // SUMO's first command sends a vehicle to where it is
				n.First, r.scripted = m.T, r.scripted || [2]int64{m.X, m.Y} != c.start
			}
		}
	}
}

func (r *ns2Reader) command(text string, line int) {
	words := strings.Fields(text)
	switch {
	case len(words) == 0, isForGod(words):
	case len(words) == 4 && words[1] == "set":
		r.set(words[0], attribute{words[2], Bare(words[3]), line})
	case len(words) > 3 && (words[0] == "$ns_" || words[0] == "$ns") && words[1] == "at":
		script := strings.Join(words[3:], " ")
		if len(script) < 2 || !slices.Contains([]string{`""`, "{}"}, script[:1]+script[len(script)-1:]) {
			r.problem(line, "", nil, "is incomplete: its command is not enclosed in quotes; %s", ns2Commands)
			return
		}
		r.timed(attribute{"time", Bare(words[2]), line}, strings.Fields(script[1:len(script)-1]))
	default:
		r.problem(line, "", nil, "is not a complete movement command; %s", ns2Commands)
	}
}

// isForGod reports whether a command concerns ns-2's table of hop counts, which follows
// from the positions.
func isForGod(words []string) bool {
	return len(words) > 1 && (strings.TrimPrefix(words[0], `\`) == "$god_" || words[0] == "set" && words[1] == "god_")
}

// node returns the commands of the node that a word such as $node_(7) names, or nil.
func (r *ns2Reader) node(word string, line int) *ns2Node {
	digits, opened := strings.CutPrefix(strings.TrimPrefix(word, `\`), "$node_(")
	digits, closed := strings.CutSuffix(digits, ")")
	if _, ok := natural(digits); !opened || !closed || !ok {
		r.problem(line, "node", Bare(word), "is not a node; allowed: $node_(N), where N is a number")
		return nil
	}
	i := r.locate(attribute{"node", Bare(digits), line})
	if i < 0 {
		return nil
	}
	if i == len(r.commands) {
		r.commands = append(r.commands, ns2Node{})
	}
	return &r.commands[i]
}

// set reads one coordinate of a start position.
func (r *ns2Reader) set(node string, a attribute) {
	axis := slices.Index([]string{"X_", "Y_", "Z_"}, a.name)
	if axis < 0 {
		r.problem(a.line, "", nil, "sets no coordinate; %s", ns2Commands)
		return
	}
	n := r.node(node, a.line)
	v, ok := r.length(a, metre)
	switch {
	case n == nil || !ok:
	case a.name == "Z_":
		n.hasZ = true
		r.heights(a)
	case n.lines[axis] > 0 && n.start[axis] != v:
		r.problem(a.line, a.name, a.value, "differs from the value on line %d; a node has one start position", n.lines[axis])
	default:
		n.start[axis], n.lines[axis] = v, a.line
	}
}

// timed reads the command that "$ns_ at" schedules.
func (r *ns2Reader) timed(at attribute, words []string) {
	line := at.line
	switch {
	case isForGod(words):
	case len(words) == 4 && words[1] == "set" && strings.Trim(ascii(at), "0.") == "":
		r.set(words[0], attribute{words[2], Bare(words[3]), line})
	case len(words) == 6 && words[1] == "setdest":
		r.spatial = cmp.Or(r.spatial, line)
		r.heights(attribute{"z", Bare(words[4]), line})
		r.timed(at, slices.Delete(words, 4, 5))
	case len(words) > 1 && words[1] == "set":
		r.problem(line, "", nil, "sets a coordinate during the run, but a node can't jump; use setdest")
	case len(words) != 5 || words[1] != "setdest":
		r.problem(line, "", nil, "is not a complete movement command; %s", ns2Commands)
	default:
		n := r.node(words[0], line)
		t, okT := r.instant(at, second)
		x, okX := r.length(attribute{"x", Bare(words[2]), line}, metre)
		y, okY := r.length(attribute{"y", Bare(words[3]), line}, metre)
		speed, err := strconv.ParseFloat(words[4], 64)
		const light = 299_792_458
		if err != nil || !isNumber(words[4]) || speed < 0 || speed > light {
			r.problem(line, "speed", Bare(words[4]), "is not a speed; allowed: 0 … %d metres per second", light)
		} else if n != nil && okT && okX && okY {
			n.moves = append(n.moves, setdest{waypoint{mobility.Point{T: t, X: x, Y: y}, line}, speed * metre})
		}
	}
}

// track follows the moves in order of time. Each starts where the node is, and ends the
// move before it.
func (n *ns2Node) track() mobility.Track {
	slices.SortFunc(n.moves, func(a, b setdest) int { return byTime(a.waypoint, b.waypoint) })
	track := mobility.Track{{X: n.start[0], Y: n.start[1]}}
	for i, m := range n.moves {
		end := horizon
		if i+1 < len(n.moves) {
			end = n.moves[i+1].T
		}
		from := track[len(track)-1]
		if m.speed == 0 || end == m.T || from.X == m.X && from.Y == m.Y {
			continue
		}
		if from.T < m.T {
			from.T = m.T
			track = append(track, from)
		}
		track = append(track, m.reach(from, end))
	}
	return track
}

// reach returns the point at which a move ends: its destination, or the position at time end.
func (m setdest) reach(from mobility.Point, end clock.Time) mobility.Point {
	dx, dy := float64(m.X-from.X), float64(m.Y-from.Y)
	needed := float64(math.Sqrt(float64(dx*dx)+float64(dy*dy)) / m.speed * float64(second))
	if allowed := float64(end - from.T); needed > allowed {
		part := allowed / needed
		return mobility.Point{T: end, X: from.X + int64(math.Round(dx*part)), Y: from.Y + int64(math.Round(dy*part))}
	}
	return mobility.Point{T: min(from.T+max(1, clock.Time(math.Round(needed))), end), X: m.X, Y: m.Y}
}
