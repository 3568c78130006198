package mesh

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// A relay sees the challenge for n2, so it could answer with a key of its own, and then lie in n2's name.
func TestOnlyANodeItselfCanPresentANewKey(t *testing.T) {
	t.Parallel()
	for origin, want := range map[sim.NodeID]trust.Level{1: trust.Unknown, 2: trust.Blocked} {
		p := newProgram(t)
		p.hs[0].judgement.Warnings = WarnProof
		say := func(typ, payload string) []payload.Object {
			answers, _ := p.say(origin, typ, p.message(typ, payload, true))
			return answers
		}
		for _, answer := range say("HELLO", `{"session_nonce": "bm9uY2U=", "challenge": "d2hv"}`) {
			hello := answer.Object("payload")
			say("STATE_UPDATE", fmt.Sprintf(`{"in_reply_to": %q, "answer": %q}`, hello.Text("session_nonce"), p.sign(hello.Text("challenge")+"|n002|n000")))
		}
		for range 2 {
			say("FACT_PROPOSE", `{"fact": {"statement": "air", "domain": "physics"}, "holds": false}`)
		}
		assert.Equal(t, want, p.level(0, 2), "from n%d", origin)
	}
}

// n1 copies the id of n0's true proposal into a false one, which n2 rightly challenges.
func TestAShortAnswerToAnotherNodeProvesNothing(t *testing.T) {
	t.Parallel()
	s := newCourt(t, nil)
	s.command(0, Command{Kind: Propose, Peer: 2, Facts: []int{0}})
	copied := trace.EnvelopeID(s.hs[0].judgement.states[2].pending[0].ids[0]).String()
	members := fmt.Sprintf(`"cip": "1.0", "type": "FACT_CHALLENGE", "msg_id": %q, "timestamp": "2025-01-01T00:00:01Z",
		"sender": {"agent_id": "n002"}, "receiver": {"agent_id": "n001"},
		"payload": {"fact_ref": %q, "reason": "conflict", "incarnation": 1}`, idOf(77).String(), copied)
	text, err := ParsePayload([]byte("{" + members + "}"))
	require.NoError(t, err)
	challenge := s.hs[0].read(&Context{router: s.nodes[0]}, text, false)
	challenge.signature = challenge.key.sign([]byte(text))
	require.True(t, challenge.verify())
	assert.Equal(t, "trusted", s.present(false, s.states(2, 0, true), challenge).Trust)
}
