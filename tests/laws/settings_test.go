//go:build full

package laws

import (
	"fmt"
	"math"
	"slices"

	"pgregory.net/rapid"
)

// addSetting may move a job from plain wires and built-in nodes to another setting.
func addSetting(t *rapid.T, j *job) {
	onWires := func(*rapid.T, *job) {}
	pick(t, "setting", onWires, onWires, onWires, onWires, addMovement, addRadios, addWrapper, addFlooder)(t, j)
}

// addMovement places the ring's nodes 100 m apart on a circle, and lets one actor move.
func addMovement(t *rapid.T, j *job) {
	nodes := j.Topology.Nodes
	radius := 50 / math.Sin(math.Pi/float64(nodes))
	j.Topology = topology{Kind: "field", Nodes: nodes, Area: metres(2*radius + 2), Range: "120m"}
	j.Nodes = nil
	for i := range nodes {
		y, x := math.Sincos(2 * math.Pi * float64(i) / float64(nodes))
		j.Nodes = append(j.Nodes, table{"id": node(i), "x": metres(radius * (1 + x)), "y": metres(radius * (1 + y))})
	}
	j.Link, j.Links = nil, nil
	speed := pick(t, "speed", "0.2m/s", "2m/s", "10m/s")
	j.Mobility = []table{{"kind": "random_waypoint", "nodes": drawActor(t, *j), "speed": speed, "pause": "2s"}}
}

func metres(distance float64) string { return fmt.Sprintf("%.0fm", distance) }

func addRadios(_ *rapid.T, j *job) {
	j.Radio = table{"preset": "wifi"}
	j.Link, j.Links = nil, nil
}

func addWrapper(_ *rapid.T, j *job) { j.NodeDefaults = table{"params": table{"node": "wrapper"}} }

// addFlooder also removes what only the built-in node can do.
func addFlooder(_ *rapid.T, j *job) {
	j.NodeDefaults = table{"params": table{"node": "flooder"}}
	j.Routing = routing{Strategy: "direct", MaxHops: j.Routing.MaxHops}
	j.Session, j.Handshake, j.Knowledge = nil, nil, nil
	var flows []flow
	for _, f := range j.Flows {
		if f.Name != "" { // those of trust have no names
			f.Kind = "messages"
			flows = append(flows, f)
		}
	}
	j.Flows = flows
}

func (j job) hasFlooders() bool { return j.Routing.Strategy == "direct" }

// pickFault draws one of the faults that the job's links can have. Radios allow only cuts and losses.
func pickFault(t *rapid.T, j job, label string, faults ...fault) fault {
	needsWires := func(f fault) bool { return f.Kind == "hold" || f.Kind == "link_set" && f.Set["loss"] == nil }
	if j.Radio != nil {
		faults = slices.DeleteFunc(faults, needsWires)
	}
	return pick(t, label, faults...)
}
