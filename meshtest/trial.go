package meshtest

import (
	"fmt"
	"runtime/debug"
	"slices"
	"strings"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/trace"
	"meshsim/verdict/failure"
)

// trial is one run of a scenario, with the verdict of the property.
type trial struct {
	scenario *schema.Scenario
	result   *scenarios.Result // nil if the run gave none, as after a panic
	err      error             // of the run

	signature campaign.Signature // "" unless it failed
	why       string
	objection error  // of the property
	stack     []byte // of a panic outside the event loop: in the property, or in a node's constructor
	exited    bool   // t.Fatal, t.Skip or runtime.Goexit ended it
}

// run runs a scenario and checks the property, on a goroutine of its own so that the search survives t.Fatal.
func (c *check) run(s *schema.Scenario, o scenarios.Options) *trial {
	t := &trial{scenario: s, exited: true}
	done := make(chan struct{})
	go func() {
		defer close(done)
		c.judge(t, o)
		t.exited = false
	}()
	<-done
	if t.exited {
		t.fail(failedThroughT)
	}
	return t
}

// judge fills in the outcome of a trial.
func (c *check) judge(t *trial, o scenarios.Options) {
	s := t.scenario
	const inProperty, inRun = failure.PropertyPrefix + "panic: ", string(failure.Crash) + ": "
	prefix := inProperty
	defer func() {
		if p := recover(); p != nil {
			t.fail(fmt.Sprint(prefix, p))
			t.stack = debug.Stack()
		}
	}()
	var holds func(*scenarios.Result) error
	if c.property != nil {
		var sinks []trace.Sink
		sinks, holds = c.property((*scenarios.Scenario)(s))
		o.Sinks = slices.Concat(o.Sinks, sinks)
		o.CallerChecks = holds != nil || len(sinks) > 0
	}
	prefix = inRun
	t.result, t.err = run.Run(s, o)
	prefix = inProperty
	t.signature = campaign.SignatureOf(t.result, t.err)
	switch {
	case t.err != nil && t.signature == "":
		t.fail("does not run: " + t.err.Error())
	case t.err != nil:
		t.why = t.err.Error()
	case t.signature != "":
		t.why = t.result.Failure()
	case holds != nil:
		t.objection = holds(t.result)
		if t.objection != nil {
			t.fail(failure.PropertyPrefix + t.objection.Error())
		}
	}
}

// runUntil is run, but returns a trial without a failure if stop ends the run or prevents it.
func (c *check) runUntil(stop func() bool, s *schema.Scenario, o scenarios.Options) *trial {
	if stop() {
		return &trial{}
	}
	t := c.run(s, withStop(o, stop))
	if stop() {
		return &trial{}
	}
	return t
}

// fail records a failure that is known only by the user's text. Its signature omits the words
// with digits, since node ids, counts and times change while a scenario shrinks.
func (t *trial) fail(why string) {
	line, _, _ := strings.Cut(why, "\n")
	words := slices.DeleteFunc(strings.Fields(line), func(word string) bool { return strings.ContainsAny(word, "0123456789") })
	t.signature = campaign.Signature(strings.Join(words, " "))
	t.why = why
}
