package sweep

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/scenarios/run"
	"meshsim/verdict/outage"
)

// maxCutOffPoints limits the note on a terminal.
const maxCutOffPoints = 20

func (p *PointRuns) isCutOff() bool {
	return slices.ContainsFunc(p.Runs, func(r *Run) bool { return r != nil && r.isCutOff() })
}

// cutValues has expect.Reading.WithCuts and WithoutCuts.
type cutValues struct {
	With    float64 `json:"with"`
	Without float64 `json:"without"`
}

// isCutOff reports whether a cut may have exceeded a limit, even if it doesn't count. Older releases stored a warning instead.
func (r *Run) isCutOff() bool {
	isCutOff := func(w run.Notice) bool { return strings.HasPrefix(w.Kind, outage.CutOffIn("")) }
	return r.cutsTraffic || slices.ContainsFunc(r.warnings, isCutOff)
}

// withCuts returns the metric by which runs are ranked; see expect.Reading.WithCuts.
func (m metric) withCuts() metric {
	m.countsCuts = true
	return m
}

// withoutCuts returns the metric that shows failovers, which a longer cut would hide.
func (m metric) withoutCuts() metric {
	m.omitsCuts = true
	return m
}

// isCut reports whether the time without a detour would change the value in a run.
func (m metric) isCut(r *Run) bool {
	_, differs := r.cuts[m.name]
	return differs
}

func (p *PointRuns) isAlwaysCut(m metric) bool {
	return len(p.Runs) > 0 && !slices.ContainsFunc(p.Runs, func(r *Run) bool { return !m.isCut(r) })
}

// cutTime returns how much the time without a detour, summed over the streams, adds to the value in a run.
func (m metric) cutTime(r *Run) float64 { return r.cuts[m.name].With - r.cuts[m.name].Without }

func (p *PointRuns) meanCutTime(m metric) (mean float64) {
	for _, r := range p.Runs {
		mean += m.cutTime(r) / float64(len(p.Runs))
	}
	return mean
}

// mayHideCut reports whether a release that didn't record the time without a detour may have left some out.
func (m metric) mayHideCut(r *Run) bool {
	return r.cuts == nil && m.isCensored(r) && len(outage.UsesIn(m.name)) > 0
}

// countingCuts returns the difference with the time without a detour, if that time can decide it.
func (d Difference) countingCuts(from, to *PointRuns) Difference {
	hasCuts := slices.ContainsFunc(from.Runs, d.metric.isCut) || slices.ContainsFunc(to.Runs, d.metric.isCut)
	unshown := func(r *Run) float64 {
		with, _ := d.metric.withCuts().value(r)
		shown, _ := d.metric.value(r)
		return with - shown
	}
	areCutAlike := func(a, b *Run) bool { return unshown(a) == unshown(b) }
	if !hasCuts || slices.EqualFunc(from.Runs, to.Runs, areCutAlike) {
		return d
	}
	withCuts := Difference{Settings: d.Settings, Metric: d.Metric, Key: d.Key, From: d.From, To: d.To, metric: d.metric.withCuts()}
	withCuts.measure(pairRuns(from, to))
	withCuts.hidesRise = false // runs with a cut, and those without any outage, are always censored
	withCuts.hidesFall = false
	if withCuts.Clear() || d.Clear() {
		return withCuts
	}
	return d
}

// changeWithCuts is newMetricChange with the time without a detour. It returns nil if both sweeps have the same
// such time, or if an older release may have left it out.
func (d *FolderDiff) changeWithCuts(point string, was, now metric, pairs []runPair) *metricChange {
	cutsDiffer := func(p runPair) bool { return was.cutTime(p.before) != now.cutTime(p.after) }
	mayHideCut := func(p runPair) bool { return was.mayHideCut(p.before) || now.mayHideCut(p.after) }
	if slices.ContainsFunc(pairs, mayHideCut) {
		d.addNote("%s may omit time in which nodes were cut off, since an older release didn't record it; run that sweep again",
			atPoint(now.name, point))
	}
	// Without evidence that an old baseline had the cut too, a new cut counts as a regression.
	isIncomparable := func(p runPair) bool {
		hadCut := p.before.Digest == p.after.Digest || p.before.isCutOff()
		return now.mayHideCut(p.after) || was.mayHideCut(p.before) && hadCut
	}
	if !slices.ContainsFunc(pairs, cutsDiffer) || slices.ContainsFunc(pairs, isIncomparable) {
		return nil
	}
	return new(newMetricChange(point, was.withCuts(), now.withCuts(), pairs))
}

// yieldsToCuts reports whether the change with the time without a detour has the truer result.
func (c *metricChange) yieldsToCuts() bool {
	cutsFell := c.withCuts.summary.Mean < c.summary.Mean
	if c.Result == worse && !cutsFell { // a long cut on both sides must not dilute a slower failover
		return false
	}
	return c.withCuts.Result != c.Result && (c.isFinding() || c.withCuts.isFinding())
}

// hidesCuts reports whether the compared values are lower than those in the tables of the sweeps.
func (c *metricChange) hidesCuts() bool {
	shown := c.metric
	shown.omitsCuts = false
	return slices.ContainsFunc(c.pairs, func(p runPair) bool {
		value, _ := shown.value(p.after)
		return shown.isCut(p.after) && value != p.after.cuts[shown.name].Without
	})
}

// cutOffNotes lists the points that cut traffic off, or only their failures.
func (r *Results) cutOffNotes(verbose, byFailure bool) []string {
	subject, firstKey := "combinations", 0
	if byFailure {
		subject, firstKey = "failures", len(r.Plan.Keys)-1
	}
	var points []string
	for i := range r.Points {
		if p := &r.Points[i]; p.isCutOff() && len(p.Values) > 0 {
			var labels []string
			for _, value := range p.Values[firstKey:] {
				labels = append(labels, valueLabel(value))
			}
			points = append(points, diagnostic.OneLine(strings.Join(labels, ", ")))
		}
	}
	points = distinct(points)
	if points == nil {
		return nil
	}
	if n := len(points) - maxCutOffPoints; n > 0 && !verbose {
		points = append(points[:maxCutOffPoints], fmt.Sprintf("%d more, which -v and the report name", n))
	}
	return []string{"These " + subject + " cut traffic off: " + strings.Join(points, "; ") + "."}
}
