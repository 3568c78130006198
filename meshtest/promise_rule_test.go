package meshtest_test

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/trust"
)

// liesRule blocks a stranger at three lies, and a trusted peer at the number in its params.
type liesRule struct {
	trust.StateMachine
	Trusted int

	variant string
	now     func() clock.Time
	lies    [6]int // for the meshes of liesPromise
	next    [6]clock.Time
}

var liesPromise = meshtest.Promise{Nodes: 6, Truths: 1, Lies: 3}

func liesRuleWith(variant string) scenarios.Options {
	return scenarios.Options{NewTrust: func(env world.NodeEnv) (trust.Model, error) {
		if variant == "not on n0" && env.Self == 0 {
			return nil, nil
		}
		params := struct{ Stranger int }{3}
		err := env.Params.Decode(&params)
		rule := &liesRule{Trusted: 3, variant: variant, now: env.Monotonic}
		if variant == "patient" {
			rule.Trusted = 5
		}
		for peer := range rule.lies {
			rule.lies[peer] = 3 - params.Stranger
		}
		return rule, err
	}}
}

func (r *liesRule) Judge(e trust.Evidence) trust.Level {
	switch {
	case e.Kind == trust.Override, e.Kind == trust.Handshake && r.variant == "whitewash":
		r.lies[e.Peer] = 0
	case e.Kind != trust.Conflict:
	case e.By == "warnings" && r.variant == "slander":
		return trust.Blocked
	case e.By == "warnings", e.Repeated, r.variant == "rate limit" && r.now() < r.next[e.Peer]:
		return e.Level
	case e.Level == trust.Trusted && r.variant == "immunity":
		return e.Level
	default:
		r.next[e.Peer] = r.now().Add(time.Second)
		if r.lies[e.Peer]++; r.lies[e.Peer] >= r.Trusted || r.lies[e.Peer] >= 3 && e.Level != trust.Trusted {
			return trust.Blocked
		}
		return e.Level
	}
	return r.StateMachine.Judge(e)
}

func TestCorrectTrustRulesConverge(t *testing.T) {
	setFlag(t, "rapid.checks", "8")
	for _, variant := range []string{"patient", "rate limit", "not on n0"} {
		t.Run(variant, func(t *testing.T) {
			p := withoutExtremes(liesPromise)
			meshtest.CheckConvergence(t, liesRuleWith(variant), p)
		})
	}
	for name, configure := range map[string]func(*scenarios.Scenario){
		"first hand": func(s *scenarios.Scenario) { s.Trust.Warnings = "first_hand" },
		"beta":       func(s *scenarios.Scenario) { s.Trust.Model = "beta" },
	} {
		t.Run(name, func(t *testing.T) {
			meshtest.CheckConvergence(t, scenarios.Options{}, withoutExtremes(meshtest.Promise{Nodes: 6, Configure: configure}))
		})
	}
}

func TestConvergenceFindsBugsOfTheRule(t *testing.T) {
	setFlag(t, "rapid.checks", "100")
	setFlag(t, "rapid.seed", "1")
	setFlag(t, "rapid.shrinktime", "0s")
	lenient, wary := liesPromise, liesPromise
	lenient.Configure = func(s *scenarios.Scenario) { s.NodeDefaults.Params = schema.Params{"stranger": int64(4)} }
	wary.Rule.Promise = func(r meshtest.TrustRecord) error {
		if r.Level == trust.Blocked && r.Lies == 0 {
			return errors.New("accusations alone block nobody")
		}
		return nil
	}
	for _, c := range []struct {
		variant string
		promise meshtest.Promise
		log     string
	}{
		{"whitewash", liesPromise, `(?s)lie.*\n +handshake\n.*lie.*3 new lies block`},
		{"", lenient, "3 new lies block"},
		{"slander", wary, "accusations alone block nobody"},
		{"immunity", liesPromise, "fails: connected honest nodes block the liar"},
	} {
		r := try(t, func(r *recorder) { meshtest.CheckConvergence(r, liesRuleWith(c.variant), c.promise) })
		assert.Regexp(t, c.log, r.log.String())
		assert.NotRegexp(t, "flaky|missing:", r.log.String())
	}
	perRun := scenarios.Options{PerRun: func([]string) scenarios.Code { return scenarios.Code{NewTrust: liesRuleWith("whitewash").NewTrust} }}
	assert.Contains(t, try(t, func(r *recorder) { meshtest.CheckConvergence(r, perRun, liesPromise) }).log.String(), "3 new lies block")

	r := try(t, func(r *recorder) { meshtest.CheckConvergence(r, scenarios.Options{}, wary) })
	assert.Contains(t, r.log.String(), "Promise.Rule needs a model")
}
