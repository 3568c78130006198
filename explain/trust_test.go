package explain_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/trace"
)

// hearsay is a line in which n0 can judge n1 and n2 itself, and n3 and n4 by what those
// two say; n4 lies from 10 s on. n0 believes their warnings, which it gets because they trust it.
const hearsay = `version = 5
name = "hearsay"
seed = 3
duration = "30s"
topology = { kind = "line", nodes = 6 }
link = { latency = "5ms" }
handshake = { auto = "all" }
trust = { warnings = "first_hand" }
[knowledge]
facts = [
  { id = "air", domain = "air", known_by = ["n0", "n1", "n2"] },
  { id = "sea", domain = "sea", known_by = ["n1", "n2", "n3", "n4"] },
]
[[adversary]]
nodes = ["n4"]
behaviour = "lie"
start = "10s"
[[traffic]]
kind = "facts"
from = ["n1", "n2"]
to = ["n0"]
domain = "air"
rate = "1/s"
stop = "5s"
[[traffic]]
kind = "facts"
from = ["n3", "n4"]
to = ["n0"]
domain = "sea"
rate = "1/s"
start = "5s"
[[traffic]]
kind = "facts"
from = ["n0"]
to = "each"
domain = "air"
rate = "1/s"
arrivals = "periodic"
count = 1
`

// tree is an explanation as text, with the grounds of a step indented below it.
func tree(x *explain.Explanation) string {
	var b strings.Builder
	for _, l := range x.Answer {
		fmt.Fprintln(&b, l)
	}
	var tell func(s *explain.Step, indent string)
	tell = func(s *explain.Step, indent string) {
		fmt.Fprintf(&b, "%s%s\n", indent, s.Text)
		for i := range s.Grounds {
			tell(&s.Grounds[i], indent+"  ")
		}
	}
	for _, a := range x.Accounts {
		fmt.Fprintln(&b, a.Title)
		for i := range a.Steps {
			tell(&a.Steps[i], "  ")
		}
	}
	return b.String()
}

const convinced = `changes of n0's trust in n4
  n0 changes its trust in n4 from unknown to probing (handshake): n4 answered a challenge from n0
    n4 sends a message (HELLO_ACK over n4 → n3 → n2 → n1 → n0 in 20ms)
  n0 changes its trust in n4 from probing to trusted (verified): a statement by n4 was confirmed by n1, n2, which n0 trusts
    n4 states "sea" (FACT_PROPOSE over n4 → n3 → n2 → n1 → n0 in 20ms)
    n1 confirms "sea" (FACT_CONFIRM over n1 → n0 in 5ms)
      n0 changes its trust in n1 from probing to trusted (verified): a statement by n1 matches a fact that n0 knows first-hand
        n1 states "air" (FACT_PROPOSE over n1 → n0 in 5ms)
    n2 confirms "sea" (FACT_CONFIRM over n2 → n1 → n0 in 10ms)
      n0 changes its trust in n2 from probing to trusted (verified): a statement by n2 matches a fact that n0 knows first-hand
        n2 states "air" (FACT_PROPOSE over n2 → n1 → n0 in 10ms)
`

const warned = `  n0 changes its trust in n4 from trusted to probing (conflict): n4 was accused by n1, n2, which n0 trusts
    n1 warns about n4 (INTENT over n1 → n0 in 5ms)
      n0 rates n1 as trusted (explained above)
    n2 warns about n4 (INTENT over n2 → n1 → n0 in 10ms)
      n0 rates n2 as trusted (explained above)
`

