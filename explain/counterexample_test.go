package explain_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/tests/testsize"
	"meshsim/trust"
)

// acquainted is a ring whose nodes state a fact at 1s and 3s, and claim it at 5s.
const acquainted = `duration = "12s"
topology = { kind = "ring", nodes = 4 }
link.latency = "5ms"
routing.strategy = "link_state"
handshake.auto = "all"
traffic = [
  { kind = "facts", to = "each", arrivals = "periodic", interval = "2s", start = "1s", count = 2 },
  { kind = "claims", from = "n0", to = "n1", arrivals = "periodic", interval = "1s", start = "5s", count = 1 },
]`

func TestFailuresOfTrustAndClaimsNameACounterexample(t *testing.T) {
	testsize.FullOnly(t)
	const (
		known    = "knowledge.facts = [{ id = 'f', known_by = '*' }]\n"
		ignorant = "knowledge.facts = [{ id = 'f', known_by = 'n0..n2' }]\n"
		mistaken = "knowledge.facts = [{ id = 'f', known_by = '*', wrong_at = 'n3' }]\n"
		liar     = known + "adversary = [{ nodes = 'n3', behaviour = 'lie', at = '9s' }]\n"
	)
	for _, c := range []struct{ keys, expr, want string }{
		{ignorant, "trust.levels.trusted == 12", "n3 knows no fact"},
		{ignorant, "not (trust.levels.trusted < 12)", "n3 knows no fact"},
		{ignorant, "(trust.levels.trusted > 9 || trust.met > 0) && trust.levels.trusted < 2", "as trusted (6 offending pairs"},
		{ignorant, "(claims.sent > 9 || trust.levels.blocked > 0 || trust.met > 0) && trust.levels.trusted < 2", "as trusted (6 offending"},
		{ignorant, "12 - trust.levels.trusted < 1", "n3 knows no fact"},
		{ignorant, "trust.levels.trusted == 2", "as trusted (6 offending pairs"},
		{ignorant, "trust.levels.trusted > 6 && trust.converged", "n3 knows no fact"},
		{mistaken, "trust.levels.trusted > 0 && trust.false_blocked == 0", "honest mistakes convict, here n3's"},
		{mistaken, "trust.false_accusations == 0", `n3 is mistaken about "f"`},
		{liar, "trust.blocked_attackers == trust.attacker_pairs", "n3 never lied"},
		{liar, "trust('n1', 'n3') == 'blocked'", "it is set to lie from 9s"},
		{liar + "trust.settle = '11.5s'\nfault = [{ kind = 'isolate', nodes = 'n3', at = '0s' }]", "trust.converged", "settle is 11.5s"},
		{known + "node = [{ id = 'n2', clock_offset = '45s' }]", "trust.met == 12", "their clocks differ by 45s"},
		{known + "fault = [{ kind = 'isolate', nodes = 'n1', at = '0s' }]", "claims.received == 1", "did not arrive"},
		{known + "fault = [{ kind = 'crash', nodes = 'n2', lose = 'identity', at = '6s', until = '7s' }]",
			"trust.levels.trusted == 12", "peers refuse its new key"},
		{known + "trust.quorum = 3", "claims.accepted / claims.sent == 1", "trust.quorum is 3, but n1 trusts 2 of 2"},
		{ignorant, "trust.trusted_ratio == 1", "n3 knows no fact"},
		{ignorant + "fault = [{ kind = 'crash', nodes = 'n2', at = '6s' }]", "trust.trusted_ratio == 1", "(4 offending pairs"},
		{known + "adversary = [{ nodes = 'n2', behaviour = 'lie' }, { nodes = 'n3', behaviour = 'lie', at = '9s' }]\n" +
			"action = [{ at = '8s', kind = 'block', node = 'n0', peer = 'n2' }]", "trust.exposed_ratio == 1", "no running honest node blocks n3"},
		{known + "trust.quorum = 3", "claims.decided_ratio == 1", "trust.quorum is 3, but n1 trusts 2 of 2"},
		{known + "fault = [{ kind = 'isolate', nodes = 'n1', at = '4s' }]", "claims.decided_ratio == 1", "did not arrive"},
		{known + "fault = [{ kind = 'crash', nodes = 'n0', at = '4s' }]", "claims.decided_ratio == 1", "due while the sender was down"},
		{known + "trust.min_age = '1m'", "claims.pending == 0", "because of trust.min_age"},
	} {
		s := mustLoad(t, "version = 5", acquainted, c.keys, fmt.Sprintf("expect = [{ at_end = %q }]", c.expr))
		report, err := explain.TraceFailure(s, mustRun(t, s, scenarios.Options{}), scenarios.Options{}, nil)
		require.NoError(t, err)
		require.NotNil(t, report, c.expr)
		summary := report.Cause.Answer[:min(3, len(report.Cause.Answer))]
		assert.Contains(t, strings.Join(summary, "\n"), c.want, c.expr)

		x, err := explain.ExplainFailure(past(t, s))
		require.NoError(t, err)
		assert.Subset(t, x.Answer, report.Cause.Answer, c.expr)
		assert.NotContains(t, textOf(x), "handshakes.overdue", c.expr)
	}
}

