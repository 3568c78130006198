package control

// Budget is an amount of work.
type Budget struct {
	Runs   int
	Events int64
}

func (c *Search) stopped() bool { return c.Stop != nil && c.Stop() }

// affordable returns how many more runs of the original's size may start.
func (c *Search) affordable() int {
	if c.stopped() {
		return 0
	}
	left := c.remaining()
	runs, events := left.Runs-c.reserved.Runs, left.Events-c.reserved.Events
	return int(min(int64(runs), events/max(c.Original.Events, 1)))
}

// remaining returns the unspent budget, including what is reserved.
func (c *Search) remaining() Budget {
	return Budget{c.Budget.Runs - c.Spent.Runs, c.Budget.Events - c.Spent.Events}
}

// reserve keeps a part of the budget for later stages. Reservations don't nest.
func (c *Search) reserve(part Budget) (release func()) {
	c.reserved = part
	return func() { c.reserved = Budget{} }
}

// reserveHalf keeps half of the affordable runs for later stages.
func (c *Search) reserveHalf() (release func()) {
	half := max(c.affordable(), 0) / 2
	return c.reserve(Budget{half, int64(half) * c.Original.Events})
}

// spend charges a run to the budget.
func (c *Search) spend(o Outcome) {
	c.Spent.Runs++
	c.Spent.Events += o.Events
	if c.Progress != nil {
		c.Progress(c.Spent.Runs)
	}
}

// FixCut reports whether the budget or Stop may have kept the search from finding a fix. Cut is about the trigger.
// A search that repeats a record tries no setting, and released campaigns also recorded unfinished searches.
func (c *Search) FixCut() bool { return c.skippedFixes || c.affordable() <= 0 || c.Recorded != nil }
