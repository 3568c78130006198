package sweep

import (
	"cmp"
	"math"
	"slices"

	"meshsim/scenarios"
	"meshsim/sim"
	"meshsim/trace/metricdef"
	"meshsim/verdict/outage"
)

// The results of a metricChange.
const (
	worse         = "worse"
	undecided     = "unknown"
	better        = "better"
	noClearChange = "no clear change"
	tolerated     = "within tolerance"
	unchanged     = "same"
)

var resultOrder = []string{worse, undecided, better, noClearChange, tolerated, unchanged}

// metricChange compares one metric at one point. A number that doesn't exist is nil.
type metricChange struct {
	Point    string   `json:"point"`
	Metric   string   `json:"metric"`
	Result   string   `json:"result"`
	Before   *float64 `json:"before"` // the mean of the paired runs that have a value
	After    *float64 `json:"after"`
	Change   *float64 `json:"change"` // the mean of the pairs that have both values
	Low      *float64 `json:"low"`
	High     *float64 `json:"high"`
	Vanished int      `json:"vanished"`          // pairs that have only the earlier value
	Command  string   `json:"command,omitempty"` // runs the seed that suffered most

	Informational bool `json:"informational,omitempty"` // the result doesn't decide the verdict

	metric   metric
	pairs    []runPair
	worst    *sim.Seed // the seed that suffered most
	sporadic bool      // the first sweep also lacks values by chance, so only their rate counts
	changes  []float64
	losses   []float64 // by pair: 1 if the value vanished, −1 if it appeared
	censored bool      // a later value omits unfinished work
	unmet    bool      // the metric is the time of an expectation that no longer passes in some run
	cutShort int       // pairs of different runs in which neither recovery finished
	outliers int       // seeds that suffered far more than seeds usually differ
	suspect  bool      // the mean is worse by more than the tolerance, perhaps by chance
	summary  Summary   // of changes

	beforeIsBound, afterIsBound bool // the mean is only a lower bound

	withCuts *metricChange // see changeWithCuts
}

// newMetricChange collects the values. was and now are the same metric, in the columns of each sweep.
func newMetricChange(point string, was, now metric, pairs []runPair) metricChange {
	c := metricChange{Point: point, Metric: now.name, metric: now, pairs: pairs, losses: make([]float64, len(pairs))}
	var before, after []float64
	var paired pairedChanges
	worst := 0.
	for i, p := range pairs {
		x, hadValue := was.comparableValue(p.before)
		y, hasValue := now.comparableValue(p.after)
		if hadValue {
			before = append(before, x)
			c.beforeIsBound = c.beforeIsBound || was.isLowerBound(was.isCensored(p.before))
			c.losses[i]++
		}
		if hasValue {
			after = append(after, y)
			c.afterIsBound = c.afterIsBound || now.isLowerBound(now.isCensored(p.after))
			c.losses[i]--
		}
		failedBefore := metricdef.IsTook(now.name) && p.before.Verdict == scenarios.Failed
		c.sporadic = c.sporadic || !hadValue && (hasValue || failedBefore)
		harm := 0.
		switch {
		case hadValue && hasValue:
			hadNoOutage := outage.IsName(now.name) && p.after.Verdict == scenarios.Passed && now.isZero(p.after) // 0 is always censored
			c.censored = c.censored || now.isCensored(p.after) && !hadNoOutage && !was.isCensored(p.before)
			c.censored = c.censored || now.isCut(p.after) && was.mayHideCut(p.before) // a new cut may have replaced a failover
			harm = c.harm(paired.add(x, y))
		case hadValue:
			c.Vanished++
			c.unmet = c.unmet || metricdef.IsTook(now.name) && !now.isCutShort(p.after)
			harm = math.MaxFloat64
		case now.isCutShort(p.after) && p.before.Digest != p.after.Digest:
			c.cutShort++
		}
		if p.before.Verdict == scenarios.Failed {
			harm /= 2 // its old failure would distract from the change
		}
		if harm > worst {
			worst = harm
			c.worst = &p.seed
			c.Command = p.after.reproduce
		}
	}
	c.changes = paired.values()
	usual := Summarize(before)
	c.Before, c.After = numberOrNil(usual.Mean), numberOrNil(Summarize(after).Mean)
	large := math.Abs(usual.Mean) / 2 // times and counts have long tails
	if c.isSuccessRatio() || !c.someSeedImproved() {
		large = math.Abs(usual.Mean) / 10
	}
	extreme := max(2*(usual.Max-usual.Min), large)
	for _, change := range c.changes {
		if c.harm(change) > extreme {
			c.outliers++
		}
	}
	c.outliers = max(c.outliers, c.seedsBehindDoubling())
	return c
}

