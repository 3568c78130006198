package cli

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/tests/testsize"
)

// kite is a ring of a, b, c and d, with a tail from d to e.
const kite = `name = "kite"
duration = "14s"
topology.kind = "links"
links = [
  { between = ["a", "b"] }, { between = ["b", "c"] }, { between = ["c", "d"] }, { between = ["a", "d"] }, { between = ["d", "e"] },
]
routing = { strategy = "link_state", hello_interval = "500ms", dead_interval = "2s" }
traffic = [{ to = "each", arrivals = "periodic", interval = "250ms", start = "3s" }]
expect = [
  { name = "back", at_end = "traffic.outage_ns <= '5s'" },
  { name = "routes", within = "routing.converged", after = "failure", limit = "6s" },
]
allow_warnings = ["undelivered"]
each_failure.at = "5s"
`

func eachFailure(t *testing.T, status int, args ...string) (d failuresDocument) {
	t.Helper()
	got := meshsim(append([]string{"run", "--json"}, args...)...)
	require.Equal(t, status, got.status, got.stderr)
	require.NoError(t, json.Unmarshal([]byte(got.stdout), &d))
	return d
}

func failuresWhere(d failuresDocument, match func(failureDocument) bool) (names []string) {
	for _, f := range d.EachFailure {
		if match(f) {
			names = append(names, f.Failure)
		}
	}
	return names
}

func hasFailed(f failureDocument) bool { return f.Verdict == scenarios.Failed }

func TestEachFailureSummary(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "kite.toml", kite)
	got := meshsim("run", "kite.toml", "--junit", "r.xml", "--html")
	require.Equal(t, exitFailed, got.status, got.stderr)
	for _, part := range []string{
		"kite: failed  (5 links and 5 nodes, each failing alone at 5s; seed 1)",
		`expectation "back", after 2 failures: `, "d<->e (e)", " d (e)",
		"hops        4 needed, from ", "The worst run is that in which ", "\n  cause ", "Wrote kite-1.fail.toml",
	} {
		assert.Contains(t, got.stdout, part)
	}
	summary, _, _ := strings.Cut(got.stdout, "\n\n")
	assert.Equal(t, 5, strings.Count(summary, " fails\n"), "the five longest outages")

	junit := read(t, "r.xml")
	assert.Equal(t, 10, strings.Count(junit, "<testcase "))
	assert.Equal(t, 2, strings.Count(junit, "<failure "))
	assert.Contains(t, junit, "meshsim run kite.toml --set each_failure.nodes=d --seed 1")
	assert.Contains(t, junit, "cause: ")
	assert.Contains(t, read(t, "kite-failures.html"), "<title>d, failed</title>")
	assert.Equal(t, "same\n", meshsim("replay", "kite-1.fail.toml").stdout)
}

func TestAPassOfEachFailureGetsAPage(t *testing.T) {
	scenario(t, "kite.toml", strings.ReplaceAll(kite, `"b"`, `"<b>"`))
	got := meshsim("run", "kite.toml", "--set", `each_failure.nodes={all_but=["d"]}`, "--set", "each_failure.links=[]",
		"--html", "--deny-warnings")
	require.Equal(t, exitPassed, got.status, got.stderr)
	page := read(t, "kite-failures.html")
	assert.Contains(t, page, "<title>d, not tested</title>")
	assert.NotContains(t, page, "<b>")

	write(t, "kite-failures.html", "my own")
	meshsim("run", "kite.toml", "--set", `each_failure.nodes=["a","c"]`, "--html")
	assert.Equal(t, "my own", read(t, "kite-failures.html"))
}

