package explain

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/explain/fixes"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
)

// The reruns that sort out the suspects take about maxNeedEvents in all, within limits on their number.
const (
	maxNeedEvents = 4_000_000
	minNeedRuns   = 4
	maxNeedRuns   = 96

	maxNeedRunsOfProcesses = 16 // programs and hosts take long to start

	maxSuspectLines = 16
)

// role is the part that a suspect plays in a failure. Roles are listed in this order.
type role uint8

const (
	needed      role = iota // the expectation passes without the suspect
	contributes             // it passes only without all suspects of this role
	untested
	unneeded
)

var roleNames = [...]string{needed: "needed", contributes: "contributes", untested: "not tested", unneeded: "not needed"}

// suspect is a fault, an adversary or an action.
type suspect struct {
	text   string
	fault  string // its name, if it is one
	role   role
	remove func(*schema.Scenario) // by index, so later entries must be removed first
}

// needSearch finds out by reruns which suspects a failure needs. Place and time can't tell:
// the fault that forces a detour touches no node on it.
type needSearch struct {
	scenario *schema.Scenario
	options  scenarios.Options
	name     string // of the expectation

	decidedAt clock.Time // see failedExpectation
	horizon   clock.Time // when the next suspect begins; what fails from then on is another failure

	faults []*suspect // those that began in time
	others []*suspect

	runs       int // that remain
	conclusion string
	err        error
}

// findNeeds gives each suspect of a failure its role.
func (p *RecordedRun) findNeeds(f *failedExpectation) (*needSearch, error) {
	n := &needSearch{scenario: p.Scenario, options: p.options, name: f.Name, decidedAt: f.decidedAt()}
	n.horizon = 2*f.end + clock.Time(time.Second) // fail_fast may have ended the run long before its duration
	if len(p.Scenario.Faults)+len(p.Scenario.Adversaries)+len(p.Scenario.Actions) == 0 || p.options.WithoutFaults {
		return n, nil
	}
	var err error
	if n.scenario, err = assemble.SelfContained(p.withoutFailFast().Scenario); err != nil { // random choices and default names must stay
		return nil, err
	}
	n.listSuspects()
	n.options.Sinks, n.options.FailFast = nil, false
	n.options.FailFastOn = func(name, _ string) bool { return name == n.name }
	n.options.OnStderr, n.options.OnNote = nil, func(_, _ string) {} // these runs aren't the user's
	const recorded = "Recorded responses fit only the original run. To rerun the programs, "
	switch record := p.Scenario.Record; {
	case p.options.Answers != nil:
		n.conclusion = recorded + "explain the scenario instead."
		return n, nil
	case record != nil && record.Answers != "" && !p.Scenario.Origin().Exec.Allow:
		n.conclusion = recorded + "add --allow-exec."
		return n, nil
	}
	n.runs = int(min(max(maxNeedEvents/max(f.events, 1), minNeedRuns), maxNeedRuns))
	if s := p.Scenario; assemble.HasPrograms(s) || assemble.HasHosts(s) {
		n.runs = min(n.runs, maxNeedRunsOfProcesses)
	}
	n.assign(n.faults, needed, n.fails)
	if len(n.faults) > 0 && areUnneeded(n.faults) && !n.findContributors(n.faults) {
		n.conclusion = "It also fails if all these faults are removed."
	}
	n.assign(n.others, needed, n.fails)
	if all := slices.Concat(n.faults, n.others); len(n.others) > 0 && areUnneeded(all) {
		n.findContributors(all)
	}
	return n, n.err
}

func areUnneeded(suspects []*suspect) bool {
	return !slices.ContainsFunc(suspects, func(s *suspect) bool { return s.role != unneeded })
}

func (n *needSearch) listSuspects() {
	add := func(list *[]*suspect, begins schema.Duration, s suspect) {
		if clock.Time(begins) > n.decidedAt {
			n.horizon = min(n.horizon, clock.Time(begins))
			return
		}
		s.role = untested
		*list = append(*list, &s)
	}
	for i, f := range n.scenario.WithDefaults().Faults {
		add(&n.faults, f.At, suspect{text: edit.DescribeFault(&f), fault: f.Name, remove: func(s *schema.Scenario) {
			s.Faults = slices.Replace(s.Faults, i, i+1, fixes.StandIn(s, f)...)
		}})
	}
	for i, a := range n.scenario.Adversaries {
		add(&n.others, a.Begins(), suspect{text: describeAdversary(&a), remove: func(s *schema.Scenario) {
			s.Adversaries = slices.Delete(s.Adversaries, i, i+1)
		}})
	}
	for i, a := range n.scenario.Actions {
		text := fmt.Sprintf("action %s by %s at %v", schema.KindName(a.Kind), a.Node, a.At)
		add(&n.others, a.At, suspect{text: text, remove: func(s *schema.Scenario) { s.Actions = slices.Delete(s.Actions, i, i+1) }})
	}
}

