package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/explain"
	"meshsim/tests/testsize"
)

// Without a name three stories are told: of a partition that heals, of a liar who is
// found out, and of a reader who slows the writer.
func TestDefaultDemos(t *testing.T) {
	testsize.FullOnly(t)
	got := meshsim("demo")
	require.Equal(t, 0, got.status, got.stderr)
	rest := got.stdout
	for _, part := range []string{
		"abilene-partition\n\n  The Abilene", `
From 10s to 20s: partition "west-cut-off".
  2,155 messages sent, 1,048 delivered (48.63 %).
  Mean latency 7.656ms, mean path 1.75 hops.
  Packets dropped: 1 × loss, 1,106 × partition.
`, "\nabilene-partition: passed  (seed 42,", "For all metrics: meshsim run abilene-partition --seed 42\n", `
From 0s to 8s: no faults.
  Protocol events: 90 × handshake_started, 90 × handshake_completed, 180 × trust_updated.
  n6 is the first node to trust a peer (n8), at 1.01s: a statement by n8 matches a fact that n6 knows first-hand.
  Trust is established 81 times, most recently by n2 in n3 at 1.01s.
  From 1.01s on, every honest node trusts every other node.

From 8s to 1m0s: adversary n9 (lie).
  Protocol events: 18 × trust_updated.
  n0 is the first to lower its trust in n9 (an adversary), at 10.01s: a statement by n9 contradicts a fact that n0 knows first-hand.
  n0 is the first to block n9, at 10.02s: a statement by n9 contradicts a fact that n0 knows first-hand.
  n3, n0, n2, n1 accuse n9: the first of 32 accusations reaches n8 from n3 at 10.03s.
  n6 is the last to block n9, at 10.03s: n9 was accused by n2, n0, which n6 trusts.
  n9 is blocked 9 times (4 × contradiction, 5 × warnings). At the end of the phase, 9 of 9 honest nodes block it.
`, "\none-liar: passed  (seed 8,", `
From 0s to 12s: no faults.
  200 messages sent through sessions, 200 read (100.00 %).
  Latency until read: 4.011s mean, 7.991s max.
  Sessions: 2 endpoints opened.
  A send queue is full 152 times between 480ms and 1.99s, so the sender has to wait.
  Peak backlog in sessions: 160 messages, at 1.98s.
  200 messages read between 30.6ms and 9.981s, a goodput of 160 kbit/s.
  No segments lost or retransmitted.
`, "\nslow-reader: passed  (seed 4,", "For all metrics: meshsim run slow-reader --seed 4\n",
	} {
		_, after, found := strings.Cut(rest, part)
		require.True(t, found, "not there, or out of order:\n%s\nin\n%s", part, rest)
		rest = after
	}
	for _, story := range strings.Split(got.stdout, "─\n") {
		assert.LessOrEqual(t, strings.Count(story, "\n"), 37, "a story is for one screen")
	}
}

func TestDocumentOfDefaultDemos(t *testing.T) {
	testsize.FullOnly(t)
	stories := document(t, meshsim("demo", "--json").stdout)["stories"].([]any)
	require.Len(t, stories, len(defaultDemos))
	for i, name := range defaultDemos {
		story := stories[i].(map[string]any)
		one := document(t, meshsim("demo", name, "--json").stdout)
		assert.Equal(t, name, story["scenario"])
		assert.Equal(t, one["digest"], story["digest"])
		assert.Equal(t, one["reproduce"], story["reproduce"])
	}
}

// The status is the gravest of all stories, wherever it comes.
func TestStatusOfDefaultDemos(t *testing.T) {
	testsize.FullOnly(t)
	for _, args := range [][]string{
		{"--set", "link.loss=100%"}, // Abilene fails to deliver, and nobody meets anybody
		{"--set", "session.read_interval=1s"},
	} {
		got := meshsim(append([]string{"demo"}, args...)...)
		assert.Equal(t, 1, got.status, args)
		assert.Contains(t, got.stdout, "\nslow-reader: ", "the others are told all the same")
		assert.Contains(t, got.stdout, ": failed  (seed ")
		assert.Contains(t, got.stdout, "meshsim run slow-reader "+strings.Join(args, " ")+" --seed 4\n")
		v := document(t, meshsim(append([]string{"demo", "--json"}, args...)...).stdout)
		assert.Len(t, v["stories"], 3)
	}
	assert.Equal(t, 2, meshsim("demo", "--set", "link.loss=2").status)
}

