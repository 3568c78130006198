package sweep

import (
	"cmp"
	"fmt"
	"maps"
	"runtime"
	"sync"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign/shard"
	"meshsim/scenarios/run"
	"meshsim/sim"
)

// Sweep runs a plan. The folder keeps every run that has ended: after a kill, or with more
// seeds or values, only what is missing is run.
//
// Programs, commands and custom Go code can change unnoticed. With those, only an unfinished sweep of
// the same plan is resumed, and only if a sample of its runs gives the same results again.
type Sweep struct {
	Plan    *Plan
	Folder  string
	Shard   shard.Shard // runs all its seeds, as it can't know when a point has enough
	Workers int         // parallel runs; GOMAXPROCS if 0
	Reuse   bool        // with the user's code, also resume a finished sweep, or one of another plan

	Stop     func() bool    // polled, also during runs; true ends the sweep with the finished runs
	Progress func(Progress) // called after every run, never concurrently
	Notice   func(string)   // told before the first run which stored runs will be repeated; may be nil

	// OnWarning, unless nil, gets the lints of the first new run before it starts, and then the warnings of
	// each new run. It is never called concurrently.
	OnWarning func(run.Notice)

	// Command returns the command line that repeats a run, without the settings of its point. It may be nil,
	// and may return "". scenario is an index into those of newPlanForSeveral, or else 0.
	Command func(scenario int, seed sim.Seed) string

	firstRun  sync.Once
	mu        sync.Mutex
	runs      map[runKey]*Run
	journal   *journal
	enough    []bool // by point: it has met stop_when
	next, end int    // the tasks of this round that no worker has looked at
	now       Progress
	err       error
}

// Progress is how far a sweep has come, earlier runs included.
type Progress struct{ Finished, Total, Failed int }

// MaxRuns bounds the runs of a sweep.
const MaxRuns = 10_000_000

// Run runs what the folder lacks. The error is about a scenario that can't run, or the
// folder; a failed run is part of the results.
func (s *Sweep) Run() (*Results, error) {
	total := len(s.Plan.Points) * s.Plan.Seeds.Count()
	if total > MaxRuns {
		return nil, fmt.Errorf("%d combinations with %d seeds each exceed the limit of %d runs", len(s.Plan.Points), s.Plan.Seeds.Count(), MaxRuns)
	}
	samePlan := s.Plan.isIn(s.Folder, &s.Shard)
	release, err := s.Plan.claim(s.Folder, s.Shard)
	if err != nil {
		return nil, err
	}
	defer release()
	h, err := readHistory(s.Folder, s.Plan)
	if err != nil {
		return nil, err
	}
	stored, _ := s.Plan.collect(h.runs, s.Shard).Count()
	change, whyRestart, err := s.decideReuse(h, samePlan)
	if err != nil {
		return nil, err
	}
	foreign := maps.Clone(h.foreign) // a restart forgets them
	h.apply(change)
	s.runs = h.runs
	if change.Restore {
		stored, _ = s.Plan.collect(h.runs, s.Shard).Count()
	}
	if change.Restart && samePlan { // otherwise claim has removed the old results
		if err := removeResults(s.Folder, s.Plan.recorded); err != nil {
			return nil, err
		}
	}
	if s.journal, err = openJournal(s.Folder, s.Plan, change); err != nil {
		return nil, err
	}
	for _, key := range s.rejudge(total) {
		s.err = cmp.Or(s.err, s.journal.add(key, s.runs[key]))
	}
	superseded := s.start(total, foreign)
	s.announceRepeats(h, superseded)
	reused := s.now.Finished
	s.err = cmp.Or(s.err, s.refreshCommands(total))
	s.runRounds()
	if err := cmp.Or(s.err, s.retireSuspended(), s.journal.close()); err != nil {
		return nil, err
	}
	r := s.Plan.results(s.runs, s.Shard)
	if s.Plan.sites != nil {
		r.baseline, r.baselineErr = s.runBaseline()
	}
	r.Interrupted, r.superseded = s.stopped(), superseded
	r.Reused, r.whyRestarted = reused, whyRestart
	r.stored = stored
	return r, r.AddWarnings(s.Folder, s.Plan.lints...)
}

