package cli

import (
	"cmp"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/testkit/testsize"
)

// The parts from which the recipes' scenarios are assembled.
const (
	recipeMesh = `version = 2
duration = "40s"
topology = { kind = "torus", rows = 3, columns = 4 }
link.latency = "10ms"
routing = { strategy = "link_state", max_hops = 16 }
`
	recipeTrust = `handshake.auto = "all"
knowledge.facts = [{ id = "charter", known_by = "*" }]
`
	recipeSessions = `session = { enabled = true, window = 8, read_interval = "50ms", block_timeout = "1m" }
`
	recipeSplit = `fault = [{ name = "split", kind = "partition", groups = [["n0..n3"], ["*"]], at = "10s", until = "16s" }]
`
	recipeCrash = `fault = [{ name = "crash", kind = "crash", nodes = ["n1", "n3"], at = "10s" }]
`
	recipeLiar = `adversary = [{ nodes = "n7", behaviour = "lie", at = "10s" }]
`
	recipeMessages = `traffic = [{ rate = "1/s", start = "5s" }]
`
	recipeRequests = `traffic = [{ kind = "requests", rate = "1/s", start = "5s" }]
`
	recipeBurst = `traffic = [{ from = "n0", to = "n5", interval = "10ms", start = "5s", count = 200 }]
`
	recipeFacts = `traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "7s", start = "5s", count = 3 }]
`
	recipeClaims = `traffic = [
  { kind = "facts", to = "each", arrivals = "periodic", interval = "1s", start = "5s", count = 1 },
  { kind = "claims", rate = "1/s", start = "8s", stop = "20s" },
]
`
)

// A recipeCase has a healthy mesh for a recipe, and ways to break it.
type recipeCase struct {
	mesh        string   // replaces recipeMesh
	setup       string   // added to recipeMesh
	needs       []string // added too; the recipe must not pass if any one of these is missing
	breaks      []string // settings, each of which must make the recipe fail
	passes      []string // settings that must not
	failsWith   []string // the variants in which it rightly fails
	vacuousWith string   // the variant in which it proves nothing, if any
}

// The variants of a mesh, as settings: values of --set, separated by spaces.
const (
	withSessions       = `session.enabled=true`
	withStores         = `routing.strategy=epidemic measure.drain=1s`
	withWarmUpAndDrain = `measure={warmup="4s",drain="5s"}`
	withSlowLinks      = `link.latency=300ms`
	withCrashedSenders = `fault=[{name="crash",kind="crash",nodes=["n0","n9"],at="6s"},` +
		`{name="split",kind="partition",groups=[["n0..n3"],["*"]],at="6s",until="6001ms"}]`
)

func settingFlags(settings ...string) (flags []string) {
	for _, setting := range strings.Fields(strings.Join(settings, " ")) {
		flags = append(flags, "--set", setting)
	}
	return flags
}

