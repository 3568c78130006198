package expect

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/file"

	"meshsim/clock"
	"meshsim/internal/diagnostic"
	"meshsim/sim"
	"meshsim/trace/observe"
)

// Env has the names that expressions can use in a scenario.
type Env struct {
	Nodes    []string // ids by NodeID
	Honest   []string // ids of honest nodes, in the same order
	Faults   []string
	Programs []string  // ids of nodes with a program
	Commands []string  // those of Programs that run a command
	Classes  []string  // classes of traffic
	Flows    []string  // names of traffic entries whose messages count
	Types    []string  // the message types that can occur; nil: any
	Subjects []Subject // what the scenario has
	// Endless has those of Faults without an end. Spec.Limit counts from their beginning.
	Endless []string
	// Repairs has the times at which some of Endless end after all. Spec.Limit counts from these too.
	Repairs map[string]clock.Time
	// EndingLater has those of Faults that first end after the run. They are endless for after = "*". An expectation
	// that names one is about its end, and so is never evaluated.
	EndingLater []string
	// Backups names the faults that begin when a parallel link takes over, which is part of a recovery.
	Backups []string
	// Spares has those of Faults that stand for the failure of unused parallel links. They miss every expectation.
	Spares []string
	// ToleratesMisreadings accepts an expression that can't mean what it says, with a warning. It never passes.
	ToleratesMisreadings bool
	// Allows reports whether the scenario accepts an omission; see omissions.go. It may be nil.
	Allows func(omission string) bool
	// NoEvidence means that nothing in the scenario can count against a node's trust level.
	NoEvidence bool
	// OnlyUnicasts means that each message has a single receiver.
	OnlyUnicasts bool
	// NodeID returns the id that a string stands for, or else the string itself, and any ambiguity. It may be nil.
	NodeID func(name string) (id, problem string)
	// HasLink reports whether there is a link from a to b; nil: it is not known.
	HasLink func(a, b string) bool
	// HasDeadline reports whether any requests, or else any plain messages, of a flow or class
	// have a deadline. It is nil if that is not known.
	HasDeadline func(of observe.Part, requests bool) bool
	// Constants has the scenario's keys: bool, string, int, int64, float64 and
	// time.Duration, in map[string]any for tables and []any for lists.
	// A list in a table may also be a func() []any, which is called only if an expression reads it.
	Constants map[string]any
	// Nearest returns the known word that a misspelt one may stand for, or "". If it is
	// nil, messages have no hints.
	Nearest func(word string, known []string) string
}

// didYouMean returns a hint for an unknown word below a path, or "".
func (e *Env) didYouMean(path, word string, known []string) string {
	if e.Nearest == nil {
		return ""
	}
	near := e.Nearest(word, known)
	if near == "" || near == word {
		return ""
	}
	return " (did you mean " + join(path, near) + "?)"
}

// Compile compiles all specs, or returns every problem in them.
func Compile(specs []Spec, env Env) (*Set, []diagnostic.Diagnostic) {
	s := &Set{last: -1, nodes: listOf(env.Nodes), subjects: make(map[Subject]bool), hasDeadline: env.HasDeadline, allows: env.Allows}
	s.noEvidence = env.NoEvidence
	s.endless = slices.Concat(env.Endless, env.EndingLater)
	s.repairs = env.Repairs
	s.backups = env.Backups
	s.spares = env.Spares
	for _, subject := range env.Subjects {
		s.subjects[subject] = true
	}
	s.metrics.sum.Drops = map[string]int64{}
	isHonest := make(map[string]bool, len(env.Honest))
	for _, id := range env.Honest {
		isHonest[id] = true
	}
	adversaries := slices.DeleteFunc(slices.Clone(env.Nodes), func(id string) bool { return isHonest[id] })
	s.machine.lists = map[string]any{"nodes": s.nodes, "honest": listOf(env.Honest), "adversaries": listOf(adversaries), "programs": listOf(env.Programs)}

	c := &compiler{set: s, env: env}
	for i, spec := range specs {
		c.spec = i
		c.add(spec)
	}
	if len(c.problems) > 0 {
		return nil, c.problems
	}
	if len(env.Faults) > 0 && slices.ContainsFunc(s.all, s.mayTimeTraffic) {
		s.hits = newTrafficHits()
	}
	return s, nil
}

// Warnings returns the misreadings that Compile has tolerated.
func (s *Set) Warnings() []diagnostic.Diagnostic { return s.misreadings }

// misreading returns why the expectation with an index can't mean what it says, or "".
func (s *Set) misreading(index int) string {
	for _, p := range s.misreadings {
		if p.Entry == index {
			return "it " + p.Message
		}
	}
	return s.all[index].Doubt
}

// compiler compiles specs into a set.
type compiler struct {
	set      *Set
	env      Env
	spec     int
	problems []diagnostic.Diagnostic
}

func (c *compiler) problem(key, format string, args ...any) {
	c.problems = append(c.problems, diagnostic.Diagnostic{Entry: c.spec, Key: key, Message: fmt.Sprintf(format, args...)})
}

func (c *compiler) add(spec Spec) {
	if spec.Name == "" {
		spec.Name = spec.Expr
	}
	before := len(c.problems)
	c.checkKeys(spec)
	x, reads := c.expectation(spec, false)
	switch {
	case (spec.Form == AtEnd || spec.Form == Settles) && reads.envelope:
		c.problem(spec.Form, "envelope.* is available only at envelope events, not at the end of the run")
	case spec.Form != AtEnd && reads.end != "":
		c.problem(spec.Form, "%s is available only at the end of the run; use at_end", reads.end)
	}
	if len(c.problems) > before {
		return
	}
	c.set.all = append(c.set.all, x)
	c.set.watch(x)
	if reads.hindsight {
		x.converged, _ = c.expectation(spec, true)
		x.hypothesis, x.converged.hypothesis = true, true
		c.set.hindsight = append(c.set.hindsight, x)
		c.set.watch(x.converged)
	}
}