func TestAFailureHasOneVerdict(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "kite.toml", strings.Replace(kite, `to = "each"`, `from = ["a", "c"], to = "b"`, 1)+"each_failure.links = \"*\"\neach_failure.nodes = \"*\"")
	d := eachFailure(t, exitFailed, "kite.toml")
	assert.Equal(t, []string{"b"}, failuresWhere(d, hasFailed), "the only destination")
	for _, f := range d.EachFailure {
		command := strings.Fields(strings.ReplaceAll(f.Reproduce, "'", ""))
		var alone scenarios.Result
		require.NoError(t, json.Unmarshal([]byte(meshsim(append(command[1:], "--json", "--no-file")...).stdout), &alone))
		assert.Equal(t, []string{f.Verdict, f.Digest}, []string{alone.Verdict, alone.Digest}, f.Failure)
	}
	assert.Equal(t, exitFailed, meshsim("run", "kite-1.fail.toml", "--no-rerun", "--no-file").status)
	eachFailure(t, exitPassed, "kite.toml", "--set", `each_failure.nodes={all_but=["b"]}`)
}

func TestEachFailureSelects(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "kite.toml", kite)
	for set, want := range map[string]string{
		`each_failure.nodes=["a","b"]`:                                  "a b",
		`each_failure.links=["b-a","c->d"]`:                             "a<->b c<->d",
		`each_failure={at="5s",links={all_but=["d-e","a-d"]},nodes=[]}`: "a<->b b<->c c<->d",
		`each_failure={at="5s",links=[],nodes={all_but=["d"]}}`:         "a b c e",
		`each_failure={at="5s",nodes="a",links="b-c"}`:                  "a b<->c",
	} {
		d := eachFailure(t, exitPassed, "kite.toml", "--set", set)
		assert.ElementsMatch(t, strings.Fields(want), failuresWhere(d, func(failureDocument) bool { return true }), set)
	}
	for set, want := range map[string]string{
		"each_failure.at=14s":                                     "each_failure.at = \"14s\": is not before the end of the run",
		"each_failure.nodes=x":                                    "each_failure.nodes",
		"each_failure.links=a-c":                                  "each_failure.links[0]",
		"each_failure.nodes={random=2}":                           "can't be random",
		"each_failure.links={random=2}":                           "can't be random",
		`each_failure={at="5s",links=[],nodes=[]}`:                "selects no link and no node",
		`fault=[{name="failure",kind="crash",nodes="a",at="1s"}]`: "is the name of the fault that [each_failure] adds",
	} {
		got := meshsim("run", "kite.toml", "--set", set)
		assert.Equal(t, exitBadInput, got.status, set)
		assert.Contains(t, got.stderr, want)
	}
}

func TestOneOfTheFailuresMustHitTheRoute(t *testing.T) {
	scenario(t, "kite.toml", kite)
	const check = `expect=[{name="back",settles="route('a', 'b').up",after="failure",limit="6s"}]`
	for nodes, status := range map[string]int{`["c","e"]`: exitVacuous, `["e"]`: exitPassed} {
		got := meshsim("run", "kite.toml", "--set", check, "--set", "each_failure.nodes="+nodes)
		assert.Equal(t, status, got.status, nodes)
		assert.Equal(t, status == exitVacuous, strings.Contains(got.stdout, "a → b"), got.stdout)
	}
	d := eachFailure(t, exitPassed, "kite.toml", "--strict", "--set", check, "--set", `each_failure.links=["a-b","c-d"]`)
	assert.Empty(t, d.Untested)
}

func TestFailuresThatNeverActAreVacuous(t *testing.T) {
	scenario(t, "s.toml", `duration = "9s"
topology = { kind = "ring", nodes = 4 }
routing.strategy = "flood"
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "1s", stop = "2s" }]
expect = [{ at_end = "traffic.lost == 0" }]
each_failure = { at = "5s", links = "*" }`)
	assert.NotEmpty(t, eachFailure(t, exitVacuous, "s.toml").Untested)
}

