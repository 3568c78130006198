// Command typecheck checks that packages and their tests would compile for other platforms. It is
// ten times as fast as "go vet", which compiles every dependency.
//
//	go run ./.ci/typecheck GOOS/GOARCH... -- ARGUMENTS OF go list
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

func main() {
	args := os.Args[1:]
	split := slices.Index(args, "--")
	if split < 1 {
		fmt.Fprintln(os.Stderr, "usage: typecheck GOOS/GOARCH... -- ARGUMENTS OF go list")
		os.Exit(2)
	}
	for _, platform := range args[:split] {
		if err := check(platform, args[split+1:]); err != nil {
			fmt.Fprintf(os.Stderr, "%s: %v\n", platform, err)
			os.Exit(1)
		}
	}
}

// listed is a package in the output of "go list".
type listed struct {
	ImportPath, Dir string
	GoFiles         []string
	ImportMap       map[string]string
	Module          struct{ Main bool }
}

// importer finds a package's imports among those that are already checked.
type importer struct {
	*listed
	checked map[string]*types.Package
}

func (i importer) Import(path string) (*types.Package, error) {
	if actual, ok := i.ImportMap[path]; ok {
		path = actual
	}
	return i.checked[path], nil
}

func check(platform string, listArgs []string) error {
	goos, goarch, _ := strings.Cut(platform, "/")
	list := exec.Command("go", append([]string{"list", "-deps", "-test", "-json=ImportPath,Dir,GoFiles,ImportMap,Module"}, listArgs...)...)
	list.Env, list.Stderr = append(os.Environ(), "GOOS="+goos, "GOARCH="+goarch, "CGO_ENABLED=0"), os.Stderr
	out, err := list.Output()
	if err != nil {
		return err
	}
	files, checked := token.NewFileSet(), map[string]*types.Package{"unsafe": types.Unsafe}
	for packages := json.NewDecoder(bytes.NewReader(out)); packages.More(); { // dependencies come first
		var p listed
		if err := packages.Decode(&p); err != nil {
			return err
		}
		if checked[p.ImportPath] != nil || strings.HasSuffix(p.ImportPath, ".test") { // the generated main of a test
			continue
		}
		if checked[p.ImportPath], err = checkPackage(files, importer{&p, checked}, goarch); err != nil {
			return err
		}
	}
	return nil
}

// checkPackage checks one package. Outside this module, it skips the bodies of functions.
func checkPackage(files *token.FileSet, p importer, goarch string) (*types.Package, error) {
	var parsed []*ast.File
	for _, name := range p.GoFiles {
		file, err := parser.ParseFile(files, filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		parsed = append(parsed, file)
	}
	var errs []error
	config := types.Config{
		Importer: p, Sizes: types.SizesFor("gc", goarch), IgnoreFuncBodies: !p.Module.Main,
		Error: func(err error) { errs = append(errs, err) },
	}
	path, _, _ := strings.Cut(p.ImportPath, " ") // without the test for which it is built
	checked, _ := config.Check(path, files, parsed, nil)
	return checked, errors.Join(errs...)
}
