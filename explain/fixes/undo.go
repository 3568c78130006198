package fixes

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"meshsim/explain/suspects"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// MaxUndoRuns bounds the runs that undo unusual entries.
const MaxUndoRuns = 30

// The undoings have events of their own, so that the other stages lose none if they find no answer.
var (
	undoBudget  = Budget{Runs: MaxUndoRuns, Events: 12_000_000}
	sinceBudget = Budget{Runs: 100, Events: 100_000_000} // the user has asked, and the answer is certain
)

const (
	// extremeSurprise marks a link so far from the usual one that it is tried before the settings.
	extremeSurprise = 10
	maxExtremeLinks = 4

	hopLimitKey = "routing.max_hops"
)

// Undone is the fewest suspects whose undoing makes every check pass.
type Undone struct {
	Suspects []*suspects.Suspect
	Scenario *schema.Scenario // without them
	Outcome
	Evidence Evidence
	IsSince  bool // the reference is an earlier copy
	IsCut    bool // the budget has ended the search, so fewer suspects may do
	IsLuck   bool // other seeds fail without the suspects too; only with IsSince

	improvesNetwork bool // a protocol's setting that copes with the network would be better advice
}

// undoing is the state of a search for the fewest undoings.
type undoing struct {
	*Search
	list   *suspects.List
	budget Budget
	isCut  bool
	known  map[string]*Undone
}

func (c *Search) newUndoing(list *suspects.List, budget Budget) *undoing {
	return &undoing{Search: c, list: list, budget: budget, known: map[string]*Undone{}}
}

// UndoSince returns the changes since an earlier copy that break the run.
func (c *Search) UndoSince(old *schema.Scenario) (*Undone, error) {
	list, err := suspects.Since(c.Written, old)
	if err != nil {
		return nil, err
	}
	u := c.newUndoing(list, sinceBudget)
	// Suspects at the end are dropped first.
	all := slices.SortedStableFunc(slices.Values(list.All), func(a, b *suspects.Suspect) int { return cmp.Compare(a.Kind, b.Kind) })
	// A whole map is the answer only if its links are not, and a changed question only if nothing else is.
	for _, omitted := range [][]suspects.Kind{{suspects.WholeMap, suspects.Question}, {suspects.Question}, {suspects.WholeMap}, nil} {
		found := u.try(slices.DeleteFunc(slices.Clone(all), func(s *suspects.Suspect) bool { return slices.Contains(omitted, s.Kind) }))
		if !found.passes() {
			continue
		}
		found = u.orSingle(u.fewest(found))
		found.IsSince, found.IsCut = true, u.isCut
		keepsTarget := c.Target.Kind != "" && !slices.ContainsFunc(found.Suspects, isQuestion)
		found.IsLuck = keepsTarget && !c.holdsOnOtherSeeds(found)
		return found, nil
	}
	switch {
	case c.stopped():
		return nil, run.ErrInterrupted
	case len(all) == 0:
		return nil, fmt.Errorf("it has no differences in its keys and files; the seed (%d) and code are not compared", c.Scenario.Seed)
	}
	if _, err := list.Undo(all); err != nil {
		return nil, fmt.Errorf("its differences can't be undone: %w", err)
	}
	if assemble.HasPrograms(c.Scenario) || assemble.HasHosts(c.Scenario) {
		return nil, fmt.Errorf("it does not pass with seed %d and the present code either", c.Scenario.Seed)
	}
	return nil, fmt.Errorf("it does not pass with seed %d either", c.Scenario.Seed)
}

func isQuestion(s *suspects.Suspect) bool { return s.Kind == suspects.Question }

// orSingle prefers one suspect that is enough. Halving can't drop those that are valid only together, as after a rename.
func (u *undoing) orSingle(best *Undone) *Undone {
	for one := range slices.Chunk(best.Suspects, 1) {
		if alone := u.try(one); alone.passes() {
			return alone
		}
	}
	return best
}

