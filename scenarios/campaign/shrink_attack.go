package campaign

import (
	"fmt"
	"slices"

	"meshsim/explain/fixes"
	"meshsim/fuzz/nemesis"
	"meshsim/fuzz/oracle"
	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/schema"
)

// withHarmlessAdversaries returns a scenario in which the same nodes count as adversaries, but do nothing.
func withHarmlessAdversaries(s *schema.Scenario) *schema.Scenario {
	idle := s.Clone()
	idle.Adversaries = []schema.Adversary{{Nodes: idle.Adversaries[0].Nodes, Behaviour: fixes.Harmless[0]}}
	return idle
}

// recordsAttack reports whether a failure file holds a generated coalition, which the user may have edited since.
func recordsAttack(s *schema.Scenario) bool {
	if s.Record == nil || s.Record.Attack == "" || len(s.Adversaries) == 0 {
		return false
	}
	members := s.Adversaries[0].Nodes.IDs
	return !slices.ContainsFunc(s.Adversaries, func(a schema.Adversary) bool { return !slices.Equal(a.Nodes.IDs, members) })
}

// attackShrinking is the state of a search for a smaller attack.
type attackShrinking struct {
	shrinking
	base  *schema.Scenario // has the faults to keep, and the behaviours that are allowed
	tried map[string]bool  // by the candidate's TOML
}

// shrinkAttack removes generated faults, behaviours, members and schedules. It changes nothing else,
// because a smaller coalition would win against weaker settings or fewer links.
func (c Shrinker) shrinkAttack(s *schema.Scenario, found oracle.Failure, t *target, base *schema.Scenario) *Shrunk {
	h := &attackShrinking{shrinking: shrinking{Shrinker: c, target: t}, base: base, tried: map[string]bool{string(s.TOML()): true}}
	h.stop = c.Stop
	h.adopt(s, found, t.noLies)
	for before := -1; before != len(h.Kept); {
		before = len(h.Kept)
		h.faults()
		h.behaviours()
		h.members()
		h.entries()
	}
	h.Done = !h.exhausted()
	h.Attack.Minimal = h.Done
	return &h.Shrunk
}

func (h *attackShrinking) adopt(s *schema.Scenario, found oracle.Failure, noLies bool) {
	h.Scenario, h.Signature, h.found = s, found.Signature, found
	h.Attack = attackOf(s)
	h.Attack.ownFaults = len(h.base.Faults)
	h.Attack.recurs = slices.ContainsFunc(s.Adversaries, func(a schema.Adversary) bool { return a.Every > 0 })
	h.Attack.noLies = noLies
	if noLies {
		h.Attack.Description += ", but no lie was actually sent"
	}
}

// try edits a copy of the best scenario, and keeps it if its attack still causes the failure.
func (h *attackShrinking) try(what string, change func(*schema.Scenario)) bool {
	if h.exhausted() {
		return false
	}
	s := h.Scenario.Clone()
	change(s)
	text := string(s.TOML())
	if h.tried[text] || len(behavioursOf(s)) == 0 || len(s.Adversaries[0].Nodes.IDs) == 0 {
		return false
	}
	h.tried[text] = true
	h.Shrunk.Attempts++
	found, kept := h.target.run(s, scenarios.Options{})
	noLies := h.target.noLies
	if noLies && !h.Attack.noLies { // no trust rule could detect such a liar
		kept = false
	}
	if kept && len(s.Adversaries[0].Nodes.IDs) < h.Attack.Nodes { // an expectation may assume their number
		restore := h.target.liftProbeLimit()
		_, failsAnyway := h.target.run(withHarmlessAdversaries(s), scenarios.Options{})
		restore()
		interrupted := h.Stop != nil && h.Stop()
		kept = !failsAnyway && !interrupted
	}
	if kept {
		h.adopt(s, found, noLies)
		h.Kept = append(h.Kept, what)
	}
	if h.Progress != nil {
		h.Progress(h.Shrunk)
	}
	return kept
}

func (h *attackShrinking) faults() {
	own := len(h.base.Faults)
	for from, to := range edit.Chunks(func() int { return len(h.Scenario.Faults) - own }) {
		h.try(fmt.Sprintf("fault %d to %d removed", own+from, own+to-1), func(s *schema.Scenario) {
			s.Faults = slices.Delete(s.Faults, own+from, own+to)
		})
	}
}