// assign gives a role to the suspects that a test doesn't clear. It tests each one if that leaves most runs
// for later, and otherwise halves.
func (n *needSearch) assign(suspects []*suspect, r role, clears func([]*suspect) (cleared, tested bool)) {
	size := 1
	if len(suspects) > max(n.runs/3, minNeedRuns) {
		size = (len(suspects) + 1) / 2
	}
	var doubtful [][]*suspect
	for group := range slices.Chunk(suspects, size) {
		switch cleared, tested := clears(group); {
		case !tested:
		case cleared:
			setRole(group, unneeded)
		case len(group) == 1:
			setRole(group, r)
		default:
			doubtful = append(doubtful, group)
		}
	}
	for _, group := range doubtful {
		n.assign(group, r, clears)
	}
}

// findContributors handles a failure that needs no single suspect. It reports false if it needs none at all.
// Otherwise several can replace each other, and it restores every one with which the expectation still passes.
func (n *needSearch) findContributors(suspects []*suspect) bool {
	if len(suspects) == 1 {
		return false
	}
	fails, tested := n.fails(suspects)
	if fails {
		return false
	}
	setRole(suspects, untested)
	n.conclusion = ""
	if tested {
		n.assign(suspects, contributes, func(group []*suspect) (bool, bool) {
			fails, tested := n.fails(where(suspects, func(s *suspect) bool { return s.role != unneeded && !slices.Contains(group, s) }))
			return !fails, tested
		})
	}
	return true
}

// fails reports whether the expectation fails without some suspects, and whether a run could show that.
func (n *needSearch) fails(without []*suspect) (fails, tested bool) {
	if n.runs == 0 || n.err != nil {
		return false, false
	}
	n.runs--
	r, err := runUntil(n.without(without), n.options, after(n.horizon))
	if errors.Is(err, rerun.ErrInterrupted) {
		n.err = err
	}
	if err != nil { // such as an expectation that names a sybil's further ids
		return false, false
	}
	if c, err := tally.ChecksOf(r).FailedExpectation(n.name); err == nil {
		return c.At < n.horizon, true
	}
	brokeDown := r.Program != "" || r.HostFailure != nil || r.Stuck != ""
	return false, !brokeDown || clock.Time(r.SimNS) > n.decidedAt
}

func (n *needSearch) without(suspects []*suspect) *schema.Scenario {
	s := n.scenario.Clone()
	for _, x := range slices.Backward(suspects) {
		x.remove(s)
	}
	return s
}

func setRole(suspects []*suspect, r role) {
	for _, s := range suspects {
		s.role = r
	}
}

func (n *needSearch) withRole(r role) []*suspect {
	return where(n.faults, func(s *suspect) bool { return s.role == r })
}

func (n *needSearch) withoutUnneeded() *schema.Scenario { return n.without(n.withRole(unneeded)) }

func (n *needSearch) isUnneeded(fault string) bool {
	return slices.ContainsFunc(n.faults, func(s *suspect) bool { return s.fault == fault && s.role == unneeded })
}

// lines lists the faults, and the adversaries and actions that matter. It doesn't clear the others, because an
// expectation that a liar is blocked also fails without the liar.
func (n *needSearch) lines() (lines []string) {
	others := where(n.others, func(s *suspect) bool { return s.role < untested })
	listed := slices.Concat(n.faults, others)
	slices.SortStableFunc(listed, func(a, b *suspect) int { return int(a.role) - int(b.role) })
	for i, s := range listed {
		if i == maxSuspectLines && len(listed) > i+1 {
			lines = append(lines, fmt.Sprintf("… and %d more", len(listed)-i))
			break
		}
		lines = append(lines, fmt.Sprintf("%-11s %s", roleNames[s.role], s.text))
	}
	switch {
	case len(lines) == 0:
	case n.conclusion != "" && len(others) == 0:
		lines = append(lines, n.conclusion)
	case len(n.withRole(untested)) > 0:
		lines = append(lines, "The reruns didn't decide every fault; blame searches further.")
	case listed[0].role == contributes:
		lines = append(lines, "Removing just one of those that contribute isn't enough.")
	}
	return lines
}
