package fixes

import (
	"cmp"
	"slices"

	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
)

// Findings is the result of a search. Every trial has passed at full size.
type Findings struct {
	Trials []Trial // the smallest repairs; the first is the one to report
	Fix    *Trial  // other settings, which survive what the first repair changes; may be nil

	Undone *Undone // if it isn't nil, it is the whole answer
}

// hasFix reports whether the findings have a change that the user can adopt.
func (c *Search) hasFix(f Findings) bool {
	return f.Fix != nil || f.namesSettingOrLink() && !c.OnlyNamesCause(f.Trials[0])
}

func (f Findings) namesSettingOrLink() bool { return len(f.Trials) > 0 && f.Trials[0].IsAdvice() }

// isLarge reports whether runs are so costly that the search should make as few as it can.
func (c *Search) isLarge() bool { return c.Original.Events > 50_000 }

// Find looks for the trigger of the failure, and for a fix. It suspects the user's own changes first; see Undos.
func (c *Search) Find(undos []Repair) Findings {
	if found := c.recall(); found.Trials != nil {
		return found
	}
	c.Recorded = nil
	found := c.findWithUndoing(undos)
	c.Cut = c.Cut || c.stopped() // an interrupted run looks like a repair that doesn't help
	return found
}

// findWithUndoing undoes what is unusual before the other stages, or after them.
func (c *Search) findWithUndoing(undos []Repair) Findings {
	undone := slices.DeleteFunc(c.confirm(undos...), c.disablesSubject)
	if len(undone) == 0 {
		if drained := c.drain(); drained != nil {
			return c.choose(Findings{Trials: drained})
		}
	}
	var unusual *Undone
	if len(undone) == 0 && c.undoesFirst() {
		if unusual = c.undoUnusual(); unusual != nil && !unusual.improvesNetwork {
			return Findings{Undone: unusual}
		}
	}
	found := c.choose(c.find(undone))
	if c.hasFix(found) || !c.mayUndo() {
		return found
	}
	if !c.isLarge() {
		unusual = c.undoUnusual()
	}
	if unusual == nil {
		return found
	}
	mayHideCause := unusual.lightensTraffic() || unusual.improvesNetwork
	if !mayHideCause || !found.namesSettingOrLink() {
		found.Undone = unusual
	}
	return found
}

func (c *Search) find(undone []Trial) Findings {
	found := c.findTrigger(undone)
	if found.Trials == nil || found.Fix != nil {
		return found
	}
	if first := found.Trials[0]; first.changesSetting() && c.isDeployable(first.Repair) && c.isHarmless(first) {
		return found
	}
	cut := c.Cut
	fix := c.fixFor(found.Trials)
	c.Cut = cut // the search for the trigger is no less complete
	return newFindings(found.Trials, fix)
}

// fixFor returns a fix that survives the triggers, or nil.
func (c *Search) fixFor(triggers []Trial) *Trial {
	if fix := c.OwnReset(triggers, !c.Cut); fix != nil {
		return fix
	}
	var workload *Trial
	if passed := c.UntriedWorkload(); passed != nil && c.isDeployable(passed[0].Repair) && c.isFix(passed[0]) {
		workload = &passed[0]
	}
	// Trust needs facts and statements, and no protocol can make up for the traffic's own hop limit.
	// Otherwise protocols should work with any traffic, so their own fix is better.
	blamesWorkload := workload != nil && (c.isAboutTrust() || c.Original.OutOfHops)
	isTooLarge := !c.screening && c.Original.Events > maxVariedEvents
	if blamesWorkload || isTooLarge {
		c.skippedFixes = true
		return workload
	}
	if fix := c.OwnNumber(); fix != nil {
		return fix
	}
	if c.hasCustomCode() {
		return cmp.Or(c.ParamFix(), workload)
	}
	if c.hasOwnFix(triggers) { // choose would prefer it to any new key
		return cmp.Or(c.derivedFix(c.isOwnValue), workload)
	}
	return cmp.Or(c.derivedFix(c.isDeployable), workload)
}

