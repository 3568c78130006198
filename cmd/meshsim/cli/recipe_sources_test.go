package cli

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/BurntSushi/toml"
	"github.com/stretchr/testify/require"
)

// recommendingFiles matches the files from which users copy expectations.
var recommendingFiles = []string{
	"README.md",
	"docs/start/*.md",
	"docs/scenarios/*.md",
	"docs/testing/*.md",
	"docs/networks/*.md",
	"docs/trust/*.md",
	"docs/code/*.md",
	"examples/*/README.md",
	"cmd/meshsim/cli/starters/*.toml",
	"scenarios/load/starter.toml",
	"scenarios/library/turncoat.toml",
	"scenarios/program/starter/*.toml",
	"scenarios/program/starter/*/*.toml",
}

// A recommendation is one expectation that a page or a starter shows.
type recommendation struct {
	text     string // the TOML in which it is shown, without the other expectations
	complete bool   // whether text is a whole scenario
}

var (
	expectTable = regexp.MustCompile(`(?m)^(\[\[expect\]\]|expect *=)`)
	// looseExpectation matches an expectation outside TOML: in prose, in a command or in Go.
	looseExpectation = regexp.MustCompile(`(?:(at_end|always|stays|eventually|within|settles) =|AtEnd:) ("[^"]+")`)
	importCommand    = regexp.MustCompile(`(?m)^\$ meshsim (scenario import .*)$`)
)

// readRecommendations returns every expectation that we recommend, with the keys of recipeCases.
func readRecommendations(t *testing.T) map[string]map[string]recommendation {
	all := make(map[string]map[string]recommendation)
	for _, pattern := range recommendingFiles {
		paths, err := filepath.Glob(repository + pattern)
		require.NoError(t, err)
		require.NotEmpty(t, paths, pattern)
		for _, path := range paths {
			if found := splitExpectations(t, snippetsWithExpectations(t, path)); len(found) > 0 {
				all[strings.TrimPrefix(path, repository)] = found
			}
		}
	}
	return all
}

// snippetsWithExpectations returns the parts of a file that have expectations, as TOML.
func snippetsWithExpectations(t *testing.T, path string) (snippets []string) {
	text := read(t, path)
	if filepath.Ext(path) == ".toml" {
		return []string{strings.Replace(text, "EXEC", `["python3", "node.py"]`, 1)}
	}
	for _, block := range fence.FindAllStringSubmatch(text, -1) {
		if expectTable.MatchString(block[2]) {
			snippets = append(snippets, block[2])
			text = strings.Replace(text, block[0], "", 1)
		}
	}
	for _, match := range looseExpectation.FindAllStringSubmatch(text, -1) {
		snippets = append(snippets, "[[expect]]\n"+cmp.Or(match[1], "at_end")+" = "+match[2])
	}
	return snippets
}

// splitExpectations separates the expectations, so that one can't end a run before another is decided.
func splitExpectations(t *testing.T, snippets []string) map[string]recommendation {
	found := make(map[string]recommendation)
	for _, snippet := range snippets {
		var keys map[string]any
		var shown struct{ Expect []map[string]string }
		require.NoError(t, toml.Unmarshal([]byte(snippet), &keys), snippet)
		require.NoError(t, toml.Unmarshal([]byte(snippet), &shown), snippet)
		if version, ok := keys["version"]; ok {
			require.EqualValues(t, 5, version, snippet)
		}
		hasNetwork := keys["topology"] != nil || keys["include"] != nil
		complete := keys["duration"] != nil && hasNetwork
		for _, e := range shown.Expect {
			name := cmp.Or(e["name"], e["at_end"], e["always"], e["stays"], e["eventually"], e["within"], e["settles"])
			require.NotContains(t, found, name, "each expectation of a file needs its own name")
			keys["expect"] = []map[string]string{e}
			text, err := toml.Marshal(keys)
			require.NoError(t, err)
			found[name] = recommendation{string(text), complete}
		}
	}
	return found
}

// enterFolderFor changes to a new folder with the programs and networks that a file's scenarios need.
func enterFolderFor(t *testing.T, file string) {
	text := read(t, repository+file)
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(repository+"scenarios/program/starter/python")))
	standIn := read(t, repository+"cmd/meshsim/cli/testdata/standin.py")
	t.Chdir(dir)
	write(t, "standin.py", standIn)
	write(t, "loop.csv", loopingRoutes)
	for _, block := range fence.FindAllStringSubmatch(text, -1) {
		if name := fileName.FindStringSubmatch(block[2]); name != nil {
			write(t, name[1], block[2])
		}
	}
	for _, command := range importCommand.FindAllStringSubmatch(text, -1) {
		out := meshsim(strings.Fields(strings.ReplaceAll(command[1], "'", ""))...)
		require.Equal(t, exitPassed, out.status, out.stderr)
	}
}