// undoesFirst reports whether the search begins with undoUnusual. A small scenario can afford every stage anyway.
func (c *Search) undoesFirst() bool { return c.isLarge() && c.mayUndo() }

// mayUndo is false for programs and hosts, whose runs are too slow, and before shrinking, which needs other repairs.
func (c *Search) mayUndo() bool {
	return c.Written != nil && !assemble.HasPrograms(c.Scenario) && !assemble.HasHosts(c.Scenario)
}

// undoUnusual returns the unusual entries that break the run, or nil. It keeps each group of undoings that mends
// a check and breaks none. If that isn't enough, it adds all that did no harm.
func (c *Search) undoUnusual() *Undone {
	roles := c.ownSettings()
	list, err := suspects.Unusual(c.Written, func(key string) bool { return roles[key] != noSuspect })
	if err != nil {
		return nil
	}
	u := c.newUndoing(list, Budget{min(undoBudget.Runs, c.UndoRuns+c.remaining().Runs), undoBudget.Events})
	best := &Undone{Outcome: c.Original}
	var harmless []*suspects.Suspect
	for groups := u.groups(roles); len(groups) > 0 && !best.passes(); {
		group := groups[0]
		groups = groups[1:]
		switch next := u.try(slices.Concat(best.Suspects, group)); {
		case !next.isAsGoodAs(best) && len(group) > 1:
			groups = slices.Insert(groups, 0, group[:len(group)/2], group[len(group)/2:])
		case !next.isAsGoodAs(best):
		case best.isAsGoodAs(next):
			harmless = append(harmless, group...)
		default:
			best = u.fewest(next) // the others may spoil a check that has yet to pass
		}
	}
	if !best.passes() {
		best = u.try(slices.Concat(best.Suspects, harmless))
	}
	if !best.passes() {
		return nil
	}
	best = u.withDependents(u.withLowestHopLimit(u.fewest(best)))
	if !c.holdsUp(best) {
		return nil
	}
	best.IsCut = u.isCut
	best.improvesNetwork = slices.ContainsFunc(best.Suspects, func(s *suspects.Suspect) bool { return roles[s.Name] == ofNetwork })
	return best
}

// role says how likely a setting is the mistake.
type role int

const (
	noSuspect  role = iota
	choice          // of a protocol, or an exception for one link
	precaution      // such as a longer queue, which the mesh often needs
	ofNetwork       // it describes all links or nodes, which may well be that bad
)

// ownSettings returns the keys that the user has set and may undo.
func (c *Search) ownSettings() map[string]role {
	roles := map[string]role{}
	for _, k := range Settings(c.Scenario) {
		mayDodgeTest := startTimes.has(k.Key) && len(c.Scenario.Faults)+len(c.Scenario.Adversaries) > 0
		if k.IsDefault() || isCoordinate(k.Key) || mayDodgeTest {
			continue
		}
		place := locate(c.Scenario, k.Key)
		if place.link != "" && !suspects.HasInlineMap(c.Scenario) && !slices.Contains([]string{"from", "to", "between"}, place.field) {
			roles[k.Key] = choice
		}
		for _, reset := range unset(c.Scenario, k.Key) {
			switch {
			case !c.isRealistic(reset):
			case c.isPrecaution(reset[0]):
				roles[k.Key] = precaution
			case isUnder(k.Key, "link", "radio") && k.Key != "link."+mtuKey && !c.isDeployable(reset): // operators choose an mtu
				roles[k.Key] = ofNetwork
			default:
				roles[k.Key] = choice
			}
		}
	}
	return roles
}

// isPrecaution reports whether the user's value differs from its default in the direction that a fix would take.
func (c *Search) isPrecaution(reset Change) bool {
	key, own := reset.Name, c.originalValues()
	standard := valuesOf(Repair{reset}.Of(c.Scenario)).limit(key)
	isRaised := raised.has(key) && own.limit(key) > standard
	isLowered := lowered.has(key) && own.limit(key) < standard
	return isRaised || isLowered || choices.has(key+"="+Unquoted(own.text(key)))
}

