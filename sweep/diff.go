package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// FolderDiff says whether a sweep is worse than an earlier one. The rules are in docs/spec/sweeps.md.
type FolderDiff struct {
	Verdict string         `json:"verdict"` // failed if anything is worse, or else vacuous if there are gaps
	Pairs   int            `json:"pairs"`   // runs with the same point and seed in both folders
	Broken  []brokenRun    `json:"broken"`
	Changes []metricChange `json:"changes"` // the worst first
	Gaps    []string       `json:"gaps"`    // what could not be compared
	Notes   []string       `json:"notes"`

	durations string // such as "from 20s to 40s"; empty if paired runs are equally long
}

// brokenRun is a run that has a worse verdict, or fails a further check.
type brokenRun struct {
	Point   string   `json:"point"`
	Seed    sim.Seed `json:"seed"`
	Verdict string   `json:"verdict"`
	Check   string   `json:"check"`
	Command string   `json:"command"`
}

// runPair is the same point and seed in both folders.
type runPair struct {
	seed          sim.Seed
	before, after *Run
}

// DiffFolders compares two stored sweeps, seed by seed. Without metrics, it compares the main ones.
// tolerance is the fraction of its earlier mean by which a metric may get worse.
func DiffFolders(beforeFolder, afterFolder string, metrics []string, tolerance float64) (*FolderDiff, error) {
	if same(beforeFolder, afterFolder) {
		return nil, fmt.Errorf("%s and %s are the same folder", beforeFolder, afterFolder)
	}
	d := &FolderDiff{Broken: []brokenRun{}, Changes: []metricChange{}, Gaps: []string{}, Notes: []string{}}
	before, err := d.read(beforeFolder)
	if err != nil {
		return nil, err
	}
	after, err := d.read(afterFolder)
	if err != nil {
		return nil, err
	}
	if err := d.compare(before, after, metrics, tolerance); err != nil {
		return nil, err
	}
	return d, nil
}

func (d *FolderDiff) compare(before, after *Results, metrics []string, tolerance float64) error {
	d.alignNames(before, after.Plan, metrics)
	selected, err := d.selectMetrics(before, after, metrics)
	if err != nil {
		return err
	}
	d.compareSetups(before.Plan, after.Plan)
	d.comparePoints(before, after, selected, slices.Concat(metrics, before.Plan.requested, after.Plan.requested))
	d.checkUnpaired(before, after)
	for _, name := range metrics {
		compared := slices.ContainsFunc(d.Changes, func(c metricChange) bool { return c.Metric == name })
		if !compared && slices.Contains(selected, name) {
			d.addGap("no paired run has a value for %s", name)
		}
	}
	if len(metrics) == 0 {
		d.addTrueClaims(before.Plan, after.Plan)
	}
	d.judgeChanges(tolerance)
	if len(metrics) == 0 {
		d.markInformational(before, after, tolerance)
	}
	if len(metrics) == 0 && tolerance <= defaultTolerance {
		d.compareCauses(before.Plan, after.Plan)
	}
	d.concludeChanges(tolerance)
	switch {
	case len(d.Broken) > 0, len(d.changesThatAre(worse)) > 0:
		d.Verdict = scenarios.Failed
	case len(d.Gaps) > 0, d.Pairs == 0:
		d.Verdict = scenarios.Vacuous
	default:
		d.Verdict = scenarios.Passed
	}
	return nil
}

func (d *FolderDiff) addGap(format string, args ...any) {
	d.Gaps = append(d.Gaps, fmt.Sprintf(format, args...))
}

func (d *FolderDiff) addNote(format string, args ...any) {
	if note := fmt.Sprintf(format, args...); !slices.Contains(d.Notes, note) {
		d.Notes = append(d.Notes, note)
	}
}

func (d *FolderDiff) read(folder string) (*Results, error) {
	p, part, err := loadPlan(folder)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(p.Points, func(point Point) bool { return len(point.Values) != len(p.Keys) }) {
		return nil, fmt.Errorf("%s: its plan has a point without one value for each key", folder)
	}
	runs, _, err := readJournal(folder, p)
	if err != nil {
		return nil, err
	}
	r := p.results(runs, part)
	if r.Missing > 0 {
		d.addGap("%s lacks %d of its runs; run its sweep again to finish it", folder, r.Missing)
	}
	if !part.IsWhole() {
		d.addGap("%s is only shard %v; merge the shards first", folder, part)
	}
	return r, nil
}

