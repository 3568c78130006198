package cli

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/tests/testsize"
)

// ducts is the mesh of kite as a table. Both links of b lie in one duct.
const ducts = "from,to,latency_ms,Duct\na,b,1,north\nb,c,1,north\nc,d,1,south\na,d,1,\nd,e,1,\n"

// onMap is a test of failover for map.csv.
const onMap = `name = "map"
duration = "10s"
topology = { kind = "file", path = "map.csv" }
routing = { strategy = "link_state", hello_interval = "500ms", dead_interval = "2s" }
traffic = [{ to = "each", arrivals = "periodic", interval = "500ms", start = "3s" }]
expect = [{ name = "back", at_end = "traffic.outage_ns <= '4s'" }, { name = "reach", at_end = "routing.reachability == 1" }]
allow_warnings = ["undelivered"]
[each_failure]
at = "4s"
`

func writeDucts(t *testing.T, keys string) {
	t.Helper()
	scenario(t, "map.toml", onMap+keys)
	write(t, "map.csv", ducts)
}

func didNotPass(f failureDocument) bool { return f.Verdict != scenarios.Passed }

func TestAllButRemovesOnlyWhatItNames(t *testing.T) {
	testsize.FullOnly(t)
	writeDucts(t, "")
	d := eachFailure(t, exitFailed, "map.toml", "--no-rerun", "--set", `each_failure.nodes={all_but=["d"]}`)
	assert.Equal(t, []string{"d<->e"}, failuresWhere(d, hasFailed))
	assert.Equal(t, []string{"d"}, d.Omitted)
	d = eachFailure(t, exitFailed, "map.toml", "--no-rerun", "--set", `each_failure.links={all_but=["d-e"]}`)
	assert.Equal(t, []string{"d"}, failuresWhere(d, hasFailed))

	got := outputOf(t, exitPassed, `run map.toml --set each_failure.links={all_but=["d-e"]} --set each_failure.nodes={all_but=["d"]}`)
	assert.Contains(t, got, "each_failure omits 2 single failures: d<->e, d")
	assert.Contains(t, got, "no tested failure leaves a node without a path")
}

func TestMayCutOffAcceptsOnlyThatLoss(t *testing.T) {
	testsize.FullOnly(t)
	writeDucts(t, `may_cut_off = ["e"]`)
	d := eachFailure(t, exitPassed, "map.toml", "--deny-warnings")
	assert.ElementsMatch(t, []string{"d", "d<->e"}, failuresWhere(d, func(f failureDocument) bool { return f.CutOff != nil }))

	for name, c := range map[string]struct{ rows, set, unmet string }{
		"another victim":       {"e,f,1,\n", "seed=1", "back reach"},
		"one without traffic":  {"e,f,1,\n", `traffic=[{from="a",to="e",arrivals="periodic",interval="500ms",start="3s"}]`, "back reach"},
		"a slow failover":      {"", "routing.dead_interval=20s", "back reach"},
		"a check of its route": {"", `expect[1].at_end="route('a', 'e').up"`, "reach"},
	} {
		write(t, "map.csv", ducts+c.rows)
		d := eachFailure(t, exitFailed, "map.toml", "--no-rerun", "--no-file", "--set", `each_failure.nodes=["b","d"]`, "--set", c.set,
			"--set", `each_failure.links=["d-e"]`)
		var unmet []string
		for _, e := range d.Worst.Expectations {
			if e.Verdict == scenarios.Failed {
				unmet = append(unmet, e.Name)
			}
		}
		assert.Equal(t, strings.Fields(c.unmet), unmet, name)
	}
}

func TestMayCutOffExcusesNoRouteThatHasAPath(t *testing.T) {
	writeDucts(t, "may_cut_off = [\"e\"]\nlinks = [\"c-d\", \"a-d\"]")
	d := eachFailure(t, exitFailed, "map.toml", "--no-rerun", "--set", "routing.max_hops=3") // only routes of e need four hops
	for _, f := range d.EachFailure {
		assert.Len(t, f.Unmet, 2, f.Failure)
	}
}

