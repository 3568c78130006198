package expect

import (
	"strconv"
	"strings"
	"time"

	"github.com/expr-lang/expr/vm"

	"meshsim/sim"
	"meshsim/trace"
)

// outcome is the result of an evaluation.
type outcome uint8

const (
	skipped outcome = iota // a division by zero is neither true nor false
	holds
	fails
	failed // a runtime error
)

// machine runs compiled expressions. env has the names that are the same for all of them.
type machine struct {
	vm        vm.VM
	env       map[string]any
	undefined string // why a value that the current evaluation read does not exist; "": all do
}

// condition is a compiled expression.
type condition struct {
	program *vm.Program
	names   []*name
	ratios  []*metric // metrics with a denominator that it reads
	last    outcome   // of the last run of the program
	err     string    // error of the last evaluation
	ignored string    // why the last ignored evaluation was

	ofProtocols bool   // it reads only what events of envelopes don't change
	asOf        uint64 // GroupReader.ProtocolEvents when its names were compared last
}

// evaluate evaluates the expression for the current state.
func (c *condition) evaluate(s *Set) outcome {
	c.err = ""
	if len(c.ratios) > 0 {
		s.summary()
		for _, m := range c.ratios {
			if m.undefined() {
				c.ignored = m.whyUndefined()
				return skipped
			}
		}
	}
	if c.isUnchanged(s) {
		return c.last
	}
	c.last = c.run(s)
	return c.last
}

// isUnchanged reports whether the last evaluation read only metrics of the summary, which
// all have the same values now. So it is at most instants.
func (c *condition) isUnchanged(s *Set) bool {
	if c.last != holds && c.last != fails {
		return false
	}
	if c.ofProtocols && s.groups != nil && !s.metrics.ended {
		before := c.asOf
		if c.asOf = s.groups.ProtocolEvents(); c.asOf == before {
			return true
		}
	}
	for _, n := range c.names {
		if !n.constant && (n.metric == nil || n.partial || n.call != nil || n.read && n.get() != n.value) {
			return false
		}
	}
	return true
}

func (c *condition) run(s *Set) outcome {
	for _, n := range c.names {
		n.previous, n.read = n.evaluated, n.constant
	}
	s.machine.undefined = ""
	result, err := s.machine.vm.Run(c.program, s.machine.env)
	switch {
	case s.machine.undefined != "": // even if it led to an error
		c.ignored = s.machine.undefined
		for _, n := range c.names {
			n.evaluated = n.previous
		}
		return skipped
	case err != nil:
		c.err = oneLine(err, c.program.Source().String())
		return failed
	case result.(bool):
		return holds
	}
	return fails
}

// text formats the names that the last evaluation read, with their values.
func (c *condition) text() string {
	var b strings.Builder
	for _, n := range c.names {
		if !n.read {
			continue
		}
		if b.Len() > 0 {
			b.WriteString(", ")
		}
		b.WriteString(n.title())
		b.WriteString(" = ")
		b.WriteString(n.unit.text(n.value))
	}
	return b.String()
}

// reads returns the metrics and calls that the last evaluation read.
func (c *condition) reads(s *Set) []Read {
	var all []Read
	for _, n := range c.names {
		switch {
		case !n.read || n.constant:
		case n.metric != nil:
			r := Read{Metric: n.metric.path, Of: trace.AllTraffic, InTime: n.metric.limit}
			r.Value, _ = n.value.(float64)
			if n.partial {
				r.Of = n.of
			}
			if n.call != nil { // node(…).traffic
				r.Of.Node = n.nodeOf(n.args[0])
				r.Messages = new(s.part(r.Of).sum)
			}
			if n.metric.class != nil {
				r.Of.Class = n.metric.class.name
			}
			all = append(all, r)
		case n.call != nil:
			all = append(all, Read{Call: n.call.name, Args: n.args, Field: n.call.field})
		}
	}
	return all
}

// name is a name in an expression, with its value in the last evaluation.
type name struct {
	path     string
	unit     unit
	constant bool
	get      func() any
	metric   *metric
	of       trace.Part                 // the messages that a metric of traffic is about
	nodeOf   func(id string) sim.NodeID // of node(…).traffic
	partial  bool                       // it is read from a part, see parts.go, whose denominators it checks itself
	call     *call
	chance   *chance // what it needs to be more than 0; nil: nothing
	tested   bool    // of a part or a link: it had that chance when it was read

	evaluated
	previous evaluated // in the previous evaluation
}

// changesOften reports whether the value may change with time, or with an event of an envelope.
func (n *name) changesOften() bool {
	return !n.constant && (n.metric == nil || n.partial || n.call != nil || !trace.OfProtocols(n.metric.path))
}

// evaluated is what an evaluation read for a name.
type evaluated struct {
	value any
	read  bool
	args  [2]string // arguments of the last call
}

// load is the function that an expression calls to read the name.
func (n *name) load(...any) (any, error) {
	n.value, n.read = n.get(), true
	return n.value, nil
}

func (n *name) title() string {
	if n.call != nil {
		return n.call.title(n.args)
	}
	return n.path
}

// box keeps the boxed form of a value, so that reading an unchanged value does not
// allocate.
type box[T comparable] struct {
	value T
	boxed any
}

func (b *box[T]) of(v T) any {
	if b.boxed == nil || b.value != v {
		b.value, b.boxed = v, v
	}
	return b.boxed
}

// unit is the unit of a number.
type unit uint8

const (
	plain    unit = iota
	duration      // ns
	ratio
)

var unitNames = [...]string{"a number", "a duration", "a ratio"}

// text formats a value with its unit.
func (u unit) text(v any) string {
	switch v := v.(type) {
	case float64:
		if u == duration {
			return time.Duration(v).String()
		}
		return strconv.FormatFloat(v, 'f', -1, 64)
	case int:
		return strconv.Itoa(v)
	case bool:
		return strconv.FormatBool(v)
	}
	return "'" + v.(string) + "'"
}
