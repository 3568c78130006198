package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"meshsim/internal/text/human"
	"meshsim/sim"
)

// decibels formats thousandths of a dB with one decimal.
func decibels(level int32) string {
	return strings.Replace(fmt.Sprintf("%.1f", float64(level)/1000), "-", "−", 1)
}

// text describes the levels of a link, and its margin above the sensitivity if that is known.
func (l *radioLink) text(sensitivity int32) string {
	switch {
	case l.low == 0:
		return "no frame received"
	case decibels(l.low) != decibels(l.high):
		return decibels(l.low) + " to " + decibels(l.high) + nbsp + "dBm"
	case sensitivity == 0:
		return decibels(l.low) + nbsp + "dBm"
	}
	return decibels(l.low) + nbsp + "dBm, margin " + decibels(l.low-sensitivity) + nbsp + "dB"
}

// directions returns both directions of a link, each nil unless it is a radio link.
func (c *channel) directions(ends [2]int) (there, back *radioLink) {
	a, b := sim.NodeID(ends[0]), sim.NodeID(ends[1])
	return c.links[pair{a, b}], c.links[pair{b, a}]
}

// isWire reports whether a link is a wire in a mesh with radios. c may be nil.
func (c *channel) isWire(ends [2]int) bool {
	if c == nil {
		return false
	}
	there, back := c.directions(ends)
	return there == nil && back == nil
}

// levelTip is the part of a link's tooltip that says who hears whom, with a line for each direction.
func (r *Run) levelTip(link int) string {
	ends := r.mesh.Links[link]
	if r.channel.isWire(ends) {
		return "wire"
	}
	var lines []string
	for _, d := range [][2]int{ends, {ends[1], ends[0]}} {
		from, to := r.mesh.Names[d[0]], r.mesh.Names[d[1]]
		if l, _ := r.channel.directions(d); l != nil {
			lines = append(lines, to+" hears "+from+": "+l.text(r.channel.Sensitivity))
		} else if !r.channel.Observed {
			lines = append(lines, to+" does not hear "+from)
		}
	}
	return strings.Join(lines, "\n")
}

// weakestLevel is the table cell with the lowest level of a link.
func (r *Run) weakestLevel(link int) cell {
	var weakest int32
	there, back := r.channel.directions(r.mesh.Links[link])
	for _, l := range []*radioLink{there, back} {
		if l != nil && l.low != 0 && (weakest == 0 || l.low < weakest) {
			weakest = l.low
		}
	}
	switch {
	case there == nil && back == nil:
		return valued(0, "wire")
	case weakest == 0:
		return valued(0, "–")
	}
	return valued(float64(weakest), decibels(weakest)+nbsp+"dBm")
}

// airKey is what a map of radios has in addition to that of wires.
type airKey struct {
	Arrows string // SVG path with an arrowhead on each one-way link
	Key    string // the caption
}

// drawRadios marks wires, one-way links and roles in a picture, and adds levels to its tooltips.
func (r *Run) drawRadios(p *picture) {
	c := r.channel
	for i := range p.Links {
		p.Links[i].Wire = c.isWire(r.mesh.Links[i])
		p.Links[i].Title += "\n" + r.levelTip(i)
	}
	var arrows path
	atStart := r.mesh.Field != nil && r.mesh.Field.Moves
	for _, l := range c.oneWay(atStart) {
		if p.Ground == nil || !p.Ground.linkless {
			arrowhead(&arrows, p.Layout.Nodes[l.a], p.Layout.Nodes[l.b], p.Radius)
		}
	}
	heard := make([][]RadioLink, len(p.Nodes))
	for _, l := range c.Links {
		l.Level = c.links[l.ends()].high
		heard[l.To] = append(heard[l.To], l)
	}
	for i := range p.Nodes {
		n := &p.Nodes[i]
		if n.Role = c.Roles[i]; n.Role == router && n.Shape == "" {
			n.Shape = square(n.X, n.Y, 1.15*p.Radius)
		}
		n.Levels = r.heardTip(i, heard[i])
	}
	p.Air = &airKey{arrows.String(), r.airCaption(p, arrows.Len() > 0)}
}

// oneWay lists the radio links without a link back, during the whole run or at its start.
func (c *channel) oneWay(atStart bool) []pair {
	if c.Observed {
		return nil
	}
	up := map[pair]bool{}
	for _, l := range c.Links {
		up[l.ends()] = !atStart || !l.Down
	}
	var all []pair
	for _, l := range c.Links {
		if p := l.ends(); up[p] && !up[pair{p.b, p.a}] {
			all = append(all, p)
		}
	}
	return all
}

const maxArrow = 5 // half the length of an arrowhead, in pixels

// arrowhead points at the node that hears. It has the geometry of arrowheads in field.js.
func arrowhead(p *path, from, to [2]float64, radius float64) {
	dx, dy := to[0]-from[0], to[1]-from[1]
	scale := min(radius, maxArrow) / max(math.Hypot(dx, dy), 1)
	u, v := dx*scale, dy*scale
	p.to("M", from[0]+0.7*dx+u, from[1]+0.7*dy+v)
	p.to("l", -2*u-v, u-2*v)
	p.to("l", 2*v, -2*u)
	p.WriteByte('z')
}

func square(x, y, half float64) string {
	var p path
	p.to("M", x-half, y-half)
	p.to("h", 2*half)
	p.to("v", 2*half)
	p.to("h", -2*half)
	return p.String() + "z"
}

// The roles that have a shape of their own.
const router, mute = "router", "mute"

// heardTip is the part of a node's tooltip with its role and the strongest radios that it hears.
func (r *Run) heardTip(node int, heard []RadioLink) string {
	const maxListed = 8
	if slices.Contains(r.channel.Without, node) {
		return "\nno radio"
	}
	text := "\n"
	if role := r.channel.Roles[node]; role != "" {
		text += role + ", "
	}
	text += "hears " + human.Plural(int64(len(heard)), "radio", "radios")
	heard = slices.DeleteFunc(heard, func(l RadioLink) bool { return l.Level == 0 })
	slices.SortStableFunc(heard, func(a, b RadioLink) int { return cmp.Compare(b.Level, a.Level) })
	for _, l := range heard[:min(maxListed, len(heard))] {
		text += "\n" + r.mesh.Names[l.From] + ": " + r.channel.links[l.ends()].text(0)
	}
	if len(heard) > maxListed {
		text += "\n…"
	}
	return text
}

func (r *Run) airCaption(p *picture, arrows bool) string {
	c := r.channel
	key := "Grey lines join radios that hear each other."
	if c.Observed {
		key = "Grey lines join radios between which the trace has packets."
	}
	if arrows {
		key += " An arrow marks a one-way link, and points at the radio that hears."
	}
	if slices.ContainsFunc(r.mesh.Links, c.isWire) {
		key += " Blue lines are wires."
	}
	for _, role := range [][2]string{{router, " ■ is a router."}, {mute, " ○ is a mute node."}} {
		if slices.ContainsFunc(p.Nodes, func(n pictureNode) bool { return n.Role == role[0] }) {
			key += role[1]
		}
	}
	return key + " Tooltips show signal levels."
}
