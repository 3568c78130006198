//go:build linux && amd64 && (full || meshsim_host)

package commands

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

func TestCommandsShowScores(t *testing.T) {
	testsize.FullOnly(t)
	u := newUser(t, false)
	u.use("meshsim", false)
	const beta = " on-off-liar --set trust.model=beta --set trust.forgetting=0% --set trust.strikes=0"
	// n5 states five true facts, and repeats one lie.
	u.run(passed, "explain --trust n0 n5"+beta, `trusted since [^\n]*\(score 0.667`, "now has: score 0.750")
	u.run(passed, "inspect --at 19s --node n0"+beta, `peer n5 [^\n]*\n +trust model: score 0.750`)
	u.run(passed, "export --table trust --to csv"+beta, "first_block,model,seq\n", ",score 0.667")
	u.run(passed, "explain --trust n0 n1 --set trust.threshold=99%"+beta, "it has seen 5 verified facts")
	assert.NotContains(t, u.run(passed, "explain --trust n0 n5"+beta+" --set trust.strikes=3", "limit of strikes"), "strike 1")

	_, out := u.shell("meshsim explain" + beta + ` --set 'expect=[{at_end="trust.missed_liars == 0"}]'`)
	assert.Regexp(t, "(?s)score 0.750.*the trust model does not block n5", out)
	assert.NotContains(t, out, "trust.strikes counts")
}

func TestCommandsNameTheSharedRelay(t *testing.T) {
	testsize.FullOnly(t)
	u := newUser(t, false)
	u.use("meshsim", false)
	const (
		disjoint = " sybils --set trust.votes=disjoint"
		warns    = `at="5s",kind="warn",peer="n0",subject="n5"`
		warned   = ` --set trust.warnings=first_hand --set topology.kind=line --set 'action=[{node="n2",` + warns + `},{node="n3",` + warns + `}]'`
		why      = `does not count: its path shares n7 with that of n7`
	)
	u.run(passed, "explain --claim n7/n0/1"+disjoint, "1 of 2 confirmations", why)
	u.run(passed, "explain --trust n0 n7+1"+disjoint, why)
	u.run(passed, "inspect --at 50s --node n0"+disjoint, "being verified.*"+why+".*claim n7/n0/1.*"+why)
	u.run(passed, "explain --trust n0 n5"+disjoint+warned, "the accusation by n3 does not count: its path shares n[12] with that of n2")
	u.run(passed, "inspect --at 9s --node n0"+disjoint+warned, `by n2 \(counts as a vote`, `by n3 \(does not count`)
}
