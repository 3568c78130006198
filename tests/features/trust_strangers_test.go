package features_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/fuzz/oracle"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/world"
	"meshsim/selfcheck"
	"meshsim/sim"
	"meshsim/trust"
)

// In warnedOfStranger, n0 is away while n5 lies. Four witnesses then warn n0, which never meets n5.
const warnedOfStranger = `version = 5
duration = "60s"
topology = { kind = "full", nodes = 6 }
handshake.auto = "all"
trust.warnings = "first_hand"
knowledge.facts = [{ id = "a", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "5s", start = "2s" }]
adversary = [{ nodes = "n5", behaviour = "lie", at = "5s" }]
fault = [
  { kind = "partition", groups = [["n0"], ["*"]], at = "0s", until = "16s" },
  { kind = "crash", nodes = "n5", at = "15s" },
]
`

// conflictCounter blocks a peer at a limit of conflicts, and trusts every introduced peer.
type conflictCounter struct {
	trust.StateMachine
	limit     int
	tolerate  func(trust.Level) trust.Level // its answer to a conflict below the limit
	conflicts map[sim.NodeID]int
}

func (m conflictCounter) Judge(e trust.Evidence) trust.Level {
	switch e.Kind {
	case trust.Introduction:
		return trust.Trusted
	case trust.Conflict:
		if m.conflicts[e.Peer]++; m.conflicts[e.Peer] >= m.limit {
			return trust.Blocked
		}
		return m.tolerate(e.Level)
	}
	return m.StateMachine.Judge(e)
}

// countingAtN0 gives only n0 a conflictCounter, so that the witnesses stay the same.
func countingAtN0(limit int, tolerate func(trust.Level) trust.Level) scenarios.Options {
	return scenarios.Options{NewTrust: func(env world.NodeEnv) (trust.Model, error) {
		if env.Self != 0 {
			return nil, nil
		}
		return conflictCounter{limit: limit, tolerate: tolerate, conflicts: map[sim.NodeID]int{}}, nil
	}}
}

func keepLevel(l trust.Level) trust.Level { return l }

func TestWarningsAboutAStrangerReachTheModelAsAConflict(t *testing.T) {
	const suspected = "unknown to probing: introduction"
	alwaysTrust := func(trust.Level) trust.Level { return trust.Trusted }
	for _, c := range []struct {
		name     string
		options  scenarios.Options
		settings []string
		want     []string
	}{
		{"built in", scenarios.Options{}, nil, []string{suspected, "probing to blocked: conflict"}},
		{"one conflict blocks", countingAtN0(1, keepLevel), nil, []string{"unknown to blocked: conflict"}},
		{"two conflicts block", countingAtN0(2, keepLevel), nil, []string{suspected, "probing to blocked: conflict"}},
		{"a warning is no recommendation", countingAtN0(3, keepLevel), nil, []string{suspected}},
		{"a warning earns no trust", countingAtN0(2, alwaysTrust), []string{"trust.warners=4"}, []string{suspected}},
		{"a colluder spares its accomplice", countingAtN0(1, keepLevel),
			[]string{`adversary=[{ nodes = ["n0", "n5"], behaviour = "lie", at = "5s", collude = true }]`}, []string{suspected}},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := runJudging(t, warnedOfStranger, c.options, c.settings...)
			assert.Empty(t, r.violated)
			var changes []string
			for _, e := range r.updates {
				if e.Node == 0 && e.Peer == 5 {
					changes = append(changes, fmt.Sprintf("%v to %v: %v", e.From, e.To, e.Evidence))
				}
			}
			assert.Equal(t, c.want, changes)
		})
	}
}

func TestOraclesAcceptAModelThatBlocksAStranger(t *testing.T) {
	s, err := load.Bytes([]byte(warnedOfStranger), "stranger.toml")
	require.NoError(t, err)
	c, found, _ := oracle.Examine(assemble.WithNodes(s, countingAtN0(1, keepLevel)), selfcheck.Oracles(), oracle.Options{})
	oracle.Release(c)
	assert.Empty(t, found.Signature, found.Detail)
}