// The explanation says who convinced whom, and why they were believed, at a time and at
// the end. A thin trace gives the same answer as the scenario.
func TestExplainTrust(t *testing.T) {
	s := mustLoad(t, hearsay)
	then, err := explain.ExplainTrust(past(t, s), "n0", "n4", 11*time.Second)
	require.NoError(t, err)
	assert.Equal(t, "n0's trust in n4 at 11s", then.Question)
	assert.Equal(t, "trusted since 5.821539777s: a statement by n4 was confirmed by n1, n2, which n0 trusts\n"+convinced, tree(then))
	end, err := explain.ExplainTrust(past(t, s), "n0", "n4", explain.AtTheEnd)
	require.NoError(t, err)
	assert.Equal(t, `probing since 12.682472358s: n4 was accused by n1, n2, which n0 trusts
missing: a new proof; "sea" (version 1) has already been used
missing: "not sea" (version 2) is no longer being verified; n4 would have to repeat it
113 messages from n4 to n0 did not arrive:
  113 × blocked at n3, because n3 blocked n4 at 12.677s
`+convinced+warned, tree(end))
	assert.Equal(t, end.Accounts[0].Steps[2].T, end.Accounts[0].Steps[2].Grounds[1].T, "the last voice made it so")
	other, err := explain.ExplainTrust(past(t, s), "n1", "n4", explain.AtTheEnd)
	require.NoError(t, err)
	assert.Contains(t, tree(other), "contradicts a fact that n1 knows first-hand\n    n0 forwards evidence: n4 states \"not sea\" (FACT_PROPOSE over n0 → n1 in 5ms")
	thin, err := explain.ExplainTrust(ofTrace(t, record(t, s, scenarios.Options{}, trace.Filter{Level: trace.LevelSummary})), "n0", "n4", explain.AtTheEnd)
	require.NoError(t, err)
	assert.Equal(t, end, thin)
}

// A trace of another engine version explains as much as it contains: who, perhaps when,
// but not what.
func TestExplainTrustOfAForeignTrace(t *testing.T) {
	s := mustLoad(t, hearsay)
	foreign := func(level trace.Level) *explain.RecordedRun {
		lines := record(t, s, scenarios.Options{}, trace.Filter{Level: level})
		lines[0] = strings.Replace(lines[0], fmt.Sprintf(`"engine":%d`, scenarios.Engine), `"engine":99`, 1)
		return ofTrace(t, lines)
	}
	whole, err := explain.ExplainTrust(foreign(trace.LevelAll), "n0", "n4", explain.AtTheEnd)
	require.NoError(t, err)
	require.Len(t, whole.Notes, 1)
	assert.Contains(t, tree(whole), "n1 sends a message (FACT_CONFIRM over n1 → n0 in 5ms)\n      n0 changes its trust in n1 from probing to trusted")
	assert.NotContains(t, tree(whole), "missing")
	thin, err := explain.ExplainTrust(foreign(trace.LevelSummary), "n0", "n4", explain.AtTheEnd)
	require.NoError(t, err)
	assert.Contains(t, tree(thin), "was confirmed by n1, n2, which n0 trusts\n    the vote of n1 was counted\n      n0 changes its trust in n1 from probing to trusted")
	nothing, err := explain.ExplainTrust(foreign(trace.LevelSummary), "n0", "n4", 0)
	require.NoError(t, err)
	assert.Equal(t, []string{"the trace records no change: n0 either does not know n4 or has trusted it from the start"}, nothing.Answer)
	for want, pair := range map[string][2]string{`there is no node "n9"`: {"n0", "n9"}, "n1 has no trust level for itself; give two different nodes": {"n1", "n1"}} {
		_, err = explain.ExplainTrust(foreign(trace.LevelSummary), pair[0], pair[1], explain.AtTheEnd)
		assert.EqualError(t, err, want)
	}
	_, err = explain.ExplainTrust(past(t, s), "n9", "n0", explain.AtTheEnd)
	assert.EqualError(t, err, `there is no node "n9" (did you mean "n0"?)`)
	_, err = explain.ExplainTrust(past(t, s), "n1", "n0", time.Hour)
	assert.ErrorContains(t, err, "is outside the run")
}

// village is a line in which the nodes know what is said below.
const village = `version = 5
name = "village"
duration = "20s"
topology = { kind = "line", nodes = 5 }
link = { latency = "5ms" }
`

// tells is traffic in which a node tells another one all it knows, once a second.
func tells(from, to, more string) string {
	return fmt.Sprintf("[[traffic]]\nkind = \"facts\"\narrivals = \"periodic\"\ninterval = \"1s\"\nfrom = [%q]\nto = [%q]\n%s\n", from, to, more)
}

func order(at, node, text string) string {
	return fmt.Sprintf("[[action]]\nat = %q\nnode = %q\n%s\n", at, node, text)
}

