package run_test

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

const unreachable = 16

// vector is a plain distance-vector policy. Each second it sends its hop counts to its neighbours.
type vector struct {
	env   world.NodeEnv
	heard map[sim.NodeID][]byte
	at    map[sim.NodeID]clock.Time
	hops  []byte
	next  []sim.NodeID
}

func (p *vector) Types() []string { return []string{"HOPS"} }

func (p *vector) Take(c *mesh.Context, e *mesh.Envelope, from sim.NodeID) trace.Reason {
	p.heard[from], _ = mesh.BytesOf(e.Payload)
	p.at[from] = c.Now
	p.update(c.Now)
	return trace.NoReason
}

func (p *vector) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind == mesh.Start || in.Kind == mesh.Timer {
		p.update(c.Now)
		c.SendToNeighbours("HOPS", mesh.NewBytes(p.hops))
		c.Wake(time.Second, 0)
	}
}

func (p *vector) update(now clock.Time) {
	for d := range p.hops {
		p.hops[d] = unreachable
	}
	p.hops[p.env.Self] = 0
	for _, n := range p.env.Neighbours {
		if now.Sub(p.at[n]) > 4500*time.Millisecond {
			continue
		}
		for d, h := range p.heard[n] {
			if h+1 < p.hops[d] {
				p.hops[d], p.next[d] = h+1, n
			}
		}
	}
}

func (p *vector) Next(v mesh.View, e *mesh.Envelope, from sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if e.Broadcast() {
		return mesh.Flood{}.Next(v, e, from, buf)
	}
	next := p.next[e.Destination]
	if p.hops[e.Destination] == unreachable || !v.Usable(e, next) {
		return buf
	}
	return append(buf, next)
}

// wrapper passes everything to the built-in node.
type wrapper struct{ mesh.Node }

func (w wrapper) Unwrap() mesh.Node { return w.Node }

// secretive hides the events of the built-in node.
type secretive struct{ wrapper }

func (s secretive) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	s.Node.Step(now, in, out)
	out.Acts = slices.DeleteFunc(out.Acts, func(a mesh.Act) bool { return a.Kind == mesh.ActTell })
	out.Facts = nil
}

// moody denies its routes after some of its steps.
type moody struct {
	wrapper
	steps int
}

func (m *moody) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	m.steps++
	m.Node.Step(now, in, out)
}

func (m *moody) Route(e *mesh.Envelope, from sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if m.steps%7 == 0 {
		return buf
	}
	return m.Node.(world.Router).Route(e, from, buf)
}

// hostile is a router whose blocks cause no event.
type hostile struct {
	*mesh.Router
	now func() clock.Time
}

func (h hostile) Blocked(peer sim.NodeID) bool {
	return h.now()/clock.Time(time.Second) == clock.Time(peer)
}

// filter floods to the neighbours that a function allows.
type filter struct {
	env    world.NodeEnv
	allows func(p *filter, e *mesh.Envelope, to sim.NodeID) bool
	sent   int64
}

func (p *filter) Next(v mesh.View, e *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	for _, to := range v.Neighbours() {
		if v.Usable(e, to) && p.allows(p, e, to) {
			buf = append(buf, to)
		}
	}
	if !e.IsProbe() {
		p.sent++
	}
	return buf
}

func filtering(allows func(p *filter, e *mesh.Envelope, to sim.NodeID) bool) scenarios.Options {
	return scenarios.Options{NewPolicy: func(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
		return &filter{env: env, allows: allows}, nil
	}}
}

func wrapping(wrap func(world.NodeEnv, wrapper) mesh.Node) scenarios.Options {
	return scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) {
		inner, err := env.BuiltIn()
		return wrap(env, wrapper{inner}), err
	}}
}

// localCode has code for each thing that a node's routes may depend on without shared state.
var localCode = map[string]scenarios.Options{
	"vector": {NewPolicy: func(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
		return &vector{
			env: env, heard: map[sim.NodeID][]byte{}, at: map[sim.NodeID]clock.Time{},
			hops: make([]byte, len(env.Names)), next: make([]sim.NodeID, len(env.Names)),
		}, nil
	}},
	"wrapper":   wrapping(func(_ world.NodeEnv, w wrapper) mesh.Node { return w }),
	"secretive": wrapping(func(_ world.NodeEnv, w wrapper) mesh.Node { return secretive{w} }),
	"moody":     wrapping(func(_ world.NodeEnv, w wrapper) mesh.Node { return &moody{wrapper: w} }),
	"hostile":   wrapping(func(env world.NodeEnv, w wrapper) mesh.Node { return hostile{w.Node.(*mesh.Router), env.Now} }),

	"view":      filtering(func(*filter, *mesh.Envelope, sim.NodeID) bool { return true }),
	"learning":  filtering(func(p *filter, e *mesh.Envelope, _ sim.NodeID) bool { return p.sent%5 != int64(e.Origin) }),
	"clock":     filtering(func(p *filter, _ *mesh.Envelope, to sim.NodeID) bool { return int(p.env.Now()>>28)%5 != int(to) }),
	"monotonic": filtering(func(p *filter, _ *mesh.Envelope, to sim.NodeID) bool { return int(p.env.Monotonic()>>28)%5 != int(to) }),
	"bandwidth": filtering(func(p *filter, _ *mesh.Envelope, to sim.NodeID) bool { return p.env.Bandwidth(to, p.env.Self) == 0 }),
	"costs": filtering(func(p *filter, _ *mesh.Envelope, to sim.NodeID) bool {
		return p.env.Costs[slices.Index(p.env.Neighbours, to)] < 30*time.Millisecond
	}),
	"oracle": filtering(func(p *filter, e *mesh.Envelope, to sim.NodeID) bool {
		next, ok := p.env.Oracle.NextHop(p.env.Self, e.Destination)
		return ok && next == to
	}),
	"editing": filtering(func(p *filter, e *mesh.Envelope, _ sim.NodeID) bool {
		if e.Origin == p.env.Self {
			e.SprayCopies = int32(p.sent % 2)
		}
		return e.Origin == p.env.Self || e.SprayCopies == 0
	}),
}
