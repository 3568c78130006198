package sweep

import (
	"meshsim/scenarios"
	"meshsim/scenarios/campaign/shard"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/sim"
)

// Results are the runs of a sweep. They do not depend on the order in which these ended,
// nor on the machines that they ran on.
type Results struct {
	Plan        *Plan
	Points      []PointRuns // as in the plan
	Missing     int         // runs that are yet to be done
	Interrupted bool
	RejectedBy  string // the flag that rejects the sweep although it passed, or ""
	Reused      int    // runs that Sweep.Run took from the folder

	own        []run.Notice // see AddWarnings
	isShard    bool
	isCombined bool // the runs are those of meansOverFailures, and have no verdicts

	stored       int    // runs of the plan that the folder had
	whyRestarted string // why none of them was reused, or ""

	superseded int // runs of the plan that the folder had only from another release
	imprecise  int // points that have not met stop_when

	baseline    *Results // of a sweep over sites, without the node
	baselineErr error    // why such a sweep has no baseline
}

// PointRuns are the runs of one point, in the order of seeds.
type PointRuns struct {
	Values []any // by key
	Seeds  []sim.Seed
	Runs   []*Run

	isMissed  bool // see markMisses
	lacksRuns bool // some are yet to be done, here or by another shard
}

// results returns the runs of the plan, with the verdicts that they have as part of a sweep.
func (p *Plan) results(runs map[runKey]*Run, part shard.Shard) *Results {
	r := p.collect(runs, part)
	r.markMisses()
	return r
}

// collect returns the runs of the plan as they are stored. Every run that was made counts, also one that
// stop_when did not need.
func (p *Plan) collect(runs map[runKey]*Run, part shard.Shard) *Results {
	r := &Results{Plan: p, isShard: !part.IsWhole()}
	for i := range p.Points {
		at := PointRuns{Values: p.Points[i].Values}
		needed := p.Seeds.Count()
		if p.Stop != nil && part.IsWhole() {
			var met bool
			if needed, met = p.seedsNeeded(i, runs); !met {
				r.imprecise++
			}
		}
		for n := range p.Seeds.Count() {
			key, mine := p.task(n*len(p.Points)+i, part)
			if run := runs[key]; run != nil {
				at.Seeds, at.Runs = append(at.Seeds, key.seed), append(at.Runs, run)
			} else if n < needed {
				at.lacksRuns = true
				if mine {
					r.Missing++
				}
			}
		}
		r.Points = append(r.Points, at)
	}
	return r
}

// Metrics returns the names of all metrics.
func (r *Results) Metrics() []string { return r.Plan.metrics.Names }

// Summary describes a metric at a point.
func (r *Results) Summary(point int, metric int) Summary {
	return r.Plan.metric(r.Metrics()[metric]).summarize(r.Points[point].Runs, Confidence)
}

// PassRate describes the fraction of the runs that passed.
func (p *PointRuns) PassRate() Summary { return passRate.summarize(p.Runs, Confidence) }

// Count returns the number of runs, and of those that did not pass.
func (r *Results) Count() (runs, failed int) {
	for i := range r.Points {
		runs += len(r.Points[i].Runs)
		failed += r.Points[i].Failed()
	}
	return runs, failed
}

// Failed returns the number of runs that did not pass.
func (p *PointRuns) Failed() (n int) {
	for _, run := range p.Runs {
		if run.Verdict != scenarios.Passed {
			n++
		}
	}
	return n
}

// Verdicts counts the runs by verdict, and combines their verdicts.
func (p *PointRuns) Verdicts() (t tally.Tally) {
	for i, run := range p.Runs {
		t.Add(uint64(p.Seeds[i]), run.Verdict, run.gap)
	}
	return t
}

// Idle returns the entries that acted in no run. A shard can't tell, and neither can an unfinished sweep.
func (r *Results) Idle() []run.Untested {
	if r.isShard || r.Missing > 0 {
		return nil
	}
	var idle []run.Untested
	for _, s := range r.Plan.sources() { // the fault of one scenario can't vouch for its namesake in another
		var activity tally.Activity
		for _, p := range r.Points {
			if s.Label == "" || p.Values[0] == s.Label {
				p.addActivity(&activity)
			}
		}
		for _, u := range activity.Idle() {
			if s.Label != "" {
				u.What += " in " + s.Label
			}
			idle = append(idle, u)
		}
	}
	return idle
}

func (p *PointRuns) addActivity(activity *tally.Activity) {
	for i, run := range p.Runs {
		activity.Add(uint64(p.Seeds[i]), run.acted, run.untested)
	}
}

// Collect returns the results of runs that were made without a folder, all of the plan's
// first point.
func (p *Plan) Collect(done []*scenarios.Result) *Results {
	runs := map[runKey]*Run{}
	for _, r := range done {
		runs[runKey{p.Points[0].ID, sim.Seed(r.Seed)}] = p.newRun(r)
	}
	return p.collect(runs, shard.Shard{})
}
