package nemesis

import (
	"cmp"
	"fmt"
	"math/bits"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"meshsim/internal/text/warnname"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/validate"
	"meshsim/sim"
	coreoutage "meshsim/verdict/outage"
)

const (
	maxScheduled = 8 // faults in a random schedule
	maxAimed     = 3 // faults aimed at one moment
	maxTries     = 8 // to find a fault that the model allows
)

// Generator generates the faults of one seed.
type Generator struct {
	*Model
	*rand.Rand
	Added []schema.Fault // by the latest schedule, without those that it inherits

	Routing Routing // as a run has shown it

	base      *schema.Scenario
	enabled   []kind       // for this seed
	crashes   []kind       // those of the model, enabled or not
	targets   []sim.NodeID // the nodes that aren't spared, ascending
	pairs     []topology.LinkPair
	generated map[string]string // kind by fault name
	routeCuts map[part]bool     // the links that CutRoute has taken
	scale     time.Duration     // of the sustained schedule that is being generated, or 0
	serial    int               // of the last name
}

// NewGenerator returns the generator for a scenario and its seed. Its random and aimed faults use
// a random subset of the model's kinds, because one kind of fault can hide the bugs that another would reveal
// (swarm testing).
func NewGenerator(s *schema.Scenario) (*Generator, error) {
	m, err := NewModel(s)
	if err != nil {
		return nil, err
	}
	if err := m.CheckRoom(); err != nil {
		return nil, err
	}
	base := s.Clone()
	base.Fuzz = cmp.Or(base.Fuzz, &schema.Fuzz{})
	base.Fuzz.HealBy = m.HealBy // makes shrinking keep the model
	if base.Fuzz.Judge != "all" && effective.MayCountCuts(base) {
		// Generated faults split any mesh, which only a test of redundancy holds against it.
		// Failure files and kept tests must know that too, so the scenario says it.
		base.AllowWarnings = append(slices.Clip(base.AllowWarnings), coreoutage.CutOff)
	}
	if full := base.WithDefaults(); full.Routing.Learns() && effective.UsesETX(full) {
		// Generated loss doesn't stand for a silent cut, so ETX may see it.
		base.AllowWarnings = append(slices.Clip(base.AllowWarnings), warnname.InstantReroutes)
	}
	g := &Generator{
		Model: m, Rand: newRand(s.Seed),
		base: base, pairs: m.mesh.Pairs(), generated: map[string]string{}, routeCuts: map[part]bool{},
	}
	g.targets = without(m.mesh.Primary(), func(n sim.NodeID) bool { return slices.Contains(m.spare, n) })
	g.crashes = without(m.kinds, func(k kind) bool { return !strings.HasPrefix(k.name, "crash") })
	aimable := m.aimableKinds()
	for len(g.enabled) == 0 {
		g.enabled = without(aimable, func(kind) bool { return g.IntN(2) == 0 })
	}
	return g, nil
}

// aimableKinds returns the kinds for random and aimed faults, of which there is at least one.
func (m *Model) aimableKinds() []kind {
	if weighted := without(m.kinds, func(k kind) bool { return k.weight == 0 }); len(weighted) > 0 {
		return weighted
	}
	if len(m.kinds) == 1 {
		return m.kinds
	}
	return without(m.kinds, func(k kind) bool { return k.name == permanentCut }) // it must not change the other runs
}

// KindOf returns the kind of a generated fault, or "" for one of the scenario's own.
func (g *Generator) KindOf(fault string) string { return g.generated[fault] }

// Schedule returns the scenario with faults at random times.
func (g *Generator) Schedule() *schema.Scenario {
	return cmp.Or(g.extend(g.base, 1+g.IntN(maxScheduled), func(int) proposal {
		return proposal{kind: pick(g, g.enabled), node: pick(g, g.targets), at: g.From + time.Duration(g.Int64N(int64(g.span()))), length: g.duration()}
	}), g.base)
}

// Aim adds faults right after a moment in the run of s, which came from this generator. The first
// fault targets the node at which something happened. Further ones target the peer that caused it,
// or any node. Up to that moment, the new scenario has the same run. It is nil if the model
// allows no such fault.
func (g *Generator) Aim(s *schema.Scenario, at time.Duration, node, peer sim.NodeID) *schema.Scenario {
	return g.extend(s, 1+g.IntN(maxAimed), func(i int) proposal {
		target, delay := node, time.Duration(1)
		if i > 0 || !g.mayTarget(node) {
			target = pick(g, []sim.NodeID{peer, pick(g, g.targets)})
		}
		if g.IntN(2) == 0 { // lets the messages that the node just sent leave or arrive
			delay = g.logUniform(g.span()>>14, g.span()>>7)
		}
		return proposal{kind: g.pickWeighted(g.enabled), node: target, at: at + delay, length: g.duration()}
	})
}