// Each kind of evidence is listed with its grounds.
func TestExplainTrustByItsEvidence(t *testing.T) {
	const all, air = "handshake = { auto = \"all\" }\n", "[[knowledge.facts]]\nid = \"air\"\n"
	warnings := all + "trust = { anchors = [\"n1\"], warnings = \"first_hand\" }\n" + air + "known_by = [\"n0\", \"n2\"]\n" + tells("n2", "n0", "") +
		order("5s", "n1", "kind = \"warn\"\npeer = \"n0\"\nsubject = \"n3\"") + order("6s", "n2", "kind = \"warn\"\npeer = \"n0\"\nsubject = \"n3\"")
	introduction := "[handshake]\nauto = \"neighbours\"\n" + air + "known_by = [\"n0\", \"n1\"]\n" + order("2s", "n1", "kind = \"introduce\"\npeer = \"n0\"\nsubject = \"n3\"")
	for name, c := range map[string]struct {
		text string
		a, b string
		want []string
	}{
		"introduction": {introduction + tells("n1", "n0", "start = \"1s\""), "n0", "n3", []string{
			"probing since 2.005s: a peer that n0 trusts introduced n3",
			"missing: n3 has not answered a challenge from n0: no handshake was started",
			"    n1 introduces n3 (INTENT over n1 → n0 in 5ms)\n      n0 changes its trust in n1 from probing to trusted (verified)",
		}},
		"introduction that counts later": {introduction + tells("n1", "n0", "start = \"5s\""), "n0", "n3", []string{
			"probing since 5.005s: a peer that n0 trusts introduced n3",
			"    n1 introduces n3 (INTENT over n1 → n0 in 5ms)\n      n0 changes its trust in n1 from probing to trusted (verified)",
			"    n1 states \"air\" (FACT_PROPOSE",
		}},
		"introduction of who is met": {strings.Replace(introduction, "neighbours", "all", 1), "n0", "n3", []string{"missing: n3 has not sent n0 any statement\nchanges"}},
		"introduction by who is not trusted": {introduction, "n0", "n3", []string{
			"unknown\nmissing: n3 has not answered a challenge from n0: no handshake was started\nn1 introduced it, but n0 does not trust n1\n",
		}},
		"warnings": {warnings, "n0", "n3", []string{
			"blocked since 6.01s: n3 was accused by n1, n2, which n0 trusts\nonly an operator can lift the block\n",
			"    n1 warns about n3 (INTENT over n1 → n0 in 5ms)\n      n0 has trusted n1 from the start, as an anchor\n",
			"    n2 warns about n3 (INTENT over n2 → n1 → n0 in 10ms)\n      n0 changes its trust in n2 from probing to trusted (verified)",
		}},
		"one warning": {strings.ReplaceAll(warnings, "6s", "20s"), "n0", "n3", []string{"n3 has not sent n0 any statement\nn1 accused it\n"}},
		"warnings that did their part": {strings.Replace(warnings, "\"n2\"]", "\"n2\", \"n3\"]", 1) + tells("n3", "n0", "count = 1"), "n0", "n3", []string{
			"missing: a new proof; \"air\" (version 1) has already been used\nchanges of n0's trust in n3\n", "its trust in n3 from trusted to probing (conflict): n3 was accused by n1, n2, which n0 trusts",
		}},
		"override": {warnings + order("8s", "n0", "kind = \"override\"\npeer = \"n3\""), "n0", "n3", []string{"an operator lifted the block on n3\n    n0 → n3: operator: override"}},
		"anchor":   {warnings, "n0", "n1", []string{"trusted from the start: n1 is an anchor\n"}},
		"decay": {all + "trust = { decay = \"3s\" }\n" + air + "known_by = [\"n0\", \"n2\"]\n" + tells("n2", "n0", "count = 1\nstart = \"1s\""), "n0", "n2", []string{
			"n0 changes its trust in n2 from trusted to probing (decay): n0 has heard nothing from n2 since 1.01s",
			"missing: \"air\" (version 1) is no longer being verified; n2 would have to repeat it\nchanges",
		}},
		"contradiction": {all + air + "known_by = [\"n0\"]\nwrong_at = [\"n2\"]\n" + tells("n2", "n0", ""), "n0", "n2", []string{
			"its trust in n2 from probing to blocked (conflict): a statement by n2 contradicts a fact that n0 knows first-hand\n    n2 states \"not air\" (FACT_PROPOSE",
			"only an operator can lift the block\nconvicted by statements that contradict first-hand knowledge, witnessed directly\n",
			"n2 told n0 \"not air\" (version 1), dated 1s\nchanges of n0's trust in n2\n", // no word of messages that are refused since
		}},
		"before it met": {air + "known_by = [\"n0\", \"n2\"]\n" + tells("n2", "n0", "") +
			"[[traffic]]\nkind = \"handshakes\"\narrivals = \"periodic\"\ninterval = \"1s\"\nstart = \"5s\"\ncount = 1\nfrom = [\"n0\"]\nto = [\"n2\"]\n", "n0", "n2", []string{
			"its trust in n2 from probing to trusted (verified): a statement by n2 matches a fact that n0 knows first-hand\n    n2 states \"air\" (FACT_PROPOSE over n2 → n1 → n0 in 10ms)\n    n2 sends a message (HELLO_ACK",
		}},
		"another life": {all + air + "known_by = [\"n0\", \"n2\"]\n" + tells("n2", "n0", "count = 1\nstart = \"1s\"") +
			"[[fault]]\nkind = \"crash\"\nnodes = [\"n0\"]\nat = \"5s\"\nuntil = \"6s\"\nlose = \"state\"\n", "n0", "n2", []string{
			"changes of n0's trust in n2\n  n0: node restarted (incarnation 2), lost its state\n  n0 changes its trust in n2 from unknown to probing (handshake)",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			x, err := explain.ExplainTrust(past(t, mustLoad(t, village+c.text)), c.a, c.b, explain.AtTheEnd)
			require.NoError(t, err)
			for _, want := range c.want {
				assert.Contains(t, tree(x), want)
			}
		})
	}
}

