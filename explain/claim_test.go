package explain_test

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/sim"
	"meshsim/trace"
)

// market is a mesh in which n1 makes claims, and n2 is mistaken about the sky.
const market = `version = 5
name = "market"
duration = "10s"
topology = { kind = "full", nodes = 6 }
link = { latency = "5ms" }
handshake = { auto = "all" }
trust = { anchors = ["n1", "n2", "n3"] }
[knowledge]
facts = [
  { id = "sea", known_by = ["n1", "n2", "n4"] },
  { id = "sky", known_by = ["n1", "n4"], wrong_at = ["n2"] },
]
sources = [{ uri = "https://x", tier = "medium", says = ["sea"] }]
`

// Explanations name the rule that decided a claim, or that keeps it waiting.
func TestExplainClaim(t *testing.T) {
	claim := func(at, node, peer, text string) string {
		return order(at, node, "kind = \"claim\"\npeer = \""+peer+"\"\nfact = "+text)
	}
	s := mustLoad(t, market+claim("2s", "n1", "n0", "\"sea\"\nsource = \"https://x\"")+claim("3s", "n1", "n5", `"sea"`)+claim("4s", "n4", "n0", `"sea"`)+
		claim("5s", "n1", "n3", `"sky"`)+claim("6s", "n1", "n0", "\"sky\"\nsource = \"https://x\"")+"[[fault]]\nkind = \"crash\"\nat = \"1s\"\nnodes = [\"n3\"]\nuntil = \"4.5s\"\n")
	for id, want := range map[string]string{
		"n1/n0/1": `n0 accepted it at 2.005s, because its source has tier medium or high and supports it
at n0
  n0 receives it from n1: "sea", citing https://x (tier medium)
    n1 claims "sea", citing https://x (LIP_EVIDENCE over n1 → n0 in 5ms)
  n0 accepted it at 2.005s, because its source has tier medium or high and supports it
    n1 claims "sea", citing https://x (LIP_EVIDENCE over n1 → n0 in 5ms)
`,
		"n1/n5": `n5 received it at 3.005s and has not decided yet
  1 of 2 confirmations (n2), 0 contradictions
at n5
  n5 receives it from n1: "sea", without a source
    n1 claims "sea" (LIP_EVIDENCE over n1 → n5 in 5ms)
`,
		"n4/": `n0 received it at 4.005s and has not decided yet
  pending because its sender is not trusted
  1 of 2 confirmations (n2), 0 contradictions
at n0
  n0 receives it from n4: "sea", without a source
    n4 claims "sea" (LIP_EVIDENCE over n4 → n0 in 5ms)
    n0 changes its trust in n4 from unknown to probing (handshake): n4 answered a challenge from n0
      n4 sends a message (HELLO_ACK over n4 → n0 in 5ms)
`,
		"n1/n3": `n3 has considered it disputed since 5.015s, because a trusted peer contradicts it (n2)
  0 of 2 confirmations, 1 contradiction (n2)
at n3
  n3 receives it from n1: "sky", without a source
    n1 claims "sky" (LIP_EVIDENCE over n1 → n3 in 5ms)
  n3 has considered it disputed since 5.015s, because a trusted peer contradicts it (n2)
    n1 claims "sky" (LIP_EVIDENCE over n1 → n3 in 5ms)
    n2 answers "not sky" (LIP_CONFLICT over n2 → n3 in 5ms)
      n3 has trusted n2 from the start, as an anchor
`,
	} {
		x, err := explain.ExplainClaim(past(t, s), id)
		require.NoError(t, err)
		assert.Equal(t, want, tree(x))
	}
	x, err := explain.ExplainTrust(past(t, s), "n0", "n1", explain.AtTheEnd)
	require.NoError(t, err)
	assert.Contains(t, tree(x), `  n0 changes its trust in n1 from trusted to probing (conflict): n1 cited a source that does not support its statement
    n1 claims "sky", citing https://x (LIP_EVIDENCE over n1 → n0 in 5ms)
`)
}

// Peers that were asked and did not answer are listed.
func TestExplainClaimWithoutAnswers(t *testing.T) {
	s := mustLoad(t, market+order("2s", "n4", "kind = \"claim\"\npeer = \"n0\"\nfact = \"sea\"")+"[[fault]]\nkind = \"crash\"\nat = \"1s\"\nnodes = [\"n2\", \"n3\"]\n")
	x, err := explain.ExplainClaim(past(t, s), "n4/n0/1")
	require.NoError(t, err)
	assert.Equal(t, "  asked, no answer yet: n2, n3", x.Answer[3])
}

