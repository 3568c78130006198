package fixes

import (
	"cmp"
	"maps"
	"slices"

	"meshsim/explain/suspects"
	"meshsim/scenarios/edit"
	"meshsim/trace"
)

const (
	maxUndoRuns = 30

	// extremeSurprise marks a link so far from the usual one that it is tried before the settings.
	extremeSurprise = 10
	maxExtremeLinks = 4
)

// undoUnusual returns the fewest unusual entries that break the expectation, or nil. It keeps each group of undoings
// that mends a check and breaks none. If that isn't enough, it adds all that did no harm.
func (c *Search) undoUnusual() []Trial {
	roles := c.ownSettings()
	u := c.newUndoing(c.unusualEntries(roles))
	defer c.reserve(c.afterUndoing())()
	u.rejects = func(t Trial) bool {
		givesUp := t.isOfSettings() && (c.DropsTraffic(t) || c.harmsTrust(t))
		return givesUp || c.hidesFailure(t)
	}
	best := Trial{Outcome: c.Original}
	var harmless Repair
	for groups := u.groups(roles); len(groups) > 0 && !best.passesAll(); {
		group := groups[0]
		groups = groups[1:]
		isLongShot := c.IsLarge() && len(best.Repair) == 0 && isUnlikely(group, roles)
		if isLongShot && c.lacksDefence() {
			continue
		}
		next := u.try(with(best.Repair, group))
		isWorse := !next.isAsGoodAs(best.Outcome)
		isSame := !isWorse && best.isAsGoodAs(next.Outcome)
		switch {
		case isWorse && len(group) > 1:
			groups = slices.Insert(groups, 0, group[:len(group)/2], group[len(group)/2:])
		case isWorse:
		case isSame:
			harmless = with(harmless, group)
			if group[0].Kind == Setting && len(group) > 1 { // undoing a setting that the mesh needs may hide the mistake
				groups = slices.Insert(groups, 0, slices.Collect(slices.Chunk(group, 1))...)
			}
		default:
			best = u.trim(u.sparingMTUs(next)) // the others may spoil a check that has yet to pass
		}
	}
	if !best.passesAll() {
		if together := u.try(with(best.Repair, harmless)); together.passesAll() {
			best = u.trim(u.sparingMTUs(together))
		}
	}
	slices.SortStableFunc(best.Repair, u.compare)
	if len(best.Repair) == 0 || !hasSubject(best) {
		return nil
	}
	if !c.accept(&best, c.weigh) {
		return u.withOtherChoices(best.Repair, roles)
	}
	return []Trial{best}
}

// withOtherChoices adds the user's other settings to undoings that a campaign's seeds have refuted. The search has only
// the faults that one failure needs, and the rest may expose a second mistake.
func (u *undoing) withOtherChoices(refuted Repair, roles map[string]role) []Trial {
	isOther := func(change Change) bool { return roles[change.Name] != choice || change.IsDoubtful() }
	more := with(refuted, slices.DeleteFunc(slices.Clone(u.all), isOther))
	if !u.inFaultCampaign() || len(more) == len(refuted) {
		return nil
	}
	return u.tryTogether(more)
}

// isUnlikely reports whether a group only resets a precaution or a property of the network, whose value is no surprise.
func isUnlikely(group Repair, roles map[string]role) bool {
	first := group[0]
	isReset := len(group) == 1 && first.Value == "" && first.surprise() == 0
	return isReset && (roles[first.Name] == precaution || roles[first.Name] == ofNetwork)
}

// sparingMTUs leaves the mtus as they are if the other undoings suffice. Halving might drop those instead.
func (u *undoing) sparingMTUs(all Trial) Trial {
	isMTU := func(change Change) bool { return mtus.has(change.Name) }
	if others := u.try(slices.DeleteFunc(slices.Clone(all.Repair), isMTU)); others.isAsGoodAs(all.Outcome) {
		return others
	}
	return all
}

func (r Repair) isOfSettings() bool {
	return !slices.ContainsFunc(r, func(c Change) bool { return c.Kind != Setting || c.IsDoubtful() })
}

// afterUndoing returns the part of the budget that undoUnusual leaves to later stages: half of the runs, or enough to
// remove each trigger, and a third of the events, or enough for one run.
func (c *Search) afterUndoing() Budget {
	left := c.remaining()
	triggers := len(c.Scenario.Faults) + len(c.Scenario.Adversaries) + len(c.Scenario.Actions)
	return Budget{
		Runs:   max(left.Runs/2, left.Runs-maxUndoRuns, min(triggers, maxUndoRuns)),
		Events: max(left.Events/3, c.Original.Events),
	}
}

// unusualEntries returns the undoing of each suspect.
func (c *Search) unusualEntries(roles map[string]role) Repair {
	list, _ := suspects.Unusual(c.Written, func(key string) bool { return roles[key] != noSuspect }) // then there are none
	all := undoingsOf(list)
	for i, change := range all {
		if change.Suspect.Property == lossKey && c.inFaultCampaign() { // the link may be repaired; see isListed
			all[i] = withoutUnusualLoss(change.Suspect)
		}
	}
	if c.lacksHops() { // the reference may be too low as well
		all = append(all, override(hopLimitKey, moreHops(c.Scenario.WithDefaults())))
	}
	return slices.Concat(all, c.currentDefaults(), c.lossless())
}