func TestOneForgottenClaimDoesNotHideSeveralThatWait(t *testing.T) {
	s := mustLoad(t, "version = 5", strings.Replace(acquainted, "count = 1", "count = 6", 1), `trust.quorum = 3
knowledge.facts = [{ id = "f", known_by = "*" }]
fault = [{ kind = "crash", nodes = "n1", lose = "state", at = "5.5s", until = "5.6s" }]
expect = [{ at_end = "claims.accepted == claims.sent" }]`)
	report, err := explain.TraceFailure(s, mustRun(t, s, scenarios.Options{}), scenarios.Options{}, nil)
	require.NoError(t, err)
	assert.Contains(t, report.Cause.Answer[0], "has not decided yet")
}

func TestACountOfPairsIsExplainedByOneThatLostTrust(t *testing.T) {
	s := mustLoad(t, `version = 5
duration = "12s"
topology = { kind = "ring", nodes = 6 }
handshake.auto = "neighbours"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", from = "n4", to = "n3", arrivals = "periodic", interval = "1s", start = "2s" }]
fault = [{ kind = "crash", nodes = "n3", lose = "identity", at = "6s", until = "7s" }]
expect = [{ at_end = "trust.levels.trusted == 1" }]`)
	report, err := explain.TraceFailure(s, mustRun(t, s, scenarios.Options{}), scenarios.Options{}, nil)
	require.NoError(t, err)
	require.NotNil(t, report)
	assert.Contains(t, report.Cause.Answer[0], "n3 rates n4")
}

func TestOnlyAPassedExpectationSuppressesAWarning(t *testing.T) {
	for trusted, want := range map[int]int{6: 0, 12: 1} {
		s := mustLoad(t, "version = 5", acquainted, "knowledge.facts = [{ id = 'f', known_by = 'n0..n2' }]",
			fmt.Sprintf("expect = [{ at_end = 'trust.levels.trusted == %d' }]", trusted))
		warnings := strings.Join(mustRun(t, s, scenarios.Options{}).Warnings, "\n")
		assert.Equal(t, want, strings.Count(warnings, "can never convince"), trusted)
	}
}

func TestAnOverriddenKeyIsNotBlamed(t *testing.T) {
	s := mustLoad(t, "version = 5", acquainted, `knowledge.facts = [{ id = "f", known_by = ["n0", "n1", "n3"] }]
fault = [{ kind = "crash", nodes = "n2", lose = "identity", at = "6s", until = "7s" }]
action = [
  { at = "8s", kind = "override", node = "n0", peer = "n2" },
  { at = "8s", kind = "override", node = "n1", peer = "n2" },
  { at = "8s", kind = "override", node = "n3", peer = "n2" },
]
expect = [{ at_end = "trust('n1', 'n2') == 'trusted'" }]`)
	s.Duration += s.Duration / 2 // until n0, which is no neighbour, has accepted the new key too
	report, err := explain.TraceFailure(s, mustRun(t, s, scenarios.Options{}), scenarios.Options{}, nil)
	require.NoError(t, err)
	assert.Contains(t, report.Cause.Answer, "n2 lost its identity in a restart at 7s")
}

func TestToleratedLiesAreToldFromUnseenOnes(t *testing.T) {
	const (
		keys = `trust = { model = "beta", threshold = "40%" }
knowledge.facts = [{ id = "f", known_by = "*" }]
adversary = [{ nodes = "n3", behaviour = "lie", at = "2s", until = "6s" }]
expect = [{ at_end = "trust.missed_liars == 0" }]`
		judged = "n0 judged 2 statements by n3 false, first at 3.005s"
		unseen = "no honest node judged a false proposal by n3"
		crash  = `fault = [{ kind = "crash", nodes = "n2", lose = "state", at = "6s", until = "6.5s" }]`
	)
	proposes := strings.Replace(acquainted, "count = 2", "count = 5", 1) // so a truth follows the lies
	onlyAnswers := strings.Replace(proposes, `to = "each"`, `from = "n0..n2", to = "each"`, 1)
	for _, c := range []struct{ base, fault, want, not string }{
		{proposes, "", judged, unseen},
		{onlyAnswers, "", unseen + ";", "not enough"},
		{onlyAnswers, crash, "restarts may have erased one", unseen},
	} {
		s := mustLoad(t, "version = 5", c.base, keys, c.fault)
		report, err := explain.TraceFailure(s, mustRun(t, s, scenarios.Options{}), scenarios.Options{}, nil)
		require.NoError(t, err)
		assert.Contains(t, strings.Join(report.Cause.Answer[:3], "\n"), c.want, textOf(report.Cause))
		assert.NotContains(t, textOf(report.Cause), c.not)

		x, err := explain.ExplainTrust(past(t, s), "n0", "n3", explain.AtTheEnd)
		require.NoError(t, err)
		assert.Equal(t, c.want == judged, strings.Contains(textOf(x), judged))
	}
}

