package cli

import (
	"cmp"
	"errors"
	"fmt"
	"runtime"
	"slices"

	"meshsim/internal/outfile"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/validate"
	"meshsim/suite"
)

// errNotStarted is the error of a row of the table whose turn came after an interrupt.
var errNotStarted = errors.New("not started")

// runJob is the suite.Job for one scenario of `run`. It connects the runs to the flags and the terminal.
type runJob struct {
	*app
	flags   *runFlags
	name    string // the argument
	isAlone bool   // it gets a summary of its own, instead of a row in a table
	finish  func(*runJob, *suite.Report)

	written   *schema.Scenario // see campaign.Earlier
	options   scenarios.Options
	own       warnings                         // those that no run has
	onRun     func(*suite.Run, suite.Progress) // may be nil
	endSearch func()                           // may be nil

	arrived *deliveries // nil: not asked for
	nodes   *nodeCounts // likewise
	opened  *openSummary
}

// ownsTerminal reports whether no other scenario is run at the same time.
func (j *runJob) ownsTerminal() bool { return j.isAlone || j.flags.seeds != "" }

// Load implements suite.Job.
func (j *runJob) Load() (in suite.Input, err error) {
	if !j.isAlone && j.interrupted() {
		return in, errNotStarted
	}
	j.written, err = j.loadForRun(j.name)
	if err != nil {
		return in, err
	}
	in.Scenario = j.written
	if recordsNoRecovery(j.written) {
		in.DerivedRun = j.onDerivedRun("run", j.name, j.written)
	}
	return in, nil
}

// Start implements suite.Job.
func (j *runJob) Start(r *suite.Report) (o scenarios.Options, err error) {
	o.Stop = j.interrupted
	if j.ownsTerminal() {
		o, _, _ = j.watch(r.Scenario.Name)
	}
	o.FailFast = j.flags.failFast
	switch {
	case r.Form != suite.Single:
		o.Progress = nil
		err = j.startMany(r)
	case j.isAlone:
		err = j.startSingle(r.Scenario, &o)
	}
	j.options = o
	return o, err
}

// startSingle adds what only a command with a single run offers.
func (j *runJob) startSingle(s *schema.Scenario, o *scenarios.Options) error {
	j.warn(s)
	o.HashFiles = j.flags.hashFiles
	o.SecondCore = runtime.GOMAXPROCS(0) > 1 && j.flags.trace.path == "" // with a trace, the first one would mostly wait
	if j.verbose && !j.json && !j.quiet {
		j.arrived = &deliveries{duration: s.Duration}
		o.Sinks = append(o.Sinks, j.arrived)
		if m, err := topology.New(s); err == nil { // otherwise the run reports it
			j.nodes = newNodeCounts(m.IDs())
			o.Sinks = append(o.Sinks, j.nodes)
		}
	}
	file, err := j.flags.trace.open(s, j.name, o)
	j.onRun = func(r *suite.Run, _ suite.Progress) { j.closeTrace(file, r) }
	return err
}

// closeTrace keeps the trace of a run that has a result, or has crashed.
func (j *runJob) closeTrace(file *outfile.File, r *suite.Run) {
	if r.Result == nil && !isCrash(r.Err) {
		file.Abort()
	} else if err := file.Commit(); err != nil {
		r.Err = errors.Join(r.Err, withFile(j.flags.trace.path, err))
	}
}