func TestMayCutOffAcceptsTheCrashOfAnOnlyDestination(t *testing.T) {
	writeDucts(t, `nodes = ["a", "e"]`)
	toE := []string{"map.toml", "--no-rerun", "--set", "traffic[0].to=e"}
	assert.Equal(t, []string{"e"}, failuresWhere(eachFailure(t, exitFailed, toE...), didNotPass))
	eachFailure(t, exitPassed, append(toE, "--set", "each_failure.may_cut_off=e")...)
}

func TestEachSetHasAVerdictACaseARowAndACommand(t *testing.T) {
	testsize.FullOnly(t)
	writeDucts(t, `links = ["d-e"]
groups = ["Duct", ["a", "c-d"]]
at_once = 2
may_cut_off = ["e"]`)
	d := eachFailure(t, exitFailed, "map.toml", "--no-rerun", "--junit", "r.xml", "--html")
	require.Len(t, d.EachFailure, 4+6)
	assert.ElementsMatch(t, []string{"d<->e", "Duct=south", "d<->e + Duct=south"},
		failuresWhere(d, func(f failureDocument) bool { return !didNotPass(f) }))
	assert.Equal(t, 10, strings.Count(read(t, "r.xml"), "<testcase "))
	assert.Equal(t, 10, strings.Count(read(t, "map-failures.html"), "<td><code>"))
	assert.Equal(t, "same\n", meshsim("replay", "map-1.fail.toml").stdout)
	assert.Contains(t, read(t, "map-1.fail.toml"), `"cut_off:node:e"`)
	for _, f := range d.EachFailure {
		var command []string
		for _, word := range regexp.MustCompile(`'[^']*'|\S+`).FindAllString(f.Reproduce, -1) {
			command = append(command, strings.Trim(word, "'"))
		}
		var alone scenarios.Result
		require.NoError(t, json.Unmarshal([]byte(meshsim(append(command[1:], "--json", "--no-file", "--no-rerun")...).stdout), &alone))
		assert.Equal(t, []string{f.Verdict, f.Digest}, []string{alone.Verdict, alone.Digest}, f.Reproduce)
	}
}

func TestASweepSaysWhatItLeftOut(t *testing.T) {
	testsize.FullOnly(t)
	writeDucts(t, "links = [\"d-e\", \"a-b\"]\nmay_cut_off = [\"e\"]")
	swept := outputOf(t, exitPassed, "sweep map.toml --vary each_failure.at_once=1,2 --runs 2 --out out")
	for _, got := range []string{swept, outputOf(t, exitPassed, "sweep merge out --out merged"), read(t, "out/report.html")} {
		assert.Contains(t, got, "each_failure omits 8 single failures")
		assert.Contains(t, got, "accepts the loss of e")
		assert.NotContains(t, got, "gave the same events")
		assert.NotContains(t, got, "comes from a single run")
	}
}

func TestPairsWhoseMembersPassAloneComeFirst(t *testing.T) {
	testsize.FullOnly(t)
	writeDucts(t, "links = [\"d-e\", \"a-b\", \"b-c\"]\nat_once = 2")
	d := eachFailure(t, exitFailed, "map.toml", "--no-rerun")
	assert.Equal(t, []string{"a<->b + b<->c", "d<->e"}, failuresWhere(d, hasFailed)[:2])
	assert.Equal(t, []string{"a<->b + b<->c"}, failuresWhere(d, func(f failureDocument) bool { return f.MembersPassAlone }))
	assert.Regexp(t, `3 links, each failing alone and in 3 pairs.*\n  pairs +both members pass alone.* 1 failure: a<->b \+ b<->c\n`,
		meshsim("run", "map.toml", "--no-rerun").stdout)
}