// expectation compiles a spec, assuming that trust has converged or that it has not.
func (c *compiler) expectation(spec Spec, converged bool) (*expectation, reading) {
	cond, reads := c.compile(spec, spec.Form, spec.Expr, converged)
	var guard *condition
	if spec.While != "" {
		var more reading
		guard, more = c.compile(spec, "while", spec.While, converged)
		reads.add(more)
	}
	x := newExpectation(spec, cond, guard)
	x.perEvent, x.onlyDelivered = reads.envelope, reads.latency
	x.ofSegments = reads.typ && (c.namesSessionType(spec.Expr) || c.namesSessionType(spec.While))
	x.readsType = reads.typ
	x.endless = slices.Contains(c.env.Endless, spec.After)
	x.followsAll = spec.After == anyFault && !slices.Contains(c.env.Faults, anyFault)
	if reads.latency || reads.typ || x.cond != nil && x.cond.ofHops {
		c.set.carried = map[sim.NodeID]map[carriedMessage]string{}
	}
	return x, reads
}

// checkKeys reports keys that belong to another form, and invalid values.
func (c *compiler) checkKeys(spec Spec) {
	switch spec.Form {
	case Always, Eventually, Stays, Within, Settles, AtEnd:
	default:
		panic("expect: no form " + spec.Form)
	}
	for _, k := range []struct {
		key   string
		forms []string
		given bool
	}{
		{"while", []string{Always}, spec.While != ""},
		{"by", []string{Eventually, Settles}, spec.By != 0},
		{"from", []string{Stays}, spec.From != 0},
		{"after", []string{Within, Settles}, spec.After != ""},
		{"limit", []string{Within, Settles}, spec.Limit != 0},
	} {
		if k.given && !slices.Contains(k.forms, spec.Form) {
			c.problem(k.key, "applies only to %s, not to %s", strings.Join(k.forms, " or "), spec.Form)
		}
	}
	switch {
	case spec.Form != Within && (spec.Form != Settles || spec.After == "" && spec.Limit == 0):
	case spec.Form == Settles && spec.By != 0:
		c.problem("by", "can't be combined with after and limit")
	case spec.After == "":
		c.problem("after", `is missing; set it to the name of a fault, or to "*" for every fault`)
	case spec.After != anyFault && !slices.Contains(c.env.Faults, spec.After):
		c.problem("after", "no fault '%s'%s", spec.After, c.env.didYouMean("", spec.After, c.env.Faults))
	}
	if spec.Limit < 0 || spec.By < 0 || spec.From < 0 {
		c.problem(spec.Form, "times must not be negative")
	}
}

// reading describes what an expression reads that is not available at every instant.
type reading struct {
	envelope  bool   // reads an envelope
	latency   bool   // reads the latency of a delivered envelope
	typ       bool   // reads envelope.type
	hindsight bool   // reads trust.converged
	end       string // a metric that is known only at the end of the run
}

func (r *reading) add(more reading) {
	r.envelope = r.envelope || more.envelope
	r.latency = r.latency || more.latency
	r.typ = r.typ || more.typ
	r.hindsight = r.hindsight || more.hindsight
	r.end = cmp.Or(r.end, more.end)
}

// reportMisreadings refuses an expression that can't mean what it says, or else warns about it.
func (c *compiler) reportMisreadings(key string, all []misreading) {
	for _, m := range all {
		if c.env.ToleratesMisreadings {
			c.set.misreadings = append(c.set.misreadings, diagnostic.Diagnostic{Entry: c.spec, Key: key, Message: m.message, Mistake: m.mistake})
		} else {
			c.problem(key, "%s", m.message)
		}
	}
}

// compile compiles the expression of a key.
func (c *compiler) compile(spec Spec, key, text string, converged bool) (*condition, reading) {
	r := &resolver{set: c.set, env: c.env, converged: converged, byPath: map[string]*name{}, literals: map[ast.Node]unit{}}
	r.expectation = spec.Name
	r.isCheck = key == spec.Form && !c.set.numeric
	cond, err := r.condition(text)
	switch {
	case r.err != nil:
		c.problem(key, "%s", oneLine(r.err, text))
		return nil, reading{}
	case err != nil:
		c.problem(key, "%s%s", oneLine(err, text), r.hint(err, text))
		return nil, reading{}
	}
	if !converged { // the copy that assumes convergence has the same text
		c.reportMisreadings(key, r.misreadings)
	}
	for _, n := range r.names {
		n.owner = ownerOf(c.spec, spec, key)
		n.inAtEnd = key == AtEnd
		c.set.noteLossCheck(n, cond)
		if n.isDeliveryRatio() && !n.partial && key != AtEnd {
			c.set.part(n.part()) // withQueued needs it to be followed from the start
		}
		switch {
		case n.metric != nil && !n.partial:
			c.set.metrics.use(n.metric, key)
		case n.call != nil && n.call.name == "claim":
			c.set.claims = map[string]bool{}
		}
	}
	return cond, r.reads
}

// oneLine formats an error of package expr on one line with its position.
func oneLine(err error, text string) string {
	var at *file.Error
	if !errors.As(err, &at) {
		return strings.ReplaceAll(err.Error(), "\n", " ")
	}
	at.Bind(file.NewSource(text))
	message := cmp.Or(spelling(at, text), at.Message)
	place := ""
	if at.Line > 1 {
		place = fmt.Sprintf("line %d, ", at.Line)
	}
	return fmt.Sprintf("%scolumn %d: %s", place, at.Column+1, strings.ReplaceAll(message, "\n", " "))
}
