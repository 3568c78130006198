package history

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/anishathalye/porcupine"

	"meshsim/internal/usercode"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/verdict/expect"
)

// Names of the invariant in a result. A malformed history has its own, so that shrinking can't
// turn a violation into a mistake in the recording.
const (
	Invariant = "linearizable"
	Malformed = "history"
)

// Linearizable returns a value for Options.NewChecks that checks histories against a custom
// model. ops lists the model's operations; calling any other fails the run. The model's inputs
// have the type Input, and its outputs the type Value. See Unknown for pending operations,
// and package scenarios for an example.
func Linearizable(m porcupine.Model, ops ...string) func(names []string) []trace.CheckingSink {
	switch {
	case m.Init == nil || m.Step == nil && m.StepContext == nil || len(ops) == 0:
		panic("history: Linearizable needs a model with Init and Step, and the names of its operations")
	case m.PartitionEvent != nil && m.Partition == nil:
		panic("history: Linearizable needs the model's Partition, not its PartitionEvent")
	}
	return func(names []string) []trace.CheckingSink {
		return []trace.CheckingSink{newCheck(custom{m, ops}, names)}
	}
}

// BuiltIn returns the check for a value of the scenario key history.model. names has the node
// ids by number.
func BuiltIn(model string, names []string) trace.CheckingSink {
	if builtIn[model] == nil {
		panic(fmt.Sprintf("history: there is no built-in model %q", model))
	}
	return newCheck(builtIn[model], names)
}

// check collects the operations of a run, and decides in Result.
type check struct {
	model     model
	names     []string
	ops       []*operation
	open      map[operationID]*operation
	lastCrash map[sim.NodeID]uint64
	malformed *trace.Invariant // the first mistake in the recording
	interrupt interrupt
}

type operationID struct {
	node sim.NodeID
	id   uint64
}

func newCheck(m model, names []string) *check {
	return &check{model: m, names: names, open: map[operationID]*operation{}, lastCrash: map[sim.NodeID]uint64{}}
}

// IsEntry reports whether an event records a call, a return or a failure.
func IsEntry(e *trace.Event) bool {
	return e.Kind == trace.ProgramEvent && (e.What == trace.HistoryCall || e.What == trace.HistoryReturn || e.What == trace.HistoryFail)
}

// Emit implements trace.Sink.
func (c *check) Emit(e *trace.Event) {
	if e.Kind == trace.NodeDown {
		c.lastCrash[e.Node] = e.Seq
	}
	if !IsEntry(e) || c.malformed != nil {
		return
	}
	if err := c.record(e); err != nil {
		c.malformed = &trace.Invariant{
			Name: Malformed, Verdict: expect.Failed, Evaluations: 1, Violations: 1, FirstSeq: e.Seq, AtNS: int64(e.T), Detail: err.Error(),
		}
	}
}

func (c *check) record(e *trace.Event) error {
	var entry trace.HistoryEntry
	d := json.NewDecoder(strings.NewReader(e.Detail))
	d.UseNumber() // as floats, large integers could become equal
	d.DisallowUnknownFields()
	node := c.names[e.Node]
	if err := d.Decode(&entry); err != nil {
		return fmt.Errorf("%s emits an invalid %s event: %w", node, e.What, err)
	}
	id, now := operationID{e.Node, entry.ID}, instant{e.Seq, e.T}
	o := c.open[id]
	switch {
	case e.What == trace.HistoryCall && o != nil && o.call.seq > c.lastCrash[e.Node]:
		return fmt.Errorf("%s reuses the id %d of its pending operation from event #%d", node, entry.ID, o.call.seq)
	case e.What == trace.HistoryCall:
		o = &operation{Input: Input{Op: entry.Op}, node: node, call: now}
		for _, arg := range entry.Args {
			o.Args = append(o.Args, valueOf(arg))
		}
		c.ops, c.open[id] = append(c.ops, o), o
	case o == nil:
		return fmt.Errorf("%s ends operation %d, which it never called or has already ended", node, entry.ID)
	default:
		if o.end = now; e.What == trace.HistoryReturn {
			o.result = valueOf(entry.Result)
		}
		delete(c.open, id)
	}
	if err := c.model.validate(o); err != nil {
		return fmt.Errorf("%v, but %w", o.describe(), err)
	}
	return nil
}

// Result implements trace.Checker.
func (c *check) Result() trace.Invariant {
	if c.malformed != nil {
		return *c.malformed
	}
	r := trace.Invariant{Name: Invariant, Verdict: expect.Passed}
	for _, o := range c.ops {
		if o.result != Unknown {
			r.Evaluations++
		}
	}
	ops, seq, err := c.findViolation()
	switch {
	case c.interrupt.happened && seq == 0:
		r.Verdict, r.Detail = expect.Vacuous, "undecided: the check was interrupted"
	case seq != 0:
		last := ops[slices.IndexFunc(ops, func(o *operation) bool { return o.end.seq == seq })]
		r.Verdict, r.Violations, r.FirstSeq, r.AtNS = expect.Failed, 1, seq, int64(last.end.t)
		if c.interrupt.happened { // an earlier operation may be to blame
			r.Detail = "the history up to this event is not linearizable; the search for the cause was interrupted"
			break
		}
		r.Detail = fmt.Sprintf("%v, which no order of the operations explains", last.describe())
		r.History = excerpt(c.model, ops, c.newSearcher(len(ops)).core(ops, seq))
	case err != nil:
		r.Verdict, r.Detail = expect.Vacuous, err.Error()
	case len(c.ops) == 0:
		r.Verdict, r.Detail, r.Unexercised = expect.Vacuous, "no node recorded an operation", true
	case !slices.ContainsFunc(c.ops, c.dependsOnAnother):
		r.Verdict, r.Detail = expect.Vacuous, fmt.Sprintf("no result depends on another operation, as a read of a written value does (%d called, %d returned)", len(c.ops), r.Evaluations)
		r.Unexercised = r.Evaluations == int64(len(c.ops)) // otherwise the missing results might have shown a violation
	}
	return r
}

// dependsOnAnother reports whether o returned a result that is impossible in the initial state.
// Without such a result, a system that forgets every operation has the same history.
func (c *check) dependsOnAnother(o *operation) bool {
	if o.result == Unknown {
		return false
	}
	possible, _ := c.model.step(c.model.initial(), o)
	return !possible
}

var errUndecided = errors.New("undecided: the search reached its limit; use more keys, unique values, or fewer concurrent and pending operations")

// findViolation returns the first event after which the history is not linearizable, and its
// partition at that time. seq is 0 if there is none. err is set if a partition is undecided.
func (c *check) findViolation() (ops []*operation, seq uint64, err error) {
	// Bisection has its own budget, so that it can't leave a later partition undecided.
	whole, bisection := c.newSearcher(len(c.ops)), c.newSearcher(len(c.ops))
	for _, part := range c.model.partition(c.ops) {
		if seq != 0 {
			part = prefix(part, seq) // only an earlier violation matters
		}
		result := whole.decide(part, maxSearchSteps)
		if result == porcupine.Ok {
			continue
		}
		if first := bisection.firstViolation(part, result); first != 0 {
			ops, seq = prefix(part, first), first
		} else {
			err = errUndecided
		}
	}
	return ops, seq, err
}

// Checked reports whether one of the checks is from this package.
func Checked(checks []trace.CheckingSink) bool {
	return slices.ContainsFunc(checks, func(c trace.CheckingSink) bool { _, ok := c.(*check); return ok })
}

func init() { usercode.MarkBuiltIn(new(check)) }