func TestASetActsIfAnyMemberDoes(t *testing.T) {
	scenario(t, "s.toml", `duration = "4s"
topology = { kind = "ring", nodes = 6 }
routing.strategy = "shortest_path"
traffic = [{ from = "n3", to = "n4", arrivals = "periodic", interval = "500ms" }]
expect = [{ at_end = "traffic.delivered > 0" }]
each_failure = { at = "2s", links = [], nodes = [] }`)
	outputOf(t, exitPassed, `run s.toml --set each_failure.groups=[["n0-n1","n3-n4"]]`)
	got := outputOf(t, exitVacuous, `run s.toml --set each_failure.groups=[["n0-n1","n1-n2"]]`)
	assert.NotContains(t, got, `fault "failure+1" never acted`)
}

func TestBadSetsAreRefused(t *testing.T) {
	writeDucts(t, "")
	for set, want := range map[string]string{
		`each_failure.groups=["Ducts"]`:        `is no text column of the topology's file (did you mean "Duct"?)`,
		`each_failure.groups=["a","b"]`:        "needs its own brackets",
		`each_failure.groups=[["a","x"]]`:      `each_failure.groups[0][1] = "x": is not a node or a link`,
		`each_failure.groups=[["a","a<->c"]]`:  "is not a link of this mesh",
		`each_failure.groups=[[]]`:             "is empty",
		`each_failure.at_once=3`:               "allowed: 1 … 2",
		`each_failure.may_cut_off=["*"]`:       "is not a node",
		`each_failure.links=[]`:                "nodes is omitted",
		`each_failure.at_once=2 topology=ring`: "51,040 pairs; allowed: at most 50,000",
	} {
		args := []string{"run", "map.toml"}
		for one := range strings.FieldsSeq(strings.Replace(set, "=ring", `={kind="ring",nodes=160}`, 1)) {
			args = append(args, "--set", one)
		}
		got := meshsim(args...)
		assert.Equal(t, exitBadInput, got.status, set)
		assert.Contains(t, got.stderr, want)
	}
}

func TestMayCutOffNeedsACheckThatReadsIt(t *testing.T) {
	writeDucts(t, "")
	text := strings.NewReplacer("traffic.outage_ns <= '4s'", "traffic.delivered > 0", "routing.reachability == 1", "routing.converged")
	write(t, "map.toml", text.Replace(onMap)+`may_cut_off = ["e"]`)
	assert.Contains(t, outputOf(t, exitVacuous, "run map.toml"), "it needs an expectation on outages, reachability or traffic.worst_pair_ratio")
}

func TestExpectationsFollowTheWholeSet(t *testing.T) {
	scenario(t, "kite.toml", kite)
	const check = `expect=[{name="back",settles="route('c','d').up",after="failure",limit="6s"}]`
	const sets = `each_failure={at="5s",links=[],nodes=[],groups=[["e","c-d"],["a-b","d-e"]]}`
	assert.Empty(t, eachFailure(t, exitPassed, "kite.toml", "--set", check, "--set", sets).Untested)
}

func TestShardsShareThePairs(t *testing.T) {
	testsize.FullOnly(t)
	writeDucts(t, "links = [\"a-b\", \"d-e\"]\ngroups = [\"Duct\"]\nat_once = 2\nmay_cut_off = [\"e\"]")
	meshsim("sweep", "map.toml", "--runs", "1", "--out", "whole")
	for _, shard := range []string{"0", "1"} {
		meshsim("sweep", "map.toml", "--runs", "1", "--shard", shard+"/2", "--out", "shard"+shard)
	}
	got := meshsim("sweep", "merge", "shard0", "shard1", "--out", "merged")
	require.Equal(t, exitFailed, got.status, got.stderr)
	assert.Equal(t, read(t, "whole/runs.csv"), read(t, "merged/runs.csv"))
	failed := failuresWhere(eachFailure(t, exitFailed, "map.toml", "--no-rerun"), hasFailed)
	assert.Equal(t, len(failed), strings.Count(read(t, "merged/runs.csv"), ",failed,"))
}

