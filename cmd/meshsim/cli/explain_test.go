package cli

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

func TestExplainCommand(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "sad.toml", failing)
	require.Equal(t, 1, meshsim("run", "sad.toml", "--trace", "sad.jsonl").status)
	for _, file := range []string{"sad.toml", "sad-3.fail.toml", "sad.jsonl"} {
		got := meshsim("explain", file)
		assert.Equal(t, 0, got.status, got.stderr)
		assert.Contains(t, got.stdout, "expected (")
		assert.Contains(t, got.stdout, "#", "events")
		assert.Empty(t, got.stderr)
	}
	whole, short := meshsim("explain", "sad.toml").stdout, meshsim("explain", "-q", "sad.toml").stdout
	assert.Less(t, len(short), len(whole))
	for _, line := range [][]string{
		{"explain", "abilene-partition", "--route", "Seattle", "NewYork", "--at", "12s"},
		{"explain", "--route", "Seattle", "NewYork", "--at", "12s", "abilene-partition"},
		{"explain", "abilene-partition", "--route=Seattle,NewYork", "--at", "12s"},
		{"explain", "abilene-partition", "--at", "12s", "--route", "Seattle->NewYork"},
	} {
		got := meshsim(line...)
		assert.Equal(t, 0, got.status, got.stderr)
		assert.Contains(t, got.stdout, "a partition cuts Denver → KansasCity")
	}
	for want, line := range map[string][]string{
		"nothing failed in this run":                     {"explain", "detour", "--set", "duration=4s", "--set", "fault=[]", "--set", "expect=[]"},
		"give two nodes":                                 {"explain", "detour", "--route", "a", "--at", "1s"},
		"there is no event #999999":                      {"explain", "detour", "--drop", "999999"},
		"its events are #1 to #":                         {"explain", "detour", "--event", "0"},
		"not an event number":                            {"explain", "detour", "--event", "last"},
		"[drop event] were all set":                      {"explain", "detour", "--drop", "1", "--event", "1"},
		"no such file or built-in":                       {"explain", "nosuch"},
		"were all set":                                   {"explain", "detour", "--drop", "1", "--envelope", "a"},
		"--at TIME needs --route A B or --trust A B":     {"explain", "detour", "--at", "1s"},
		"--trust a: give two nodes, as in --trust n0 n5": {"explain", "detour", "--trust", "a"},
		"has no trust level for itself":                  {"explain", "first-contact", "--trust", "a", "a"},
		"there is no claim \"7c\" in this run":           {"explain", "first-contact", "--claim", "7c"},
		"[claim trust] were all set":                     {"explain", "first-contact", "--claim", "7c", "--trust", "a", "b"},
		"inspect: --at TIME is missing":                  {"inspect", "detour"},
		"is outside the run":                             {"inspect", "detour", "--at", "1000h"},
		"--at soon: does not begin with a number":        {"inspect", "detour", "--at", "soon"},
		"--at 5: has no unit":                            {"explain", "detour", "--route", "n0", "n1", "--at", "5"},
		`there is no node "nobody"`:                      {"inspect", "detour", "--at", "1s", "--node", "nobody"},
		"--seed, --set and --assume can't":               {"explain", "sad.jsonl", "--seed", "4"},
	} {
		got := meshsim(line...)
		assert.Equal(t, 2, got.status, line)
		assert.Contains(t, got.stderr, want)
		assert.Empty(t, got.stdout)
	}
}