// groups orders the suspects from the most likely on. Those of a group are tried together.
// Better links and less traffic come last, since they hide many wrong settings.
func (u *undoing) groups(roles map[string]role) (groups [][]*suspects.Suspect) {
	left := slices.SortedStableFunc(slices.Values(u.list.All), func(a, b *suspects.Suspect) int { return cmp.Compare(b.Surprise, a.Surprise) })
	take := func(most int, matches func(*suspects.Suspect) bool) (taken []*suspects.Suspect) {
		left = slices.DeleteFunc(left, func(s *suspects.Suspect) bool {
			isTaken := len(taken) < most && matches(s)
			if isTaken {
				taken = append(taken, s)
			}
			return isTaken
		})
		return taken
	}
	alone := func(all []*suspects.Suspect) { groups = slices.AppendSeq(groups, slices.Chunk(all, 1)) }
	together := func(all []*suspects.Suspect) { groups = slices.AppendSeq(groups, slices.Chunk(all, max(len(all), 1))) }
	all := len(left)
	alone(take(all, func(s *suspects.Suspect) bool { return s.Surprise == suspects.Certain }))
	together(take(all, func(s *suspects.Suspect) bool {
		return s.Surprise == 0 && (s.Reference != "" || roles[s.Name] == choice)
	}))
	alone(take(maxExtremeLinks, func(s *suspects.Suspect) bool { return s.Kind == suspects.Link && s.Surprise > extremeSurprise }))
	alone(take(all, func(s *suspects.Suspect) bool { return roles[s.Name] == precaution }))
	alone(take(all, func(s *suspects.Suspect) bool { return roles[s.Name] == ofNetwork }))
	alone(take(all, func(s *suspects.Suspect) bool { return s.Kind != suspects.Link && s.Surprise > 10*extremeSurprise }))
	together(take(all, func(s *suspects.Suspect) bool { return s.Kind == suspects.Link }))
	alone(left)
	return groups
}

// try runs the scenario without some suspects. The outcome is empty if that is invalid, or exceeds the budget.
func (u *undoing) try(chosen []*suspects.Suspect) *Undone {
	var key []byte
	for _, s := range u.list.All {
		key = strconv.AppendBool(key, slices.Contains(chosen, s))
	}
	if u.known[string(key)] == nil {
		u.known[string(key)] = u.runWithout(chosen)
	}
	return u.known[string(key)]
}

func (u *undoing) runWithout(chosen []*suspects.Suspect) *Undone {
	found := &Undone{Suspects: chosen}
	if len(chosen) == 0 {
		return found
	}
	if u.stopped() || u.budget.Runs <= 0 || u.budget.Events <= 0 {
		u.isCut = true
		return found
	}
	var err error
	if found.Scenario, err = u.list.Undo(chosen); err == nil {
		found.Outcome = u.runUndone(found.Scenario)
	}
	return found
}

func (u *undoing) runUndone(s *schema.Scenario) Outcome {
	s.Record, s.Comment = nil, nil
	o := u.run(s)
	u.budget.Runs--
	u.budget.Events -= o.Events
	if u.UndoRuns > 0 {
		u.UndoRuns--
		u.Budget.Runs++
	}
	u.Budget.Events += o.Events
	u.spend(o)
	return o
}

func (d *Undone) passes() bool { return d.IsComplete && len(d.NotPassed) == 0 }

// lightensTraffic reports whether a flow is among the suspects. Less traffic hides many other mistakes.
func (d *Undone) lightensTraffic() bool {
	return slices.ContainsFunc(d.Suspects, func(s *suspects.Suspect) bool { return s.Kind == suspects.Setting && s.Doubt != "" })
}

// isAsGoodAs reports whether a run has passed all checks that another has.
func (d *Undone) isAsGoodAs(other *Undone) bool {
	return d.IsComplete && !slices.ContainsFunc(d.NotPassed, func(name string) bool { return !slices.Contains(other.NotPassed, name) })
}

