package cli

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

const (
	recipesPage  = "docs/scenarios/write-expectations.md"
	failoverPage = "docs/networks/test-failover.md"
	fuzzingPage  = "docs/testing/fuzz-with-faults.md"
	routingGuide = "docs/code/test-a-routing-protocol.md"
)

// A recipeCase has a healthy mesh for a recommended expectation, and ways to break it. The mesh is
// the scenario in which the expectation is shown, or recipeMesh if it is shown alone.
type recipeCase struct {
	mesh        string        // replaces recipeMesh
	setup       string        // added to recipeMesh
	needs       []string      // added too; the recipe must not pass if any one of these is missing
	with        string        // settings for every run, such as the fix for a guide's failing example
	recurring   string        // settings that make the traffic recur, if the recipe needs that under generated faults
	breaks      []string      // settings, each of which must make the recipe fail
	passes      []string      // settings that must not
	silences    []string      // breaks that leave nothing to measure, so the recipe must be vacuous
	diesAt      time.Duration // for a check of delivery: the start of a final outage that it must notice
	local       bool          // it promises nothing about the network, so it may pass on a dead one
	dead        string        // replaces link.loss=100%, for a mesh whose links have their own loss
	failsWith   []string      // the variants in which it rightly fails
	vacuousWith string        // the variant in which it proves nothing, if any
	mistake     string        // replaces all of the above: a bug of vectorNode that TestRecipesForWastedEffort must find
}

// scenario returns the healthy mesh, with r as its only expectation.
func (c recipeCase) scenario(r recommendation) string {
	if r.complete {
		return r.text
	}
	return cmp.Or(c.mesh, recipeMesh) + c.setup + strings.Join(c.needs, "") + r.text
}

// outages returns the breaks that every check of delivery must notice. Crashed senders fool a metric
// that omits unsent messages. In the last break, sessions deliver messages late after a partition, so
// the messages of the final outage look as if they could still arrive.
func (c recipeCase) outages() []string {
	if c.diesAt == 0 {
		return nil
	}
	const (
		crash     = `fault=[{kind="crash",nodes="*",at="%dms"}]`
		lateDeath = withSessions + ` fault=[{kind="isolate",nodes="*",at="%dms",until="%dms"},{kind="isolate",nodes="*",at="%dms"}]`
	)
	at := c.diesAt.Milliseconds()
	return []string{fmt.Sprintf(crash, at/3), fmt.Sprintf(crash, at), fmt.Sprintf(lateDeath, at/5, at/2, at)}
}

func settingFlags(settings ...string) (flags []string) {
	for _, setting := range strings.Fields(strings.Join(settings, " ")) {
		flags = append(flags, "--set", setting)
	}
	return flags
}

// recipeVerdict runs a scenario and returns the verdict of its only expectation. The exit status would
// not tell a failed recipe from a violated invariant.
func recipeVerdict(t *testing.T, text string, flags ...string) string {
	t.Helper()
	out := meshsimReading(text, append([]string{"run", "-", "--json", "--no-file", "--no-rerun"}, flags...)...)
	if i := slices.Index(flags, withSessions); i > 0 && strings.Contains(out.stderr, "session.enabled: has no effect") {
		return recipeVerdict(t, text, slices.Concat(flags[:i-1], flags[i+1:])...) // the recipe sends nothing that sessions carry
	}
	require.Contains(t, []int{exitPassed, exitFailed, exitVacuous}, out.status, "%s%s", out.stdout, out.stderr)
	var result struct{ Expectations []struct{ Verdict string } }
	require.NoError(t, json.Unmarshal([]byte(out.stdout), &result))
	require.Len(t, result.Expectations, 1)
	return result.Expectations[0].Verdict
}

var deliveryMetric = regexp.MustCompile(`\.(availability|availability_within|delivery_ratio|delivered|in_time|latency_ns|requests)\b`)

func TestRecipesAllHaveCases(t *testing.T) {
	all := readRecommendations(t)
	assert.ElementsMatch(t, slices.Collect(maps.Keys(all)), slices.Collect(maps.Keys(recipeCases)), "files with expectations")
	for file, recommendations := range all {
		cases := recipeCases[file]
		assert.ElementsMatch(t, slices.Collect(maps.Keys(recommendations)), slices.Collect(maps.Keys(cases)), file)
		for name, r := range recommendations {
			c := cases[name]
			assert.NotZero(t, len(c.breaks)+len(c.silences)+len(c.mistake), "%s: %q needs a break", file, name)
			if deliveryMetric.MatchString(r.text) {
				assert.NotZero(t, c.diesAt, "%s: %q checks delivery, so it needs diesAt", file, name)
			}
		}
	}
}

