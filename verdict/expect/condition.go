package expect

import (
	"cmp"
	"errors"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/expr-lang/expr/ast"

	"meshsim/sim"
	"meshsim/trace/observe"
	"meshsim/verdict/outage"
)

// outcome is the result of an evaluation.
type outcome uint8

const (
	skipped   outcome = iota // not evaluated
	undefined                // depends on a value that does not exist
	unknown                  // depends on work that has not finished
	holds
	fails
	failed // a runtime error
)

// condition is a compiled expression.
type condition struct {
	source string
	root   ast.Node
	term   term
	names  []*name
	last   outcome // of the last evaluation
	err    string  // error of the last evaluation
	doubt  *doubt  // of the last evaluation that was neither true nor false
	cut    error   // why an evaluation was cut short, by a limit or an interrupt; nil if none was

	falseWithUnsent bool        // of the last evaluation; see unsent.go
	ratio           failedRatio // likewise

	literals map[ast.Node]unit // see resolver

	questionable bool   // it may hold without proving anything; see chances.go
	ofSurvivors  bool   // it reads a metric that leaves out losses; see survivors.go
	ofHops       bool   // it reads envelope.hops
	unknownType  string // says that it names a message type that does not exist

	ofProtocols bool   // it reads only what events of envelopes don't change
	asOf        uint64 // World.ProtocolEvents when its names were compared last

	inputs   inputs // of all names that declare theirs
	declared bool   // all names do
	version  uint64 // of the inputs at the last evaluation
}

// evaluate evaluates the expression for the current state.
func (c *condition) evaluate(s *Set) outcome {
	if !c.isUnchanged(s) {
		c.last = c.run(s)
		c.falseWithUnsent = s.machine.omitted && c.isFalseWithUnsent(s)
	}
	return c.last
}

// isUnchanged reports whether the last evaluation still stands: no declared input has changed,
// and all other names that it read are metrics of the summary with the same values.
func (c *condition) isUnchanged(s *Set) bool {
	switch {
	case c.inputsChanged(s), c.last == skipped, c.last == failed:
		return false
	case c.declared && c.cut == nil:
		return true
	case c.last != holds && c.last != fails:
		return false
	}
	if c.ofProtocols && !s.Exhaustive && !s.metrics.ended {
		before := c.asOf
		if c.asOf = s.world.ProtocolEvents(); c.asOf == before {
			return true
		}
	}
	for _, n := range c.names {
		if !n.constant && n.inputs == nil && (n.metric == nil || n.partial || n.call != nil || n.read && n.get() != n.value) {
			return false
		}
	}
	return true
}

func (c *condition) run(s *Set) outcome {
	c.err, s.machine.ratio = "", failedRatio{}
	truth, err := c.compute(s)
	c.ratio = s.machine.ratio
	if err != nil {
		c.err = oneLine(err, c.source)
		return failed
	}
	d, inDoubt := truth.(*doubt)
	switch {
	case !inDoubt && truth.(bool):
		return holds
	case !inDoubt:
		return fails
	}
	if c.doubt = d; d.weight == unfinished {
		return unknown
	}
	for _, n := range c.names {
		n.undefined = n.evaluated
	}
	c.forget()
	return undefined
}

func (c *condition) compute(s *Set) (truth any, err error) {
	for _, n := range c.names {
		n.previous, n.read = n.evaluated, n.constant
	}
	truth, err = s.machine.run(c.root, c.term)
	if err != nil && isLimit(err) {
		c.cut = errors.Unwrap(err)
	}
	if errors.Is(err, errInterrupted) { // not the fault of the expression
		return &doubt{errInterrupted.Error(), unfinished}, nil
	}
	return truth, err
}

// forget restores the values of the evaluation before the last.
func (c *condition) forget() {
	for _, n := range c.names {
		n.evaluated = n.previous
	}
}

// recallUndefined restores the values of the last evaluation, if they were forgotten because it was undefined.
func (c *condition) recallUndefined() {
	if c.last != undefined {
		return
	}
	for _, n := range c.names {
		n.evaluated = n.undefined
	}
}

// peek evaluates the expression without changing the values that a result reports.
func (c *condition) peek(s *Set, strict bool) (truth any, err error) {
	s.machine.strict, s.machine.remark = strict, ""
	truth, err = c.compute(s)
	s.machine.strict = false
	c.forget()
	return truth, err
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
		if n.timing != nil {
			b.WriteString(n.timing.text(n.value, c.last == unknown))
		} else {
			b.WriteString(n.unit.text(n.value))
		}
		if detail := cmp.Or(n.brokenRoute, n.pairCount); detail != "" {
			b.WriteString(" (" + detail + ")")
		}
	}
	return b.String()
}