func TestExplainEvent(t *testing.T) {
	testsize.FullOnly(t)
	old := meshsim("explain", storedFiles+"formats/engine-2/trust.jsonl.zst", "--event", "300")
	assert.Equal(t, exitPassed, old.status, old.stderr)
	assert.Contains(t, old.stdout, "omitted events: ")

	scenario(t, "sad.toml", failing)
	require.Equal(t, exitFailed, meshsim("run", "sad.toml", "--trace", "thin.jsonl", "--trace-level", "summary", "--no-rerun").status)
	want := meshsim("explain", "sad.toml", "--event", "40", "--json").stdout
	assert.Contains(t, want, `"title":"causal history"`)
	failure, err := filepath.Glob("*.fail.toml")
	require.NoError(t, err)
	for _, file := range []string{"thin.jsonl", failure[0]} {
		assert.Equal(t, want, meshsim("explain", file, "--event", "#40", "--json").stdout, file)
	}

	for want, args := range map[string][]string{"panicked at 0s": {"explain", "detour"}, "causal history:": {"explain", "detour", "--event", "1"}} {
		got := ownWith(lost{crash: true}, args...)
		assert.Equal(t, exitPassed, got.status, got.stderr)
		assert.Contains(t, got.stdout, want)
	}
}

func TestInspectCommand(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "sad.toml", failing)
	require.Equal(t, 1, meshsim("run", "sad.toml", "--trace", "thin.jsonl", "--trace-level", "summary").status)
	for _, file := range []string{"sad.toml", "thin.jsonl"} {
		got := meshsim("inspect", file, "--at", "1s")
		assert.Equal(t, 0, got.status, got.stderr)
		assert.Contains(t, got.stdout, "at 1s, after")
	}
	held := meshsim("inspect", "stalled-link", "--at", "3s").stdout
	assert.Regexp(t, `n1 +up +1 +0 +0 +50 +0  n2 \(kept\)`, held, "copies that a fault holds")
	links := document(t, meshsim("inspect", "stalled-link", "--at", "3s", "--node", "n1", "--json").stdout)["nodes"].([]any)[0].(map[string]any)["links"]
	assert.Contains(t, links.([]any)[0], "busy_ns", "named as in links.by")
	full := meshsim("inspect", "abilene-partition", "--at", "12s", "--node", "Denver")
	assert.Contains(t, full.stdout, "routes via KansasCity to ")
	v := document(t, meshsim("inspect", "abilene-partition", "--at", "12s", "--json").stdout)
	assert.Len(t, v["nodes"], 11)
	assert.Equal(t, []any{"west-cut-off"}, v["faults"])
}

func TestPairs(t *testing.T) {
	assert.Equal(t, []string{"explain", "f", "--route=a,b", "--at", "1s"}, joinPairs([]string{"explain", "f", "--route", "a", "b", "--at", "1s"}))
	assert.Equal(t, []string{"--route", "a,b", "f"}, joinPairs([]string{"--route", "a,b", "f"}))
	assert.Equal(t, []string{"--route", "a"}, joinPairs([]string{"--route", "a"}))
	assert.Equal(t, []string{"--route", "a", "--at"}, joinPairs([]string{"--route", "a", "--at"}))
	assert.Equal(t, []string{"explain", "f", "--trust=a,b", "--at", "1s"}, joinPairs([]string{"explain", "f", "--trust", "a", "b", "--at", "1s"}))
	assert.Equal(t, []string{"--", "--route", "a", "b"}, joinPairs([]string{"--", "--route", "a", "b"}))
}

// gossip has n0 judge n1 itself, and hear of n2 by n1; n1 claims something, too.
const gossip = `version = 5
duration = "9s"
topology = { kind = "full", nodes = 4 }
link = { latency = "5ms" }
handshake = { auto = "all" }
trust = { quorum = 2, anchors = ["n3"] }
[knowledge]
facts = [
  { id = "air", domain = "air", known_by = ["n0", "n1"] },
  { id = "sea", domain = "sea", known_by = ["n1", "n2"] },
]
[[traffic]]
kind = "facts"
arrivals = "periodic"
interval = "1s"
from = ["n1", "n2"]
to = ["n0"]
[[action]]
at = "3s"
node = "n3"
kind = "warn"
peer = "n0"
subject = "n2"
[[action]]
at = "4s"
node = "n2"
kind = "introduce"
peer = "n0"
subject = "n1"
[[action]]
at = "5s"
node = "n2"
kind = "claim"
peer = "n0"
fact = "sea"
`

