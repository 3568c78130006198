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
	assert.Subset(t, script, []string{"time readme_run", "time readme_install", `time readme_test | tee "$bin/quick.log" || {`})
	firstRun := commands(t, "README.md", `\n\$ (.*)`)[0]
	assert.Contains(t, script, `(cd "$bin" && PATH=$bin:$PATH && `+firstRun+")")

	workflow := commands(t, ".github/workflows/ci.yml", `(?s)(.*?\n  gate:.*?)\n  \w`)
	assert.Contains(t, workflow, "- run: bash .ci/run")
	assert.NotContains(t, workflow, "env:", "variables would reach the README's commands")
	before := commands(t, ".ci/run", `(?s)(.*)\ntime readme_install`)
	for _, line := range before {
		assert.NotRegexp(t, `\bexport (GO|CGO_|RAPID_)|go env -w`, line, "it would affect the README's commands")
	}
}
