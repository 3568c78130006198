package explain

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/explain/split"
	"meshsim/internal/text/abridge"
	"meshsim/trace"
	"meshsim/verdict/expect"
)

// failedExpectation is what AddContext needs to know of an explanation.
type failedExpectation struct {
	expect.Failure
	end    clock.Time   // of the run
	events int64        // of the run
	fate   *trace.Event // see failureExplainer

	failsFast        bool // the run ends at its first failure
	hasCircumstances bool // the accounts include them
}

// decidedAt returns the time up to which events can have influenced the verdict.
func (f *failedExpectation) decidedAt() clock.Time {
	if slices.ContainsFunc(f.Reads, isConvergence) {
		return f.end
	}
	return f.At
}

// AddContext completes the Hints of an explanation of p with what applies to every failed expectation: the faults that
// the failure needs, and the last changes at the nodes concerned. It takes several reruns, which only meshsim's own
// printers have a use for.
func AddContext(p *RecordedRun, x *Explanation) error {
	for _, account := range x.Accounts {
		x.keepLogsExact(account.Steps)
	}
	f := x.failed
	if f == nil {
		return nil
	}
	if !f.failsFast {
		p = p.withoutFailFast()
	}
	needs, err := p.findNeeds(f)
	if err != nil {
		return err
	}
	x.Hints.Needs = needs.lines()
	if x.Hints.Split != "" {
		x.Hints.Split = split.Describe(needs.withoutUnneeded(), time.Duration(f.At), f.Nodes...)
	}
	changes := p.watchChanges(f.Failure, f.fate)
	unneededFaults := map[uint64]bool{} // their begins and ends
	_, err = p.playUntil(after(x.lastMentioned()), eventSink(func(e *trace.Event) {
		changes.Emit(e)
		switch {
		case isOfFault(e) && needs.isUnneeded(e.Name):
			unneededFaults[e.Seq] = true
			x.Hints.Hide(e.Seq)
			x.Hints.Clear(eventAsCause(changes.sentence(e), e))
			if e.Kind == trace.FaultBegin {
				x.Hints.Clear(faultAsCause(e))
			}
		case unneededFaults[e.Cause] && switchesNodeOrLink(e):
			x.Hints.Hide(e.Seq)
		}
	}))
	if err != nil {
		return err
	}
	x.addForPeople(changes.account())
	changes.hideOtherBlocks(&x.Hints)
	if f.hasCircumstances {
		return nil
	}
	q := &failureExplainer{run: p}
	err = q.ownCode(f.Failure)
	x.addForPeople(q.Accounts...)
	return err
}

// lastMentioned returns the time of the failure, or that of the latest event in the explanation if that is later.
func (x *Explanation) lastMentioned() clock.Time {
	last := x.failed.At
	if x.failed.fate != nil {
		last = max(last, x.failed.fate.T)
	}
	for _, account := range x.Accounts {
		for _, s := range account.Steps {
			last = max(last, s.T)
		}
	}
	for _, section := range x.Hints.Sections {
		for _, e := range section.Events {
			last = max(last, e.T)
		}
	}
	return last
}

func switchesNodeOrLink(e *trace.Event) bool {
	return slices.Contains([]trace.Kind{trace.NodeDown, trace.NodeUp, trace.LinkDown, trace.LinkUp}, e.Kind)
}

// keepLogsExact keeps printers from rounding the times in quoted logs.
func (x *Explanation) keepLogsExact(steps []Step) {
	for _, s := range steps {
		if s.logged {
			x.Hints.KeepExact(s.Text)
		}
		x.keepLogsExact(s.Grounds)
	}
}

// addForPeople adds accounts to the hints, because scripts rely on the contents of Accounts.
func (x *Explanation) addForPeople(accounts ...CausalChain) {
	for _, account := range where(accounts, hasSteps) {
		x.keepLogsExact(account.Steps)
		section := abridge.Section{Title: account.Title}
		for _, s := range account.Steps {
			section.Events = append(section.Events, abridge.Event{T: s.T, Seq: s.Seq, Text: s.Text, Causes: s.Because})
		}
		x.Hints.Sections = append(x.Hints.Sections, section)
	}
}
