package main

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// How often a node says PING to its neighbours, and after which silence it suspects one.
const (
	interval = 100 * time.Millisecond
	silence  = 450 * time.Millisecond
)

// detector suspects neighbours that are silent. It is a protocol of the built-in node,
// which goes on with everything else.
type detector struct {
	env       world.NodeEnv
	heard     map[sim.NodeID]clock.Time
	suspected []sim.NodeID
}

// newDetector makes the protocol of one node.
func newDetector(env world.NodeEnv) ([]mesh.Protocol, error) {
	return []mesh.Protocol{&detector{env: env, heard: map[sim.NodeID]clock.Time{}}}, nil
}

// Types implements mesh.Protocol.
func (d *detector) Types() []string { return []string{"PING"} }

// Take implements mesh.Protocol.
func (d *detector) Take(c *mesh.Context, e *mesh.Envelope, _ sim.NodeID) trace.Reason {
	d.heard[e.Origin] = c.Now
	if i := slices.Index(d.suspected, e.Origin); i >= 0 {
		d.suspected = slices.Delete(d.suspected, i, i+1)
		d.tell(c, "trusted", e.Origin)
	}
	return trace.NoReason
}

// Tell implements mesh.Protocol.
func (d *detector) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind != mesh.Start && in.Kind != mesh.Timer {
		return
	}
	for _, n := range d.env.Neighbours { // a slice: the order of a map would differ between runs
		if !d.env.InContact(n) { // a node that is out of range owes no pings
			d.heard[n] = c.Now
			d.suspected = slices.DeleteFunc(d.suspected, func(id sim.NodeID) bool { return id == n })
		} else if in.Kind == mesh.Start {
			d.heard[n] = c.Now
		} else if c.Now.Sub(d.heard[n]) > silence && !slices.Contains(d.suspected, n) {
			d.suspected = append(d.suspected, n)
			d.tell(c, "suspected", n)
		}
	}
	c.SendControl("PING", ping, d.env.Neighbours)
	c.Report("suspects", float64(len(d.suspected)))
	c.Wake(interval, 0)
}

// ping is the payload of all pings.
var ping, _ = mesh.ParseOpenPayload(nil, 20)

// tell puts a verdict into the trace, and the number of suspects into the result.
func (d *detector) tell(c *mesh.Context, verdict string, of sim.NodeID) {
	c.Event(verdict, map[string]string{"neighbour": d.env.Names[of]})
	c.Report("suspects", float64(len(d.suspected)))
}