// startMany prints the warnings that are known before many runs, and prepares to show their progress.
func (j *runJob) startMany(r *suite.Report) error {
	s := r.Scenario
	if j.flags.trace.path != "" { // suiteOptions has refused the other cases
		_, err := validate.OneRun(s)
		return fmt.Errorf("--trace: %w", err)
	}
	j.noteCurrentCode(s)
	announce := func(run.Notice) {} // a table has the warnings in its rows
	if j.isAlone {
		announce = j.announcer(j.line)
	}
	if r.Form == suite.ManySeeds {
		j.own = tally.SweepLints(j.written)
	}
	for _, w := range slices.Concat(j.own, tally.Lints(s.WithSeed(r.Seeds.First))) {
		announce(w)
	}
	j.own.add(s, changedRun, j.checkRecordedRun(s))
	j.onRun = func(one *suite.Run, p suite.Progress) {
		if one.Result == nil || one.Result.Interrupted || !j.ownsTerminal() {
			return
		}
		if r.Form == suite.ManySeeds {
			for _, w := range one.Result.AllWarnings {
				announce(w)
			}
		}
		j.line.runs(p.Done, p.Total, p.Failed, 0)
	}
	return nil
}

// Ran implements suite.Job.
func (j *runJob) Ran(r *suite.Run, p suite.Progress) {
	if j.onRun != nil {
		j.onRun(r, p)
	}
	if j.ownsTerminal() && p.Done == p.Total {
		j.line.clear() // saving may print a note
	}
}

// Command implements suite.Job. A failed scenario from stdin is in the file that the run left.
func (j *runJob) Command(r *suite.Run, file string) string {
	name, overrides := j.name, j.set
	switch {
	case r.Failure.Override() != "":
		name = nameToRepeat(name)
		overrides = append(slices.Clip(overrides), r.Failure.Override())
	case isStream(name) && file != "":
		return j.program + " run " + fileArgument(file) + execFor(r.Scenario, file)
	}
	command := j.commandWith(overrides, "run", name, r.Result.Seed)
	if j.flags.failFast { // otherwise the run would have another digest
		command += " --fail-fast"
	}
	return command
}

// Judged implements suite.Job.
func (j *runJob) Judged(r *suite.Report) *campaign.DiagnoseOptions {
	if j.ownsTerminal() {
		j.line.clear()
	}
	if j.isAlone || r.Form != suite.Single { // see reportBatch for the others
		for _, one := range r.Finished {
			j.noteStuck(one.Result)
		}
	}
	if r.Form == suite.Single {
		j.own.add(r.Scenario, changedRun, j.warnOfChangedRun(r.Scenario, r.Runs[0].Result, j.flags.failFast))
	}
	if !r.MayDiagnose() || isClosedPipe(r.Err) {
		return nil
	}
	showsCause := j.isAlone && r.Form != suite.ManySeeds && (j.json || !j.quiet)
	if j.isAlone && r.Form == suite.Single && !j.json {
		j.opened = j.openSummary(r)
		showsCause = showsCause && j.opened.Err == nil
	}
	reportsCause := j.since.old != "" || j.flags.junit != "" || j.flags.annotate && campaign.RecordsRepair(r.Scenario)
	if !showsCause && !reportsCause {
		return nil
	}
	o := &campaign.DiagnoseOptions{Run: j.options, Since: j.earlierCopy(j.name, j.written)}
	if j.ownsTerminal() {
		o.Workers = cmp.Or(j.flags.workers, runtime.GOMAXPROCS(0))
		j.endSearch = j.watchSearch(r.Scenario.Name, o)
	}
	return o
}

// Finish implements suite.Job.
func (j *runJob) Finish(r *suite.Report) {
	if j.endSearch != nil {
		j.endSearch()
	}
	if j.ownsTerminal() && j.line != nil {
		j.line.clear()
	}
	if r.Broken != nil {
		j.noteBroken(r)
	}
	j.written, j.onRun = nil, nil // a folder may have many large scenarios
	j.finish(j, r)
}

// noteBroken follows up on a run that ended without a result.
func (j *runJob) noteBroken(r *suite.Report) {
	if r.Form == suite.EachFailure {
		j.stderrLine("the run in which %s ended with an error", r.Broken.Clause())
	}
	if r.SaveErr != nil {
		j.stderrLine("warning: the crash of %s has no HTML report: %v", r.Scenario.Name, r.SaveErr)
	}
	j.crashes.addSaved(r.File, r.Broken.Scenario)
}
