package expect

import (
	"fmt"
	"math"

	"meshsim/clock"
	"meshsim/trace"
)

// Formulas are numeric expressions that are evaluated at the end of a run. They have a Set of their own,
// so they can't affect a verdict. Formulas is a sink, and must watch its run as a Set does.
type Formulas struct {
	set *Set
	all []*condition
}

// Reading is the value of a formula.
type Reading struct {
	Value    Value // a float64; nil if the formula is undefined in the run
	Censored bool  // it depends on work that was unfinished

	// WithoutCuts is the value if no time without a path were an outage, and WithCuts adds that time for all streams.
	// Runs are compared by both, since the longest cut hides both a further one and a slower failover.
	WithoutCuts, WithCuts Value
}

// cutCounting says how a formula counts the time in which streams had no path.
type cutCounting uint8

const (
	asInFigure cutCounting = iota
	withoutCuts
	withAllCuts
)

// maxReading keeps the variance of readings finite.
const maxReading = 1e100

// CompileFormulas compiles numeric expressions, or returns the first problem.
func CompileFormulas(texts []string, env Env) (*Formulas, error) {
	set, _ := Compile(nil, env)
	set.numeric = true
	f, c := &Formulas{set: set}, &compiler{set: set, env: env}
	for _, text := range texts {
		formula, reads := c.compile(Spec{Form: AtEnd, Expr: text}, AtEnd, text, false)
		switch {
		case formula == nil:
			return nil, fmt.Errorf("formula %q: %s", text, c.problems[0].Message)
		case reads.envelope || reads.hindsight:
			return nil, fmt.Errorf("formula %q: envelope.* and trust.converged are available only in expectations", text)
		}
		f.all = append(f.all, formula)
	}
	return f, nil
}

// Watch connects the formulas to their run, before the first event.
func (f *Formulas) Watch(w World) { f.set.Watch(w) }

// Reads implements trace.Selective.
func (f *Formulas) Reads(k trace.Kind) bool { return f.set.Reads(k) }

// Emit implements trace.Sink.
func (f *Formulas) Emit(e *trace.Event) { f.set.Emit(e) }

// ReadsInstants reports whether Instant has to be called.
func (f *Formulas) ReadsInstants() bool { return f.set.ReadsInstants() }

// Instant follows the state of the run after all events of instant t.
func (f *Formulas) Instant(t clock.Time) { f.set.Instant(t) }

// End evaluates the formulas. One that fails, such as by an index out of range, has no value.
func (f *Formulas) End(t clock.Time) []Reading {
	f.set.End(t)
	readings := make([]Reading, len(f.all))
	for i, formula := range f.all {
		r := &readings[i]
		r.WithoutCuts, _ = f.evaluate(formula, withoutCuts)
		r.WithCuts, _ = f.evaluate(formula, withAllCuts)
		r.Value, r.Censored = f.evaluate(formula, asInFigure)
	}
	return readings
}

func (f *Formulas) evaluate(formula *condition, cuts cutCounting) (number Value, censored bool) {
	var value any
	f.set.censored = false
	f.set.cuts = cuts
	_, err := f.set.machine.run(formula.root, func() any { value = formula.term(); return true })
	if x, ok := intervalOf(value); ok && err == nil && math.Abs(x.lo) < maxReading {
		return x.lo, f.set.censored || x.lo != x.hi
	}
	return nil, false
}

// read returns the value of a metric. An expectation gets bounds if work is unfinished. A formula gets the
// observed value, as in the result of the run, so that it agrees with the metrics beside it.
func (s *Set) read(m *metric) any {
	v := m.value()
	if !s.numeric || doubtIn(v) == nil {
		return v
	}
	if m.undefined() {
		return doubtIn(v)
	}
	s.censored = true
	return m.get()
}
