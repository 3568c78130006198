package library

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The README names the fixtures, so that no scenario is unlisted by mistake.
func TestEveryScenarioIsInOneGroupOrAFixture(t *testing.T) {
	files, err := fs.Glob(FS, "*.toml")
	require.NoError(t, err)
	var known []string
	for _, g := range Groups {
		assert.NotEmpty(t, g.About, g.Name)
		for _, name := range g.Scenarios {
			known = append(known, name+".toml")
			assert.Equal(t, g.Name, GroupOf(name))
		}
	}
	for _, name := range documentedFixtures(t) {
		known = append(known, name+".toml")
		assert.Empty(t, GroupOf(name), name)
	}
	slices.Sort(known)
	assert.Equal(t, files, known)
}

// documentedFixtures returns the names in the README's table of fixtures.
func documentedFixtures(t *testing.T) []string {
	readme, err := os.ReadFile("README.md")
	require.NoError(t, err)
	_, section, _ := strings.Cut(string(readme), "\n## Fixtures\n")
	_, table, _ := strings.Cut(section, "\n|")
	table, _, _ = strings.Cut(table, "\n\n")
	var names []string
	for _, match := range regexp.MustCompile("`(.+?)`").FindAllStringSubmatch(table, -1) {
		names = append(names, match[1])
	}
	return names
}
