package repo_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// commands returns the lines of the first match of a pattern in a file, without comments.
func commands(t *testing.T, file, pattern string) (lines []string) {
	t.Helper()
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	match := regexp.MustCompile(pattern).FindStringSubmatch(strings.ReplaceAll(string(text), "\r\n", "\n"))
	require.NotNil(t, match, "%s has no %s", file, pattern)
	for line := range strings.Lines(match[1]) {
		command, _, _ := strings.Cut(line, "#")
		if command = strings.TrimSpace(command); command != "" {
			lines = append(lines, command)
		}
	}
	return lines
}

// If CI ran other commands than a newcomer does, it could be green while the quick start fails.
func TestCIRunsTheQuickStart(t *testing.T) {
	readme := commands(t, "README.md", "(?s)## Quick start.*?```\n(.*?)```")
	var inCI []string
	for _, step := range []string{"run", "test", "install"} {
		inCI = append(inCI, commands(t, ".ci/run", `\nreadme_`+step+`\(\) \{ (.*); \}\n`)...)
	}
	assert.Equal(t, readme, inCI)

	script := commands(t, ".ci/run", `(?s)(.*)`)
	assert.Subset(t, script, []string{"first_steps=(format quickstart tests)", "readme_run", "readme_install", `readme_test | tee "$bin/quick.log" || {`})
	firstRun := commands(t, "README.md", `\n\$ (.*)`)[0]
	assert.Contains(t, script, `(cd "$bin" && PATH=$bin:$PATH && `+firstRun+")")

	workflow := commands(t, ".github/workflows/ci.yml", `(?s)(.*?\n  gate:.*?)\n  \w`)
	assert.Contains(t, workflow, "- run: bash .ci/run")
	assert.NotContains(t, workflow, "env:", "variables would reach the README's commands")
	var settings []string
	for _, line := range script {
		if regexp.MustCompile(`\bexport (GO|CGO_|RAPID_)|go env -w|GOFLAGS`).MatchString(line) {
			settings = append(settings, line)
		}
	}
	assert.Equal(t, []string{
		`[ "$name" = tests ] || export RAPID_SEED="${RAPID_SEED:-1}"`,
		`GOFLAGS="$(go env GOFLAGS) -ldflags=-w -vet=off"`,
		"export GOFLAGS GOGC=400 GOMEMLIMIT=2GiB",
	}, settings, "settings may change only the cost of the README's commands")
	assert.Contains(t, commands(t, ".ci/lint", `(?s)(.*)`), "go vet -tags full ./...", "go test would run vet")
}

// A step that no list or job names would never run.
func TestEveryStepOfCIRuns(t *testing.T) {
	words := func(file, pattern string) (all []string) {
		text := strings.Join(commands(t, file, `(?s)(.*)`), "\n")
		for _, match := range regexp.MustCompile("(?m)"+pattern).FindAllStringSubmatch(text, -1) {
			all = append(all, strings.Fields(match[1])...)
		}
		require.NotEmpty(t, all, "%s has no %s", file, pattern)
		return all
	}
	const defined, listed = `^step_(\w+)\(\)`, `^\w+_steps=\((.*)\)`
	for _, file := range []string{".ci/run", ".ci/nightly.sh", ".ci/sample.sh"} {
		assert.ElementsMatch(t, words(file, defined), words(file, listed), file)
	}
	assert.ElementsMatch(t, words(".ci/nightly.sh", listed), words(".github/workflows/ci.yml", `(?:run: bash .ci/run|\{ steps:) ([a-z ]+)`))
}

func TestCIRunsThePropertyOfTheReadme(t *testing.T) {
	shown := commands(t, "README.md", "(?s)```go\npackage mine\n(.*?)```")
	assert.Equal(t, commands(t, "tests/property/readme_test.go", `(?s)\npackage \w+\n(.*)`), shown)
}
