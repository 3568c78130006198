// Package liveness finds the signs of hosts that don't recover: goroutines that stay blocked after the last fault,
// and log lines that keep repeating. Most goroutines are always blocked and many lines are periodic, so only the
// difference from a run without faults points at the bug.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// explain shows the signs. fuzz and shrink use them to tell apart two bugs that violate the same expectation.
package liveness

import (
	"errors"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/hosting/wire"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/trace"
	"meshsim/verdict/failure"
)

// A line keeps repeating if the quiet time has it this often, and this many times as often as without faults.
const minRepeats, minRepeatRatio = 10, 3

// ErrInterrupted is returned if Options.Stop ends a run.
var ErrInterrupted = errors.New("interrupted")

// Signs are the ways in which the hosts of a run differ from healthy ones after the last fault.
type Signs struct {
	Stuck    []Stuck // in places where no healthy goroutine waits
	Idle     []Stuck // where none waits for long; most of these merely lack work, so they don't identify a bug
	Locked   []Stuck // at mutexes where goroutines wait for long even without faults
	Repeated []Line  // the last line of each template that keeps repeating, in the order of the log
	Log      []Line  // of the whole run
}

// Stuck is the first of a node's goroutines that stay blocked in one place, with the same callers.
type Stuck struct {
	assemble.BlockedGoroutine
	Count int
}

// Line is a line of a host's log.
type Line struct {
	Event *trace.Event
	*Template
}

// Template counts the lines that differ only in their numbers.
type Template struct {
	Text           string
	InRun, InQuiet int
}

// Applies reports whether an expectation that fails at this time fails after the faults of a scenario with hosts.
func Applies(s *schema.Scenario, failedAt clock.Time) bool {
	plain := s
	quiet := plain.QuietTime()
	return assemble.HasHosts(plain) && len(s.Faults) > 0 && quiet > 0 && failedAt > clock.Time(s.Duration-quiet)
}

// Find runs a scenario with and without its faults, and compares the hosts.
func Find(s *schema.Scenario, o scenarios.Options) (*Signs, error) {
	quiet := s.QuietTime()
	faulty, err := observe(s, o, quiet)
	if err != nil {
		return nil, err
	}
	o.WithoutFaults = true
	healthy, err := observe(s, o, quiet)
	if err != nil {
		return nil, err
	}
	signs := &Signs{Stuck: faulty.stuck(healthy.places(0), quiet/2), Repeated: faulty.repeated(healthy, clock.Time(s.Duration-quiet/2)), Log: faulty.log}
	usual := healthy.places(quiet / 2)
	signs.Idle = faulty.stuck(usual, quiet/2)
	signs.Locked = slices.DeleteFunc(faulty.lockWaiters(quiet/2), func(g Stuck) bool { return !usual[place(g.BlockedGoroutine)] })
	return signs, nil
}

// lockWaits are the runtime's reasons for waiting for a mutex.
var lockWaits = []string{"sync.Mutex.Lock", "sync.RWMutex.Lock", "sync.RWMutex.RLock"}

// LockWaiters runs a scenario, and returns the goroutines that have waited for a mutex for at least some time when it ends.
// Unlike Find, it needs no quiet time.
func LockWaiters(s *schema.Scenario, o scenarios.Options, atLeast time.Duration) ([]Stuck, error) {
	seen, err := observe(s, o, 0)
	return seen.lockWaiters(atLeast), err
}

// Names describes each sign without its node, time and numbers. The result is sorted.
func (s *Signs) Names() (names []string) {
	for _, g := range s.Stuck {
		names = append(names, "blocked: "+place(g.BlockedGoroutine))
	}
	for _, line := range s.Repeated {
		names = append(names, "repeats: "+line.Text)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// Alike reports whether two lists of names may come from one bug: they share a sign, or neither has any.
func Alike(a, b []string) bool {
	return len(a)+len(b) == 0 || slices.ContainsFunc(a, func(name string) bool { return slices.Contains(b, name) })
}

// observation is the log of one run, and its goroutines at the end.
type observation struct {
	blocked   []assemble.BlockedGoroutine
	log       []Line
	templates map[string]*Template
	quietFrom clock.Time
}

func observe(s *schema.Scenario, o scenarios.Options, quiet time.Duration) (*observation, error) {
	seen := &observation{templates: map[string]*Template{}, quietFrom: clock.Time(s.Duration - quiet)}
	o.OnBlocked = func(g assemble.BlockedGoroutine) { seen.blocked = append(seen.blocked, g) }
	o.Sinks = []trace.Sink{seen}
	r, err := run.Run(s, o)
	if err == nil && r.Interrupted {
		err = ErrInterrupted
	}
	return seen, err
}

// Emit implements trace.Sink.
func (o *observation) Emit(e *trace.Event) {
	if !trace.IsLogLine(e) || trace.LogLineOf(e).OfPowerFailure() || trace.LogLineOf(e).OfFileFault() {
		return
	}
	text := failure.MaskNumbers(trace.LogLineOf(e).Message)
	t := o.templates[text]
	if t == nil {
		t = &Template{Text: text}
		o.templates[text] = t
	}
	if t.InRun++; e.T >= o.quietFrom {
		t.InQuiet++
	}
	o.log = append(o.log, Line{new(e.Clone()), t})
}

func place(g assemble.BlockedGoroutine) string { return g.Reason + " in " + g.Where }

// places returns where goroutines have been blocked for at least some time.
func (o *observation) places(atLeast time.Duration) map[string]bool {
	places := map[string]bool{}
	for _, g := range o.blocked {
		if g.For >= atLeast {
			places[place(g)] = true
		}
	}
	return places
}

// stuck returns the goroutines that have been blocked in other than the usual places for at least some time.
func (o *observation) stuck(usual map[string]bool, atLeast time.Duration) (all []Stuck) {
	index := map[[3]string]int{} // by node, place and callers
	for _, g := range o.blocked {
		lacksWork := g.Reason == wire.AcceptWait
		if g.For < atLeast || usual[place(g)] || lacksWork {
			continue
		}
		key := [3]string{g.Node, place(g), g.Callers}
		if _, listed := index[key]; !listed {
			index[key], all = len(all), append(all, Stuck{BlockedGoroutine: g})
		}
		all[index[key]].Count++
	}
	return all
}

func (o *observation) lockWaiters(atLeast time.Duration) []Stuck {
	return slices.DeleteFunc(o.stuck(nil, atLeast), func(g Stuck) bool { return !slices.Contains(lockWaits, g.Reason) })
}

// repeated returns the last line of each template that keeps repeating. A burst that ends before late is part of
// a normal recovery.
func (o *observation) repeated(healthy *observation, late clock.Time) (last []Line) {
	listed := map[*Template]bool{}
	for _, line := range slices.Backward(o.log) {
		often := minRepeats
		if usual := healthy.templates[line.Text]; usual != nil {
			often = max(often, minRepeatRatio*usual.InQuiet)
		}
		if line.Event.T >= late && line.InQuiet >= often && !listed[line.Template] {
			last, listed[line.Template] = append(last, line), true
		}
	}
	slices.Reverse(last)
	return last
}