var recipeCases = map[string]recipeCase{
	"all routes recover within 5 s": {
		setup:  recipeSplit,
		breaks: []string{`routing.max_hops=2`, `adversary=[{nodes="n1",behaviour="blackhole",at="30s"}]`},
	},
	"every node can reach every other by 30 s": {
		setup:  recipeSplit,
		breaks: []string{`fault[0].until=35s`, `routing.max_hops=2`},
	},
	"n0 can always reach n5": {
		breaks:    []string{`fault=[{kind="crash",nodes="n0",at="20s",until="21s"}]`},
		failsWith: []string{withCrashedSenders},
	},
	"the route fails over within 2 s": {
		setup:     recipeCrash,
		breaks:    []string{`routing.max_hops=2`, `routing.strategy=link_state`},
		failsWith: []string{withCrashedSenders},
		mesh:      strings.Replace(recipeMesh, "link_state", "shortest_path", 1),
	},
	"every node reaches a gateway within 15 s": {
		setup: recipeCrash,
		breaks: []string{`fault[0].nodes=["n1","n6"]`, `fault[0].nodes=["n1","n3","n4","n8"]`, `fault[0].nodes="*"`,
			`fault[0].nodes=["n1","n2","n5","n7"] routing.dead_interval=20s`},
		passes: []string{`fault[0].nodes="n6"`},
	},
	"messages arrive within 8 hops": {
		needs:     []string{recipeMessages},
		breaks:    []string{`topology={kind="line",nodes=12}`, `routing.max_hops=2`},
		failsWith: []string{withCrashedSenders},
	},
	"no message runs out of hops": {
		needs:  []string{recipeMessages},
		breaks: []string{`routing.max_hops=2`, `routing={strategy="flood",max_hops=2}`, `routing={strategy="contact_graph",max_hops=2}`},
		passes: []string{`routing={strategy="flood",max_hops=3} fault=[{kind="isolate",nodes="*",at="30s"}]`,
			`routing.strategy=contact_graph fault=[{kind="isolate",nodes="*",at="30s"}]`},
	},
	"every liar is blocked": {
		setup:  recipeTrust,
		needs:  []string{recipeFacts, recipeLiar},
		breaks: []string{`handshake.auto=neighbours`, `traffic[0].interval=15s`},
	},
	"nodes block the liars that they meet": {
		setup:  recipeTrust,
		needs:  []string{recipeFacts, recipeLiar},
		breaks: []string{`knowledge.facts[0].known_by=["n7"]`},
	},
	"some node blocks each adversary": {
		setup:  recipeTrust,
		needs:  []string{recipeFacts, recipeLiar},
		breaks: []string{`knowledge.facts[0].known_by=["n7"]`},
		passes: []string{`handshake.auto=neighbours`},
	},
	"no honest node is ever blocked": {
		setup:  recipeTrust + recipeLiar,
		needs:  []string{recipeFacts},
		breaks: []string{`knowledge.facts=[{id="charter",known_by={all_but=["n2"]},wrong_at=["n2"]}]`},
	},
	"all honest nodes trust each other": {
		setup:     recipeTrust + recipeLiar,
		needs:     []string{recipeFacts},
		breaks:    []string{`trust.verify=quorum`, `handshake.auto=neighbours`},
		failsWith: []string{withCrashedSenders},
	},
	"99 % of messages arrive": {
		needs:     []string{recipeMessages},
		breaks:    []string{`fault=[{kind="crash",nodes="*",at="20s"}]`, `link.loss=5%`},
		failsWith: []string{withCrashedSenders},
	},
	"traffic never stops for 2 s": {
		needs:  []string{recipeMessages},
		breaks: []string{`fault=[{kind="crash",nodes="*",at="20s",until="23s"}]`, `fault=[{kind="crash",nodes="*",at="32s"}] measure.drain=5s`},
		passes: []string{`link.latency=2100ms routing.strategy=shortest_path`, `measure={warmup="15s",drain="5s"}`, `measure.drain=1999ms`},
	},
	"no message is delivered twice": {
		needs: []string{recipeMessages},
		breaks: []string{`routing={strategy="flood",seen_max=1,max_hops=3} traffic[0].to="*" traffic[0].count=3 ` +
			`fault=[{kind="crash",nodes="n0",at="20s",until="21s",lose="state"}]`},
	},
	"95 % of messages arrive within 200 ms": {
		needs:     []string{recipeMessages},
		breaks:    []string{`link.latency=90ms`, `link.loss=5%`},
		failsWith: []string{withSlowLinks, withCrashedSenders},
	},
	"every request is answered within 500 ms": {
		needs:     []string{recipeRequests},
		breaks:    []string{`link.latency=90ms`, `link.loss=1%`},
		failsWith: []string{withSlowLinks, withCrashedSenders},
	},
	"no false claim is accepted": {
		setup:       recipeTrust,
		needs:       []string{recipeClaims, recipeLiar},
		breaks:      []string{`knowledge.facts=[{id="charter",known_by=["n0"],wrong_at={all_but=["n0"]}}]`},
		vacuousWith: withCrashedSenders, // too many claims are lost on their way to those nodes
	},
	"95 % of claims are decided, and no true one is rejected": {
		setup:     recipeTrust,
		needs:     []string{recipeClaims},
		breaks:    []string{`knowledge.facts[0].known_by=["n0"]`, `traffic[1].to=n1 ` + withCrashedSenders},
		passes:    []string{`traffic[1]={kind="claims",arrivals="periodic",interval="10s",start="10s"} ` + withWarmUpAndDrain},
		failsWith: []string{withCrashedSenders},
	},
	"a slow reader loses nothing": {
		needs:     []string{recipeSessions, recipeBurst},
		breaks:    []string{`session.block_timeout=100ms`, `session.read_interval=1s`},
		failsWith: []string{withCrashedSenders},
	},
	"the session is back within 10 s": {
		setup:     recipeSplit + recipeSessions,
		needs:     []string{recipeBurst},
		breaks:    []string{`session={enabled=true,reconnect_min="20s",reconnect_max="20s"}`},
		failsWith: []string{withCrashedSenders},
	},
}

var recipeName = regexp.MustCompile(`(?m)^name = "(.+)"$`)