// seedsBehindDoubling counts the seeds that suffered if a cost, or the failures of a success ratio, more than doubled
// and a sign test rules out chance. Uneven changes widen a t interval even if all of them are for the worse.
func (c *metricChange) seedsBehindDoubling() (suffered int) {
	for _, change := range c.changes {
		if c.harm(change) > 0 {
			suffered++
		}
	}
	hasDirection := c.harm(1) != c.harm(-1)
	if suffered < minEqualPairs || c.someSeedImproved() || !hasDirection {
		return 0
	}
	cost := math.Abs(*c.Before)
	if c.isSuccessRatio() {
		cost = 1 - cost
	}
	if c.harm(*c.After-*c.Before) <= cost {
		return 0
	}
	return suffered
}

var convergenceTimes = []string{"routing.convergence_ns", "routing.first_convergence_ns"}

// comparableValue is value, except that a recovery which never finished has no time.
func (m metric) comparableValue(r *Run) (v float64, known bool) {
	v, known = m.value(r)
	trustUnsettled := m.name == "trust.converged_at_ns" && v == 0
	return v, known && !trustUnsettled && !m.isCutShort(r)
}

// isCutShort reports whether a metric is the time of a recovery that did not finish.
func (m metric) isCutShort(r *Run) bool {
	return (slices.Contains(convergenceTimes, m.name) || metricdef.IsTook(m.name)) && m.isCensored(r)
}

func numberOrNil(v float64) *float64 {
	if math.IsNaN(v) {
		return nil
	}
	return &v
}

func (c *metricChange) hasValues() bool { return c.Before != nil || c.After != nil }

func (c *metricChange) differs() bool {
	return occurrences(c.changes, 0) < len(c.changes) || occurrences(c.losses, 0) < len(c.losses)
}

func (c *metricChange) someSeedSuffered() bool {
	return slices.ContainsFunc(c.changes, func(change float64) bool { return c.harm(change) > 0 })
}

func (c *metricChange) someSeedImproved() bool {
	return slices.ContainsFunc(c.changes, func(change float64) bool { return c.harm(change) < 0 })
}

// isSuccessRatio excludes the index of fairness, whose distance from 1 counts no failures.
func (c *metricChange) isSuccessRatio() bool {
	return metricdef.OfName(c.metric.name).Range == metricdef.Fraction && c.harm(1) < 0 && c.Metric != "sessions.fairness"
}

const defaultTolerance = 0.01

// allowance returns the largest change that is tolerated. Near 100 %, a small part of a success ratio is a multiple
// of its failures, so these may at most double, unless the user has raised the tolerance.
func (c *metricChange) allowance(tolerance float64) float64 {
	allowed := tolerance * math.Abs(*c.Before)
	if c.isSuccessRatio() && c.After != nil && tolerance <= defaultTolerance {
		return min(allowed, 1-max(*c.Before, *c.After))
	}
	return allowed
}

// harm returns a change with the sign that makes it positive if it is for the worse. If no direction is known to be
// better, both count as worse.
func (c *metricChange) harm(change float64) float64 {
	good := metricdef.UsualDirection(c.metric.name)
	if c.metric.isNamed {
		good = metricdef.OfName(c.metric.name).Good
	}
	switch {
	case c.metric.formula && isTime(c.Metric):
		return change
	case c.metric.formula, good == metricdef.Neither:
		return math.Abs(change)
	case good == metricdef.Higher:
		return -change
	}
	return change
}

// judgeChanges sets the results. Bonferroni's correction makes Confidence hold for all intervals together.
func (d *FolderDiff) judgeChanges(tolerance float64) {
	tests := 0
	for i := range d.Changes {
		c := &d.Changes[i]
		if c.differs() || c.withCuts != nil && c.withCuts.differs() {
			tests++
		}
	}
	confidence := 1 - (1-Confidence)/float64(max(tests, 1))
	for i := range d.Changes {
		c := &d.Changes[i]
		c.conclude(confidence, tolerance)
		if c.withCuts != nil {
			c.withCuts.conclude(confidence, tolerance)
		}
		if c.withCuts != nil && c.yieldsToCuts() {
			*c = *c.withCuts
			d.addNote("%s includes the time in which nodes were cut off, summed over all streams", atPoint(c.Metric, c.Point))
		} else if c.hidesCuts() {
			d.addNote("%s omits the time in which nodes were cut off", atPoint(c.Metric, c.Point))
		}
	}
}

