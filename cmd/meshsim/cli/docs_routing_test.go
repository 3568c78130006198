package cli

import (
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"meshsim/tests/testsize"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const routingPage = repository + routingGuide

// TestDocsOfRouting is TestDocs for the page whose commands run in a built copy of examples/aodv.
func TestDocsOfRouting(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const example = repository + "examples/aodv"
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(example)))
	out, err := exec.Command("go", "build", "-C", example, "-o", dir).CombinedOutput()
	require.NoError(t, err, "%s", out)
	runPage(t, dir, read(t, routingPage))
}

const exampleScenario = repository + "examples/aodv/scenarios/delivery.toml"

// meshKeys matches the keys of the example's scenarios that describe its mesh.
var meshKeys = regexp.MustCompile(`(?ms)^topology.*^link = .*?\n`)

// routingSnippet returns the guide's first block of code that contains part.
func routingSnippet(t *testing.T, part string) string {
	t.Helper()
	for _, block := range fence.FindAllStringSubmatch(read(t, routingPage), -1) {
		if strings.Contains(block[2], part) {
			return block[2]
		}
	}
	require.FailNow(t, "the guide has no block with "+part)
	return ""
}

// searchVectorRouting runs the nightly job on s.toml, without shrinking.
func searchVectorRouting(mistake string, seeds int) outcome {
	job := strings.Fields("fuzz s.toml --faults --deny-warnings --fail-fast --workers 1 --attempts 1")
	return withCode(vectorRouting, append(job, "--runs", strconv.Itoa(seeds), "--set", mistakeSetting(mistake))...)
}

func mistakeSetting(mistake string) string {
	return "node_defaults.params.mistake=" + strconv.Quote(mistake)
}

// checkOnlyFaultsReveal requires that the expectation fails for the mistake under generated faults, and in no other case.
func checkOnlyFaultsReveal(t *testing.T, text, expectation, mistake string) {
	scenario(t, "s.toml", text)
	faultless := withCode(vectorRouting, "run", "s.toml", "--set", mistakeSetting(mistake))
	assert.Equal(t, exitPassed, faultless.status, faultless.unwrapped())
	correct := searchVectorRouting("", 1)
	assert.Equal(t, exitPassed, correct.status, correct.unwrapped())
	broken := searchVectorRouting(mistake, 8) // it stops at the first failure, so spare seeds are free
	assert.Equal(t, exitFailed, broken.status, broken.unwrapped())
	assert.Contains(t, broken.unwrapped(), "expectation "+strconv.Quote(expectation))
}

func TestRecipesForWastedEffort(t *testing.T) {
	testsize.FullOnly(t)
	common := "version = 5\n" + meshKeys.FindString(read(t, exampleScenario)) + routingSnippet(t, "within_warmup")
	for name, c := range recipeCases[routingGuide] {
		if c.mistake == "" {
			continue // see TestRecipes
		}
		t.Run(name, func(t *testing.T) {
			checkOnlyFaultsReveal(t, common+routingSnippet(t, "name = "+strconv.Quote(name)), name, c.mistake)
		})
	}
}

// The mistake needs a restart that keeps the memory while the failover timer runs, and then a permanent cut.
func TestTheCutAfterRestartsFindsAFlagThatOutlivesItsTimer(t *testing.T) {
	testsize.FullOnly(t)
	checkOnlyFaultsReveal(t, read(t, exampleScenario), "arrives", armedFlag)
}