// phaseText is what is said of a phase.
func phaseText(phase *explain.Phase) string {
	var text strings.Builder
	(&printer{Printer: console.Printer{W: &text}}).phase(phase)
	return text.String()
}

func TestOtherDemos(t *testing.T) {
	testsize.FullOnly(t)
	for name, parts := range map[string][]string{
		"claim-partition": {
			"From 10s to 20s: partition \"cut\".\n  n1 → n0: operator: claim fact bridge-open\n  at 10.02s n0 receives claim n1/n0/1 from n1: \"bridge-open\"\n  Claims: 1 received, 1 undecided at the end of the phase.\n",
			"  at 20.06s claim n1/n0/1 is accepted at n0, supported by n2, n3\n  Claims: 1 accepted, 0 undecided at the end of the phase.\n",
			"From 5s to 10s: partition \"cut\".\n  No application traffic.\n",
		},
		"slander-relayed": {
			"From 10s to 1m0s: adversaries n8, n9 (slander).\n", "n9, n8, n7, n4, … and 5 more accuse n1 (an honest node): the first of 53 accusations reaches n0 from n9 at 10.01s.\n",
		},
		"forgetful-claims": {"  Claims: 1 forgotten, 1 undecided at the end of the phase.\n", "  At the end of the phase, nodes trust their peers in 19 of 20 ordered pairs.\n"},
		"bottleneck-sessions": {
			"  23,929 messages sent through sessions, 10,531 read (44.01 %).\n", "full 12,642 times between 855.4ms and 30s, so the new message is dropped.\n",
			"  Dropped by sessions: 12,642 × drop_newest.\n  Segments lost: 1,010 × queue_full; 1,008 segments retransmitted.\n",
		},
		"sybils":           {"From 20s to 30s: adversaries n7, n7+1, n7+2 (sybil).\n"},
		"session-replay":   {"  Segments rejected by the receiver: 184 × replay, 838 × identity_conflict.\n"},
		"flapping-session": {"  Sessions: 20 endpoints opened (20 reopened); 20 heartbeat timeouts; closed: 20 × heartbeat_timeout.\n"},
		"decay":            {"  Trust in a silent peer decays 4 times.\n"},
	} {
		told := meshsim("demo", name).stdout
		for _, part := range parts {
			assert.Contains(t, told, part, name)
		}
	}
}

// A suspect's story is in order of time, and says once who it is.
func TestSuspectsInOrderOfTime(t *testing.T) {
	s := explain.Suspect{
		Name: "eve", Doubts: 1, FirstDoubt: explain.TrustChange{T: 4e9, Node: "ann", Why: "so"}, Blocks: 1, First: explain.TrustChange{T: 3e9, Node: "bob", Why: "thus"},
		By: []explain.Count{{What: "warnings", N: 1}}, Warnings: 1, FirstWarning: explain.TrustChange{T: 2e9, Node: "bob", Peer: "cy"}, Warners: []string{"cy"}, Blockers: 1, Of: 3,
	}
	text := phaseText(&explain.Phase{To: 9e9, Trust: explain.TrustStats{Suspects: []explain.Suspect{s, s, s, s}}})
	assert.Contains(t, text, `
  cy accuses eve (an adversary): the first of 1 accusation reaches bob from cy at 2s.
  bob is the first to block eve, at 3s: thus.
  ann is the first to lower its trust in eve, at 4s: so.
  eve is blocked once (1 × warnings). At the end of the phase, 1 of 3 honest nodes block it.
`)
	assert.Contains(t, text, "  … and 1 more suspects.\n")
	assert.Equal(t, maxSuspects, strings.Count(text, "an adversary"))
}

func TestReflow(t *testing.T) {
	comment := []string{"one two", "three:", "  meshsim run", "four", "", "five", "- six"}
	assert.Equal(t, comment, reflow(comment, 0))
	assert.Equal(t, comment, reflow(comment, 15))
	assert.Equal(t, append([]string{"one two three:"}, comment[2:]...), reflow(comment, 14))
}