// behaviours removes entries, or else makes them harmless. An irrelevant entry may have to stay, since
// it times the changes of id, or since a node with only one entry makes other random choices.
func (h *attackShrinking) behaviours() {
	for i, a := range slices.Backward(h.Scenario.Adversaries) {
		what := schema.KindName(a.Behaviour) + " removed"
		removed := h.try(what, func(s *schema.Scenario) {
			gone := s.Adversaries[i]
			s.Adversaries = slices.Delete(s.Adversaries, i, i+1)
			if gone.RejoinAfter > 0 && len(s.Adversaries) > 0 {
				s.Adversaries[0].RejoinAfter, s.Adversaries[0].Rejoins = gone.RejoinAfter, gone.Rejoins
			}
		})
		mayHaveToStay := a.RejoinAfter > 0 || len(h.Scenario.Adversaries) == 2
		if !removed && mayHaveToStay && !fixes.IsHarmless(a) {
			h.try(what, func(s *schema.Scenario) { disarm(s, i) })
		}
	}
}

// disarm gives an entry a harmless behaviour that contradicts no other entry, if there is one.
func disarm(s *schema.Scenario, entry int) {
	others := slices.Concat(s.Adversaries[:entry], s.Adversaries[entry+1:])
	a := s.Adversaries[entry]
	for _, kind := range fixes.Harmless {
		a.Behaviour = kind
		if !slices.ContainsFunc(others, func(other schema.Adversary) bool { return assemble.Contradiction(&a, &other) != "" }) {
			s.Adversaries[entry] = a
			return
		}
	}
}

func (h *attackShrinking) members() {
	for from, to := range edit.Chunks(func() int { return h.Attack.Nodes }) {
		ids := h.Scenario.Adversaries[0].Nodes.IDs
		h.try(human.And(ids[from:to])+" made honest", func(s *schema.Scenario) {
			for i := range s.Adversaries {
				s.Adversaries[i].Nodes.IDs = slices.Concat(ids[:from], ids[to:])
			}
		})
	}
}

// entries simplifies the values of each entry.
func (h *attackShrinking) entries() {
	mayDropAll := slices.Contains(nemesis.Behaviours(h.base), "blackhole")
	for i, a := range h.Scenario.Adversaries {
		if mayDropAll && assemble.ForwardsBadly(a.Behaviour) && !fixes.IsHarmless(a) { // so that one weak spot makes one group
			h.try("blackhole instead", func(s *schema.Scenario) { s.Adversaries[i].Behaviour = schema.Blackhole{} })
		}
		for _, step := range simplerEntries {
			for again := true; again; {
				again = h.try(step.what, func(s *schema.Scenario) { step.simplify(&s.Adversaries[i]) })
			}
		}
	}
}

var simplerEntries = []struct {
	what     string
	simplify func(*schema.Adversary)
}{
	{"new ids removed", func(a *schema.Adversary) { a.RejoinAfter, a.Rejoins = 0, 0 }},
	{"end removed", func(a *schema.Adversary) { a.Stop, a.Every = 0, 0 }},
	{"recurrence removed", func(a *schema.Adversary) { a.Every = 0 }},
	{"start removed", func(a *schema.Adversary) { a.Start = 0 }},
	{"one new id removed", func(a *schema.Adversary) { a.Rejoins = max(a.Rejoins-1, 0) }},
	{"collusion removed", func(a *schema.Adversary) {
		if k, ok := a.Behaviour.(schema.Lie); ok {
			a.Behaviour = schema.Lie{Domain: k.Domain}
		}
	}},
	{"one Sybil removed", func(a *schema.Adversary) {
		if k, ok := a.Behaviour.(schema.SybilAttack); ok {
			a.Behaviour = schema.SybilAttack{Count: max(k.Count-1, 1)}
		}
	}},
}

// shrinkRecordedAttack resumes the shrinking of a failure file's attack.
func (c Shrinker) shrinkRecordedAttack(s *schema.Scenario, t *target, ownFaults int) (*Shrunk, error) {
	if err := t.confirm(s); err != nil {
		return nil, err
	}
	t.limitEvents(t.outcome(s).Events)
	base := &schema.Scenario{Faults: s.Faults[:min(ownFaults, len(s.Faults))], Fuzz: &schema.Fuzz{Behaviours: behavioursOf(s)}}
	return c.shrinkAttack(s, t.last, t, base), nil
}