func (c *metricChange) isFinding() bool {
	return c.Result == worse || c.Result == undecided || c.Result == better
}

func (c *metricChange) conclude(confidence, tolerance float64) {
	c.summary = summarize(c.changes, confidence)
	c.Change, c.Low, c.High = numberOrNil(c.summary.Mean), numberOrNil(c.summary.Low), numberOrNil(c.summary.High)
	c.suspect = c.Before != nil && c.harm(c.summary.Mean) > c.allowance(tolerance)
	c.Result = c.judge(confidence, tolerance)
}

// concludeChanges reports the undecided metrics and those that fail within the tolerance, and puts the worst first.
func (d *FolderDiff) concludeChanges(tolerance float64) {
	for _, c := range d.changesThatAre(worse) {
		if c.suspect && c.Vanished == 0 && c.harm(c.summary.Mean) <= tolerance*math.Abs(*c.Before) {
			d.addNote("the failures behind %s more than doubled; a --tolerance above 1%% accepts that", c.Metric)
		}
	}
	for _, c := range d.changesThatAre(undecided) {
		switch {
		case len(c.losses) < minEqualPairs: // the point has its own gap
		case c.collapses():
			d.addGap("%s is far worse in %d of %d seeds; run more seeds", atPoint(c.Metric, c.Point), c.outliers, len(c.losses))
		default:
			d.addGap("%s has both values for only %d of %d seeds", atPoint(c.Metric, c.Point), len(c.changes), len(c.losses))
		}
	}
	d.discountSurvivors()
	slices.SortStableFunc(d.Changes, func(a, b metricChange) int {
		return cmp.Compare(slices.Index(resultOrder, a.Result), slices.Index(resultOrder, b.Result))
	})
}

// discountSurvivors calls no latency or cost better where fewer messages arrive, since losing messages lowers both.
func (d *FolderDiff) discountSurvivors() {
	losesMore, deliversMore := map[string]bool{}, map[string]bool{} // by point
	for _, c := range d.Changes {
		if metricdef.CountsDeliveries(c.Metric) || c.Metric == "memory.completeness" {
			losesMore[c.Point] = losesMore[c.Point] || c.Result == worse
			deliversMore[c.Point] = deliversMore[c.Point] || c.Result == better
		}
	}
	tradeOff := false
	for i, c := range d.Changes {
		fallsWithLoss := trafficTime.MatchString(c.Metric) || c.Metric == "links.bytes"
		switch {
		case !fallsWithLoss:
		case c.Result == better && losesMore[c.Point]:
			d.Changes[i].Result = noClearChange
		case c.Result == worse && deliversMore[c.Point] && !c.Informational:
			tradeOff = true
		}
	}
	if tradeOff {
		d.addNote("more messages arrive, which by itself can raise latency and bytes; --metric selects what counts")
	}
}

// collapses reports whether a few seeds got far worse. A t interval misses that, however large the changes are.
func (c *metricChange) collapses() bool { return c.suspect && c.outliers >= 2 }

func (c *metricChange) judge(confidence, tolerance float64) string {
	switch {
	case !c.differs():
		return unchanged
	case c.Before == nil:
		return noClearChange
	}
	change, loss := Difference{Change: c.summary}, Difference{Change: summarize(c.losses, confidence)}
	harm := c.harm(c.summary.Mean)
	isClear := change.significant() && math.Abs(harm) > c.allowance(tolerance)
	losesValues := loss.significant() && loss.Change.Mean > 0
	tooFew := len(c.changes) < minEqualPairs && c.someSeedSuffered()
	switch {
	case isClear && harm > 0, losesValues, c.unmet && !c.sporadic:
		return worse
	case c.Vanished > 0 && !c.sporadic, tooFew, c.collapses():
		return undecided
	case isClear && !c.censored && c.Vanished == 0:
		return better
	case !isClear && change.significant():
		return tolerated
	}
	return noClearChange
}

// changesThatAre omits informational rows.
func (d *FolderDiff) changesThatAre(results ...string) []metricChange {
	return slices.DeleteFunc(slices.Clone(d.Changes), func(c metricChange) bool {
		return c.Informational || !slices.Contains(results, c.Result)
	})
}
