package repo_test

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

var (
	codeInPage = regexp.MustCompile("(?ms)^```.*?^```$|`[^`\n]*`")
	link       = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	heading    = regexp.MustCompile(`(?m)^#+ +(.+)$`)
	linkText   = regexp.MustCompile(`\[([^]]*)\]\([^)]*\)`)
	notInSlug  = regexp.MustCompile(`[^\p{L}\p{N}\p{M}_ -]`)
)

// TestLinks follows the links of all pages to files and headings of the repository.
func TestLinks(t *testing.T) {
	testsize.FullOnly(t)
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
	text := readText(t, page)
	var all []string
	seen := map[string]int{}
	for _, h := range heading.FindAllStringSubmatch(regexp.MustCompile("(?ms)^```.*?^```$").ReplaceAllString(text, ""), -1) {
		anchor := slug(h[1])
		seen[anchor]++
		if n := seen[anchor]; n > 1 {
			anchor = fmt.Sprintf("%s-%d", anchor, n-1)
		}
		all = append(all, anchor)
	}
	return all
}

func slug(title string) string {
	words := strings.ToLower(notInSlug.ReplaceAllString(linkText.ReplaceAllString(title, "$1"), ""))
	return strings.ReplaceAll(strings.TrimSpace(words), " ", "-")
}

var guideFolders = []string{"start", "scenarios", "testing", "networks", "trust", "code"}

// A reader who follows two pages in one folder must not overwrite a file of the first.
func TestAFileNameMeansOneFile(t *testing.T) {
	definition := regexp.MustCompile(`(?m)^(?:# |\$ meshsim scenario new )([\w.-]+\.(?:toml|csv|py))\b`)
	pageOf := map[string]string{}
	patterns := []string{"README.md"}
	for _, folder := range guideFolders {
		patterns = append(patterns, "docs/"+folder+"/*.md")
	}
	for _, page := range glob(t, patterns...) {
		for _, m := range definition.FindAllStringSubmatch(readText(t, page), -1) {
			assert.Empty(t, pageOf[m[1]], "%s defines %s again", page, m[1])
			pageOf[m[1]] = page
		}
	}
	assert.Contains(t, pageOf, "reroute.toml")
}

// A page outside these folders, or a hand-written one in docs/reference, would escape the limits.
func TestEveryPageIsInTheContents(t *testing.T) {
	const contents = "docs/README.md"
	text := readText(t, contents)
	for _, file := range allPaths(t) {
		page, inDocs := strings.CutPrefix(file, "docs/")
		if !inDocs || path.Ext(page) != ".md" || file == contents {
			continue
		}
		assert.True(t, strings.Contains(text, "]("+page+")"), "%s must link to %s", contents, page)
		assert.Contains(t, append([]string{"spec", "dev", "reference"}, guideFolders...), path.Dir(page))
		if path.Dir(page) == "reference" {
			assert.True(t, strings.Contains(readText(t, file), " -update"), "%s must be generated", file)
		}
	}
}

// pageInSource matches the path of a page, and the titles of its sections if any follow in quotes.
var pageInSource = regexp.MustCompile(`\b(docs/[\w/-]+\.md)(?:#([\w-]+))?(?:, "([^"]+)"(?: and "([^"]+)")?)?`)

// Messages, help texts, scenarios and comments send their readers to pages.
func TestSourcesNameExistingPages(t *testing.T) {
	testsize.FullOnly(t)
	joinComments := strings.NewReplacer("\n// ", " ", "\n\t// ", " ")
	followed := 0
	for _, file := range allPaths(t) {
		if !slices.Contains([]string{".go", ".py", ".toml"}, path.Ext(file)) || strings.HasPrefix(file, ".ci/compat/") {
			continue
		}
		for _, m := range pageInSource.FindAllStringSubmatch(joinComments.Replace(readText(t, file)), -1) {
			followed++
			if !assert.FileExists(t, m[1], file) {
				continue
			}
			for _, section := range m[2:] {
				if section != "" && !strings.HasSuffix(section, ".md") {
					assert.Contains(t, anchors(t, m[1]), slug(section), "%s: %s", file, m[0])
				}
			}
		}
	}
	assert.Greater(t, followed, 50)
}

func glob(t *testing.T, patterns ...string) (files []string) {
	for _, pattern := range patterns {
		matches, err := filepath.Glob(pattern)
		require.NoError(t, err)
		require.NotEmpty(t, matches, pattern)
		files = append(files, matches...)
	}
	return files
}

func readText(t *testing.T, file string) string {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	return string(text)
}
