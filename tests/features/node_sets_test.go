package features_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

// gathering has traffic, facts and handshakes, so that every key that names nodes affects the
// digest.
const gathering = `topology = { kind = "full", nodes = 5 }
handshake.auto = "neighbours"
knowledge.facts = [{ id = "f", known_by = KNOWN }]
traffic = [{ kind = "facts", rate = "1/s" }, { rate = "2/s", from = FROM, to = TO }]
`

// gatheringWith fills in a gathering. An entry of keys is "KEY=value" or a further line.
func gatheringWith(adversaries string, keys ...string) string {
	text := gathering + `adversary = [{ behaviour = "lie", nodes = ` + adversaries + " }]\n"
	for _, key := range keys {
		if name, value, ok := strings.Cut(key, "="); ok && name == strings.ToUpper(name) {
			text = strings.Replace(text, name, value, 1)
		} else {
			text += key + "\n"
		}
	}
	return strings.NewReplacer("KNOWN", `"*"`, "FROM", `"*"`, "TO", `"random"`).Replace(text)
}

func TestNodeSetsMeanTheirMembers(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	digest := func(s *schema.Scenario) string { return scenariotest.Run(t, s, scenarios.Options{}).Digest }
	plain := digest(scenariotest.MustParse(t, gatheringWith(`["n1", "n3"]`)))
	fault := func(keys string) string { return `fault = [{ at = "1s", until = "5s", ` + keys + " }]" }
	overrides := func(pairs ...string) string {
		return `action = [{ at = "3s", kind = "override", ` + strings.Join(pairs, ` }, { at = "3s", kind = "override", `) + " }]"
	}
	for sets, ids := range map[string]string{
		`FROM="honest"`:                                                             `FROM=["n0", "n2", "n4"]`,
		`FROM=["adversaries", "n0", "n1"]`:                                          `FROM=["n0", "n1", "n3"]`,
		`FROM={ all_but = ["honest", "n1"] }`:                                       `FROM="n3"`,
		`TO="adversaries"`:                                                          `TO=["n1", "n3"]`,
		`TO={ all_but = "adversaries" }`:                                            `TO=["n0", "n2", "n4"]`,
		`KNOWN="adversaries"`:                                                       `KNOWN=["n1", "n3"]`,
		`KNOWN={ random = 3, among="honest" }`:                                      `KNOWN=["n0", "n2", "n4"]`,
		`FROM=["n1", { random = 1, among = "adversaries" }]`:                        `FROM=["n1", "n3"]`,
		`trust.anchors = "honest"`:                                                  `trust.anchors = ["n0", "n2", "n4"]`,
		`node_defaults.anchors = ["adversaries"]`:                                   `node_defaults.anchors = ["n1", "n3"]`,
		`node = [{ id = "n0", anchors = ["honest"] }]`:                              `node = [{ id = "n0", anchors = ["n2", "n4"] }]`,
		fault(`kind = "crash", nodes = "adversaries"`):                              fault(`kind = "crash", nodes = ["n1", "n3"]`),
		fault(`kind = "pause", nodes = { random = 3, among="honest" }`):             fault(`kind = "pause", nodes = ["n0", "n2", "n4"]`),
		fault(`kind = "churn", nodes = "honest", mean_up = "1s", mean_down = "1s"`): fault(`kind = "churn", nodes = ["n0", "n2", "n4"], mean_up = "1s", mean_down = "1s"`),
		fault(`kind = "partition", groups = [["adversaries", "n0"], ["honest"]]`):   fault(`kind = "partition", groups = [["n0", "n1", "n3"], ["n2", "n4"]]`),
		overrides(`node = "n0", peer = "adversaries"`):                              overrides(`node = "n0", peer = "n1"`, `node = "n0", peer = "n3"`),
		overrides(`node = "adversaries", peer = "adversaries"`):                     overrides(`node = "n1", peer = "n3"`, `node = "n3", peer = "n1"`),
	} {
		s := scenariotest.MustParse(t, gatheringWith(`["n1", "n3"]`, sets))
		want := digest(scenariotest.MustParse(t, gatheringWith(`["n1", "n3"]`, ids)))
		assert.NotEqual(t, plain, want, "%s has an effect", ids)
		assert.Equal(t, want, digest(s), sets)
		assert.Equal(t, want, digest(scenariotest.Reread(t, s)), "%s, as TOML", sets)
		whole, err := assemble.SelfContained(s)
		require.NoError(t, err)
		assert.NotRegexp(t, "honest|adversaries", string(whole.TOML()))
		assert.Equal(t, want, digest(scenariotest.Reread(t, whole)), "%s, self-contained", sets)
	}
}

func TestNodeSetsFollowRandomAdversaries(t *testing.T) {
	t.Parallel()
	s := scenariotest.MustParse(t, gatheringWith("{ random = 2 }", `FROM="honest"`, `KNOWN=["adversaries", { random = 1 }]`))
	drawn := map[string]bool{}
	for seed := range sim.Seed(10) {
		whole, err := assemble.SelfContained(s.WithSeed(seed))
		require.NoError(t, err)
		liars, known := whole.Adversaries[0].Nodes.IDs, whole.Knowledge.Facts[0].KnownBy
		assert.Equal(t, scenariotest.Run(t, s.WithSeed(seed), scenarios.Options{}).Adversaries[0].Nodes, liars)
		assert.ElementsMatch(t, []string{"n0", "n1", "n2", "n3", "n4"}, append(whole.Traffic[1].From.IDs, liars...))
		assert.Subset(t, known, liars)
		assert.Len(t, known, 3)
		drawn[fmt.Sprint(liars)] = true
	}
	assert.Greater(t, len(drawn), 3)
}

