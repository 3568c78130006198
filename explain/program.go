package explain

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/scenarios/program"
	"meshsim/sim"
	"meshsim/trace"
)

// program explains the failure of a program.
func (q *failureExplainer) program() (*Explanation, error) {
	at := clock.Time(q.result.SimNS)
	node, said, _ := strings.Cut(program.Readable(q.result.Program), ": ")
	q.Question = fmt.Sprintf("why the program of %s failed at %v", node, at)
	q.Answer = strings.Split(said, "\n")
	q.Hints.KeepExact(said)
	var failed *trace.Event
	_, err := q.run.Play(eventSink(func(e *trace.Event) {
		if e.Kind == trace.ProgramAnswer && e.Why != "" && failed == nil {
			failed = new(e.Clone())
		}
	}))
	if err != nil {
		return nil, err
	}
	if failed != nil {
		if err := q.causalHistory(failed, ""); err != nil {
			return nil, err
		}
	}
	if err := q.programInput(); err != nil {
		return nil, err
	}
	return q.done()
}

// programCauses adds the earlier faults, and the event that the failed program was handling.
func (q *failureExplainer) programCauses() error {
	if err := q.faultsBefore(clock.Time(q.result.SimNS)); err != nil {
		return err
	}
	return q.programInput()
}

// programInput adds the event that the failed program was handling.
func (q *failureExplainer) programInput() error {
	last, err := q.run.eventAt(uint64(q.result.Events))
	if err != nil || last == nil || last.Cause == 0 {
		return err
	}
	cause, err := q.run.eventAt(last.Cause)
	if err != nil || cause == nil {
		return err
	}
	if cause.T < last.T && !cause.Kind.OfEnvelope() {
		return nil // a chain of timers leads back to the node's start, which explains nothing
	}
	return q.event(last.Cause)
}

const faultsTitle = "faults before the failure"

// faultsBefore lists the faults up to a time, with the crashes and restarts that they caused.
func (q *failureExplainer) faultsBefore(at clock.Time) error {
	if q.run.needsNoFault() {
		return nil
	}
	crashed := map[sim.NodeID]bool{}
	begun := map[uint64]string{} // the names of faults, by event
	err := q.history(faultsTitle, at, func(e *trace.Event) bool {
		if e.Kind == trace.FaultBegin {
			begun[e.Seq] = e.Name
		}
		if e.Kind == trace.NodeDown {
			crashed[e.Node] = true
		}
		return isOfFault(e) || crashed[e.Node] && (e.Kind == trace.NodeDown || e.Kind == trace.NodeUp)
	})
	if last := len(q.Accounts) - 1; err == nil && len(q.Accounts[last].Steps) == 0 {
		q.Accounts = q.Accounts[:last]
	} else if err == nil && q.hasHosts() {
		return q.addFaultKeys(q.Accounts[last].Steps, begun)
	}
	return err
}

// addFaultKeys says what each fault affects. A kill leaves its node up, so no event names that.
func (q *failureExplainer) addFaultKeys(steps []Step, begun map[uint64]string) error {
	keys, err := q.run.faultKeys()
	for i, step := range steps {
		if text := keys[begun[step.Seq]]; text != "" {
			steps[i].Text += " (" + human.ClipBytes(text, maxDetailBytes) + ")"
		}
	}
	return err
}

// reportedNumber matches a program's number in the values that an expectation found. Its Reads
// lack the calls whose node is computed, as in all(programs, program(#).alive == 5).
var reportedNumber = regexp.MustCompile(`program\('([^']+)'\)\.(\w+) = `)

// reportChanges lists the latest changes of a number that the program of a node reports.
func (q *failureExplainer) reportChanges(node, name string, at clock.Time) error {
	chain := CausalChain{Title: fmt.Sprintf("latest changes of program('%s').%s", node, name)}
	last := ""
	_, err := q.run.playUntil(after(at), eventSink(func(e *trace.Event) {
		var answer struct{ Report map[string]json.RawMessage }
		if e.Kind != trace.ProgramAnswer || e.T > at || q.run.Names[e.Node] != node || json.Unmarshal([]byte(e.Detail), &answer) != nil {
			return
		}
		if value := string(answer.Report[name]); value != "" && value != last {
			last = value
			chain.Steps = append(chain.Steps, Step{T: e.T, Seq: e.Seq, Text: fmt.Sprintf("%s reports %s = %s", node, name, value)})
			chain.Steps = lastOf(chain.Steps, LastEvents)
		}
	}))
	if len(chain.Steps) > 0 {
		q.Accounts = append(q.Accounts, chain)
	}
	return err
}

// ownEvents lists the latest events of each type that the nodes' programs emitted up to a time.
func (q *failureExplainer) ownEvents(at clock.Time) error {
	w := q.run.formatter()
	latest, total := map[string][]trace.Event{}, 0
	_, err := q.run.playUntil(after(at), eventSink(func(e *trace.Event) {
		if e.Kind == trace.ProgramEvent && e.T <= at && !trace.IsLogLine(e) {
			latest[e.What], total = lastOf(append(latest[e.What], e.Clone()), maxOfType), total+1
		}
	}))
	events := slices.Concat(slices.Collect(maps.Values(latest))...)
	slices.SortFunc(events, bySeq)
	chain := CausalChain{Title: "the programs' own events"}
	for _, e := range lastOf(events, maxNodeEvents) {
		chain.Steps = append(chain.Steps, Step{T: e.T, Seq: e.Seq, Text: w.standalone(&e)})
	}
	if len(chain.Steps) < total {
		chain.Title += fmt.Sprintf(" (the latest of each type, %d of %d)", len(chain.Steps), total)
	}
	if total > 0 {
		q.Accounts = append(q.Accounts, chain)
	}
	return err
}

// isIdleTimer reports whether a program's response to a timer only sends messages and sets timers, as
// heartbeats and gossip do.
func isIdleTimer(e *trace.Event) bool {
	var answer map[string]json.RawMessage
	if e.Kind != trace.ProgramAnswer || e.What != "timer" || e.Why != "" || json.Unmarshal([]byte(e.Detail), &answer) != nil {
		return false
	}
	delete(answer, "send")
	delete(answer, "timers")
	return len(answer) == 0
}