// compareSetups reports differences that could hide a regression.
func (d *FolderDiff) compareSetups(before, after *Plan) {
	if before.release != after.release {
		d.addNote("the sweeps come from %v and %v, whose metrics may differ in meaning", before.release, after.release)
	}
	for _, was := range before.sources() {
		for _, now := range after.sources() {
			if was.Label == now.Label {
				d.compareSources(was, now, slices.Contains(before.Keys, "duration"))
			}
		}
	}
}

// compareSources is compareSetups for the two versions of one scenario.
func (d *FolderDiff) compareSources(before, after source, pairedByDuration bool) {
	where := ""
	if before.Label != "" {
		where = " in " + before.Label
		flows := laterFlows(before, after)
		for _, was := range schema.SortedKeys(flows) {
			if flows[was] != was {
				d.addGap("flow %s%s has a new name or position, but a sweep of several scenarios pairs flows by name", was, where)
			}
		}
	}
	if was, now := before.duration(), after.duration(); was != now && !pairedByDuration {
		d.durations = fmt.Sprintf("from %s to %s", was, now)
	}
	was, now := before.entries("expect"), after.entries("expect")
	isKept := func(a entry) bool { return slices.ContainsFunc(now, func(b entry) bool { return sameKeys(a, b) }) }
	switch changed := slices.DeleteFunc(slices.Clone(was), isKept); {
	case len(now) < len(was):
		d.addGap("the number of expectations%s fell from %d to %d", where, len(was), len(now))
	case len(changed) > 0:
		d.addNote("%d of the first sweep's expectations%s changed, so a pass may mean less", len(changed), where)
	}
}

// duration returns the scenario's duration, as canonical TOML spells it.
func (s source) duration() string {
	scenario, _, _, _ := schema.ParseTOML(s.TOML)
	return fmt.Sprint(scenario["duration"])
}

// expectationsIn returns the [[expect]] tables of a scenario in canonical TOML.
func expectationsIn(toml string) (tables []string) {
	for table := range strings.SplitSeq(toml, "\n[") {
		if strings.HasPrefix(table, "[expect]]") {
			tables = append(tables, strings.TrimSpace(table))
		}
	}
	return tables
}

// comparePoints pairs the points by their settings, since their ids change with the scenario and the code.
func (d *FolderDiff) comparePoints(before, after *Results, metrics, named []string) {
	later := after.pointsBySettings()
	stillUnmet, repaired := 0, 0
	for i := range before.Points {
		point := settingsText(before.Plan.Keys, before.Points[i].Values)
		if later[point] == nil {
			d.addGap("the second sweep lacks the combination with %s", cmp.Or(point, "no varied key"))
			continue
		}
		pairs := pairRuns(&before.Points[i], later[point])
		d.Pairs += len(pairs)
		if len(pairs) < minEqualPairs {
			d.addGap("%s: %d, but a comparison needs %d", atPoint("common seeds", point), len(pairs), minEqualPairs)
		}
		stillUnmet += d.compareVerdicts(point, pairs)
		for _, p := range pairs {
			if p.before.Verdict == scenarios.Failed && p.after.Verdict == scenarios.Passed {
				repaired++
			}
		}
		for _, name := range metrics {
			now := after.Plan.metric(name)
			now.isNamed = slices.Contains(named, name)
			c := newMetricChange(point, before.Plan.metric(name).withoutCuts(), now.withoutCuts(), pairs)
			c.withCuts = d.changeWithCuts(point, before.Plan.metric(name), now, pairs)
			if c.hasValues() {
				d.Changes = append(d.Changes, c)
			}
			if c.cutShort > 0 {
				d.addGap("%s is unknown in %d of %d seeds; leave more time after each fault", atPoint(name, point), c.cutShort, len(pairs))
			}
		}
	}
	if repaired > 0 {
		d.addNote("%s", human.Plural(int64(repaired), "failed run now passes", "failed runs now pass"))
	}
	if stillUnmet > 0 {
		d.addNote("%d of the paired runs passed in neither sweep", stillUnmet)
	}
	first, _ := before.Count()
	second, _ := after.Count()
	if max(first, second) > d.Pairs {
		d.addNote("runs without a partner: %d in the first sweep, and %d in the second", first-d.Pairs, second-d.Pairs)
	}
}

func atPoint(subject, point string) string {
	if point == "" {
		return subject
	}
	return subject + " at " + point
}

func (r *Results) pointsBySettings() map[string]*PointRuns {
	points := map[string]*PointRuns{}
	for i := range r.Points {
		points[settingsText(r.Plan.Keys, r.Points[i].Values)] = &r.Points[i]
	}
	return points
}