func TestExplainTrustCommand(t *testing.T) {
	scenario(t, "gossip.toml", gossip)
	require.Equal(t, 0, meshsim("run", "gossip.toml", "--trace", "thin.jsonl", "--trace-level", "summary").status)
	for _, line := range [][]string{
		{"explain", "gossip.toml", "--trust", "n0", "n1"},
		{"explain", "thin.jsonl", "--trust", "n0,n1"},
		{"explain", "--trust", "n0", "n1", "thin.jsonl", "--at", "2s"},
	} {
		got := meshsim(line...)
		assert.Equal(t, 0, got.status, got.stderr)
		assert.Contains(t, got.stdout, "\n  trusted since ")
		assert.Regexp(t, `\n +\d\S+  #\d+ +n0 changes its trust in n1 from probing to trusted \(verified\): .*\n +\d\S+  #\d+ {9,}n1 states "air" \(FACT_PROPOSE over n1 → n0 in 5ms`, got.stdout)
	}
	lacks := meshsim("explain", "-q", "gossip.toml", "--trust", "n0", "n2").stdout
	assert.Contains(t, lacks, `  missing: "sea", stated by n2, has 1 of 2 confirmations (n1)`)
	assert.NotContains(t, lacks, "changes of")
	v := document(t, meshsim("explain", "gossip.toml", "--trust", "n0", "n1", "--json").stdout)
	steps := v["accounts"].([]any)[0].(map[string]any)["steps"].([]any)
	assert.Contains(t, steps[1].(map[string]any)["grounds"].([]any)[0].(map[string]any)["text"], "n1 states")
	claim := meshsim("explain", "gossip.toml", "--claim", "n2/")
	assert.Equal(t, 0, claim.status, claim.stderr)
	assert.Contains(t, claim.stdout, "what happened to claim n2/n0/1\n  n0 received it at 5.005s and has not decided yet\n    pending because its sender is not trusted\n")
	assert.Contains(t, claim.stdout, "at n0:\n")
	for _, option := range []string{"--trust A B", "--claim ID", "meshsim explain run.mtrace.zst --trust Alice Bob --at 12s"} {
		assert.Contains(t, meshsim("explain", "--help").stdout, option)
	}
}

func TestInspectTrustCommand(t *testing.T) {
	scenario(t, "gossip.toml", gossip)
	got := meshsim("inspect", "gossip.toml", "--at", "8s", "--node", "n0")
	assert.Equal(t, 0, got.status, got.stderr)
	for _, want := range []string{
		"    first-hand facts: air\n",
		"      stated air (version 1)\n", "      earned trust with air (version 1)\n",
		"      sea (version 1) is being verified: 1 of 2 confirmations (n1), 0 contradictions (nobody), asked: nobody\n",
		"      the accusation by n3 did not convict n2: it has no signed statement, which trust.warnings = \"proof\" requires\n",
		"      introduced n1: pending until n2 is trusted, expires at ",
		"    claim n2/n0/1 from n2: sea, source none (tier unknown): pending; needs 2 confirmations, confirmed by: n1, contradicted by: nobody, no answer from: nobody\n",
	} {
		assert.Contains(t, got.stdout, want)
	}
	voting := meshsim("inspect", "gossip.toml", "--at", "8s", "--node", "n0", "--set", "trust.warnings=first_hand")
	assert.Contains(t, voting.stdout, "      accusation by n3 (counts as a vote)\n")
	assert.Regexp(t, `peer n3 +trusted, an anchor, key [0-9a-f]{16}\n`, got.stdout)
	n0 := document(t, meshsim("inspect", "gossip.toml", "--at", "8s", "--node", "n0", "--json").stdout)["nodes"].([]any)[0].(map[string]any)
	assert.Equal(t, []any{"air"}, n0["first_hand"])
	assert.Equal(t, "n2", n0["claims"].([]any)[0].(map[string]any)["from"])
	two := n0["dossiers"].([]any)[1].(map[string]any)
	assert.Equal(t, "n2", two["peer"])
	assert.Equal(t, []any{"n1"}, two["kept"].([]any)[0].(map[string]any)["confirmed"])
	plain := document(t, meshsim("inspect", "detour", "--at", "1s", "--json").stdout)["nodes"].([]any)[0]
	assert.NotContains(t, plain, "dossiers", "of nodes that never shake hands")
}

