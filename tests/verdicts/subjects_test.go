package verdicts

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/verdict/expect"
)

const (
	twoFlows = `topology = { kind = "line", nodes = 4 }
handshake.auto = "all"
traffic = [
  { name = "far", from = "n0", to = "n3", rate = "10/s" },
  { name = "near", from = "n0", to = "n1", rate = "10/s", deadline = "1s" },
  { kind = "requests", from = "n0", to = "n1", rate = "1/s" },
]
`
	twoStatements = `topology = { kind = "full", nodes = 4 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "6s", start = "1s" }]
`
)

func resultOf(t *testing.T, text, check string) expect.Result {
	s := scenariotest.MustParse(t, text+"\nexpect = [{ "+check+" }]")
	return scenariotest.Run(t, s, scenarios.Options{}).Expectations[0]
}

func TestCheckWithoutItsSubjectIsVacuous(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const (
		dead     = twoFlows + `link.loss = "100%"`
		stalled  = twoFlows + "session.enabled = true\nrouting.max_hops = 2"
		silent   = "topology = { kind = \"ring\", nodes = 4 }\nhandshake.auto = \"all\"\n"
		late     = silent + `traffic = [{ rate = "5/s", start = "3s" }]` + "\n"
		crash    = `fault = [{ kind = "crash", nodes = "n0", at = "2s" }]`
		paused   = `fault = [{ kind = "pause", nodes = "*", at = "2s", until = "6s" }]`
		shortLie = `adversary = [{ nodes = "n3", behaviour = "lie", at = "3s", until = "5s" }]`
		unmet    = twoStatements + "link.loss = '100%'\n" + `adversary = [{ nodes = "n3", behaviour = "lie" }]`
		fair     = `always = "trust.false_blocked == 0"`
		caught   = `at_end = "trust.missed_liars == 0"`
	)
	for _, c := range []struct{ text, check, verdict, note string }{
		{twoFlows, `at_end = "traffic.flows.near.late == 0"`, expect.Passed, ""},
		{twoFlows, `always = "traffic.flows.far.late == 0 && traffic.lost == 0"`, expect.Vacuous, "messages have no deadline"},
		{twoFlows, `at_end = "traffic.requests.timed_out == 0"`, expect.Vacuous, "requests have no deadline"},
		{twoFlows, `always = "envelope.hops <= 4"`, expect.Passed, ""},
		{twoFlows, `at_end = "sessions.lost == 0"`, expect.Vacuous, "has no sessions"},
		{twoFlows, `at_end = "sessions.lost == 0 or sessions.overflow == 0"`, expect.Vacuous, "has no sessions"},
		{twoFlows, `at_end = "traffic.lost > 0 || sessions.lost == 0"`, expect.Vacuous, "has no sessions"},
		{twoFlows, `at_end = "sessions.lost == 0 or traffic.lost == 0"`, expect.Passed, ""},
		{dead, `always = "envelope.hops <= 4"`, expect.Vacuous, "no such envelope was delivered"},
		{dead, `at_end = "trust.levels.blocked == 0"`, expect.Vacuous, "completed a handshake"},
		{dead, `at_end = "traffic.lost_by.hop_limit == 0"`, expect.Vacuous, "no message was delivered"},
		{stalled, `at_end = "traffic.lost_by.hop_limit == 0"`, expect.Vacuous, "stalled in sessions"},
		{stalled, `at_end = "traffic.flows.near.lost_by.hop_limit == 0"`, expect.Passed, ""},
		{stalled, `at_end = "traffic.lost_by.queue_full == 0"`, expect.Passed, ""},
		{silent, `at_end = "traffic.delivered == traffic.due"`, expect.Vacuous, "has no messages"},
		{silent, `always = "0.9 * traffic.sent <= traffic.delivered and sessions.lost == 0"`, expect.Vacuous, "has no sessions"},
		{silent, `at_end = "claims.accepted == claims.sent"`, expect.Vacuous, "has no claims"},
		{silent, `at_end = "traffic.delivered == traffic.sent and trust.levels.trusted == 0"`, expect.Passed, "has no messages"},
		{twoFlows, `at_end = "sessions.lost + traffic.lost == 0"`, expect.Passed, "has no sessions"},
		{silent, `at_end = "claims.received == claims.sent"`, expect.Vacuous, "has no claims"},
		{silent, `always = "traffic.sent >= 0.9 * traffic.due"`, expect.Vacuous, "has no messages"},
		{silent, `at_end = "traffic.sent + claims.sent == 0"`, expect.Passed, ""},
		{twoFlows, `always = "traffic.sent == traffic.due and trust.met <= 12"`, expect.Passed, ""},
		{silent, `at_end = "claims.sent == 0 or claims.received == claims.sent"`, expect.Passed, ""},
		{silent, `settles = "traffic.sent == traffic.due", by = "1s"`, expect.Vacuous, "has no messages"},
		{late, `settles = "traffic.sent == traffic.due", by = "1s"`, expect.Passed, ""},
		{late + crash, `settles = "traffic.sent == traffic.due", by = "1s"`, expect.Failed, ""},
		{dead, `at_end = "trust.levels.trusted == trust.met and traffic.sent > 0"`, expect.Vacuous, "completed a handshake"},
		{dead, `at_end = "trust.met - trust.levels.trusted == 0"`, expect.Vacuous, "completed a handshake"},
		{unmet, `at_end = "trust.blocked_attackers == trust.met_liars"`, expect.Vacuous, "could have lied"},
		{unmet, `eventually = "trust.blocked_attackers == trust.met_attackers"`, expect.Vacuous, "met or blocked"},
		{late + paused, `eventually = "traffic.sent < traffic.due"`, expect.Passed, ""},
		{twoFlows, `at_end = "node('n0').traffic.sent > node('n2').traffic.sent"`, expect.Passed, ""},
		{twoStatements + shortLie, `always = "trust.levels.blocked <= trust.met_liars"`, expect.Passed, ""},
		{dead, `at_end = "let met = trust.met; trust.levels.trusted == met"`, expect.Vacuous, "completed a handshake"},
		{dead, `at_end = "trust.levels.probing == 0"`, expect.Vacuous, "completed a handshake"},
		{silent, `at_end = "all(nodes, node(#).traffic.sent == node(#).traffic.due)"`, expect.Vacuous, "has no messages"},
		{twoFlows, `at_end = "all(nodes, node(#).traffic.sent == node(#).traffic.due)"`, expect.Passed, ""},
		{silent, `at_end = "claims.sent == 0 and claims.received == claims.sent"`, expect.Passed, "has no claims"},
		{silent, fair, expect.Vacuous, "no node can be accused"},
		{silent + `trust.on_replay = "malicious"`, fair, expect.Passed, ""},
		{silent, `at_end = "trust.false_blocked == 0 and trust.met == 12"`, expect.Passed, "no node can be accused"},
		{twoStatements, fair, expect.Passed, ""},
		{twoStatements, caught, expect.Vacuous, "has no liars"},
		{twoStatements + shortLie, caught, expect.Vacuous, "could have lied"},
		{twoStatements + `adversary = [{ nodes = "n3", behaviour = "lie", at = "3s", until = "8s" }]`, `at_end = "trust.met_liars == 3"`, expect.Passed, ""},
		{twoStatements + `adversary = [{ nodes = "n3", behaviour = "sybil", count = 2 }]`, caught, expect.Vacuous, "use trust.trusted_liars"},
		{silent + `adversary = [{ nodes = "n3", behaviour = "blackhole" }]`, `at_end = "trust.trusted_liars == 0"`, expect.Passed, ""},
	} {
		r := resultOf(t, c.text, c.check)
		assert.Equal(t, c.verdict, r.Verdict, c.check)
		assert.Contains(t, r.Note, c.note, c.check)
	}
}

