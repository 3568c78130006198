package cli

import (
	"flag"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

var recipeSeeds = flag.String("recipe-seeds", "2", "seeds for each recipe's nightly job")

// nightlyNeed matches a setting that a recipe's text asks for.
var nightlyNeed = regexp.MustCompile("`(fuzz\\.\\w+ = [^`]+)`")

// lackDeliveryCheck lists the recipes that get the warning undelivered on their own, as the page's introduction says.
var lackDeliveryCheck = []string{
	"no message runs out of hops", "no message is delivered twice", "nothing is accepted without consent", "back in time",
}

// Each recipe gets only what the page says that it needs.
func TestRecipesInTheNightlyJob(t *testing.T) {
	testsize.FullOnly(t)
	const unsuitable = "This recipe doesn't suit `fuzz --faults`, because"
	page := read(t, repository+recipesPage)
	recipes, cases := generalRecipes(t)
	require.LessOrEqual(t, strings.Count(page, unsuitable), 2)
	introduction, _, _ := strings.Cut(page, "\n## ")
	require.Contains(t, introduction, "must then recur", "some cases need recurring traffic")
	enterFolderFor(t, recipesPage)
	for name, r := range recipes {
		_, advice, _ := strings.Cut(page, `name = "`+name+`"`)
		advice, _, _ = strings.Cut(advice, "[[expect]]")
		if strings.Contains(advice, unsuitable) {
			continue
		}
		t.Run(name, func(t *testing.T) {
			testsize.OneIn(t, 3)
			c := cases[name]
			require.NotEmpty(t, c.breaks, "see TestRecipesAllHaveCases")
			text := c.scenario(r)
			if slices.Contains(lackDeliveryCheck, name) {
				text += recipes["99 % of messages arrive"].text
			}
			write(t, "recipe.toml", text)
			job := strings.Fields("fuzz recipe.toml --faults --deny-warnings --attempts 1 --runs " + *recipeSeeds)
			job = append(job, settingFlags(c.with, c.recurring)...)
			for _, need := range nightlyNeed.FindAllStringSubmatch(advice, -1) {
				job = append(job, "--set", strings.Replace(need[1], " = ", "=", 1))
			}
			healthy := meshsim(job...)
			assert.Equal(t, exitPassed, healthy.status, "%s%s", healthy.stdout, healthy.stderr)
			broken := meshsim(slices.Concat(job, settingFlags(c.breaks[0]), []string{"--fail-fast", "--workers", "1"})...)
			assert.Equal(t, exitFailed, broken.status, "%s%s", broken.stdout, broken.stderr)
			assert.Contains(t, broken.stdout, name)
			if c.diesAt > 0 && slices.Contains(c.failsWith, withCrashedSenders) { // only generated faults break this one
				job[slices.Index(job, "--faults")] = "--faults=permanent_crash"
				assert.Equal(t, exitFailed, meshsim(append(job, "--fail-fast", "--workers", "1")...).status)
			}
		})
	}
}
