package repo_test

import (
	"fmt"
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// codePages describe the code, so a lower-case word in code font must exist there too. On
// other pages, such a word may come from an example or from another tool.
var codePages = []string{"docs/dev/architecture.md", "docs/dev/extending.md"}

var (
	handWritten = regexp.MustCompile(`^(README|CONTRIBUTING|mesh-execution-plan|docs/.*|examples/.*/README)\.md$`)
	codeBlock   = regexp.MustCompile("(?ms)^ *```.*?^ *```$")
	codeSpan    = regexp.MustCompile("`([^`]+)`")
	nameInFile  = regexp.MustCompile("`(\\w+)`\\s+(?:in\\s+|\\()`([\\w/]+\\.go)`")
	fileName    = regexp.MustCompile(`^[\w.*/-]+$`)
	goName      = regexp.MustCompile(`^\*?([A-Za-z]\w*(?:\.[A-Za-z]\w*)*)(?:\(.*\))?$`)
	mixedCase   = regexp.MustCompile(`^[^_]*([A-Z][a-z]|[a-z][A-Z])[^_]*$`)
)

// TestNamesInDocs checks that the files and Go identifiers named in the docs exist.
func TestNamesInDocs(t *testing.T) {
	testsize.FullOnly(t)
	repo := readRepository(t)
	pages := 0
	for _, page := range repo.paths {
		if !handWritten.MatchString(page) || strings.HasPrefix(page, "docs/reference/") {
			continue
		}
		pages++
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		assert.Empty(t, repo.missing(string(text), slices.Contains(codePages, page)), "%s names something that doesn't exist", page)
	}
	assert.Greater(t, pages, 15)

	// Wrong names of each kind must be reported.
	for text, want := range map[string]int{
		"`mesh.Router`, `Router.Step`, `mesh/adversary_NAME.go`, `time.Now()`, `folders` in `architecture_layers_test.go`": 0,
		"`mesh/nowhere.go`, `nowhere.go`, `.ci/nowhere`, `scenarios/nowhere`":                                              4,
		"`flawByRule`, `TestNowhere`, `LinkSpec.Watched`, `clock.Router`, `nosuchword`":                                    5,
		"`folders` in `doc.go`, `folders` (`mesh/node.go`)":                                                                2,
	} {
		assert.Len(t, repo.missing(text, true), want, text)
	}
}

func TestDecisionsListEveryLibrary(t *testing.T) {
	_, section, _ := strings.Cut(readText(t, "docs/dev/decisions.md"), "\n## Libraries\n")
	direct := regexp.MustCompile(`(?m)^\t(?:github\.com/)?(\S+?)(?:/v\d+)? v\S+$`).FindAllStringSubmatch(readText(t, "go.mod"), -1)
	require.NotEmpty(t, direct)
	for _, m := range direct {
		assert.Contains(t, section, m[1])
	}
}

// repository indexes the names that the docs may use.
type repository struct {
	paths   []string            // files and directories
	filesOf map[string][]string // for each word, the source files that use it
}

func allPaths(t *testing.T) (paths []string) {
	require.NoError(t, fs.WalkDir(os.DirFS("."), ".", func(file string, d fs.DirEntry, err error) error {
		if err == nil && file == ".git" && d.IsDir() {
			return fs.SkipDir
		}
		paths = append(paths, file)
		return err
	}))
	return paths
}

func readRepository(t *testing.T) *repository {
	r := &repository{paths: allPaths(t), filesOf: map[string][]string{}}
	for _, file := range r.paths {
		// This file doesn't count, because it contains wrong names on purpose.
		if ext := path.Ext(file); ext != ".go" && ext != ".py" || file == "tests/repo/docs_names_test.go" {
			continue
		}
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		if path.Ext(file) == ".go" {
			text = withoutComments(text)
		}
		for w := range strings.FieldsFuncSeq(string(text), endsWord) {
			if files := r.filesOf[w]; len(files) == 0 || files[len(files)-1] != file {
				r.filesOf[w] = append(files, file)
			}
		}
	}
	return r
}

func endsWord(r rune) bool { return r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }

// withoutComments returns the identifiers and literals of a Go file. Comments don't count,
// because they can be as outdated as the docs.
func withoutComments(source []byte) []byte {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), source, nil, 0)
	var text []byte
	for _, tok, literal := s.Scan(); tok != token.EOF; _, tok, literal = s.Scan() {
		text = append(append(text, literal...), ' ')
	}
	return text
}

// missing returns the names in code font that are not in the repository.
func (r *repository) missing(page string, lowerCaseToo bool) []string {
	page = codeBlock.ReplaceAllString(page, "")
	var all []string
	for _, m := range codeSpan.FindAllStringSubmatch(page, -1) {
		if !r.has(m[1], lowerCaseToo) {
			all = append(all, m[1])
		}
	}
	for _, m := range nameInFile.FindAllStringSubmatch(page, -1) {
		if !slices.ContainsFunc(r.filesOf[m[1]], endsWith(m[2])) {
			all = append(all, fmt.Sprintf("%s in %s", m[1], m[2]))
		}
	}
	return all
}

// has reports whether a path or Go name exists. It accepts any other text.
func (r *repository) has(text string, lowerCaseToo bool) bool {
	top, _, nested := strings.Cut(text, "/")
	inRepository := nested && top != "." && slices.Contains(r.paths, top) && !mixedCase.MatchString(path.Ext(text))
	if fileName.MatchString(text) && (path.Ext(text) == ".go" || inRepository) {
		return slices.ContainsFunc(r.paths, endsWith(strings.TrimRight(text, "./")))
	}
	m := goName.FindStringSubmatch(text)
	if m == nil {
		return true
	}
	parts := strings.Split(m[1], ".")
	if !mixedCase.MatchString(m[1]) && (!lowerCaseToo || len(parts) > 1 || text != strings.ToLower(text)) {
		return true
	}
	if len(parts) > 1 && token.IsExported(parts[1]) && !token.IsExported(parts[0]) {
		// A name from another module, such as time.Now, need not be used in this one.
		inPackage := endsWith(parts[0] + "/*.go")
		return !slices.ContainsFunc(r.paths, inPackage) || slices.ContainsFunc(r.filesOf[parts[1]], inPackage)
	}
	// A type and its member must occur in the same package.
	return slices.ContainsFunc(r.filesOf[parts[0]], func(file string) bool {
		return slices.ContainsFunc(r.filesOf[parts[len(parts)-1]], func(other string) bool { return path.Dir(other) == path.Dir(file) })
	})
}

// endsWith returns a test of whether a path ends with the pattern, in which * and NAME
// stand for any part of a file name.
func endsWith(pattern string) func(string) bool {
	wildcards := strings.NewReplacer(`\*`, "[^/]*", "NAME", "[^/]*")
	return regexp.MustCompile("(^|/)" + wildcards.Replace(regexp.QuoteMeta(pattern)) + "$").MatchString
}
