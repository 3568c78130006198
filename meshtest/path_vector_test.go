package meshtest_test

import (
	"encoding/binary"
	"maps"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

const (
	period = time.Second
	hold   = 8 * time.Second
)

type route struct {
	Path []sim.NodeID
	Cost time.Duration
}

type advert struct {
	Seq    uint64
	Routes []route
}

type peer struct {
	seq    uint64
	heard  clock.Time
	routes map[sim.NodeID]route
}

// pathVector is a routing policy that may have the bug merge, noexpire, seq or maporder.
type pathVector struct {
	bug   string
	env   world.NodeEnv
	seq   uint64
	peers map[sim.NodeID]*peer
	best  map[sim.NodeID]route
}

func pathVectorWith(bug string) scenarios.Options {
	return scenarios.Options{NewPolicy: func(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
		return &pathVector{bug: bug, env: env, peers: map[sim.NodeID]*peer{}, best: map[sim.NodeID]route{}}, nil
	}}
}

func (p *pathVector) Types() []string { return []string{"pv"} }

func (p *pathVector) Next(v mesh.View, e *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if r, ok := p.best[e.Destination]; ok && v.Usable(e, r.Path[0]) {
		return append(buf, r.Path[0])
	}
	return buf
}

func (p *pathVector) Take(c *mesh.Context, e *mesh.Envelope, from sim.NodeID) trace.Reason {
	data, _ := mesh.BytesOf(e.Payload)
	a := decode(data)
	q := p.peers[from]
	if q == nil {
		q = &peer{routes: map[sim.NodeID]route{}}
		p.peers[from] = q
	}
	if p.bug == "seq" && a.Seq <= q.seq { // a restarted neighbour counts from 1 again
		return 0
	}
	q.seq, q.heard = a.Seq, p.env.Monotonic()
	if p.bug != "merge" { // withdrawals are implicit
		clear(q.routes)
	}
	link := p.env.Costs[slices.Index(p.env.Neighbours, from)]
	for _, r := range a.Routes {
		if slices.Contains(r.Path, p.env.Self) {
			continue
		}
		q.routes[r.Path[len(r.Path)-1]] = route{r.Path, r.Cost + link}
	}
	return 0
}

func (p *pathVector) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind != mesh.Start && in.Kind != mesh.Timer {
		return
	}
	now := p.env.Monotonic()
	for _, q := range p.peers {
		age := time.Duration(now - q.heard)
		if p.bug == "noexpire" { // operands swapped
			age = time.Duration(q.heard - now)
		}
		if age > hold {
			clear(q.routes)
		}
	}
	p.choose(c)
	p.seq++
	a := advert{Seq: p.seq, Routes: []route{{Path: []sim.NodeID{p.env.Self}}}}
	for _, d := range slices.Sorted(maps.Keys(p.best)) {
		a.Routes = append(a.Routes, route{append([]sim.NodeID{p.env.Self}, p.best[d].Path...), p.best[d].Cost})
	}
	c.SendToNeighbours("pv", mesh.NewBytes(a.encode()))
	c.Wake(period, 0)
}

func (p *pathVector) choose(c *mesh.Context) {
	best := map[sim.NodeID]route{}
	order := slices.Collect(maps.Keys(p.peers))
	if p.bug != "maporder" { // ties are broken by the order of a map
		slices.Sort(order)
	}
	for _, n := range order {
		for d, r := range p.peers[n].routes {
			if old, ok := best[d]; !ok || r.Cost < old.Cost {
				best[d] = r
			}
		}
	}
	for d := range sim.NodeID(len(p.env.Names)) {
		if a, b := hop(p.best[d]), hop(best[d]); a != b {
			c.RouteChanged(d, b, best[d].Cost, 0)
		}
	}
	p.best = best
}

func hop(r route) sim.NodeID {
	if len(r.Path) == 0 {
		return sim.NoNode
	}
	return r.Path[0]
}

func (a advert) encode() []byte {
	b := binary.AppendUvarint(nil, a.Seq)
	for _, r := range a.Routes {
		b = append(binary.AppendUvarint(b, uint64(r.Cost)), byte(len(r.Path)))
		for _, n := range r.Path {
			b = append(b, byte(n))
		}
	}
	return b
}

func decode(b []byte) (a advert) {
	next := func() uint64 { v, n := binary.Uvarint(b); b = b[n:]; return v }
	for a.Seq = next(); len(b) > 0; {
		r := route{Cost: time.Duration(next())}
		r.Path = make([]sim.NodeID, next())
		for i := range r.Path {
			r.Path[i] = sim.NodeID(next())
		}
		a.Routes = append(a.Routes, r)
	}
	return a
}