func TestOneRunNeedsOneFailure(t *testing.T) {
	scenario(t, "kite.toml", kite)
	for _, command := range []string{
		"run --trace t.mtrace", "explain", "blame", "shrink", "export --out x.csv", "report --out x.html", "inspect --at 6s", "demo",
		"fork --at 6s --set link.loss=1%", "fuzz --runs 1", "fuzz --faults --runs 1",
	} {
		got := meshsim(append(strings.Fields(command), "kite.toml")...)
		assert.Equal(t, exitBadInput, got.status, command)
		assert.Contains(t, got.stderr, "pick a failure, as in --set each_failure.nodes=e", command)
	}
	for _, command := range []string{"topology", "scenario validate", "scenario resolve", "run --set each_failure.nodes=a --trace t.mtrace"} {
		got := meshsim(append(strings.Fields(command), "kite.toml")...)
		assert.Equal(t, exitPassed, got.status, "%s: %s", command, got.stderr)
	}

	s, err := scenarios.Load(nil, "kite.toml")
	require.NoError(t, err)
	_, err = s.Run(scenarios.Options{})
	assert.ErrorContains(t, err, "pick a failure")
	one, err := s.With(scenarios.WithSet("each_failure.nodes=d"))
	require.NoError(t, err)
	s.EachFailure.Nodes = []string{"d"}
	for _, s := range []*scenarios.Scenario{one, s} {
		r, err := s.Run(scenarios.Options{})
		require.NoError(t, err)
		assert.Equal(t, scenarios.Failed, r.Verdict)
	}
}

func TestEachFailureInAFolder(t *testing.T) {
	testsize.FullOnly(t)
	writeTree(t, "t", map[string]string{"kite.toml": kite, "plain.toml": "duration = \"1s\"\ntopology = { kind = \"line\", nodes = 2 }"})
	got := meshsim("run", "t", "--junit", "r.xml")
	assert.Equal(t, exitFailed, got.status)
	assert.Contains(t, got.stdout, "2 of 10 failures did not pass")
	assert.Equal(t, 2, strings.Count(read(t, "r.xml"), "<failure "))

	got = meshsim("fuzz", "t", "--runs", "1")
	assert.Equal(t, exitPassed, got.status)
	assert.Contains(t, got.stderr, "skipped t/kite.toml, which has [each_failure]")

	assert.Equal(t, exitPassed, process(t, nil, "check", "t/kite.toml").status)

	got = meshsim("sweep", "t/kite.toml", "--runs", "2", "--vary", "routing.dead_interval=2s,3s")
	assert.Equal(t, exitFailed, got.status)
	assert.Contains(t, got.stdout, "40 runs over 20 combinations, 8 did not pass")
}

func TestFailoverStarterNamesTheCause(t *testing.T) {
	testsize.FullOnly(t)
	const ring = "from,to,latency_ms\na,b,5\nb,c,5\nc,d,5\nd,e,5\ne,f,5\n"
	scenario(t, "ring.csv", ring+"f,a,5\n")
	made := meshsim("scenario", "new", "s.toml", "--network", "ring.csv", "--example", "failover")
	require.Equal(t, exitPassed, made.status, made.stderr)
	assert.Equal(t, 5, eachFailure(t, exitPassed, "s.toml", "--deny-warnings").NeededHops)
	assert.Equal(t, 5, eachFailure(t, exitFailed, "s.toml", "--set", "routing.max_hops=2").NeededHops)

	assert.Regexp(t, `fix +it passes with .*routing.max_hops`, meshsim("run", "s.toml", "--set", "routing.max_hops=4").stdout)
	assert.Regexp(t, `fix +it passes with .*routing.dead_interval`, meshsim("run", "s.toml", "--set", "routing.dead_interval=40s").stdout)

	write(t, "ring.csv", ring)
	assert.Contains(t, meshsim("run", "s.toml").stdout, "nodes have no path after 9 failures")
	made = meshsim("scenario", "new", "line.toml", "--network", "ring.csv", "--example", "failover")
	assert.Equal(t, exitPassed, made.status)
	assert.Contains(t, made.stdout, "this test will fail, since the topology has 9 single points of failure: a<->b, ")
}

