package main

import (
	"time"

	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// pinger pings its neighbours every second, and reports how many pings it has received.
type pinger struct {
	env      world.NodeEnv
	received int
}

func newPinger(env world.NodeEnv) ([]mesh.Protocol, error) {
	return []mesh.Protocol{&pinger{env: env}}, nil
}

func (p *pinger) Types() []string { return []string{"PING"} }

func (p *pinger) Take(c *mesh.Context, e *mesh.Envelope, _ sim.NodeID) trace.Reason {
	p.received++
	c.Event("pinged", map[string]string{"by": p.env.Names[e.Origin]})
	c.Report("pings", float64(p.received))
	return trace.NoReason
}

func (p *pinger) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind == mesh.Start || in.Kind == mesh.Timer {
		c.SendControl("PING", mesh.NewBytes([]byte("ping")), p.env.Neighbours)
		c.Wake(time.Second, 0)
	}
}