// A trace of another engine version explains a claim at each node that received it. The
// trace is written by hand.
func TestExplainClaimOfAForeignTrace(t *testing.T) {
	var out bytes.Buffer
	names := []string{"n0", "n1", "n2", "n3"}
	w, err := trace.NewWriter(&out, names, trace.Header{Engine: 99, Epoch: time.Unix(0, 0)}, everything)
	require.NoError(t, err)
	seq := uint64(0)
	emit := func(e trace.Event) {
		seq++
		e.T, e.Seq = 1000, seq
		w.Emit(&e)
	}
	letter := func(typ string, from, to sim.NodeID) {
		emit(trace.Event{Kind: trace.EnvelopeDelivered, Node: to, Peer: from, Payload: trace.Payload{
			ID: trace.EnvelopeID{byte(seq + 1)}, Type: typ, Control: true, Origin: from, Destination: to, Path: []sim.NodeID{from, to}, Latency: time.Millisecond}})
	}
	trusts := func(node, peer sim.NodeID) {
		emit(trace.Event{Kind: trace.TrustUpdated, Node: node, Peer: peer, Payload: trace.Payload{From: 1, To: 2, Evidence: 2, By: "local"}})
	}
	claim := func(id string, kind trace.Kind, node sim.NodeID, p trace.Payload, because ...uint64) {
		p.Claim = id
		emit(trace.Event{Kind: kind, Node: node, Peer: 1, Payload: p, Cause: seq, Because: because})
	}
	received := trace.Payload{Statement: "sea", Holds: true, Source: "https://x", Tier: "low"}
	trusts(0, 2)                                                                                                    // 1
	trusts(0, 1)                                                                                                    // 2
	letter("LIP_EVIDENCE", 1, 0)                                                                                    // 3
	claim("7c01", trace.ClaimReceived, 0, received)                                                                 // 4
	letter("LIP_EVIDENCE", 2, 0)                                                                                    // 5
	letter("LIP_EVIDENCE", 3, 0)                                                                                    // 6
	claim("7c01", trace.ClaimResolved, 0, trace.Payload{State: "accepted", Rule: 6, Voices: []sim.NodeID{2, 3}}, 5) // 7
	letter("LIP_EVIDENCE", 1, 2)                                                                                    // 8
	claim("7c01", trace.ClaimReceived, 2, received)                                                                 // 9
	claim("7d02", trace.ClaimReceived, 3, received)                                                                 // 10
	claim("7d02", trace.ClaimResolved, 3, trace.Payload{State: "disputed", Rule: 3})
	claim("7d0", trace.ClaimReceived, 3, received)
	claim("7d03", trace.ClaimReceived, 3, received)
	claim("7d03", trace.ClaimResolved, 3, trace.Payload{State: "dropped"})
	require.NoError(t, w.End(trace.EndLine{Events: seq, Verdict: "passed"}))
	p := ofTrace(t, strings.SplitAfter(out.String(), "\n"))

	x, err := explain.ExplainClaim(p, "7c")
	require.NoError(t, err)
	assert.Equal(t, "what happened to claim 7c01", x.Question)
	assert.Equal(t, `n0 accepted it at 1µs, because enough other trusted peers agree (n2, n3)
n2 received it at 1µs and has not decided yet
at n0
  n0 receives it from n1: "sea", citing https://x (tier low)
    n1 sends a message (LIP_EVIDENCE over n1 → n0 in 1ms)
    n0 changes its trust in n1 from probing to trusted (verified): a statement by n1 matches a fact that n0 knows first-hand
  n0 accepted it at 1µs, because enough other trusted peers agree (n2, n3)
    n2 sends a message (LIP_EVIDENCE over n2 → n0 in 1ms)
      n0 changes its trust in n2 from probing to trusted (verified): a statement by n2 matches a fact that n0 knows first-hand
    n3 sends a message (LIP_EVIDENCE over n3 → n0 in 1ms)
      n0 has trusted n3 from the start, as an anchor
at n2
  n2 receives it from n1: "sea", citing https://x (tier low)
    n1 sends a message (LIP_EVIDENCE over n1 → n2 in 1ms)
`, tree(x))
	for id, want := range map[string]string{
		"7d02": "n3 has considered it disputed since 1µs, because a trusted peer contradicts it",
		"7d0":  "n3 received it at 1µs and has not decided yet",
		"7d03": "n3 dropped it at 1µs, because the claim queue was full",
	} {
		x, err := explain.ExplainClaim(p, id)
		require.NoError(t, err)
		assert.Equal(t, []string{want}, x.Answer)
	}
	_, err = explain.ExplainClaim(p, "7d")
	assert.EqualError(t, err, `3 claim ids begin with "7d", such as 7d02 and 7d0; give a longer prefix`)
	_, err = explain.ExplainClaim(p, "x")
	assert.ErrorContains(t, err, `there is no claim "x" in this run`)
}

func TestWrongClaimIDListsTheRightOnes(t *testing.T) {
	p := past(t, mustLoad(t, `version = 5
duration = "3s"
topology = { kind = "full", nodes = 2 }
handshake.auto = "all"
knowledge.facts = [{ id = "bridge", known_by = "n0" }]
action = [{ at = "2s", kind = "claim", node = "n0", peer = "n1", fact = "bridge" }]
expect = [{ at_end = "claim('bridge', 'n1') == 'pending'" }]`))
	const hint = `a claim's id is SENDER/RECEIVER/N, and nodes received n0/n1/1 ("bridge")`
	_, err := explain.ExplainClaim(p, "bridge")
	assert.EqualError(t, err, `there is no claim "bridge" in this run; `+hint)
	x, err := explain.ExplainFailure(p)
	require.NoError(t, err)
	assert.Contains(t, textOf(x), hint)
}
