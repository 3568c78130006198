package cli

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

// sinceFlag names an earlier copy of the scenarios.
type sinceFlag struct {
	old       string   // a file or a folder; "" without the flag
	arguments []string // of the command

	isForSeveral bool
}

func (a *app) registerSince(cmd *cobra.Command) {
	cmd.Flags().StringVar(&a.since.old, "since", "",
		"if the run fails, name the changes since the earlier copy `OLD` that broke it; for several scenarios, OLD is a folder")
}

// fileFor returns the earlier copy of a scenario. In a folder, that has the scenario's whole path, as in an earlier
// checkout, or its path from the folder that the command was given.
func (f sinceFlag) fileFor(name string) (string, error) {
	info, err := os.Stat(f.old)
	if err != nil {
		return "", fmt.Errorf("%s does not exist", f.old)
	}
	if !info.IsDir() && f.isForSeveral && filepath.Base(f.old) != filepath.Base(name) {
		return "", fmt.Errorf("%s is one file; for several scenarios, give a folder", f.old)
	}
	if !info.IsDir() {
		return f.old, nil
	}
	paths := []string{name}
	if workingFolder, err := os.Getwd(); err == nil && filepath.IsAbs(name) {
		paths[0], _ = filepath.Rel(workingFolder, name) // it is empty on another drive
	}
	for _, argument := range f.arguments {
		if relative, err := filepath.Rel(folderOfArgument(argument), name); err == nil {
			paths = append(paths, relative)
		}
	}
	for _, path := range paths {
		old := filepath.Join(f.old, path)
		if _, err := os.Stat(old); err == nil && filepath.IsLocal(path) {
			return old, nil
		}
	}
	return "", fmt.Errorf("%s has no copy of %s", f.old, name)
}

// earlierCopy returns the reference for a failed scenario, or nil without --since. It has no overrides, since those
// may be the mistake.
func (a *app) earlierCopy(name string, written *schema.Scenario) *campaign.Earlier {
	if a.since.old == "" {
		return nil
	}
	file, err := a.since.fileFor(name)
	if err != nil {
		return &campaign.Earlier{Err: err}
	}
	old, err := load.File(nil, file, append(a.exec.option(), scenarios.WithNodes(a.code), schema.WithAssume(a.assume...))...)
	return &campaign.Earlier{Scenario: old, Err: err, Written: written}
}
