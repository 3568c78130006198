package trustlaws

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"

	"meshsim/scenarios/world"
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
	newModel     func(world.NodeEnv) (trust.Model, error)
	evidence     [2][]trust.Evidence // reused by the two nodes' records
	promiseBinds bool
}

const historiesPerSearch = 5

// New returns a check. It fails if the rule names an unknown law, or if the models share their records.
func New(rule Rule, newModel func(world.NodeEnv) (trust.Model, error)) (*Check, error) {
	for _, name := range rule.Except {
		if !slices.Contains(optionalLaws, law(name)) {
			return nil, fmt.Errorf("TrustRule.Except can't have %q; allowed: %q", name, optionalLaws)
		}
	}
	c := &Check{Rule: rule, newModel: newModel}
	if c.sharesRecords() {
		return nil, errors.New("three new models judge one history differently; " +
			"the rule must be deterministic, and each call of NewTrust must return independent records")
	}
	return c, nil
}

// PromiseBinds reports whether the promise would have rejected some level in the searches so far.
func (c *Check) PromiseBinds() bool { return c.promiseBinds }

func (c *Check) keeps(l law) bool {
	isImplied := l == lawCrowds && !c.keeps(lawPeers)
	return !isImplied && !slices.Contains(c.Except, string(l))
}

// sharesRecords is tested first, because shared records would break every other law in confusing ways.
func (c *Check) sharesRecords() bool {
	h := history{loops: []loop{{1, []step{{act: actTruth, times: 3}, {act: actLie, times: manyLies}}}}}
	blind := &Check{Rule: Rule{Except: []string{string(lawNoBlock), string(lawNoTrust)}}, newModel: c.newModel}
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
		h := c.towardsEdge(r, c.generate(r))
		if r.IntN(historiesPerLongBurst) == 0 {
			h = h.withLongBurst(r)
		}
		// The number of lies that the peer can still afford reveals its hidden score.
		ending := []step{{act: actRead, law: lawReads, times: r.IntN(2)}, {act: actLiesToEnd, times: math.MaxInt32}}
		h.loops = append(h.loops, loop{1, ending})
		if b := c.judge(h); b != nil {
			return c.report(c.shortest(h, b))
		}
	}
	return ""
}

// judge ignores a disagreement that vanishes if pauses are slightly longer: that is rounding at a threshold.
func (c *Check) judge(h history) *breach {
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
