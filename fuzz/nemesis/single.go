package nemesis

import (
	"slices"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// Single returns an unnamed fault that begins in the first third of a run, and is over by the end of the second.
// It has the first of the named kinds that is possible at a random node, and no kind if none is. Unlike a
// Generator, it needs no scenario, so the caller's may still be incomplete.
func Single(mesh *scenarios.Mesh, duration time.Duration, seed sim.Seed, names []string) schema.Fault {
	third := max(duration/3, time.Millisecond)
	g := &Generator{
		Model:   &Model{Until: third, mesh: mesh},
		Rand:    newRand(seed),
		targets: mesh.Primary(),
		pairs:   mesh.Pairs(),
	}
	node := pick(g, g.targets)
	f := schema.Fault{At: third - g.round(time.Duration(g.Int64N(int64(third))))}
	f.Until = f.At + g.round(g.logUniform(third>>7, third))
	for _, name := range names {
		i := slices.IndexFunc(kinds, func(k kind) bool { return k.name == name })
		f.Kind = g.faultFor(proposal{kind: kinds[i], node: node})
		if f.Kind != nil {
			break
		}
	}
	if clog, ok := f.Kind.(schema.Clog); ok {
		f.Until = min(f.Until, 2*third-clog.Delay)
	}
	return f
}