// reads returns the metrics and calls that the last evaluation read.
func (c *condition) reads(s *Set) []Read {
	var all []Read
	for _, n := range c.names {
		switch {
		case !n.read || n.constant:
		case n.timing != nil && n.timing.reading != nil:
			of, reading := observe.AllTraffic, n.timing.reading
			of.Flow = n.timing.flow
			all = append(all, Read{Metric: outage.Metric, Of: of, Value: float64(reading.Figure), Outage: reading.Longest})
		case n.brokenRoute != "":
			all = append(all, Read{Call: "route", Args: n.args, Field: "up"})
		case n.metric != nil:
			r := Read{Metric: n.metric.path, Of: observe.AllTraffic, InTime: n.metric.limit, OfDue: n.metric.ofDue}
			value, _ := intervalOf(n.value)
			r.Value = value.lo
			r.Miss = c.miss(s, n)
			if n.partial {
				r.Of = n.of
			}
			if n.pairCount != "" {
				r.Args = n.args
			}
			if n.call != nil { // node(…).traffic
				r.Of.Node = n.nodeOf(n.args[0])
			}
			if n.call != nil || r.Of.Honest && r.Of.Last == 0 {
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
	set       *Set
	path      string
	unit      unit
	constant  bool
	get       func() any
	metric    *metric
	of        observe.Part               // the messages that a metric of traffic is about
	nodeOf    func(id string) sim.NodeID // of node(…).traffic
	partial   bool                       // it is read from a part, see parts.go
	call      *call
	timing    *timing // of traffic.outage_ns
	inputs    *inputs
	chance    *chance     // what it needs to be more than 0; nil: nothing
	noSubject bool        // the last strict evaluation found that the scenario lacks that
	survivors *survivors  // the losses that it leaves out, or nil
	computed  bool        // its arguments are computed, as in node(#)
	inAtEnd   bool        // its expectation has the form at_end
	window    windowValue // of last(…); see departures.go

	owner
	omissions []omission // what its value may leave out

	checked map[[2]string]bool // the computed arguments that a count of losses has had; see loss_checks.go

	// These are set only if the name is a subject of an expectation that times faults; see failover.go.
	calledWith *orderedSet[[2]string] // its computed arguments so far
	flows      TrafficPart

	evaluated
	previous  evaluated // in the previous evaluation
	undefined evaluated // in the last evaluation that was undefined
	gateways  []string  // the arguments of routing.reachability_to

	falsified evaluated // in the last evaluation that was false before a deadline
}

// changesOften reports whether the value has no declared inputs, and may change with time or
// with an event of an envelope.
func (n *name) changesOften() bool {
	return !n.constant && n.inputs == nil && (n.metric == nil || n.partial || n.call != nil || n.metric.bound != nil || !observe.OfProtocols(n.metric.path))
}

// evaluated is what an evaluation read for a name.
type evaluated struct {
	value any
	read  bool
	args  [2]string // arguments of the last call, or the ends of brokenRoute or pairCount

	unjudged    unjudged // of in_time; see deadline.go
	brokenRoute string   // of a routing name: where one of the routes breaks
	pairCount   string   // of traffic.worst_pair_ratio: the deliveries of that pair
	cutOff      int      // see Result.CutOffPairs
}

// record notes the value that an evaluation has read, and returns the value to go on with.
func (n *name) record(v any) any {
	if n.calledWith != nil && n.computed {
		n.calledWith.add(n.args)
	}
	if n.checked != nil && !n.checked[n.args] && !n.set.machine.excusesLies {
		n.checked[n.args] = true
		n.set.addLossCheck(n)
	}
	if n.set.machine.strict {
		return n.withOmissions(n.question(v))
	}
	if len(n.omissions) > 0 {
		v = n.withOmissions(v)
	}
	if view := n.set.machine.windows; view != asItIs && n.of.Last > 0 {
		return n.viewed(view)
	}
	if n.set.machine.countsQueued && n.isDeliveryRatio() {
		return n.withQueued(v)
	}
	if wait := n.set.machine.furtherWait; wait > 0 && n.metric != nil && n.metric.latency {
		return afterWait(v, wait)
	}
	if n.omitsDeliveries() {
		n.set.machine.omitted = true
		if n.set.machine.countsUnsent {
			return n.metric.withUnsent(v, n.set.machine.readsDelivered)
		}
	}
	n.value, n.read = v, true
	return v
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

	// Only dimensions.go uses the rest.
	seconds // a command's idle
	bare    // a number in the text, which fits any unit
	derived // any other unit, such as that of a rate
)

var unitNames = [...]string{"a number", "a duration", "a ratio"}

// text formats a value with its unit.
func (u unit) text(v any) string {
	switch v := v.(type) {
	case *doubt:
		return "undefined"
	case interval:
		switch {
		case v.hi != infinity:
			return "between " + u.text(v.lo) + " and " + u.text(v.hi)
		case v.lo < math.MaxInt64:
			return "at least " + u.text(v.lo)
		}
		return u.text(v.lo)
	case float64:
		if u == duration && v >= math.MaxInt64 {
			return "never"
		}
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