func (s *Sweep) stopped() bool { return s.Stop != nil && s.Stop() }

// runRounds runs the seeds up to each look of stop_when, and then ends the points that meet it.
func (s *Sweep) runRounds() {
	s.enough = make([]bool, len(s.Plan.Points))
	for seeds := 0; seeds < s.Plan.Seeds.Count() && s.err == nil && !s.stopped(); {
		if seeds = s.Plan.nextLook(seeds); !s.Shard.IsWhole() {
			seeds = s.Plan.Seeds.Count()
		}
		s.end = seeds * len(s.Plan.Points)
		var wg sync.WaitGroup
		for range min(cmp.Or(s.Workers, runtime.GOMAXPROCS(0)), s.end-s.next) {
			wg.Go(s.work)
		}
		wg.Wait()
		for i := range s.enough {
			s.enough[i] = s.enough[i] || s.Plan.stopsAt(i, seeds, s.runs)
		}
	}
}

// start counts the runs that are there. It returns how many of the others are foreign.
func (s *Sweep) start(total int, foreign map[runKey]bool) (superseded int) {
	for task := range total {
		key, mine := s.Plan.task(task, s.Shard)
		if !mine {
			continue
		}
		s.now.Total++
		if r := s.runs[key]; r != nil {
			s.now.add(r)
		} else if foreign[key] {
			superseded++
		}
	}
	return superseded
}

func (p *Progress) add(r *Run) {
	p.Finished++
	if r.Verdict != scenarios.Passed {
		p.Failed++
	}
}

// task returns a run by its number, and whether the shard has it. All points get their
// first seed before any gets its second, so that a sweep that was ended early can be used.
// Each seed gives the shards other points, as some take longer than others.
func (p *Plan) task(n int, part shard.Shard) (key runKey, mine bool) {
	points := uint64(len(p.Points))
	point, seed := uint64(n)%points, uint64(p.Seeds.First)+uint64(n)/points
	key = runKey{p.Points[point].ID, sim.Seed(seed)}
	if part.IsWhole() {
		return key, true
	}
	total := uint64(part.Total)
	return key, part.Has(seed%total*(points%total) + (point+seed)%points)
}

// take returns the next run that is missing.
func (s *Sweep) take() (point int, key runKey, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	points := len(s.Plan.Points)
	for ; s.next < s.end && s.err == nil && !s.stopped(); s.next++ {
		key, mine := s.Plan.task(s.next, s.Shard)
		point := s.next % points
		switch {
		case !mine || s.runs[key] != nil:
		case s.enough[point]:
			s.now.Total--
		default:
			s.next++
			return point, key, true
		}
	}
	return 0, key, false
}

func (s *Sweep) work() {
	for {
		point, key, ok := s.take()
		if !ok {
			return
		}
		s.firstRun.Do(func() { s.announceLints(point, key.seed) })
		r, err := s.Plan.Points[point].run(key.seed, s.Plan.formulas, s.Stop)
		s.mu.Lock()
		// An interrupt may kill programs, which must not be recorded as their failure.
		if err == nil && !r.Interrupted && (r.Program == "" || !s.stopped()) {
			err = s.keep(point, key, r)
		}
		if err == nil && r.MachineDependent { // the tables only say that it failed
			_, err = run.SaveFailure(s.Plan.Points[point].scenario.WithSeed(key.seed), s.Folder, r)
		}
		s.err = cmp.Or(s.err, err)
		s.mu.Unlock()
	}
}

// keep records a run.
func (s *Sweep) keep(point int, key runKey, r *scenarios.Result) error {
	run := s.Plan.newRun(r)
	run.reproduce, run.allowed = s.commandAt(point, key.seed), s.Plan.Points[point].allowed
	s.runs[key] = run
	s.now.add(run)
	if s.OnWarning != nil {
		for _, w := range r.AllWarnings {
			s.OnWarning(w)
		}
	}
	if s.Progress != nil {
		s.Progress(s.now)
	}
	return s.journal.add(key, run)
}