// readRecipes returns the code blocks of docs/recipes.md by the names of their expectations.
func readRecipes(t *testing.T) map[string]string {
	page := read(t, repository+"docs/recipes.md")
	recipes := make(map[string]string)
	for _, block := range fence.FindAllStringSubmatch(page, -1) {
		name := recipeName.FindStringSubmatch(block[2])
		require.NotNil(t, name, "a recipe has no name:\n%s", block[2])
		recipes[name[1]] = block[2]
	}
	require.Len(t, recipes, strings.Count(page, "[[expect]]\n"), "each recipe needs its own block and its own name")
	return recipes
}

// recipeVerdict runs a scenario and returns the verdict of its only expectation. The exit status would
// not tell a failed recipe from a violated invariant.
func recipeVerdict(t *testing.T, text string, flags ...string) string {
	t.Helper()
	out := meshsimReading(text, append([]string{"run", "-", "--json", "--no-file", "--no-rerun"}, flags...)...)
	require.Contains(t, []int{exitPassed, exitFailed, exitVacuous}, out.status, "%s%s", out.stdout, out.stderr)
	var result struct{ Expectations []struct{ Verdict string } }
	require.NoError(t, json.Unmarshal([]byte(out.stdout), &result))
	require.Len(t, result.Expectations, 1)
	return result.Expectations[0].Verdict
}

func TestRecipes(t *testing.T) {
	recipes := readRecipes(t)
	assert.ElementsMatch(t, slices.Collect(maps.Keys(recipes)), slices.Collect(maps.Keys(recipeCases)), "each recipe needs a case")
	for name, c := range recipeCases {
		t.Run(name, func(t *testing.T) {
			healthy := cmp.Or(c.mesh, recipeMesh) + c.setup + strings.Join(c.needs, "") + recipes[name]
			assert.Equal(t, "passed", recipeVerdict(t, healthy), "on the healthy mesh")
			require.NotEmpty(t, c.breaks)
			for _, setting := range c.breaks {
				assert.Equal(t, "failed", recipeVerdict(t, healthy, settingFlags(setting)...), "with %s", setting)
			}
			for _, setting := range c.passes {
				assert.Equal(t, "passed", recipeVerdict(t, healthy, settingFlags(setting)...), "with %s", setting)
			}
			assert.NotEqual(t, "passed", recipeVerdict(t, healthy, "--set", "link.loss=100%"), "on a dead network")
			for _, part := range c.needs {
				assert.NotEqual(t, "passed", recipeVerdict(t, strings.Replace(healthy, part, "", 1)), "without %s", part)
			}
		})
	}
}

func TestRecipesInOtherMeshes(t *testing.T) {
	testsize.FullOnly(t)
	recipes := readRecipes(t)
	for name, c := range recipeCases {
		t.Run(name, func(t *testing.T) {
			text := cmp.Or(c.mesh, recipeMesh) + c.setup + strings.Join(c.needs, "") + recipes[name]
			for _, variant := range []string{withSessions, withStores, withSlowLinks, withWarmUpAndDrain, withCrashedSenders} {
				if variant == withStores && strings.Contains(text, recipeSessions) {
					continue // they can't be combined
				}
				want := "passed"
				if slices.Contains(c.failsWith, variant) {
					want = "failed"
				} else if variant == c.vacuousWith {
					want = "vacuous"
				}
				assert.Equal(t, want, recipeVerdict(t, text, settingFlags(variant)...), "with %s", variant)
				if want == "passed" && variant != withCrashedSenders { // that would replace the faults of a break
					assert.Equal(t, "failed", recipeVerdict(t, text, settingFlags(c.breaks[0], variant)...), "broken, with %s", variant)
				}
			}
		})
	}
}

func TestLanguageHelpQuotesRecipes(t *testing.T) {
	recipes := slices.Collect(maps.Values(readRecipes(t)))
	quoted := 0
	for paragraph := range strings.SplitSeq(meshsim("help", "language").stdout, "\n\n") {
		if strings.Contains(paragraph, "[[expect]]\n") {
			assert.Contains(t, recipes, paragraph+"\n")
			quoted++
		}
	}
	assert.NotZero(t, quoted)
}

func TestLanguageHelpFitsTwoScreens(t *testing.T) {
	help := meshsim("help", "language").stdout
	assert.LessOrEqual(t, strings.Count(help, "\n"), 48)
	for _, line := range lines(help) {
		assert.LessOrEqual(t, len([]rune(line)), 80, line)
	}
	assert.Contains(t, help, "meshsim help language -v")
	assert.Equal(t, strings.Fields(languageText()), strings.Fields(meshsim("help", "language", "-v").stdout))
}
