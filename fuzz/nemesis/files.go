package nemesis

import (
	"slices"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// AimAtFiles returns the scenario with a series of crashes that each wait for a file operation. used has the kinds
// of operations that each node has made in earlier runs. All kinds are equally likely, so that a rare rename
// isn't lost among the writes. The result is nil if the model allows no such crash.
func (g *Generator) AimAtFiles(used map[sim.NodeID][]string) *schema.Scenario {
	nodes := without(g.targets, func(n sim.NodeID) bool { return len(used[n]) == 0 || !g.mayCrash(n) })
	if len(nodes) == 0 || len(g.crashes) == 0 {
		return nil
	}
	var all []proposal
	scale := g.logUniform(g.span()>>7, g.span()>>2)
	for p := (proposal{node: pick(g, nodes), at: g.From}); p.at < g.Until && len(all) < maxSustained; p.at += p.length {
		if g.IntN(2) == 0 { // otherwise the crash interrupts the recovery from the previous one
			p.node, p.at = pick(g, nodes), p.at+g.exponential(scale)
		}
		p.kind, p.length = g.pickWeighted(g.crashes), g.exponential(scale)
		p.before, p.skip = pick(g, used[p.node]), g.skip()
		all = append(all, p)
	}
	return g.extend(g.base, len(all), func(i int) proposal { return all[i] })
}

// commitOperations is about the number of file operations from the first sync of a commit to its end.
const commitOperations = 5

// AimAtReopening is like AimAtFiles, but its crashes come in pairs: a kill during a commit, and a power failure
// during the first commit after the restart. That exposes a program that relies on data which it has read, but
// which nobody has synced.
func (g *Generator) AimAtReopening(used map[sim.NodeID][]string) *schema.Scenario {
	nodes := without(g.targets, func(n sim.NodeID) bool { return !slices.Contains(used[n], "sync") || !g.mayCrash(n) })
	kills := without(g.crashes, func(k kind) bool { return k.name != "crash_kill" })
	powerFailures := without(g.crashes, func(k kind) bool { return k.name == "crash_kill" })
	if len(nodes) == 0 || len(kills) == 0 || len(powerFailures) == 0 {
		return nil
	}
	var all []proposal
	p := proposal{before: "sync", length: g.logUniform(g.span()>>7, g.span()>>4)}
	for p.at = g.From + g.exponential(p.length); p.at < g.Until && len(all) < maxSustained; p.at += g.exponential(p.length / 2) {
		p.node = pick(g, nodes)
		for _, kinds := range [][]kind{kills, powerFailures} {
			p.kind, p.skip = pick(g, kinds), g.Int64N(commitOperations)
			all = append(all, p)
			p.at += p.length
		}
	}
	return g.extend(g.base, len(all), func(i int) proposal { return all[i] })
}

// skip returns how many operations a crash lets pass. Most commits take only a few, but a compaction takes many.
func (g *Generator) skip() int64 {
	return int64(g.logUniform(1, pick(g, []time.Duration{1, 7, 7, 1023}))) - 1
}

var diskEffects = []string{"read_error", "write_error", "sync_error", "full", "short_write", "slow_sync"}

// disk returns a fault of the node's private disk, or nil if it has none or is exempt.
func (g *Generator) disk(p proposal) schema.FaultKind {
	if !g.hasDisk(g.mesh.Nodes[p.node].ID) || !g.mayCrash(p.node) {
		return nil
	}
	f := schema.DiskFault{Nodes: g.ids(p.node), Effect: pick(g, diskEffects), OneIn: pick(g, []int64{1, 1, 4, 16})}
	if f.Effect == "slow_sync" {
		f.Delay = g.logUniform(p.length>>4, p.length)
	}
	return f
}
