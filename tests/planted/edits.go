package main

import (
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/BurntSushi/toml"

	"meshsim/tests/planted/bugs"
)

//go:embed edits.toml
var editsTOML string

// An edit replaces text that occurs exactly once in a file. In New, $0 stands for Old.
type edit struct{ File, Old, New string }

// markApplied tells package bugs that the build contains the bugs.
var markApplied = edit{"tests/planted/bugs/on.go", "editsApplied = false", "editsApplied = true"}

var packageClause = regexp.MustCompile(`(?m)^package \w+$`)

// plant applies the edits of all bugs to the repository, and returns the changed files by path.
func plant(repo fs.FS, table string) (map[string]string, error) {
	files := map[string]string{}
	if err := markApplied.apply(repo, files); err != nil {
		return nil, fmt.Errorf("%w; run this command in the root of meshsim's repository", err)
	}
	var edits map[string]edit
	if _, err := toml.Decode(table, &edits); err != nil {
		return nil, fmt.Errorf("edits.toml: %w", err)
	}
	var errs []error
	for i, bug := range bugs.Rows() {
		e, ok := edits[bug.Name]
		if !ok {
			errs = append(errs, fmt.Errorf("edits.toml: %s has no edit", bug.Name))
			continue
		}
		delete(edits, bug.Name)
		e.File = path.Join(bug.Package, e.File)
		e.New = strings.ReplaceAll(e.New, "$active", fmt.Sprintf("(bugs.Bug == %d)", i+1)) // Rows omits None
		if err := e.apply(repo, files); err != nil {
			errs = append(errs, fmt.Errorf("edits.toml: %s is stale: %w", bug.Name, err))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(edits)) {
		errs = append(errs, fmt.Errorf("edits.toml: %s has no row in tests/planted/bugs", name))
	}
	for name, text := range files {
		if name != markApplied.File {
			files[name] = packageClause.ReplaceAllString(text, `$0; import "meshsim/tests/planted/bugs"`)
		}
	}
	return files, errors.Join(errs...)
}

// apply makes the edit in files, first reading the file from repo if no other edit has changed it.
func (e edit) apply(repo fs.FS, files map[string]string) error {
	text, ok := files[e.File]
	if !ok {
		data, err := fs.ReadFile(repo, e.File)
		if err != nil {
			return err
		}
		text = string(data)
	}
	if n := strings.Count(text, e.Old); n != 1 {
		return fmt.Errorf("%s has %d occurrences of %q, expected 1", e.File, n, e.Old)
	}
	files[e.File] = strings.Replace(text, e.Old, strings.ReplaceAll(e.New, "$0", e.Old), 1)
	return nil
}
