package trustlaws

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"

	"meshsim/trust"
)

// Rule is meshtest.TrustRule.
type Rule struct {
	Promise func(Record) error
	Ignores func(trust.Evidence) bool
	Stored  bool
	Except  []string
}

// Check tests one model against one rule.
type Check struct {
	Rule
	Judge
	*roles
	counts       *Counts             // nil unless they are the promise
	evidence     [2][]trust.Evidence // reused by the two nodes' records
	promiseBinds bool
}

const historiesPerSearch = 5

// New returns a check. It fails if the rule names an unknown law, or if the models share their records.
func New(rule Rule, judge Judge) (*Check, error) {
	for _, name := range rule.Except {
		if !slices.Contains(optionalLaws, law(name)) {
			return nil, fmt.Errorf("TrustRule.Except can't have %q; allowed: %q", name, optionalLaws)
		}
	}
	c := &Check{Rule: rule, Judge: judge, roles: rolesIn(judge.Env)}
	if c.sharesRecords() {
		return nil, errors.New("three new models judge one history differently; " +
			"the rule must be deterministic, and each call of NewTrust must return independent records")
	}
	return c, nil
}

// with returns a check of the same model against another rule.
func (c *Check) with(rule Rule) *Check { return &Check{Rule: rule, Judge: c.Judge, roles: c.roles} }

// PromiseBinds reports whether the promise would have rejected some level in the searches so far.
func (c *Check) PromiseBinds() bool { return c.promiseBinds }

func (c *Check) keeps(l law) bool {
	isImplied := l == lawCrowds && !c.keeps(lawPeers)
	return !isImplied && !slices.Contains(c.Except, string(l))
}

// sharesRecords is tested first, because shared records would break every other law in confusing ways.
func (c *Check) sharesRecords() bool {
	h := history{loops: []loop{{1, []step{{act: actTruth, times: 3}, {act: actLie, times: manyLies}}}}}
	blind := c.with(Rule{Except: []string{string(lawNoBlock), string(lawNoTrust)}})
	first := blind.play(h, alone)
	if first.breach != nil {
		return false
	}
	for range 2 { // a shared record may have to grow before it shows
		if blind.play(h, alone) != first {
			return true
		}
	}
	return false
}

// Search tries a few histories, and returns the report of a failure, or "".
func (c *Check) Search(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 0))
	for range historiesPerSearch {
		h := c.generate(r)
		if c.counts != nil {
			h = c.counts.adapt(r, h)
		}
		h = c.towardsEdge(r, h)
		if r.IntN(historiesPerLongBurst) == 0 {
			h = h.withLongBurst(r)
		}
		// The number of lies that the peer can still afford reveals its hidden score.
		ending := []step{{act: actRead, law: lawReads, times: r.IntN(2)}, {act: actLiesToEnd, times: math.MaxInt32}}
		h.loops = append(h.loops, loop{1, ending})
		if b := c.breachIn(h); b != nil {
			return c.report(c.shortest(h, b))
		}
	}
	return ""
}

// breachIn ignores a disagreement that vanishes if pauses are slightly longer: that is rounding at a threshold.
func (c *Check) breachIn(h history) *breach {
	b := c.play(h, compared).breach
	if b == nil || b.law != "" {
		return b
	}
	h = h.clone()
	for _, l := range h.loops {
		for i := range l.steps {
			l.steps[i].pause += (l.steps[i].pause + 999) / 1000
		}
	}
	if c.play(h, compared).breach == nil {
		return nil
	}
	return b
}
