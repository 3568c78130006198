package oracle

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/internal/msgtype"
	"meshsim/internal/testsize"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign/internal/swarm"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// Users may submit a message of any type, which generated scenarios don't do.
func TestSubmittedMessagesRaiseNoAlarm(t *testing.T) {
	t.Parallel()
	stepwise := slices.DeleteFunc(Oracles(), func(o Oracle) bool { return o.cost.Derives || o.cost.Repeats })
	for seed := range sim.Seed(testsize.Pick(10, 100)) {
		s := withSubmits(swarm.DraftCloseUp(seed, 0).FilledIn())
		c, found, _ := Examine(s, stepwise, Options{OutcomeOnly: true})
		Release(c)
		assert.Empty(t, found.Signature, "seed %d: %s", seed, found.Detail)
	}
}

// withSubmits adds a submit action for each protocol type, with a random time, sender and payload.
func withSubmits(s *scenarios.Scenario) *scenarios.Scenario {
	random, nodes := rand.New(rand.NewPCG(uint64(s.Seed), 0)), must(s.Mesh()).Nodes
	for _, typ := range msgtype.All {
		payloads := []string{"", `{"seqno":"x","links":3}`}
		if strings.HasPrefix(typ.Payload, "{") {
			payloads = append(payloads, typ.Payload)
		}
		ends := random.Perm(len(nodes))
		s.Actions = append(s.Actions, schema.Action{
			At: time.Duration(random.Int64N(int64(s.Duration))), Node: nodes[ends[0]].ID,
			Kind: schema.Submit{Peer: nodes[ends[len(ends)-1]].ID, Type: typ.Name, Payload: payloads[random.IntN(len(payloads))]},
		})
	}
	return s
}
