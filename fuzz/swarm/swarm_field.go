package swarm

import (
	"fmt"
	"strings"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

const (
	fieldSide     = 100 // metres
	maxFieldNodes = 24  // nearly all pairs of moving nodes become links
)

// field generates nodes on a plane. The first nodes may follow a movement file, and the others may
// have fixed positions or walk.
func (w *swarm) field(d *draws, nodes int64) schema.TopologyKind {
	n, reach := min(int(nodes), maxFieldNodes), d.between(30, 70)
	if n > 10 {
		reach /= 2
	}
	scripted := 0
	if d := w.drawsFor("mobility/file"); w.has("mobility.kind=file") {
		scripted = d.between(1, n)
		if w.has("mobility.kind=random_waypoint") {
			scripted = min(scripted, n-1)
		}
		name := pick(d, "moves.csv", "moves.ns_movements", "moves.movements")
		w.s.Embed(name, []byte(w.movements(d, name, scripted)))
		w.s.Mobility = append(w.s.Mobility, schema.Mobility{Kind: schema.MovementFile{Path: name, Present: w.wordOf("mobility.file.present")}})
	}
	if w.has("mobility.kind=random_waypoint") {
		w.walkers(w.drawsFor("mobility/random_waypoint"), scripted, n)
	}
	if d := w.drawsFor("positions"); w.on("positions", 60) {
		for i := scripted; i < n; i++ {
			if d.chance(50) { // whole multiples of 10 m, so that some pairs are exactly at the range
				w.s.Nodes = append(w.s.Nodes, schema.Node{ID: id(i), X: new(metres(10 * d.below(11))), Y: new(metres(10 * d.below(11)))})
			}
		}
	}
	field := schema.FieldTopology{
		Nodes: int64(n), Range: metres(pick(d, reach, reach/10*10)),
		Area: schema.Area{Width: metres(fieldSide), Height: metres(pick(d, fieldSide, fieldSide/2))},
	}
	if d := w.drawsFor("origin"); w.on("origin", 75) {
		field.OriginLat = schema.Degree * schema.Degrees(d.between(-60, 60))
		field.OriginLon = schema.Degree * schema.Degrees(d.between(-180, 180))
	}
	for w.s.Topology.Kind = field; len(must(topology.New(w.s)).Links) == 0; w.s.Topology.Kind = field {
		field.Range *= 2                       // faults of links need a link
		if field.Range > metres(4*fieldSide) { // the nodes of the file are never present at the same time
			file := w.s.Mobility[0].Kind.(schema.MovementFile)
			file.Present = "always"
			w.s.Mobility[0].Kind = file
		}
	}
	return field
}

func metres(n int) schema.Distance { return schema.Distance(n) * schema.Metre }

// crossing returns the speed, in m/s, at which a node crosses the field once during the run.
func (w *swarm) crossing() int { return int(fieldSide * time.Second / w.s.Duration) }

// walkers lets some or all of the nodes first … n−1 walk: named nodes, random nodes and the rest.
func (w *swarm) walkers(d *draws, first, n int) {
	walk := func(nodes schema.NodeSet) {
		slowest := schema.Speed(d.between(1, w.crossing())) * schema.MetrePerSecond
		w.s.Mobility = append(w.s.Mobility, schema.Mobility{Kind: schema.RandomWaypoint{
			Nodes: nodes,
			Speed: schema.SpeedRange{Min: slowest, Max: slowest + schema.Speed(d.between(0, 3*w.crossing()))*schema.MetrePerSecond},
			Pause: schema.DurationRange{Max: pick(d, 0, d.duration(0, w.s.Duration/4))},
		}})
	}
	left := n - first
	if left > 0 && d.chance(50) {
		var ids []string
		for _, i := range d.subset(left, 3) {
			ids = append(ids, id(first+i))
		}
		walk(schema.NodeSet{IDs: ids})
		left -= len(ids)
	}
	if left > 0 && d.chance(60) {
		count := d.between(1, min(left, 3))
		walk(schema.NodeSet{Random: int64(count)})
		left -= count
	}
	if left == n-first || left > 0 && d.chance(70) {
		walk(schema.NodeSet{})
	}
}

// movements returns a movement file for the first n nodes, in the format that its name implies.
func (w *swarm) movements(d *draws, name string, n int) string {
	var b strings.Builder
	_, format, _ := strings.Cut(name, ".")
	if format == "csv" {
		b.WriteString("time,node,x,y\n")
	}
	for node := range n {
		at := time.Duration(0)
		for leg := range d.between(1, 5) {
			x, y := d.below(fieldSide+1), d.below(fieldSide+1)
			switch {
			case format == "csv":
				fmt.Fprintf(&b, "%.9f,%s,%d,%d\n", at.Seconds(), id(node), x, y)
			case format == "movements":
				fmt.Fprintf(&b, "%.9f %d %d ", at.Seconds(), x, y)
			case leg == 0:
				fmt.Fprintf(&b, "$node_(%d) set X_ %d\n$node_(%[1]d) set Y_ %[3]d\n", node, x, y)
			default:
				fmt.Fprintf(&b, "$ns_ at %.9f \"$node_(%d) setdest %d %d %d\"\n", at.Seconds(), node, x, y, d.between(0, 3*w.crossing()))
			}
			at += d.duration(w.s.Duration/20, w.s.Duration/2)
		}
		if format == "movements" {
			b.WriteString("\n")
		}
	}
	return b.String()
}

// inField reports whether the topology is a field.
func (w *swarm) inField() bool {
	_, is := w.s.Topology.Kind.(schema.FieldTopology)
	return is
}
