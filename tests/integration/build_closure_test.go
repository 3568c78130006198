package integration

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trust"
)

// TestRunsEndAtTheClosure: whatever the seed, and so the order of messages, a run without
// conflicts ends with the levels that the closure foretells.
func TestRunsEndAtTheClosure(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const head = "[topology]\nkind = \"line\"\nnodes = 6\n[routing]\nstrategy = \"shortest_path\"\n[link]\nlatency = { uniform = [\"1ms\", \"90ms\"] }\n"
	const facts = "[[traffic]]\nkind = \"facts\"\nto = \"each\"\nrate = \"2/s\"\nstop = \"20s\"\n"
	const known = "[[knowledge.facts]]\nid = \"a\"\nknown_by = [\"n0\", \"n1\", \"n2\", \"n3\"]\n[[knowledge.facts]]\nid = \"b\"\nknown_by = [\"n3\", \"n4\"]\n[[knowledge.facts]]\nid = \"c\"\nknown_by = [\"n2\", \"n3\", \"n5\"]\n"
	for name, text := range map[string]string{
		"all":        "[handshake]\nauto = \"all\"\n",
		"neighbours": "[handshake]\nauto = \"neighbours\"\n",
		"local":      "[handshake]\nauto = \"all\"\n[trust]\nverify = \"local\"\n",
		"tell":       "[handshake]\nauto = \"neighbours\"\n[trust]\nintroductions = \"tell\"\n",
		"meet":       "[handshake]\nauto = \"neighbours\"\n[trust]\nintroductions = \"meet\"\nquorum = 1\n",
		"forgetful":  "[handshake]\nauto = \"neighbours\"\n[trust]\nintroductions = \"tell\"\n[[fault]]\nkind = \"crash\"\nlose = \"state\"\nnodes = [\"n0\", \"n2\"]\nat = \"10s\"\nuntil = \"11s\"\n",
		"operator":   "[handshake]\nauto = \"neighbours\"\n[[action]]\nkind = \"introduce\"\nat = \"1s\"\nnode = \"n1\"\npeer = \"n0\"\nsubject = \"n5\"\n",
	} {
		for seed := range 4 {
			s, err := scenariotest.Parse(head + text + facts + known)
			require.NoError(t, err)
			s.Seed, s.Duration = sim.Seed(seed), schema.Duration(60*time.Second)
			w := scenariotest.World(t, s, scenarios.Options{})
			w.Run(clock.Time(s.Duration))
			closure, err := assemble.Closure(s)
			require.NoError(t, err)
			for node := range sim.NodeID(6) {
				for peer := range sim.NodeID(6) {
					if node != peer {
						assert.Equal(t, closure.Level(node, peer).String(), trust.Level(w.Metrics().Peers().Level(node, peer)).String(), "%s, seed %d: n%d of n%d", name, seed, node, peer)
					}
				}
			}
		}
	}
}
