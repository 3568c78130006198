package meshsim_test

import (
	"flag"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var update = flag.Bool("update", false, "regenerate the list of imports in the docs")

const importsHeading = "\n### Allowed imports\n"

// TestImportTable compares the table in the docs with the rule that is enforced.
func TestImportTable(t *testing.T) {
	const file = "docs/dev/architecture.md"
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	before, rest, found := strings.Cut(string(text), importsHeading)
	require.True(t, found)
	end := strings.Index(rest, "\n## ")
	require.Positive(t, end)
	var table strings.Builder
	table.WriteString("\nEach line lists the packages that a package may import. An unlisted package follows the rule of its\nparent directory. `…` includes subpackages.\n\n")
	for _, name := range slices.Sorted(maps.Keys(layers)) {
		allowed := "none"
		if len(layers[name]) > 0 {
			allowed = "`" + strings.Join(layers[name], "` `") + "`"
		}
		fmt.Fprintf(&table, "- `%s`: %s\n", name, allowed)
	}
	got := before + importsHeading + table.String() + rest[end:]
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(got), 0o666))
		return
	}
	require.Equal(t, string(text), got, "go test . -run ImportTable -update")
}

var (
	codeInPage = regexp.MustCompile("(?ms)^```.*?^```$|`[^`\n]*`")
	link       = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	heading    = regexp.MustCompile(`(?m)^#+ +(.+)$`)
	linkText   = regexp.MustCompile(`\[([^]]*)\]\([^)]*\)`)
	notInSlug  = regexp.MustCompile(`[^\p{L}\p{N}\p{M}_ -]`)
)

// TestLinks follows the links of all pages to files and headings of the repository.
func TestLinks(t *testing.T) {
	followed := 0
	require.NoError(t, filepath.WalkDir(".", func(page string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || filepath.Ext(page) != ".md" {
			return err
		}
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		for _, l := range link.FindAllStringSubmatch(codeInPage.ReplaceAllString(string(text), ""), -1) {
			if strings.Contains(l[1], "://") {
				continue
			}
			followed++
			file, anchor, _ := strings.Cut(l[1], "#")
			target := page
			if file != "" {
				target = filepath.Join(filepath.Dir(page), file)
			}
			_, err := os.Stat(target)
			if assert.NoError(t, err, "%s: %s", page, l[1]) && anchor != "" {
				assert.Contains(t, anchors(t, target), anchor, "%s: %s", page, l[1])
			}
		}
		return nil
	}))
	assert.Greater(t, followed, 50)
}

// anchors are the names by which GitHub links to the headings of a page.
func anchors(t *testing.T, page string) []string {
	text, err := os.ReadFile(page)
	require.NoError(t, err)
	var all []string
	seen := map[string]int{}
	for _, h := range heading.FindAllStringSubmatch(regexp.MustCompile("(?ms)^```.*?^```$").ReplaceAllString(string(text), ""), -1) {
		slug := strings.ToLower(notInSlug.ReplaceAllString(linkText.ReplaceAllString(h[1], "$1"), ""))
		slug = strings.ReplaceAll(strings.TrimSpace(slug), " ", "-")
		seen[slug]++
		if n := seen[slug]; n > 1 {
			slug = fmt.Sprintf("%s-%d", slug, n-1)
		}
		all = append(all, slug)
	}
	return all
}