func pairRuns(before, after *PointRuns) (pairs []runPair) {
	for i, seed := range before.Seeds {
		if j, paired := slices.BinarySearch(after.Seeds, seed); paired {
			pairs = append(pairs, runPair{seed, before.Runs[i], after.Runs[j]})
		}
	}
	return pairs
}

// minOneSidedBreaks is how many seeds chance rarely breaks without repairing any.
const minOneSidedBreaks = 4

// comparePassRates returns the expectations that already failed on some seeds, and don't fail significantly more often.
// Any change redraws which seeds those are, so a single run says nothing about them.
func (d *FolderDiff) comparePassRates(point string, pairs []runPair) (steady []string) {
	var checks []string
	for _, p := range pairs {
		checks = append(checks, without(p.before.failedExpectations(), checks)...)
	}
	for _, check := range checks {
		both, broke, repaired := 0, 0, 0
		for _, p := range pairs {
			failed := slices.Contains(p.before.failedExpectations(), check)
			fails := slices.Contains(p.after.failedExpectations(), check)
			switch {
			case failed && fails:
				both++
			case failed:
				repaired++
			case fails:
				broke++
			}
		}
		if low, _ := pairedProportions(broke, repaired, len(pairs)); low <= 0 {
			steady = append(steady, check)
			if broke >= minOneSidedBreaks && repaired == 0 {
				d.addGap("%s broke in %d seeds and was fixed in none; run more seeds", atPoint(check, point), broke)
			}
		}
		if broke > 0 {
			d.addNote("%s failed in %d of %d seeds, and now fails in %d, including %d where it didn't before",
				atPoint(check, point), both+repaired, len(pairs), both+broke, broke)
		}
	}
	return steady
}

// failedExpectations omits invariants and other checks. Journals store the kind of a check as its first word.
func (r *Run) failedExpectations() []string {
	return slices.DeleteFunc(slices.Clone(r.unmet), func(check string) bool {
		return r.Verdict != scenarios.Failed || !strings.HasPrefix(check, "expectation ")
	})
}

// compareVerdicts records the broken runs, and counts the others that did not pass.
func (d *FolderDiff) compareVerdicts(point string, pairs []runPair) (stillUnmet int) {
	unclear := 0
	steady := d.comparePassRates(point, pairs)
	for _, p := range pairs {
		was, now := p.before.Verdict, p.after.Verdict
		unmet := p.after.unmet
		if now == scenarios.Failed {
			unmet = without(unmet, steady)
		}
		onlySteady := len(unmet) == 0 && len(p.after.unmet) > 0
		further := without(unmet, p.before.unmet)
		checksKnown := len(p.before.unmet) > 0 && len(p.after.unmet) > 0
		switch {
		case now == scenarios.Passed, was != now && onlySteady:
		case was == scenarios.Failed && now == scenarios.Vacuous:
			unclear++
		case was != now:
			d.Broken = append(d.Broken, brokenRun{point, p.seed, now, firstCheck(unmet), p.after.reproduce})
		case checksKnown && len(further) > 0:
			d.Broken = append(d.Broken, brokenRun{point, p.seed, now, further[0], p.after.reproduce})
		case !checksKnown && p.before.Digest != p.after.Digest:
			unclear++
		default:
			stillUnmet++
		}
	}
	if unclear > 0 {
		d.addGap("%s: %d", atPoint("runs that pass in neither sweep, perhaps for different reasons", point), unclear)
	}
	return stillUnmet
}

// checkUnpaired counts a failed run at a new point or seed as broken, and a vacuous one as a gap.
func (d *FolderDiff) checkUnpaired(before, after *Results) {
	vacuous := 0
	earlier := before.pointsBySettings()
	for _, p := range after.Points {
		point := settingsText(after.Plan.Keys, p.Values)
		seeds := cmp.Or(earlier[point], &PointRuns{}).Seeds
		for i, run := range p.Runs {
			_, paired := slices.BinarySearch(seeds, p.Seeds[i])
			switch {
			case paired:
			case run.Verdict == scenarios.Failed:
				d.Broken = append(d.Broken, brokenRun{point, p.Seeds[i], run.Verdict, firstCheck(run.unmet), run.reproduce})
			case run.Verdict == scenarios.Vacuous:
				vacuous++
			}
		}
	}
	if vacuous > 0 {
		d.addGap("vacuous runs with new combinations or seeds: %d", vacuous)
	}
}
