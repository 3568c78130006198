package sweep

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"meshsim/internal/core/metricdef"
	"meshsim/internal/output/shell"
	"meshsim/scenarios"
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
}

// brokenRun is a run whose verdict got worse.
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
	command       string // repeats after
}

// diffMetrics are compared by default, along with the headlines of both sweeps.
var diffMetrics = []string{
	"traffic.availability", "traffic.delivery_ratio", "traffic.latency_ns.mean", "traffic.latency_ns.p95", "links.bytes",
	"trust.converged", "trust.levels.trusted", "trust.false_blocked", "trust.detection_ratio", "trust.distrust_ns.mean",
	"claims.accepted", "claims.false_accepted",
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
	metrics, err = d.selectMetrics(before, after, metrics)
	if err != nil {
		return nil, err
	}
	d.compareSetups(before.Plan, after.Plan)
	d.comparePoints(before, after, afterFolder, metrics)
	d.judgeChanges(tolerance)
	switch {
	case len(d.Broken) > 0, len(d.changesThatAre(worse)) > 0:
		d.Verdict = scenarios.Failed
	case len(d.Gaps) > 0, d.Pairs == 0:
		d.Verdict = scenarios.Vacuous
	default:
		d.Verdict = scenarios.Passed
	}
	return d, nil
}

func (d *FolderDiff) addGap(format string, args ...any) {
	d.Gaps = append(d.Gaps, fmt.Sprintf(format, args...))
}

func (d *FolderDiff) addNote(format string, args ...any) {
	d.Notes = append(d.Notes, fmt.Sprintf(format, args...))
}

func (d *FolderDiff) read(folder string) (*Results, error) {
	p, part, err := load(folder)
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

// definitionOf returns a metric as the plan records it, with its formula if it has one, or "".
func (p *Plan) definitionOf(name string) string {
	for _, recorded := range p.recorded {
		if nameOf(recorded) == name {
			return recorded
		}
	}
	return ""
}

// selectMetrics returns the metrics that both sweeps record, of those asked for or else of the main ones.
func (d *FolderDiff) selectMetrics(before, after *Results, asked []string) (selected []string, err error) {
	byDefault := len(asked) == 0
	if byDefault {
		asked = slices.Concat(diffMetrics, before.directedHeadline(), after.directedHeadline())
	}
	for i, name := range asked {
		was, now := before.Plan.definitionOf(name), after.Plan.definitionOf(name)
		switch {
		case slices.Contains(asked[:i], name):
		case was == "" && now == "" && byDefault:
		case was == "" && now == "":
			return nil, fmt.Errorf("--metric %s: neither sweep recorded it; check its name, or pass it to both sweeps", name)
		case was == now:
			selected = append(selected, name)
		case was == "" && byDefault:
			d.addNote("only the second sweep recorded %s", name)
		case was == "":
			d.addGap("only the second sweep recorded %s", name)
		case now == "":
			d.addGap("only the first sweep recorded %s", name)
		default:
			d.addGap("the sweeps have different formulas for %s", name)
		}
	}
	return selected, nil
}

// directedHeadline returns the headline without the built-in metrics that have no better direction.
func (r *Results) directedHeadline() []string {
	return slices.DeleteFunc(r.Headline(), func(name string) bool {
		return !r.Plan.metric(name).formula && metricdef.OfName(name).Good == metricdef.Neither
	})
}

// compareSetups reports differences that could hide a regression.
func (d *FolderDiff) compareSetups(before, after *Plan) {
	if before.release != after.release {
		d.addNote("the sweeps come from %v and %v, whose metrics may differ in meaning", before.release, after.release)
	}
	if lost := without(expectationsIn(before.TOML), expectationsIn(after.TOML)); len(lost) > 0 {
		d.addNote("%d of the first sweep's expectations changed or disappeared, so a pass may mean less", len(lost))
	}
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
func (d *FolderDiff) comparePoints(before, after *Results, afterFolder string, metrics []string) {
	later := map[string]*PointRuns{}
	for i := range after.Points {
		later[settingsText(after.Plan.Keys, after.Points[i].Values)] = &after.Points[i]
	}
	stillUnmet := 0
	for i := range before.Points {
		point := settingsText(before.Plan.Keys, before.Points[i].Values)
		if later[point] == nil {
			d.addGap("the second sweep lacks the point with %s", cmp.Or(point, "no varied key"))
			continue
		}
		pairs := pairRuns(&before.Points[i], later[point], after.Plan.Keys, afterFolder)
		d.Pairs += len(pairs)
		if len(pairs) < minEqualPairs {
			d.addGap("%s: %d, but a comparison needs %d", atPoint("common seeds", point), len(pairs), minEqualPairs)
		}
		stillUnmet += d.compareVerdicts(point, pairs)
		for _, name := range metrics {
			if c := newMetricChange(point, before.Plan.metric(name), after.Plan.metric(name), pairs); c.hasValues() {
				d.Changes = append(d.Changes, c)
			}
		}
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

func pairRuns(before, after *PointRuns, keys []string, afterFolder string) (pairs []runPair) {
	// Folders of earlier releases hold no commands, but they do hold the scenario.
	fromPlan := "jq -r .scenario_toml " + shell.Quote(filepath.Join(afterFolder, planName)) + " | meshsim run -"
	for _, set := range settings(keys, after.Values) {
		fromPlan += " --set " + shell.Quote(set)
	}
	for i, seed := range before.Seeds {
		if j, paired := slices.BinarySearch(after.Seeds, seed); paired {
			command := cmp.Or(after.Runs[j].reproduce, fmt.Sprintf("%s --seed %d", fromPlan, seed))
			pairs = append(pairs, runPair{seed, before.Runs[i], after.Runs[j], command})
		}
	}
	return pairs
}

// compareVerdicts records the broken runs, and counts the others that did not pass.
func (d *FolderDiff) compareVerdicts(point string, pairs []runPair) (stillUnmet int) {
	for _, p := range pairs {
		switch was, now := p.before.Verdict, p.after.Verdict; {
		case now == scenarios.Passed:
		case was == now, was == scenarios.Failed:
			stillUnmet++
		default:
			d.Broken = append(d.Broken, brokenRun{point, p.seed, now, p.after.unmet, p.command})
		}
	}
	return stillUnmet
}
