package nemesis

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"time"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/sim"
)

const (
	maxBehaviours  = 3  // of one coalition, besides whitewashing
	maxAttackTries = 64 // to find an attack that the scenario allows
	minHonest      = 2  // nodes
)

// Attack returns the scenario with generated adversaries instead of its own, and without the keys that
// asked for them. Attacks have their own random stream, so they don't change the generated faults.
func Attack(s *schema.Scenario) (*schema.Scenario, error) {
	m, err := NewModel(s)
	if err != nil {
		return nil, err
	}
	g := &Generator{Model: m, Rand: rand.New(&source{stream: s.Seed.Stream("nemesis/adversaries")}), base: s}
	members, err := g.members()
	if err != nil {
		return nil, err
	}
	next := s.Clone()
	next.Fuzz.Adversaries = 0
	next.Fuzz.Behaviours = nil
	if reflect.ValueOf(*next.Fuzz).IsZero() { // to meshtest, even an empty table asks for faults
		next.Fuzz = nil
	}
	for range maxAttackTries {
		next.Adversaries = g.coalition(members)
		if _, err = validate.Runnable(next, nil); err == nil {
			markChosen(next)
			return next, nil
		}
	}
	return nil, fmt.Errorf("with seed %d, the scenario allows none of the generated attacks: %v", s.Seed, err)
}

// markChosen tells the run that the user didn't choose the adversaries.
func markChosen(s *schema.Scenario) {
	origin := s.Origin()
	origin.Chosen = slices.Clone(origin.Chosen)
	for i := range s.Adversaries {
		origin.Chosen = append(origin.Chosen, schema.ElementPath("adversary", i))
	}
}

// members chooses the nodes that misbehave.
func (g *Generator) members() ([]string, error) {
	all := g.mesh.Primary()
	candidates := without(all, func(n sim.NodeID) bool { return slices.Contains(g.spare, n) })
	if err := g.checkCandidates(candidates); err != nil {
		return nil, err
	}
	size := int(g.base.Fuzz.Adversaries)
	if limit := max(0, min(len(candidates), len(all)-minHonest)); size > limit {
		return nil, fmt.Errorf("too many adversaries (%d): two nodes and all in fuzz.spare must stay honest; allowed: at most %d", size, limit)
	}
	if g.IntN(4) == 0 { // a smaller coalition has more victims
		size = 1 + g.IntN(size)
	}
	return g.mesh.NamesOf(sample(g, candidates, size)), nil
}

// checkCandidates refuses nodes that no behaviour can change. Skipping them would suggest that they were tested.
func (g *Generator) checkCandidates(candidates []sim.NodeID) error {
	s := g.base.WithDefaults()
	execOf := assemble.ExecIndex(s)
	forwardsItself := assemble.SelfForwarding(s)
	for _, node := range candidates {
		id := g.mesh.Nodes[node].ID
		command, isApp, _ := execOf(id)
		replacesNode := len(command) > 0 && !isApp
		if replacesNode || forwardsItself(id) {
			return fmt.Errorf("%s can't misbehave, because its program decides what it forwards; list such nodes in fuzz.spare", schema.Quote(id))
		}
	}
	return nil
}

// coalition returns entries that all members share, because only joint action can reach a quorum.
func (g *Generator) coalition(members []string) (entries []schema.Adversary) {
	names := Behaviours(g.base)
	allowed := without(behaviours, func(b behaviour) bool { return !slices.Contains(names, b.name) })
	chosen := sample(g, allowed, 1+g.IntN(min(maxBehaviours, len(allowed))))
	hasSybils := slices.ContainsFunc(chosen, func(b behaviour) bool { return b.name == "sybil" })
	whitewashes := slices.Contains(names, validate.Rejoin) && !hasSybils && g.IntN(3) == 0
	for _, b := range chosen {
		a := g.scheduledEntry(members)
		if whitewashes { // with a schedule, most of its ids would never misbehave
			a = schema.Adversary{Nodes: a.Nodes}
		}
		b.set(g, &a)
		conflicts := slices.ContainsFunc(entries, func(other schema.Adversary) bool { return !validate.Compatible(&a, &other) })
		if !conflicts {
			entries = append(entries, a)
		}
	}
	if whitewashes {
		first := &entries[0]
		first.Rejoins = 1 + g.Int64N(maxFurtherIDs)
		longest := max(time.Millisecond, rounded(g.Until/time.Duration(first.Rejoins))) // gives each id time to earn trust
		first.RejoinAfter = pick(g, []time.Duration{longest, g.upTo(longest)})
	}
	return entries
}

// scheduledEntry returns an entry that is permanent, happens once, or recurs. It may begin in the warm-up,
// where trust is built. Its times are local, because true times are invalid if a fault sets the clock.
func (g *Generator) scheduledEntry(members []string) schema.Adversary {
	a := schema.Adversary{Nodes: schema.NodeSet{IDs: members}, Start: pick(g, []time.Duration{0, g.upTo(g.Until)})}
	if g.IntN(3) == 0 {
		return a
	}
	length := g.upTo(g.Until / 2)
	a.Stop = a.Start + length
	if g.IntN(2) == 0 {
		a.Every = length + g.upTo(g.Until/2)
	}
	return a
}

// upTo returns a random duration from 1 ms to the limit.
func (g *Generator) upTo(limit time.Duration) time.Duration {
	return max(time.Millisecond, rounded(limit/100*time.Duration(1+g.IntN(100))))
}

// rounded keeps two significant digits, so that an attack is easy to read.
func rounded[N ~int64](n N) N {
	unit := N(1)
	for n/unit >= 100 {
		unit *= 10
	}
	return n / unit * unit
}

// sample returns n random elements, in their original order.
func sample[T any](g *Generator, from []T, n int) (chosen []T) {
	indices := g.Perm(len(from))[:n]
	slices.Sort(indices)
	for _, i := range indices {
		chosen = append(chosen, from[i])
	}
	return chosen
}
