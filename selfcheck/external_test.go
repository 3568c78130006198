package selfcheck

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/fuzz/oracle"
	"meshsim/fuzz/oracle/record"
	"meshsim/fuzz/swarm"
	"meshsim/internal/protocol/msgtype"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/testsize"
)

// Users may submit a message of any type, which generated scenarios don't do.
func TestSubmittedMessagesRaiseNoAlarm(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	stepwise := slices.DeleteFunc(Oracles(), func(o oracle.Oracle) bool { return oracle.CostOf(o).Derives || oracle.CostOf(o).Repeats })
	for seed := range sim.Seed(testsize.Pick(10, 120)) {
		s := swarm.DraftCloseUp(seed, 0).FilledIn()
		s.Actions = slices.Concat(s.Actions, madeUpSubmits(s), copiedSubmits(s))
		c, found, _ := oracle.Examine(s, stepwise, oracle.Options{OutcomeOnly: true})
		oracle.Release(c)
		assert.Empty(t, found.Signature, "seed %d: %s", seed, found.Detail)
	}
}

// madeUpSubmits returns a submit action for each protocol type, with a random time, sender and payload.
func madeUpSubmits(s *schema.Scenario) (actions []schema.Action) {
	random, nodes := rand.New(rand.NewPCG(uint64(s.Seed), 0)), must(topology.New(s)).Nodes
	for _, typ := range msgtype.All {
		payloads := []string{"", `{"seqno":"x","links":3}`}
		if strings.HasPrefix(typ.Payload, "{") {
			payloads = append(payloads, typ.Payload)
		}
		ends := random.Perm(len(nodes))
		actions = append(actions, schema.Action{
			At: time.Duration(random.Int64N(int64(s.Duration))), Node: nodes[ends[0]].ID,
			Kind: schema.Submit{Peer: nodes[ends[len(ends)-1]].ID, Type: typ.Name, Payload: payloads[random.IntN(len(payloads))]},
		})
	}
	return actions
}

// copiedSubmits returns actions that submit some of the run's own protocol messages shortly before or
// after their senders do. Unlike made-up messages, most of these are accepted.
func copiedSubmits(s *schema.Scenario) (actions []schema.Action) {
	ran, _, _ := oracle.Examine(s, nil, oracle.Options{OutcomeOnly: true})
	defer oracle.Release(ran)
	c := inspect(ran)
	random, copied := rand.New(rand.NewPCG(uint64(s.Seed), 1)), map[string]bool{}
	for _, i := range random.Perm(len(c.Events)) {
		e := &c.Events[i]
		if to, says := record.Says(e); says && to >= 0 && !copied[e.Type] && c.record.PayloadOf(e).BuiltIn {
			copied[e.Type] = true
			actions = append(actions, schema.Action{
				At: min(max(time.Duration(e.T)+time.Duration(random.IntN(20)-10)*time.Millisecond, 0), s.Duration-1), Node: c.Name(e.Node),
				Kind: schema.Submit{Peer: c.Name(to), Type: e.Type, Payload: strings.Clone(c.record.PayloadOf(e).Text)},
			})
		}
	}
	return actions
}