// member is a link, or a node as the pair of itself. The third number is that of a parallel link, or 0.
type member [3]int

func (m member) String() string {
	if m[0] == m[1] {
		return string(rune('a' + m[0]))
	}
	return strings.TrimSuffix(fmt.Sprintf("%c<->%c#%d", 'a'+m[0], 'a'+m[1], m[2]), "#0")
}

// areJoined merges the groups at the ends of each remaining link, and compares those of the remaining nodes except spared.
func areJoined(nodes int, links, failed []member, spared int) bool {
	group := make([]int, nodes)
	for n := range group {
		group[n] = n
	}
	isUp := func(n int) bool { return !slices.Contains(failed, member{n, n}) }
	for range nodes {
		for _, l := range links {
			if isUp(l[0]) && isUp(l[1]) && !slices.Contains(failed, l) {
				least := min(group[l[0]], group[l[1]])
				group[l[0]], group[l[1]] = least, least
			}
		}
	}
	left := map[int]bool{}
	for n := range nodes {
		if isUp(n) && n != spared {
			left[group[n]] = true
		}
	}
	return len(left) <= 1
}

func TestSetsThatCutNodesOffAreThoseOfTheGraph(t *testing.T) {
	testsize.FullOnly(t)
	const nodes, spared = 7, 6
	for seed := range uint64(3) {
		random := rand.New(rand.NewPCG(seed, 1))
		var links []member
		csv := "from,to,latency_ms,Duct,Cable\n"
		selected := map[string][]member{}
		for i := 0; len(links) < nodes+1; i++ {
			b := 1 + i%(nodes-1)
			link := member{random.IntN(b), b}
			if !slices.Contains(links, link) {
				links = append(links, link)
			}
		}
		for i, count := range []int{2, 3} { // these links get parallel ones
			links[3*i][2] = 1
			for number := 2; number <= count; number++ {
				links = append(links, member{links[3*i][0], links[3*i][1], number})
			}
		}
		for i, link := range links {
			selected[link.String()] = []member{link}
			duct := []string{"", "", "east", "west"}[random.IntN(4)]
			if duct != "" {
				selected["Duct="+duct] = append(selected["Duct="+duct], link)
			}
			csv += fmt.Sprintf("%c,%c,%d,%s,cable%d\n", 'a'+link[0], 'a'+link[1], 1+random.IntN(20), duct, i)
		}
		for n := range nodes {
			selected[member{n, n}.String()] = []member{{n, n}}
		}
		selected["b+c"] = []member{{1, 1}, {2, 2}}
		scenario(t, "map.toml", onMap+"groups = [\"Duct\", [\"b\", \"c\"]]\nat_once = 2\nmay_cut_off = [\"g\"]")
		write(t, "map.csv", csv)

		d := eachFailure(t, exitFailed, "map.toml", "--no-rerun", "--no-file")
		require.Len(t, d.EachFailure, len(selected)*(len(selected)+1)/2)
		accepted := 0
		for _, f := range d.EachFailure {
			var failed []member
			for name := range strings.SplitSeq(f.Failure, " + ") {
				require.Contains(t, selected, name)
				failed = append(failed, selected[name]...)
			}
			cutsOff, cutsOthersOff := !areJoined(nodes, links, failed, -1), !areJoined(nodes, links, failed, spared)
			assert.Equal(t, cutsOff, f.CutOff != nil, "map %d: %s", seed, f.Failure)
			assert.Equal(t, cutsOthersOff, didNotPass(f), "map %d: %s is %s", seed, f.Failure, f.Verdict)
			if cutsOff && !cutsOthersOff {
				accepted++
			}
		}
		assert.Positive(t, accepted, "map %d", seed)
	}
}
