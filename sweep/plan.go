package sweep

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/verdict/expect"
)

// Plan says what a sweep runs: all combinations of the values of its keys, each with the
// same seeds. As draws belong to messages, runs with the same seed differ only by what the
// keys change.
type Plan struct {
	Scenario string // name
	TOML     string // the scenario, without overrides of the grid; "" if there are several
	Keys     []string
	Points   []Point
	Seeds    schema.SeedRange
	Stop     *schema.StopWhen // nil: every point gets all seeds
	Classes  []string         // traffic classes, which have metrics of their own
	Flows    []string         // traffic entries likewise, if there are several
	Skipped  []Skipped        // see skipOrReport
	Sorting  *Sorting         // see sortBy; nil for the order of the grid
	Warnings []string         // about the scenario, without files and lines, which may differ between shards

	lints       []run.Notice // see tally.SweepLints; nil if the plan was loaded
	scope       Scope        // of all settings together
	notTimed    string       // see outage.Reading.NotTimed
	metrics     *expect.Table
	index       metricIndex // see reindex
	release     Release     // that makes, or made, the runs
	recorded    []string    // the metrics that this release records; the others have no value
	highlighted []string
	requested   []string  // the metrics that were highlighted when a loaded plan was saved
	formulas    []string  // of the last metrics
	sites       *siteList // nil unless the grid has candidate sites
	candidate   string    // the node that is tried at the sites, or ""
	ground      *siteMap  // nil unless the grid moves a node

	several []source           // nil unless the scenario is a key of the grid
	bases   []*schema.Scenario // without overrides of the grid; nil if the plan was loaded
	owner   owner              // see ChooseFolder
}

// MaxPoints bounds the points of a grid.
const MaxPoints = 10_000

// NewPlan returns the plan of a scenario's [sweep]. The error is of type schema.Errors
// and has all problems.
func NewPlan(s *schema.Scenario) (*Plan, error) { return newPlanForEach(s, nil, nil) }

// newPlanForEach is NewPlan for a grid in which some keys have their values from eachValue.
// Nobody chose those values, so a point that they make invalid, such as traffic from a node to
// itself, is listed in Plan.Skipped instead of being an error. The grid also tries each of the sites, which may be nil.
func newPlanForEach(s *schema.Scenario, each []string, sites *siteList) (*Plan, error) {
	p, problems := newGrid(s, each, sites)
	if p == nil {
		return nil, problems.all
	}
	return p.finish(problems)
}

// newGrid returns a plan with its points, but without metrics. It is nil if there are too many points.
func newGrid(written *schema.Scenario, each []string, sites *siteList) (*Plan, *gridProblems) {
	s := validate.WithOnlyFailure(written)
	settings := schema.Sweep{}
	if s.Sweep != nil {
		settings = *s.Sweep
	}
	if settings.Seeds == (schema.SeedRange{}) {
		settings.Seeds = schema.SeedRange{First: 1, Last: 20}
	}
	p := &Plan{Scenario: s.Name, TOML: string(s.TOML()), Seeds: settings.Seeds, Stop: settings.StopWhen, release: thisRelease, sites: sites}
	p.bases = []*schema.Scenario{s}
	if sites != nil {
		p.candidate = sites.node
		settings.Vary.Keys = append([]schema.Variation{{Key: sites.key, Values: sites.names}}, settings.Vary.Keys...)
	}
	problems := &gridProblems{scenario: s, seen: map[string]bool{}}
	n := gridSize(settings.Vary.Keys)
	if n > MaxPoints {
		problems.add("sweep.vary", fmt.Sprintf("gives more than %d combinations", MaxPoints))
		return nil, problems
	}
	for _, v := range settings.Vary.Keys {
		p.Keys = append(p.Keys, v.Key)
	}
	var rejected []rejectedPoint
	for i := range n {
		values := valuesAt(settings.Vary.Keys, i)
		if err := p.addPoint(written, values, each); err != nil {
			rejected = append(rejected, rejectedPoint{values, err})
		}
	}
	p.skipOrReport(rejected, each, problems)
	p.judgeUnreadKeys(s, problems)
	p.checkEach(s, each, problems)
	p.addFailures(problems)
	if len(problems.all) == 0 { // warnings take longer to find than errors
		p.addWarningsOf(s)
	}
	return p, problems
}