func TestNodesWithTheNamesOfSets(t *testing.T) {
	t.Parallel()
	s := scenariotest.MustParse(t, `topology = { kind = "line", nodes = 3 }
node = [{ id = "honest" }, { id = "adversaries" }, { id = "c" }]
adversary = [{ nodes = "honest", behaviour = "blackhole" }]
traffic = [{ from = "adversaries", to = "honest", arrivals = "periodic", interval = "1s", count = 1 }]`)
	r := scenariotest.Run(t, s, scenarios.Options{})
	assert.Equal(t, []string{"honest"}, r.Adversaries[0].Nodes)
	assert.EqualValues(t, 1, r.Metrics.Links.By["adversaries->honest"].Transmissions)
	assert.EqualValues(t, 1, r.Metrics.Traffic.Sent)
}

func TestNodeSetErrors(t *testing.T) {
	t.Parallel()
	const peaceful = "topology = { kind = \"line\", nodes = 3 }\n"
	for text, want := range map[string]string{
		gatheringWith(`"honest"`):                                                                               `adversary[0].nodes = "honest": is circular`,
		gatheringWith(`{ all_but = "adversaries" }`):                                                            "is circular",
		gatheringWith(`{ random = 1, among = "honest" }`):                                                       "is circular",
		gatheringWith(`"*"`, `FROM="honest"`):                                                                   `traffic[1].from = "honest": is empty, because all nodes are adversaries`,
		gatheringWith(`"*"`, `FROM={ all_but = "adversaries" }`):                                                "excludes every node",
		gatheringWith(`"n1"`, `FROM="n1"`, `TO="adversaries"`):                                                  "is the source itself",
		gatheringWith(`"n1"`, `FROM="honset"`):                                                                  `did you mean "honest"`,
		gatheringWith(`"n1"`, `KNOWN={ random = 5, among = "honest" }`):                                         "selects 5 random nodes, but there are only 4",
		gatheringWith(`"n1"`, `KNOWN={ random = 1, among = "n1" }`):                                             "among is not a node set",
		gatheringWith(`"n1"`, `KNOWN=[{ random = 1 }, { random = 2 }]`):                                         "has several tables",
		peaceful + `traffic = [{ to = "adversaries", rate = "1/s" }]`:                                           "is empty, because the scenario has no [[adversary]]",
		peaceful + `fault = [{ at = "1s", kind = "crash", nodes = "adversaries" }]`:                             "is empty, because",
		peaceful + `fault = [{ at = "1s", kind = "partition", groups = [["honest"], ["adversaries"]] }]`:        "is empty, because",
		peaceful + `action = [{ at = "1s", kind = "override", node = "n0", peer = "adversaries" }]`:             "is empty, because",
		gatheringWith(`"n1"`, `action = [{ at = "1s", kind = "override", node = "n1", peer = "adversaries" }]`): "needs a different node for each key",
		"topology = { kind = \"line\", nodes = 101 }\n" + `action = [{ at = "1s", kind = "warn", node = "honest", peer = "honest", subject = "honest" }]`: "more than 1000000 actions",
	} {
		_, err := scenariotest.Parse(text)
		if assert.ErrorContains(t, err, want, text) {
			assert.Len(t, err, 1, "%v", err)
		}
	}
	scenariotest.MustParse(t, peaceful+"knowledge.facts = [{ id = \"f\", known_by = \"adversaries\" }]\ntrust.anchors = [\"adversaries\"]") // they need no node
}

func TestResolvedHasNothingRandom(t *testing.T) {
	t.Parallel()
	text := gatheringWith(`{ random = 1 }`, "FROM={ random = 2 }", "KNOWN={ random = 3 }", `fault = [{ at = "5s", kind = "crash", nodes = { random = 1 } }]`)
	slander := strings.Replace(text, `behaviour = "lie", nodes = { random = 1 }`, `behaviour = "slander", targets = { random = 2 }, nodes = { random = 3 }`, 1)
	for _, text := range []string{text, slander} {
		for seed := range sim.Seed(5) {
			s := scenariotest.MustParse(t, text).WithSeed(seed)
			resolved, err := assemble.Resolved(s)
			require.NoError(t, err)
			assert.NotContains(t, string(resolved.TOML()), "random =")
			assert.Equal(t, scenariotest.Run(t, s, scenarios.Options{}).Digest, scenariotest.Run(t, scenariotest.Reread(t, resolved), scenarios.Options{}).Digest)
		}
	}
}

func TestLiarsWithoutAFactNeverAct(t *testing.T) {
	t.Parallel()
	untested := func(text string) string {
		return fmt.Sprint(scenariotest.Run(t, scenariotest.MustParse(t, text), scenarios.Options{}).Untested)
	}
	assert.Contains(t, untested(gatheringWith(`["n1", "n3"]`, `KNOWN=["n0", "n2"]`)),
		`n1, n3 have nothing to lie about: such adversaries lie only about facts that they know; add "adversaries" to the known_by of a fact`)
	assert.Contains(t, untested(strings.Replace(gatheringWith(`"n1"`), `"lie"`, `"sybil", count = 1`, 1)),
		"n1, n1+1 have nothing to lie about")
	assert.Equal(t, "[]", untested(gatheringWith(`["n1", "n2", "n3"]`, `KNOWN=["n0", "n2"]`)), "one liar suffices")
}