// fewest drops the undoings that no passed check needs, by halves, then by quarters, and so on.
func (u *undoing) fewest(best *Undone) *Undone {
	for size := len(best.Suspects); size > 1; size = min(size, len(best.Suspects)) {
		size = (size + 1) / 2
		for _, part := range slices.Backward(slices.Collect(slices.Chunk(best.Suspects, size))) {
			rest := slices.DeleteFunc(slices.Clone(best.Suspects), func(s *suspects.Suspect) bool { return slices.Contains(part, s) })
			if fewer := u.try(rest); fewer.isAsGoodAs(best) {
				best = fewer
			}
		}
	}
	return best
}

// withLowestHopLimit replaces the starter's hop limit, which has a margin, by the lowest that passes.
func (u *undoing) withLowestHopLimit(best *Undone) *Undone {
	i := slices.IndexFunc(best.Suspects, func(s *suspects.Suspect) bool { return s.Name == hopLimitKey })
	if i < 0 {
		return best
	}
	for failing := u.Scenario.Routing.MaxHops; best.Scenario.Routing.MaxHops > failing+1 && !u.stopped(); {
		lower := &Undone{Suspects: slices.Clone(best.Suspects), Scenario: best.Scenario.Clone()}
		hops := (failing + best.Scenario.Routing.MaxHops) / 2
		lower.Scenario.Routing.MaxHops = hops
		if lower.Outcome = u.runUndone(lower.Scenario); !lower.passes() {
			failing = hops
			continue
		}
		lower.Suspects[i] = new(*best.Suspects[i])
		lower.Suspects[i].Reference = strconv.FormatInt(hops, 10)
		best = lower
	}
	return best
}

// withDependents also undoes the keys that lose their effect with the others, since those would draw a warning.
func (u *undoing) withDependents(best *Undone) *Undone {
	var warned []string
	for _, w := range run.InputWarnings(best.Scenario) {
		warned = append(warned, w.Key)
	}
	for _, w := range run.InputWarnings(u.Scenario) {
		warned = slices.DeleteFunc(warned, func(key string) bool { return key == w.Key })
	}
	extended := slices.Clone(best.Suspects)
	for _, s := range u.list.All {
		if slices.Contains(warned, s.Name) && s.Name != hopLimitKey && !slices.Contains(extended, s) {
			extended = append(extended, s)
		}
	}
	if len(extended) > len(best.Suspects) && u.try(extended).passes() {
		return u.try(extended)
	}
	return best
}

// holdsUp reports whether undoings give nothing up, and also help on other seeds.
func (c *Search) holdsUp(d *Undone) bool {
	t := Trial{Repair: d.AsRepair(), Outcome: d.Outcome}
	isOfSettings := !slices.ContainsFunc(d.Suspects, func(s *suspects.Suspect) bool { return s.Doubt != "" })
	if isOfSettings && (c.DropsTraffic(t) || c.harmsTrust(t) || c.disablesSessions(t)) {
		return false
	}
	return c.holdsOnOtherSeeds(d)
}

// holdsOnOtherSeeds sets the evidence, and returns false if that refutes the undoings.
func (c *Search) holdsOnOtherSeeds(d *Undone) bool {
	t := Trial{Repair: d.AsRepair(), Outcome: d.Outcome}
	holds := c.weighAsAdvice(&t)
	d.Evidence = t.Evidence
	return holds
}

// AsRepair returns the undoings as a repair of the searched scenario with any seed. Only the whole of it can be applied.
func (d *Undone) AsRepair() (r Repair) {
	for _, s := range d.Suspects {
		change := Change{Kind: Setting, Name: s.Name, Value: s.Reference, Old: s.Now}
		if s.Kind == suspects.Link {
			change.Kind = Link
		}
		change.Apply = func(s *schema.Scenario) { *s = *d.Scenario.WithSeed(s.Seed) }
		r = append(r, change)
	}
	return r
}
