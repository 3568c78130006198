package rules

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"meshsim/fuzz/oracle/record"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
)

// reaction is a message that a node sends, or an event that it records.
type reaction struct {
	what   string // a message type, or an event kind in lower case
	peer   sim.NodeID
	fields any // a comparable struct; findings name its fields by their json tags
}

// duty is a reaction that is due in the current instant.
type duty struct {
	reaction
	timer          machine.Timer
	state          *machine.State
	rule, settings string
	since          *trace.Event
}

// duties matches the reactions of nodes with those that a model predicts.
type duties struct {
	run     *replay
	ordered bool // reactions must occur in the predicted order
	due     map[sim.NodeID][]*duty
}

// newDuties returns an empty list. A node with a store sends its messages at the end of a step, so they
// have no order among its other events.
func newDuties(r *replay, ordered bool) *duties {
	return &duties{r, ordered && !r.Scenario.Routing.Stores(), map[sim.NodeID][]*duty{}}
}

// owe predicts a reaction to e.
func (d *duties) owe(s *machine.State, rule, settings string, e *trace.Event, want reaction) {
	o := &duty{reaction: want, state: s, rule: rule, settings: settings, since: e}
	s.Expect(&o.timer, machine.Deadline{Latest: e.T, Then: func() *finding {
		verb, rest := d.words(want, reaction{})
		return s.Violation(rule, e, "%s does not %s %s", d.run.Name(e.Node), verb, rest).Given(settings)
	}})
	d.due[e.Node] = append(d.due[e.Node], o)
}

// perform checks that a reaction was predicted. If none like it was, it violates rule.
func (d *duties) perform(rule string, e *trace.Event, got reaction) *finding {
	due := slices.DeleteFunc(d.due[e.Node], func(o *duty) bool { return !o.timer.Pending() })
	d.due[e.Node] = due
	i := slices.IndexFunc(due, func(o *duty) bool { return o.reaction == got })
	if i == 0 || i > 0 && !d.ordered {
		due[i].timer.Cancel()
		return nil
	}
	if len(due) == 0 {
		verb, rest := d.words(got, reaction{})
		return record.Violation(rule, e, "%s %ss %s, although nothing calls for it", d.run.Name(e.Node), verb, rest)
	}
	o := due[0]
	if i = slices.IndexFunc(due, func(o *duty) bool { return o.what == got.what }); i > 0 && !d.ordered {
		o = due[i]
	}
	verb, rest := d.words(got, o.reaction)
	wantVerb, wantRest := d.words(o.reaction, got)
	return o.state.Violation(o.rule, e, "%s %ss %s, but must %s %s", d.run.Name(e.Node), verb, rest, wantVerb, wantRest).Given(o.settings).Since(o.since)
}

// words describes a reaction with the fields in which it differs from other, or else with those that are set.
func (d *duties) words(r, other reaction) (verb, rest string) {
	verb, rest = "send", r.what+" to "+d.run.Name(r.peer)
	if r.what == strings.ToLower(r.what) {
		verb, rest = "record", r.what+" from "+d.run.Name(r.peer)
	}
	v, base := reflect.ValueOf(r.fields), reflect.ValueOf(other.fields)
	if other.what != r.what || other.fields == r.fields {
		base = reflect.Zero(v.Type())
	}
	var values []string
	for _, f := range reflect.VisibleFields(v.Type()) {
		if value, name := v.FieldByIndex(f.Index), f.Tag.Get("json"); name != "" && !value.Equal(base.FieldByIndex(f.Index)) {
			values = append(values, name+" = "+cmp.Or(fmt.Sprint(value), "none"))
		}
	}
	if values != nil {
		rest += " (" + strings.Join(values, ", ") + ")"
	}
	return verb, rest
}
