package cli

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/diagnostic"
	"meshsim/internal/text/shell"
	"meshsim/netmodel/netfile"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// selectScenarios is scenarioFiles without the incomplete files that the others include.
// It warns about scenarios in subfolders that no argument names.
func (a *app) selectScenarios(args []string) (names []string, single bool, err error) {
	names, folders, single, err := scenarioFiles(args)
	if single {
		return names, true, err
	}
	isFragment := a.fragmentsOf(names)
	covered := map[string]bool{}
	for _, name := range names {
		covered[absolutePath(name)] = true
	}
	for _, folder := range folders {
		var skipped []string
		// The function ignores errors, because an unreadable subfolder must not fail the command.
		_ = fs.WalkDir(os.DirFS(folder), ".", func(path string, _ fs.DirEntry, _ error) error {
			name := filepath.Join(folder, path)
			unlisted := isScenarioFile(name) && !covered[absolutePath(name)]
			if unlisted && mayHaveKey(name, "topology", "duration", "include") && !isFragment(name) {
				covered[absolutePath(name)] = true
				skipped = append(skipped, filepath.Dir(name))
			}
			return nil
		})
		a.warnOfSubfolders(folder, skipped)
	}
	return slices.DeleteFunc(names, isFragment), false, err
}

var literalPattern = strings.NewReplacer("[", "[[]", "*", "[*]", "?", "[?]", "{", `\{`, "}", `\}`)

// patternIn returns the quoted argument that applies a pattern to a folder.
func patternIn(folder, pattern string) string {
	return shell.Quote(filepath.Join(literalPattern.Replace(folder), pattern))
}

// warnOfSubfolders takes the subfolder of each skipped scenario. It warns even with -q and --json, which CI jobs use.
func (a *app) warnOfSubfolders(folder string, skipped []string) {
	if len(skipped) == 0 {
		return
	}
	count := console.Plural(int64(len(skipped)), "scenario")
	where := strings.Join(console.Abridged(unique(skipped), 5), ", ")
	warning := fmt.Sprintf("skipped %s in %s; to include subfolders, use %s", count, where, patternIn(folder, "**"))
	a.stderrLine("warning: %s", warning)
	a.skipped = append(a.skipped, &fileOutcome{file: folder, note: warning})
}

// fragmentsOf returns a test for files that lack a required key, and that a valid scenario among names includes.
func (a *app) fragmentsOf(names []string) func(name string) bool {
	options, _ := a.options() // the command reports bad flags
	options = append(options, scenarios.WithNodes(a.code))
	included := map[string]bool{}
	for _, name := range names {
		if !mayHaveKey(name, "include") { // loading a large network twice is slow
			continue
		}
		if s, err := load.File(nil, name, options...); err == nil {
			for _, file := range s.Origin().IncludedFiles {
				included[absolutePath(file)] = true
			}
		}
	}
	lacksValue := func(p diagnostic.Diagnostic) bool { return p.Key != "" && p.Value == "" && !p.Warning }
	return func(name string) bool {
		if !included[absolutePath(name)] {
			return false
		}
		_, err := load.File(nil, name, options...)
		return slices.ContainsFunc(problemsOf(err), lacksValue)
	}
}

// mayHaveKey reports whether a file has one of the top-level keys, or can't be read as TOML. It leaves streams unread.
func mayHaveKey(name string, keys ...string) bool {
	if isStream(name) {
		return false
	}
	data, err := topology.ReadLimited(schema.Disk, name, schema.MaxScenarioBytes)
	text, notText := netfile.Text(data, nil)
	if err != nil || notText != nil {
		return true
	}
	table, _, _, problem := schema.ParseTOML(text)
	return problem != "" || slices.ContainsFunc(keys, func(key string) bool { return table[key] != nil })
}

func absolutePath(name string) string {
	if whole, err := filepath.Abs(name); err == nil {
		return whole
	}
	return name
}
