package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
	"github.com/spf13/cobra"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/text/shell"
	"meshsim/scenarios/load"
)

// scenarioFiles returns the scenarios that arguments name: files, built-ins, -, folders,
// and patterns that the shell has left alone. single reports that it is one scenario,
// named as such: the command then prints its result alone. folders are those that it listed.
func scenarioFiles(args []string) (names, folders []string, single bool, err error) {
	single = len(args) == 1
	var problems []error
	for _, arg := range args {
		found := []string{arg}
		if strings.ContainsAny(arg, "*?[") && !exists(arg) {
			single = false
			if found, err = glob(arg); err == nil && len(found) == 0 {
				err = errors.New("no file matches this pattern")
			}
			if err != nil {
				problems = append(problems, &fileError{arg, err})
			}
		}
		for _, name := range found {
			if !isFolder(name) {
				names = append(names, name)
				continue
			}
			single = false
			folders = append(folders, name)
			inside, err := scenariosIn(name)
			names, problems = append(names, inside...), append(problems, err)
		}
	}
	return unique(names), unique(folders), single, errors.Join(problems...)
}

// glob returns the sorted names that match a pattern. In it, ** crosses folders, and a
// final ** stands for all scenarios below its folder.
func glob(pattern string) ([]string, error) {
	if !strings.Contains(pattern, "**") {
		return filepath.Glob(pattern)
	}
	parts := strings.Split(filepath.ToSlash(filepath.Clean(pattern)), "/")
	for i, part := range parts {
		// The library reads ** as * unless it stands alone, which would silently skip files.
		switch at := strings.LastIndex(part, "**"); {
		case at > 0:
			return nil, errors.New("** must come first or after a slash, as in tests/**/*.toml")
		case at == 0 && part != "**":
			parts[i] = "**/" + part[1:]
		}
	}
	// Symbolic links to folders are not followed, since they may form a loop.
	names, err := doublestar.FilepathGlob(strings.Join(parts, "/"), doublestar.WithNoFollow(), doublestar.WithFailOnIOErrors())
	if parts[len(parts)-1] == "**" {
		names = slices.DeleteFunc(names, func(name string) bool { return !isScenarioFile(name) })
	}
	slices.Sort(names)
	return names, err
}

// isScenarioFile reports whether a file that was found in a folder counts as a scenario.
func isScenarioFile(name string) bool {
	return strings.HasSuffix(name, ".toml") && !strings.HasSuffix(name, ".fail.toml") && !isFolder(name)
}

// isFolder reports whether an argument names a folder. The name of a built-in scenario
// means that scenario, also if there is such a folder.
func isFolder(name string) bool {
	info, err := os.Stat(name)
	if err != nil || !info.IsDir() {
		return false
	}
	return !slices.ContainsFunc(load.Library(), func(e load.Entry) bool { return e.Name == name })
}

// scenariosIn lists the scenarios in a folder, without the records of failed runs and
// without those of folders inside it.
func scenariosIn(folder string) ([]string, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, err
	}
	var names []string
	for _, e := range entries {
		if name := filepath.Join(folder, e.Name()); isScenarioFile(name) {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return nil, &fileError{folder, errors.New("this folder contains no scenarios (*.toml)")}
	}
	return names, nil
}

// noteSkipped says how many failure files the folders among the arguments hold, apart from those that will run.
func (a *app) noteSkipped(args, running []string) {
	if a.json || a.quiet {
		return
	}
	named := map[string]bool{}
	for _, name := range running {
		named[filepath.Clean(name)] = true
	}
	for _, arg := range args {
		pattern := filepath.Join(arg, "*.fail.toml")
		skipped, _ := glob(pattern) // scenarioFiles reports a bad pattern
		skipped = slices.DeleteFunc(skipped, func(name string) bool { return named[name] })
		if len(skipped) > 0 && (isFolder(arg) || !exists(arg)) {
			a.stderrLine("skipped %s; add %s to run such files, or make one a regression test with %s keep FILE",
				console.Plural(int64(len(skipped)), "failure file"), shell.Quote(pattern), a.program)
		}
	}
}

// isStream reports whether an argument names stdin or a pipe, which can be read only once.
func isStream(name string) bool {
	if name == "-" || name == "/dev/stdin" || strings.HasPrefix(name, "/dev/fd/") {
		return true
	}
	info, err := os.Stat(name)
	return err == nil && !info.Mode().IsRegular() && !info.IsDir()
}

func exists(name string) bool {
	_, err := os.Lstat(name)
	return !errors.Is(err, fs.ErrNotExist)
}

// unique leaves out names that an earlier argument has already given.
func unique(names []string) []string {
	seen := map[string]bool{}
	return slices.DeleteFunc(names, func(name string) bool {
		clean := filepath.Clean(name)
		twice := seen[clean]
		seen[clean] = true
		return twice
	})
}

// someScenarios accepts one argument or more, and otherwise shows the usage.
func someScenarios(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		return nil
	}
	return fmt.Errorf("%s: no arguments given; usage: %s", cmd.CommandPath(), cmd.UseLine())
}

// completeSeveral completes the names of scenarios after any number of others.
func completeSeveral(cmd *cobra.Command, _ []string, start string) ([]string, cobra.ShellCompDirective) {
	return completeScenarios(cmd, nil, start)
}

// folderOfArgument returns the folder in which a file, a folder or a pattern selects its scenarios.
func folderOfArgument(argument string) string {
	if info, err := os.Stat(argument); err == nil && info.IsDir() {
		return argument
	}
	folder, _ := doublestar.SplitPattern(filepath.ToSlash(argument))
	return folder
}