func TestAMissedLiarIsNotBlamedOnTheWrongCause(t *testing.T) {
	for _, c := range []struct{ mistakes, want, not string }{
		{"", "a block waits for a second lie", "trust model"},
		{`, wrong_at = "n0..n2"`, "is mistaken about", "no honest node judged"},
	} {
		s := mustLoad(t, "version = 5", strings.Replace(acquainted, "count = 2", "count = 1", 1),
			`knowledge.facts = [{ id = "f", known_by = "*"`+c.mistakes+` }]
adversary = [{ nodes = "n3", behaviour = "lie", until = "2s" }]
expect = [{ at_end = "trust.missed_liars == 0" }]`)
		report, err := explain.TraceFailure(s, mustRun(t, s, scenarios.Options{}), scenarios.Options{}, nil)
		require.NoError(t, err)
		assert.Contains(t, textOf(report.Cause), c.want)
		assert.NotContains(t, textOf(report.Cause), c.not)
	}
}

// deaf ignores proofs.
type deaf struct{ trust.StateMachine }

func (d deaf) Judge(e trust.Evidence) trust.Level {
	if e.Kind == trust.Malicious {
		return e.Level
	}
	return d.StateMachine.Judge(e)
}

func TestTheSummarySaysWhyALiarWasMissed(t *testing.T) {
	const base = `version = 5
duration = "20s"
topology = { kind = "full", nodes = 3 }
handshake.auto = "all"
knowledge.facts = [{ id = "a", domain = "x", known_by = "*" }, { id = "b", domain = "y", known_by = "*" }]
expect = [{ at_end = "trust.missed_liars == 0" }]
traffic = [{ kind = "facts", from = "n2", arrivals = "periodic", interval = "2s", start = "1s", %s }]
adversary = [{ nodes = "n2", behaviour = "lie", %s }]`
	const crash = `fault = [{ kind = "crash", nodes = "n0", at = "9s", until = "10s", lose = "state" }]`
	o := scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) { return deaf{}, nil }}
	for _, c := range []struct{ traffic, liar, fault, want string }{
		{`to = "each", count = 1`, `domain = "y"`, "", "n2 said nothing that it knew to be false"},
		{`to = "n1", count = 4`, `at = "0s"`, "", "n0 received a valid proof against n2"},
		{`to = "each", count = 4`, `until = "2s"`, crash, "since it lost its state at 10s"},
	} {
		s := mustLoad(t, fmt.Sprintf(base, c.traffic, c.liar), c.fault)
		report, err := explain.TraceFailure(s, mustRun(t, s, o), o, nil)
		require.NoError(t, err)
		assert.Contains(t, strings.Join(report.Cause.Answer[:3], "\n"), c.want)
	}
	oneLie := mustLoad(t, fmt.Sprintf(base, `to = "each", count = 1`, `at = "0s"`))
	x, err := explain.ExplainTrust(past(t, oneLie), "n0", "n2", explain.AtTheEnd)
	require.NoError(t, err)
	assert.Contains(t, textOf(x), `"not a" (version 1) contradicts what it knows`)
}

func TestTooManyToleratedLiesNameThePair(t *testing.T) {
	s := mustLoad(t, `version = 5
duration = "10s"
topology = { kind = "full", nodes = 3 }
handshake.auto = "all"
trust.model = "beta"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", from = "n2", to = "n1", arrivals = "periodic", interval = "2s", start = "1s" }]
adversary = [{ nodes = "n2", behaviour = "lie" }]
expect = [{ at_end = "trust.tolerated_lies <= 2" }]`)
	report, err := explain.TraceFailure(s, mustRun(t, s, scenarios.Options{}), scenarios.Options{}, nil)
	require.NoError(t, err)
	assert.Contains(t, textOf(report.Cause), "n1 tolerated 5 lies from n2")
}
