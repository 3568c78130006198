package fixes

import "meshsim/scenarios/edit"

// Budget is an amount of work.
type Budget struct {
	Runs   int   // the repairs that are tried
	Events int64 // of all runs, including those that only refine a repair or test it on other seeds
}

func (c *Search) stopped() bool { return c.Stop != nil && c.Stop() }

// affordable returns how many more repairs may be tried, if their runs have the original's size.
func (c *Search) affordable() int {
	if c.stopped() {
		return 0
	}
	left := c.remaining()
	return int(min(int64(left.Runs), left.Events/max(c.Original.Events, 1)))
}

// remaining returns the budget that is neither spent nor reserved.
func (c *Search) remaining() Budget {
	return Budget{c.Budget.Runs - c.Spent.Runs - c.reserved.Runs, c.Budget.Events - c.Spent.Events - c.reserved.Events}
}

// reserve keeps a part of the budget for later stages. Reservations don't nest.
func (c *Search) reserve(part Budget) (release func()) {
	c.reserved = part
	return func() { c.reserved = Budget{} }
}

// lendReserve lets a later stage run early. What it spends comes out of the reserve, as if it had run in its turn.
func (c *Search) lendReserve() (restore func()) {
	reserved, before := c.reserved, c.Spent
	c.reserved = Budget{}
	return func() {
		c.reserved.Runs = max(reserved.Runs-(c.Spent.Runs-before.Runs), 0)
		c.reserved.Events = max(reserved.Events-(c.Spent.Events-before.Events), 0)
	}
}

// reserveHalf keeps half of the affordable runs for later stages.
func (c *Search) reserveHalf() (release func()) {
	half := max(c.affordable(), 0) / 2
	return c.reserve(Budget{half, int64(half) * c.Original.Events})
}

// eventsForSteps returns what is left for smaller steps towards a repair that has passed. They may overdraw the budget
// by a quarter, since the last affordable run may be the one that passes.
func (c *Search) eventsForSteps() int64 { return c.Budget.Events + c.Budget.Events/4 - c.Spent.Events }

// eventsForEvidence returns what is left for other seeds. It is another quarter, so that the steps can't use it up.
func (c *Search) eventsForEvidence() int64 { return c.eventsForSteps() + c.Budget.Events/4 }

// charge adds a run to the budget, whatever its stage. Runs that workers made ahead of the search must not count.
func (c *Search) charge(o Outcome) Outcome {
	c.Spent.Events += o.Events
	c.Abandoned = c.Abandoned || o.Abandoned
	return o
}

// spend is charge for a run that tries a repair.
func (c *Search) spend(o Outcome) Outcome {
	c.Spent.Runs++
	if c.Progress != nil {
		c.Progress(c.Spent.Runs)
	}
	return c.charge(o)
}

// chargeRejected charges for building a candidate that never runs, since nothing else bounds their number.
func (c *Search) chargeRejected(r Repair) {
	const (
		eventsPerKey     = 8 // applying and checking one change visits every key
		candidatesPerRun = 8 // the budget covers this many, however large the scenario is
	)
	if c.known.keys == 0 {
		c.known.keys = int64(len(edit.Settings(c.Scenario)))
	}
	maxCost := c.Budget.Events / int64(candidatesPerRun*max(c.Budget.Runs, 1))
	c.Spent.Events += min(int64(len(r))*c.known.keys*eventsPerKey, maxCost)
}

// FixCut reports whether the budget or Stop may have kept the search from finding a fix. Cut is about the trigger.
// A search that repeats a record tries no setting, and released campaigns also recorded unfinished searches.
func (c *Search) FixCut() bool { return c.skippedFixes || c.affordable() <= 0 || c.Recorded != nil }