// Trust lost by a replay is explained by the message that was refused.
func TestExplainTrustOfAReplay(t *testing.T) {
	framing, err := load.File(nil, "replay-framing")
	require.NoError(t, err)
	x, err := explain.ExplainTrust(past(t, framing), "a", "b", explain.AtTheEnd)
	require.NoError(t, err)
	assert.Contains(t, tree(x), "a changes its trust in b from probing to blocked (malicious): a message from b was replayed\n    a drops it: the packet reused a message id")
}

// What is missing for trust comes from the node's own state.
func TestExplainMissingTrust(t *testing.T) {
	const facts = "[[knowledge.facts]]\nid = \"sea\"\nknown_by = [\"n1\", \"n3\"]\nwrong_at = [\"n2\"]\n"
	const all = "handshake = { auto = \"all\" }\n"
	for name, c := range map[string]struct {
		text string
		want []string
	}{
		"never met":        {facts + tells("n1", "n2", ""), []string{"unknown", "missing: n3 has not answered a challenge from n0: no handshake was started"}},
		"no fact":          {all + facts + tells("n1", "n2", ""), []string{"probing since 10ms: n3 answered a challenge from n0", "missing: n3 has not sent n0 any statement"}},
		"a flood's copies": {"routing = { strategy = \"flood\" }\n" + all + strings.Replace(facts, "wrong_at", "# ", 1) + tells("n1", "n2", ""), []string{"missing: n3 has not sent n0 any statement"}},
		"nobody to ask":    {all + facts + tells("n3", "n0", ""), []string{`missing: "sea", stated by n3, has 0 of 2 confirmations`, "n0 has no trusted peer to ask"}},
		"nobody is asked":  {all + "trust = { verify = \"local\" }\n" + facts + tells("n3", "n0", ""), []string{`missing: n0 can't check "sea" (version 1) itself, and with verify = "local" it does not ask its peers`}},
		"not met yet": {facts + tells("n3", "n0", ""), []string{
			"missing: n3 has not answered a challenge from n0: no handshake is in progress", `its statement "sea" is pending until then`,
		}},
		"split": {all + "trust = { anchors = [\"n1\", \"n2\", \"n4\"] }\n" + facts + tells("n3", "n0", ""), []string{
			`missing: "sea", stated by n3, has 1 of 2 confirmations (n1)`, "contradicted by: n2", "answered, but not counted: n4",
		}},
		"silent": {all + "trust = { anchors = [\"n1\", \"n4\"], quorum = 2 }\n" + facts + tells("n3", "n0", "start = \"4s\"") +
			"[[fault]]\nkind = \"crash\"\nnodes = [\"n4\"]\nat = \"3s\"\n", []string{
			`missing: "sea", stated by n3, has 1 of 2 confirmations (n1)`, "asked, no answer yet: n4",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			x, err := explain.ExplainTrust(past(t, mustLoad(t, strings.Replace(village, "line", "full", 1)+c.text)), "n0", "n3", explain.AtTheEnd)
			require.NoError(t, err)
			assert.Equal(t, c.want, x.Answer[len(x.Answer)-len(c.want):])
		})
	}
}
