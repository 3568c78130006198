package fixes

import (
	"math"
	"reflect"
	"slices"
	"strings"
	"sync"

	"meshsim/scenarios/edit"
	"meshsim/scenarios/schema"
)

const (
	maxSteps            = 20 // between the scenario's value and a repair's
	maxStepsToUnlimited = 10 // about a thousand times the scenario's value
	minStepRuns         = 15 // enough to bisect maxSteps, and then all hop limits after two guesses
	smallCount          = 4  // up to here, a count moves by one instead of doubling
)

// optionalLimits have no limit by default.
const optionalLimits keys = `routing.rate_limit store.lifetime link.mtu`

// liftsLimit reports whether a repair makes a setting unlimited, which no device can offer.
func (c *Search) liftsLimit(r Repair) bool {
	const unlimited = `"unlimited"`
	return slices.ContainsFunc(r, func(change Change) bool {
		if change.Kind != Setting || change.Value != "" && change.Value != unlimited {
			return false
		}
		return optionalLimits.has(change.Name) || ValueOf(c.repaired(r), change.Name) == unlimited
	})
}

// takeSmallestStep replaces a passing trial by the first of the steps towards it that passes and holds, and reports
// whether there is one. Searches take large steps to save runs, so their first pass may be far more than the scenario
// needs. It bisects the steps, after trying the guessed indexes.
func (c *Search) takeSmallestStep(t *Trial, steps []Repair, holds func(*Trial) bool, guesses ...int) bool {
	passes := func(i int) bool {
		o, wasRun := c.runMilder(steps[i])
		t.SkippedSteps = t.SkippedSteps || !wasRun
		return o.Passed() && o.Unmet <= t.Unmet
	}
	low, high := 0, len(steps)
	for low < high {
		next := (low + high) / 2
		if i := slices.IndexFunc(guesses, func(guess int) bool { return low <= guess && guess < high }); i >= 0 {
			next = guesses[i]
		}
		if passes(next) {
			high = next
		} else {
			low = next + 1
		}
	}
	for i := low; i < len(steps); i++ {
		if !passes(i) {
			continue
		}
		step := Trial{Repair: steps[i], Outcome: c.milder[steps[i].key()], SkippedSteps: t.SkippedSteps}
		if c.coversOriginal(step.Repair) && holds(&step) {
			*t = step
			return true
		}
	}
	return false
}

// runMilder runs a smaller step towards a repair that has passed. That counts as no further repair.
func (c *Search) runMilder(r Repair) (o Outcome, wasRun bool) {
	if o, wasRun = c.milder[r.key()]; wasRun {
		return o, true
	}
	isSpent := len(c.milder) >= max(c.Budget.Runs/2, minStepRuns) || c.eventsForSteps() <= 0
	if isSpent || c.stopped() {
		return Outcome{}, false
	}
	if c.milder == nil {
		c.milder = map[string]Outcome{}
	}
	o = c.charge(c.rerun(r))
	c.milder[r.key()] = o
	return o, true
}

// milderRepairs returns the steps from the scenario's values to those of a repair, without either end.
// Its numbers move together, since they may bound each other, as the intervals of hellos do.
func (c *Search) milderRepairs(r Repair) (all []Repair) {
	after := sync.OnceValue(func() values { return valuesOf(c.repaired(r)) })
	for i, change := range r {
		for step, milder := range c.stepsTo(change, after) {
			if step == len(all) {
				all = append(all, slices.Clone(r))
			}
			all[step][i] = change.with(milder)
		}
	}
	return all
}

// stepsTo returns the changes that lead from the scenario's value towards that of a change.
// after returns the values with the whole repair, without which the change may be invalid.
func (c *Search) stepsTo(change Change, after func() values) (steps []Change) {
	if change.Kind != Setting || setsHopLimit(change) { // see lowerHopLimits
		return nil
	}
	if name, isParam := strings.CutPrefix(change.Name, paramsKey+"."); isParam {
		return paramSteps(change, c.Scenario.NodeDefaults.Params[name])
	}
	for _, v := range c.valuesTo(change, after) {
		steps = append(steps, c.setTo(change.Name, v)...)
	}
	return steps
}

func (c *Search) valuesTo(change Change, after func() values) []reflect.Value {
	own, hasOwn := c.originalValues().byKey[change.Name]
	if c.liftsLimit(Repair{change}) {
		if !hasOwn {
			return nil
		}
		return valuesBetween(own, math.MaxInt64, maxStepsToUnlimited)
	}
	if change.Value == "" || change.restores { // a default, or the file's own value, needs no further reason
		return nil
	}
	target, hasTarget := after().byKey[change.Name]
	switch {
	case !hasTarget || amountOf(target.Value) <= 0:
		return nil
	case hasOwn && amountOf(own.Value) > 0:
		return valuesBetween(own, amountOf(target.Value), maxSteps)
	case lowered.has(change.Name) && isCount(target.Value): // a new limit is the milder, the higher it is
		higher := valuesBetween(target, smallCount+1, maxSteps)
		slices.Reverse(higher)
		return higher
	}
	return nil
}

// valuesBetween doubles or halves a setting towards an amount, and returns up to n values that don't reach it.
func valuesBetween(k edit.Setting, target int64, n int) (all []reflect.Value) {
	for len(all) < n {
		from := amountOf(k.Value)
		v, ok := nextValue(k, target > from)
		if !ok {
			break
		}
		if to := amountOf(v); to <= min(from, target) || to >= max(from, target) {
			break
		}
		all = append(all, v)
		k.Value = v
	}
	return all
}

func nextValue(k edit.Setting, up bool) (reflect.Value, bool) {
	n := amountOf(k.Value)
	switch {
	case isCount(k.Value) && up && n < smallCount:
		return reflect.ValueOf(n + 1), true
	case isCount(k.Value) && !up && n <= smallCount:
		return reflect.ValueOf(n - 1), true
	case up:
		return scaled(k, 2)
	}
	return scaled(k, 1./2)
}

func isCount(v reflect.Value) bool { return reflect.Indirect(v).Type() == reflect.TypeFor[int64]() }

// amountOf returns a number by which the values of a key can be ordered. It is 0 if they have no order.
func amountOf(v reflect.Value) int64 {
	v = reflect.Indirect(v)
	if size, ok := v.Interface().(schema.QueueSize); ok {
		return size.Max
	}
	if v.CanInt() {
		return v.Int()
	}
	if v.CanUint() { // a ratio
		return int64(v.Uint())
	}
	return 0
}