func TestRecipes(t *testing.T) {
	testsize.FullOnly(t)
	t.Setenv("PATH", python()+string(os.PathListSeparator)+os.Getenv("PATH"))
	for file, recommendations := range readRecommendations(t) {
		t.Run(file, func(t *testing.T) {
			enterFolderFor(t, file)
			isFirst := true
			for _, name := range slices.Sorted(maps.Keys(recommendations)) {
				if c := recipeCases[file][name]; c.mistake == "" {
					t.Run(name, func(t *testing.T) {
						if !isFirst {
							testsize.OneIn(t, 6)
						}
						isFirst = false
						checkRecipe(t, c, recommendations[name])
					})
				}
			}
		})
	}
}

func TestRecipeForDecidedClaimsIgnoresABlockedLiar(t *testing.T) {
	testsize.FullOnly(t)
	const name = "95 % of claims are decided, and no true one is rejected"
	text := recipeCases[recipesPage][name].scenario(readRecommendations(t)[recipesPage][name])
	assert.Equal(t, "passed", recipeVerdict(t, text, settingFlags(withBlockedLiar)...))
}

func checkRecipe(t *testing.T, c recipeCase, r recommendation) {
	healthy := c.scenario(r)
	if _, err := exec.LookPath("python3"); err != nil && strings.Contains(healthy+c.with, "python3") {
		t.Skip("needs python3")
	}
	verdict := func(text, setting string) string { return recipeVerdict(t, text, settingFlags(c.with, setting)...) }
	assert.Equal(t, "passed", verdict(healthy, ""), "on the healthy mesh")
	for _, setting := range slices.Concat(c.breaks, c.outages()) {
		assert.Equal(t, "failed", verdict(healthy, setting), "with %s", setting)
	}
	for _, setting := range c.passes {
		assert.Equal(t, "passed", verdict(healthy, setting), "with %s", setting)
	}
	for _, setting := range c.silences {
		assert.Equal(t, "vacuous", verdict(healthy, setting), "with %s", setting)
	}
	if !c.local {
		assert.NotEqual(t, "passed", verdict(healthy, cmp.Or(c.dead, "link.loss=100%")), "on a dead network")
	}
	for _, part := range c.needs {
		assert.NotEqual(t, "passed", verdict(strings.Replace(healthy, part, "", 1), ""), "without %s", part)
	}
}

// generalRecipes returns the recipes that should suit any mesh, and their cases.
func generalRecipes(t *testing.T) (map[string]recommendation, map[string]recipeCase) {
	all := readRecommendations(t)
	recipes, cases := maps.Clone(all[recipesPage]), maps.Clone(recipeCases[recipesPage])
	for _, name := range []string{"back in time", "the probes arrive"} {
		recipes[name], cases[name] = all[fuzzingPage][name], recipeCases[fuzzingPage][name]
	}
	return recipes, cases
}

func TestRecipesInOtherMeshes(t *testing.T) {
	testsize.FullOnly(t)
	recipes, cases := generalRecipes(t)
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			testsize.OneIn(t, 4)
			text := c.scenario(recipes[name])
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
				assert.Equal(t, want, recipeVerdict(t, text, settingFlags(c.with, variant)...), "with %s", variant)
				if want == "passed" && variant != withCrashedSenders { // that would replace the faults of a break
					assert.Equal(t, "failed", recipeVerdict(t, text, settingFlags(c.with, c.breaks[0], variant)...), "broken, with %s", variant)
				}
			}
		})
	}
}

func TestLanguageHelpQuotesRecipes(t *testing.T) {
	recipes := read(t, repository+recipesPage)
	quoted := 0
	for paragraph := range strings.SplitSeq(meshsim("help", "language").stdout, "\n\n") {
		if strings.Contains(paragraph, "[[expect]]\n") {
			assert.Contains(t, recipes, "```toml\n"+paragraph+"\n```")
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