func TestRunThatSendsNoClaimIsUnexercisedUnlessAFaultIsWhy(t *testing.T) {
	t.Parallel()
	const mesh = `topology = { kind = "ring", nodes = 4 }
handshake.auto = "all"
knowledge.facts = [{ id = "c", known_by = "*" }]
`
	for text, want := range map[string]bool{
		`traffic = [{ kind = "claims", from = "n0", rate = "0.001/s" }]`: true,
		`traffic = [{ kind = "claims", from = "n0", rate = "5/s", start = "2s" }]
fault = [{ kind = "crash", nodes = "n0", at = "1s" }]`: false,
	} {
		r := resultOf(t, mesh+text, `at_end = "claims.received == claims.sent"`)
		assert.Equal(t, expect.Vacuous, r.Verdict, text)
		assert.Equal(t, want, r.Unexercised, text)
	}
}

func TestCheckThatEndsUnknownShowsNoEarlierValue(t *testing.T) {
	t.Parallel()
	for _, form := range []string{"always", "settles"} {
		r := resultOf(t, twoFlows+`fault = [{ kind = "crash", nodes = "*", at = "5s" }]`, form+` = "routing.converged"`)
		assert.Equal(t, [2]string{expect.Vacuous, "routing.converged = undefined"}, [2]string{r.Verdict, r.Value}, form)
	}
}

func TestPassPointsOutASilentSender(t *testing.T) {
	t.Parallel()
	const check = `always = "last('1s').traffic.delivery_ratio > 0.9"`
	for _, kind := range []string{"crash", "pause"} {
		r := resultOf(t, twoFlows+`fault = [{ kind = "`+kind+`", nodes = "n0", at = "5s" }]`, check)
		assert.True(t, r.FailsWithUnsent, kind)
	}
}

func TestCheckOfConnectedNodesDoesNotExcuseOtherLosses(t *testing.T) {
	t.Parallel()
	const mesh = `topology = { kind = "line", nodes = 4 }
adversary = [{ nodes = "n2", behaviour = "blackhole" }]
traffic = [{ from = "n0", to = ["n1", "n3"], rate = "10/s" }]`
	for metric, want := range map[string]string{"delivery_ratio": expect.Passed, "connected.delivery_ratio": expect.Vacuous} {
		r := resultOf(t, mesh, `at_end = "traffic.latency_ns.max < '1s' and traffic.`+metric+` > 0.2"`)
		assert.Equal(t, want, r.Verdict, metric)
	}
}