// with returns the undoings of r, and those of more that it lacks.
func with(r, more Repair) Repair {
	isIncluded := func(change Change) bool { return slices.ContainsFunc(r, change.is) }
	return slices.Concat(r, slices.DeleteFunc(slices.Clone(more), isIncluded))
}

// currentDefaults returns a change for each key that has an older default, because the file is of an older version.
func (c *Search) currentDefaults() (all Repair) {
	if !c.Scenario.IsMigrated() {
		return nil
	}
	current := c.Scenario.Clone()
	current.Version = 0 // the latest
	old, now := c.originalValues(), valuesOf(current)
	for _, key := range slices.Sorted(maps.Keys(old.byKey)) {
		if value := now.text(key); value != "" && value != old.text(key) {
			change := tune(key, value)[0]
			change.restores = true
			all = append(all, change)
		}
	}
	return all
}

// role says how likely a setting is the mistake.
type role int

const (
	noSuspect  role = iota
	choice          // of a protocol, or an exception for one link or flow
	precaution      // such as a longer queue, which the mesh often needs
	ofNetwork       // it describes all links or nodes, which may well be that bad
)

// ownSettings returns the keys that the user has set and may undo.
func (c *Search) ownSettings() map[string]role {
	roles := map[string]role{}
	for _, k := range edit.Settings(c.Scenario) {
		if flowSettings.has(k.Key) && !k.IsDefault() {
			roles[k.Key] = choice
		}
	}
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
			case isUnder(k.Key, "link", "radio") && !c.isDeployable(reset):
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
	if key == "session.mtu" { // its default has no value, but follows the links and is not unlimited
		return false
	}
	standard := valuesOf(Repair{reset}.Of(c.Scenario)).limit(key)
	isRaised := raised.has(key) && own.limit(key) > standard
	isLowered := lowered.has(key) && own.limit(key) < standard
	return isRaised || isLowered || choices.has(key+"="+Unquoted(own.text(key)))
}

// limitsByReason has the settings of protocols that packets were dropped for exceeding.
var limitsByReason = map[trace.Reason]keys{
	trace.HopLimit:    `routing.max_hops node.max_hops traffic.max_hops`,
	trace.MTU:         mtus,
	trace.Stale:       `trust.timestamp_window`,
	trace.Expired:     `store.lifetime`,
	trace.RateLimited: `routing.rate_limit routing.rate_burst`,
	trace.BufferFull:  `store.size node.store`,
}

// causedDrops reports whether the failed run dropped packets for a reason that names a key.
func (c *Search) causedDrops(key string) bool {
	for reason, limits := range limitsByReason {
		if c.Original.dropped(reason) && limits.has(key) {
			return true
		}
	}
	return false
}

// surprise is the factor by which an undone value exceeds the usual one. It is 0 for a setting.
func (c Change) surprise() float64 {
	if c.Suspect == nil {
		return 0
	}
	return c.Suspect.Surprise
}

// groups orders the suspects from the most likely on. Those of a group are tried together.
// Better links and less traffic come last, since they hide many wrong settings. A better network hides any bad link.
func (u *undoing) groups(roles map[string]role) (groups []Repair) {
	left := slices.Clone(u.all)
	slices.SortStableFunc(left, func(a, b Change) int { return cmp.Compare(b.surprise(), a.surprise()) })
	take := func(limit int, matches func(Change) bool) (taken Repair) {
		left = slices.DeleteFunc(left, func(change Change) bool {
			isTaken := len(taken) < limit && matches(change)
			if isTaken {
				taken = append(taken, change)
			}
			return isTaken
		})
		return taken
	}
	alone := func(r Repair) { groups = slices.AppendSeq(groups, slices.Chunk(r, 1)) }
	together := func(r Repair) { groups = slices.AppendSeq(groups, slices.Chunk(r, max(len(r), 1))) }
	all := len(left)

	alone(take(all, func(c Change) bool { return c.surprise() == suspects.Certain }))
	ordinary := take(all, func(c Change) bool {
		return c.Kind == Setting && c.surprise() == 0 && (c.Value != "" || roles[c.Name] == choice)
	})
	alone(slices.DeleteFunc(slices.Clone(ordinary), func(c Change) bool { return !u.causedDrops(c.Name) }))
	together(ordinary)
	alone(take(maxExtremeLinks, func(c Change) bool { return c.Kind == Link && c.surprise() > extremeSurprise }))
	alone(take(all, func(c Change) bool { return roles[c.Name] == precaution }))
	together(take(all, func(c Change) bool { return c.Kind == Link && c.Name != AllLinks }))
	alone(take(all, func(c Change) bool { return roles[c.Name] == ofNetwork }))
	alone(take(all, func(c Change) bool { return c.Kind != Link && c.surprise() > 10*extremeSurprise }))
	alone(left)
	return groups
}
