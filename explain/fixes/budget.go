package fixes

import "meshsim/scenarios/edit"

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

// reserve keeps a part of the budget for later stages, and with it half of what remains for building candidates.
// Reservations don't nest.
func (c *Search) reserve(part Budget) (release func()) {
	c.reserved, c.building.reserved = part, 0
	if part != (Budget{}) {
		c.building.reserved = (c.buildAllowance() - c.building.spent) / 2
	}
	return func() { c.reserved, c.building.reserved = Budget{}, 0 }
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

// buildAccount counts the work of building candidates, in events. Nothing else bounds those that turn out
// unrealistic or invalid, since they never run.
type buildAccount struct {
	spent    int64
	reserved int64 // for later stages
	keys     int64 // of the scenario; 0 until the first candidate
}

const (
	eventsPerKey     = 8         // applying and checking one change visits every key
	minBuildEvents   = 2_000_000 // the allowance for building, however few events the runs may take
	candidatesPerRun = 4         // the allowance covers this many, however large the scenario is
)

// buildAllowance is separate from the budget of the runs, so that building takes none of them away.
func (c *Search) buildAllowance() int64 { return max(c.Budget.Events, minBuildEvents) }

// payToBuild charges for the first repairs, as many as the search can afford, and returns them. One call
// gets half of what remains, so that a long list can't starve the next.
func (c *Search) payToBuild(repairs ...Repair) []Repair {
	account, allowance := &c.building, c.buildAllowance()
	if account.keys == 0 {
		account.keys = int64(len(edit.Settings(c.Scenario)))
	}
	limit := account.spent + (allowance-account.reserved-account.spent)/2
	maxCost := allowance / int64(candidatesPerRun*max(c.Budget.Runs, 1))
	for i, r := range repairs {
		cost := min(int64(len(r))*account.keys*eventsPerKey, maxCost)
		if account.spent+cost > limit {
			c.Cut, c.skippedFixes = true, true
			return repairs[:i]
		}
		account.spent += cost
	}
	return repairs
}

// FixCut reports whether the budget or Stop may have kept the search from finding a fix. Cut is about the trigger.
// A search that repeats a record tries no setting, and released campaigns also recorded unfinished searches.
func (c *Search) FixCut() bool { return c.skippedFixes || c.affordable() <= 0 || c.Recorded != nil }