// findTrigger is Find with only those fixes that the failed run points to.
// undone are the undos that pass.
func (c *Search) findTrigger(undone []Trial) Findings {
	var links []Trial
	if len(undone) == 0 {
		links = c.badLinks() // at full size, since a miniature has other links
	}
	likely := slices.Concat(undone, links)
	canMiniaturise := c.Target.Kind != "" && !c.OwnNodes
	if c.isLarge() && likely == nil && canMiniaturise {
		c.Miniature = c.findMiniature()
	}
	if c.Miniature != nil {
		c.screening = true
		fix := c.findFix()
		found := newFindings(c.trimPair(c.smallest(nil, fix)), fix)
		if found.Trials != nil {
			c.Cut = true
			return found
		}
		c.screening = false // the miniature fails for another reason
	}
	if c.isLarge() && likely == nil && c.isAboutTrust() {
		likely = c.firstHelpful(c.knowledgeRepairs()) // the budget may not reach that stage
	}
	fix := c.findFix()
	scarce := c.isLarge() || c.Original.Events*int64(c.Budget.Runs) > c.Budget.Events
	suspectsLoss := c.Original.LostOnLinks > 0 && !c.suspectsFaultsBeforeLoss()
	if scarce && likely == nil && suspectsLoss {
		likely = c.firstPassing(c.lossless())
	}
	if scarce && likely != nil {
		c.Cut = true
		return newFindings(likely, fix)
	}
	if fix == nil && c.deadline() != nil {
		c.moreTime() // early, so that even a small budget shows a missed deadline
	}
	trials := slices.Concat(undone, c.smallest(links, fix))
	if links != nil && !trials[0].IsAdvice() && links[0].Unmet <= trials[0].Unmet {
		trials = slices.Concat(links, trials) // faults and adversaries are intended, but a bad link may not be
	}
	return newFindings(trials, fix)
}

// trimPair checks at full size whether a miniature's repair needs both of its changes. A miniature has fewer
// paths, so a fault may harm it that the whole mesh survives.
func (c *Search) trimPair(found []Trial) []Trial {
	if len(found) == 0 || len(found[0].Repair) != 2 {
		return found
	}
	pair := found[0]
	for single := range slices.Chunk(pair.Repair, 1) {
		if !c.isRealistic(single) {
			continue
		}
		passed := slices.DeleteFunc(c.confirm(single), c.disablesSubject)
		if len(passed) > 0 && passed[0].Unmet <= pair.Unmet {
			return passed
		}
	}
	return found
}

func hasSubject(t Trial) bool { return !t.NoSubject }

func changesCapacity(c Change) bool {
	return c.Kind == Setting &&
		isUnder(c.Name, "link.bandwidth", "link.queue", "node_defaults.uplink", "node_defaults.downlink", "radio", "store.size")
}

func newFindings(trials []Trial, fix *Trial) Findings {
	if fix != nil && !slices.ContainsFunc(trials, hasSubject) {
		trials = append(trials, *fix)
	}
	if passing := slices.IndexFunc(trials, hasSubject); passing > 0 {
		trials[0], trials[passing] = trials[passing], trials[0]
	}
	if fix != nil && fix.onlyPaces() && fix.Unmet <= trials[0].Unmet && slices.ContainsFunc(trials[0].Repair, changesCapacity) {
		trials = slices.Insert(trials, 0, *fix) // pacing costs less than hardware
	}
	if fix != nil && slices.ContainsFunc(fix.Repair, trials[0].Touches) {
		fix = nil
	}
	return Findings{Trials: trials, Fix: fix}
}

// Own returns the trial without the changes that only other expectations need.
func (c *Search) Own(t Trial) Trial {
	if c.Original.Unmet < 2 {
		return t
	}
	return c.trim(t, hasSubject)
}

func (c *Search) isTarget(e schema.Expect) bool {
	expr := *effective.Expression(&e)
	return c.Target.Expr == expr && c.Target.Name == cmp.Or(e.Name, expr)
}