// The reference removes each link and node from a random map, and searches the rest.
func TestFailuresThatCutNodesOffAreBridgesAndCutVertices(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	for seed := range uint64(testsize.Pick(1, 4)) {
		random := rand.New(rand.NewPCG(seed, 0))
		nodes := testsize.Pick(8, 16)
		links := map[string][2]int{}
		for i := 1; len(links) < nodes+2; i++ {
			b := 1 + (i-1)%(nodes-1)
			a := random.IntN(b)
			links[fmt.Sprintf("%c<->%c", 'a'+a, 'a'+b)] = [2]int{a, b}
		}
		csv := "from,to,latency_ms\n"
		var want []string
		for _, name := range slices.Sorted(maps.Keys(links)) {
			csv += fmt.Sprintf("%s,%d\n", strings.Replace(name, "<->", ",", 1), 1+random.IntN(80))
			if !isConnected(nodes, links, name, -1) {
				want = append(want, name)
			}
		}
		for n := range nodes {
			if !isConnected(nodes, links, "", n) {
				want = append(want, string(rune('a'+n)))
			}
		}
		require.NotEmpty(t, want)
		write(t, "map.csv", csv)
		_ = os.Remove("s.toml")
		require.Equal(t, exitPassed, meshsim("scenario", "new", "s.toml", "--network", "map.csv", "--example", "failover").status)
		d := eachFailure(t, exitFailed, "s.toml")
		assert.ElementsMatch(t, want, failuresWhere(d, func(f failureDocument) bool { return f.CutOff != nil }))
		assert.ElementsMatch(t, want, failuresWhere(d, func(f failureDocument) bool { return f.Verdict != scenarios.Passed }))
	}
}

func isConnected(nodes int, links map[string][2]int, withoutLink string, withoutNode int) bool {
	reached := map[int]bool{(withoutNode + 1) % nodes: true}
	for range nodes {
		for name, ends := range links {
			if name != withoutLink && !slices.Contains(ends[:], withoutNode) && (reached[ends[0]] || reached[ends[1]]) {
				reached[ends[0]] = true
				reached[ends[1]] = true
			}
		}
	}
	if withoutNode >= 0 {
		nodes--
	}
	return len(reached) == nodes
}

func TestEachFailureRefusesATestThatProvesLess(t *testing.T) {
	scenario(t, "kite.toml", kite+`adversary = [{ nodes = { random = 1 }, behaviour = "blackhole", at = "13s" }]`)
	for set, cause := range map[string]string{
		"each_failure.nodes=honest":               "would differ between seeds",
		`each_failure.nodes={all_but=["honest"]}`: "would differ between seeds",
		"each_failure.nodes=[]":                   "each_failure.nodes",
		"each_failure.at=10ms":                    "before nodes have learnt their routes",
	} {
		got := meshsim("run", "kite.toml", "--set", set)
		assert.Equal(t, exitBadInput, got.status, set)
		assert.Contains(t, got.stderr, cause)
	}
}

func TestACutIsNotAdvisedAway(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "kite.toml", kite)
	got := meshsim("run", "kite.toml", "--no-file", "--no-rerun").stdout
	assert.Contains(t, got, "each_failure.may_cut_off")
	assert.NotContains(t, got, "to allow_warnings")
	endless := failuresWhere(eachFailure(t, exitFailed, "kite.toml", "--no-rerun"), func(f failureDocument) bool { return f.NeverEnds })
	assert.ElementsMatch(t, []string{"d", "d<->e"}, endless)
}

func TestSweepsOfFailures(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "kite.toml", kite+`each_failure.links = ["a-b", "b-c", "c-d"]`)
	got := meshsim("sweep", "kite.toml", "--set", "each_failure.links=a-b", "--vary", "each_failure.at=5s,6s", "--runs", "1", "--out", "one")
	assert.Equal(t, exitPassed, got.status, got.stderr)

	write(t, "slow.toml", strings.Replace(kite, `dead_interval = "2s"`, `dead_interval = "7s"`, 1)+`each_failure.links = ["a-b", "b-c", "c-d"]`)
	got = meshsim("sweep", "kite.toml", "slow.toml", "--runs", "1", "--out", "two")
	assert.Regexp(t, `\n  kite.toml +3 of 3 .*\n  slow.toml +0 of 3, failed `, got.stdout, "one row for each file")
}