// addWarningsOf adds the warnings about the scenario without overrides of the grid.
func (p *Plan) addWarningsOf(s *schema.Scenario) {
	for _, w := range run.InputWarnings(s) {
		w.File, w.Warning = "", false
		p.Warnings = append(p.Warnings, w.String())
	}
	p.lints = tally.SweepLints(s)
}

// gridSize returns the number of combinations of some keys' values, but at most MaxPoints + 1.
func gridSize(keys []schema.Variation) int {
	n := 1
	for _, v := range keys {
		n = min(n*len(v.Values), MaxPoints+1)
	}
	return n
}

// finish adds the metrics that the points need.
func (p *Plan) finish(problems *gridProblems) (*Plan, error) {
	p.identifyFailures(problems)
	p.separateAllowed()
	if len(p.Flows) == 1 { // its numbers are those of all traffic
		p.Flows = nil
	}
	p.metrics = expect.NewTable(p.Classes, p.Flows...)
	subjects := p.subjects()
	p.metrics.Include(func(_ string, of expect.Subject) bool { return subjects[of] })
	p.addTimes()
	p.recorded = p.metrics.Names
	p.reindex()
	p.addRouteMetrics()
	p.addOutages()
	if p.Stop != nil {
		if err := p.require(p.Stop.Metric); err != nil {
			problems.add("sweep.stop_when.metric", err.Error())
		}
	}
	if len(problems.all) > 0 {
		return nil, problems.all
	}
	p.ground = p.newSiteMap()
	return p, nil
}

// subjects returns the subjects that the scenario of some point has.
func (p *Plan) subjects() map[expect.Subject]bool {
	all := map[expect.Subject]bool{}
	for _, point := range p.Points {
		for _, subject := range validate.Subjects(point.scenario) {
			all[subject] = true
		}
	}
	return all
}

// valuesAt returns the values of combination i. The last key changes fastest.
func valuesAt(keys []schema.Variation, i int) []any {
	values := make([]any, len(keys))
	for k := len(keys) - 1; k >= 0; k-- {
		values[k] = keys[k].Values[i%len(keys[k].Values)]
		i /= len(keys[k].Values)
	}
	return values
}

// addPoint adds the point with these values, unless the scenario can't have them.
func (p *Plan) addPoint(s *schema.Scenario, values []any, each []string) error {
	point, err := newPoint(p.sites.withNode(s), p.sites.expand(p.Keys, values), values)
	if err != nil {
		return err
	}
	point.scenario.Origin().Chosen = chosenEntries(each)
	for _, t := range point.scenario.Traffic {
		if t.Class != "" && !slices.Contains(p.Classes, t.Class) {
			p.Classes = append(p.Classes, t.Class)
		}
		if t.Counts() && !slices.Contains(p.Flows, t.Name) {
			p.Flows = append(p.Flows, t.Name)
		}
	}
	p.Points = append(p.Points, *point)
	return nil
}

// gridProblems collects the problems of all points, each once.
type gridProblems struct {
	scenario *schema.Scenario
	seen     map[string]bool
	all      schema.Errors
}

// add reports a problem with a key of [sweep].
func (g *gridProblems) add(key, message string) {
	r := g.scenario.NewReport()
	r.Add(key, nil, "%s", message)
	if text := r.Problems[0].String(); !g.seen[text] {
		g.seen[text] = true
		g.all = append(g.all, r.Problems[0])
	}
}

// standsFor reports whether a varied key, which may contain [*], names a key of the scenario.
func standsFor(varied, key string) bool {
	pattern := strings.ReplaceAll(regexp.QuoteMeta(varied), `\[\*\]`, `\[\d+\]`)
	matched, _ := regexp.MatchString("^"+pattern+"$", key) // quoting makes the pattern valid
	return matched
}

// ofPoint reports why a point can't be run. A value that is wrong in itself is reported
// once, and not for each combination.
func (g *gridProblems) ofPoint(keys []string, values []any, err error) {
	var problems schema.Errors
	if !errors.As(err, &problems) {
		g.add("sweep.vary", err.Error())
		return
	}
	for _, p := range problems {
		i := slices.IndexFunc(keys, func(key string) bool { return standsFor(key, p.Key) })
		if i >= 0 && p.File == "--set" {
			g.add(schema.JoinKey("sweep.vary", keys[i]), schema.FormatRaw(values[i])+" "+p.Message)
			continue
		}
		g.add("sweep.vary", fmt.Sprintf("with %s, %s", settingsText(keys, values), strings.TrimSpace(p.Key+" "+p.Value+" "+p.Message)))
	}
}