// Restart is like Aim, but adds a crash that begins and ends while the node is idle, in (from,
// until). The node misses no message, so the run tests only whether it remembers what it promised.
func (g *Generator) Restart(s *schema.Scenario, node sim.NodeID, from, until time.Duration) *schema.Scenario {
	quarter := (until - from) / 4
	if len(g.crashes) == 0 || quarter == 0 {
		return nil
	}
	return g.extend(s, 1, func(int) proposal {
		return proposal{kind: g.pickWeighted(g.crashes), node: node, at: from + 2*quarter, length: quarter}
	})
}

// proposal is a fault that the model may yet forbid.
type proposal struct {
	kind       kind
	node       sim.NodeID
	link       *topology.LinkPair // nil: any link of the node
	everyNode  bool               // a stall takes all hosts
	at, length time.Duration
	before     string // the file operation that a crash waits for, if any
	skip       int64
}

// extend returns a copy of s with up to n more faults, or nil if it could add none. It calls
// propose for the i-th one until the model allows the result.
func (g *Generator) extend(s *schema.Scenario, n int, propose func(i int) proposal) *schema.Scenario {
	g.Added = nil
	if len(g.targets) == 0 {
		return nil
	}
	next := s.Clone()
	down := g.allOutages(slices.Concat(g.faults, s.Faults[len(g.faults):]))
	for i := range n {
		for range maxTries {
			p := propose(i)
			if p.at < g.From || p.at >= g.Until || !g.mayTarget(p.node) {
				continue
			}
			f := schema.Fault{Kind: g.faultFor(p), At: p.at, Until: min(p.at+p.length, g.Until)}
			if f.Kind == nil {
				continue
			}
			if p.kind.permanent {
				f.Until = 0
			}
			if with := append(down, g.outages(f)...); len(g.broken(f, with)) == 0 {
				f.Name = g.newName()
				down, next.Faults, g.generated[f.Name] = with, append(next.Faults, f), p.kind.name
				break
			}
		}
	}
	if len(next.Faults) == len(s.Faults) {
		return nil
	}
	// Validate exactly as the run will. g.mesh belongs to the resolved scenario, and would draw other adversaries.
	if _, err := validate.Runnable(next, nil); err != nil {
		return nil // a fault conflicts with the scenario, or exceeds a limit such as schema.MaxOutages
	}
	g.Added = next.Faults[len(s.Faults):]
	return next
}

func (g *Generator) mayTarget(node sim.NodeID) bool {
	_, found := slices.BinarySearch(g.targets, node)
	return found
}

// newName returns a name that no other fault has.
func (g *Generator) newName() string {
	for {
		g.serial++
		name := fmt.Sprintf("fuzz%d", g.serial)
		if !slices.ContainsFunc(g.faults, func(f schema.Fault) bool { return f.Name == name }) {
			return name
		}
	}
}

// duration returns the length of a fault. Half of them are short enough to fit between two
// messages, and the others long enough for timeouts to expire.
func (g *Generator) duration() time.Duration {
	if g.IntN(2) == 0 {
		return g.logUniform(g.span()>>16, g.span()>>7)
	}
	return g.logUniform(g.span()>>6, g.span()>>1)
}

// logUniform returns a positive duration between about low and high. Every power of two is equally
// likely, since the time scale of the user's protocol is unknown.
func (g *Generator) logUniform(low, high time.Duration) time.Duration {
	first, last := bits.Len64(uint64(max(low, 1))), bits.Len64(uint64(max(high, 1)))
	floor := int64(1) << (first - 1 + g.IntN(last-first+1))
	return min(time.Duration(floor+g.Int64N(floor)), max(high, 1))
}

func (g *Generator) pickWeighted(from []kind) kind {
	var weighted []kind
	for _, k := range from {
		weighted = append(weighted, slices.Repeat([]kind{k}, max(k.weight, 1))...)
	}
	return pick(g, weighted)
}

func without[T any](all []T, drop func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), drop)
}

func pick[T any](g *Generator, from []T) T { return from[g.IntN(len(from))] }

func newRand(seed sim.Seed) *rand.Rand { return rand.New(&source{stream: seed.Stream("nemesis")}) }

// source adapts a random stream to rand.Source.
type source struct {
	stream sim.Stream
	n      uint64
}

func (s *source) Uint64() uint64 {
	s.n++
	return s.stream.Draw(sim.Key{N: s.n}, 0)
}