func TestExplainCountsNoNeighboursOfARadio(t *testing.T) {
	scenario(t, "gateway.toml", `version = 5
duration = "10s"
topology = { kind = "line", nodes = 3 }
radio.preset = "short_fast"
routing.strategy = "flood"
node = [{ id = "n0", radio = false }]
links = [{ between = ["n0", "n1"], wired = true }]
traffic = [{ from = "n0", to = "*", interval = "1s", count = 1 }]
`)
	got := meshsim("explain", "gateway.toml", "--envelope", "t1/0")
	assert.Contains(t, got.stdout, "n0 sends it to everyone via 1 neighbour\n", got.stderr)
	assert.Contains(t, got.stdout, "n1 forwards it\n")
}

func TestExplainListsTheFaultsOnlyForPeople(t *testing.T) {
	text := parted + noisy + expecting("at_end", "traffic.flows.t1.lost == 0")
	assert.Regexp(t, `\n  needed +partition "cut" from 5.5s to 10.5s.*\n  not needed +link_set "rain"`,
		meshsimReading(text, "explain", "-").stdout)
	for _, flag := range []string{"-q", "--json"} {
		got := meshsimReading(text, "explain", "-", flag).stdout
		assert.Contains(t, got, "deliveries are missing")
		assert.NotContains(t, got, "needed")
	}
}

func TestRunShowsTheLastChangesWhereThingsStopped(t *testing.T) {
	testsize.FullOnly(t)
	const restart = "[[fault]]\nkind = \"crash\"\nnodes = \"n3\"\nat = \"1.6s\"\nuntil = \"1.7s\"\n"
	run := func(flag string) string {
		return meshsimReading(parted+restart+expecting("at_end", "traffic.lost == 0"), "run", "-", "--out", t.TempDir(), flag).stdout
	}
	assert.Regexp(t, `(?s)the last changes at the nodes concerned:.*n3: node restarted`, run("-v"))
	assert.NotContains(t, run("-v=false"), "the last changes", "the trigger names the fault that matters")
}

func TestExplainJudgesNoFaultByRecordedResponses(t *testing.T) {
	const program = "[[node]]\nid = 'n3'\nexec = ['sh', 'node.sh']\nmode = 'app'\n"
	const decoy = "[[fault]]\nname = 'decoy'\nkind = 'clock_skew'\nnodes = 'n1'\noffset = '1s'\nat = '1s'\n"
	scenario(t, "s.toml", parted+program+decoy+expecting("always", "traffic.lost == 0"))
	write(t, "node.sh", "while read -r request; do echo '{}'; done\n")
	require.Equal(t, exitFailed, meshsim("run", "s.toml", "--no-rerun").status)
	assert.Regexp(t, `not tested +partition "cut"(?s:.*)add --allow-exec`, meshsim("explain", "parted-1.fail.toml").stdout)

	got := meshsim("explain", "parted-1.fail.toml", "--allow-exec").stdout
	assert.Regexp(t, `  needed +partition "cut".*\n  not needed +clock_skew "decoy"`, got)
}

func TestExplainListsTheEventsOfAnUnneededFaultOnlyOnRequest(t *testing.T) {
	text := parted + noisy + "[[expect]]\nstays = \"route('n0', 'n3').up\"\nfrom = '1s'\n"
	assert.NotContains(t, meshsimReading(text, "explain", "-").stdout, `"rain" begin`)
	assert.Contains(t, meshsimReading(text, "explain", "-", "-v").stdout, `"rain" begin`)
}
