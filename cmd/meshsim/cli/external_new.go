package cli

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"meshsim/scenarios/program/starter"
)

// starterFolder is the result of writing a starter into a folder.
type starterFolder struct {
	Written  []string `json:"files"`
	Folder   string   `json:"folder"`
	Kept     []string `json:"kept"`
	Warnings []string `json:"warnings"`
}

// newExternal writes the files that a folder lacks. The first one is the scenario that program
// runs, after the command build, if there is one.
func (a *app) newExternal(dir string, files []starter.File, build, program string) error {
	got, err := writeStarter(dir, files)
	if err != nil {
		return err
	}
	if a.json {
		return a.printJSON(got)
	}
	p := a.printer()
	if !a.quiet && len(got.Written) > 0 {
		p.Line("wrote %s in %s", strings.Join(got.Written, " "), dir)
	}
	if !a.quiet && len(got.Kept) > 0 {
		p.Line("kept the existing %s", strings.Join(got.Kept, " "))
	}
	for _, warning := range got.Warnings {
		a.errPrinter().Lines("", "warning: "+warning)
	}
	if a.quiet || len(got.Warnings) > 0 {
		return p.Err
	}
	p.Line("next:")
	p.Layout.Width = 0 // only commands follow
	if filepath.Clean(dir) != "." {
		p.Line("  cd %s", fileArgument(dir))
	}
	if build != "" {
		p.Line("  %s", build)
	}
	p.Line("  %s run %s", program, files[0].Name)
	return p.Err
}

func writeStarter(dir string, files []starter.File) (*starterFolder, error) {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return nil, err
	}
	got := &starterFolder{Folder: dir, Written: []string{}, Kept: []string{}, Warnings: []string{}}
	var different []string
	for _, f := range files {
		path := filepath.Join(dir, f.Name)
		switch err := createFile(path, f.Text); {
		case err == nil:
			got.Written = append(got.Written, f.Name)
		case isOccupied(path):
			if got.Kept = append(got.Kept, f.Name); !hasText(path, f.Text) {
				different = append(different, f.Name)
			}
		default:
			for _, name := range got.Written { // half a starter is of no use
				os.Remove(filepath.Join(dir, name))
			}
			return nil, err
		}
	}
	if len(different) > 0 {
		got.Warnings = append(got.Warnings, "the example may not run, because these existing files differ from the template's: "+
			strings.Join(different, " ")+"; to compare them, write the template to a new folder")
	}
	if others := otherGoFiles(dir); slices.Contains(got.Written, "node.go") && len(others) > 0 {
		got.Warnings = append(got.Warnings, "node.go is a main package, and may not build together with "+
			strings.Join(others, " ")+"; move it to a separate folder")
	}
	return got, nil
}

// createFile writes a new file. It fails if the name exists, even as a dangling symbolic link.
func createFile(path, text string) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return err
	}
	_, err = f.WriteString(text)
	if err = errors.Join(err, f.Close()); err != nil {
		os.Remove(path)
	}
	return err
}

func isOccupied(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// hasText reports whether path is a regular file with this text.
func hasText(path, text string) bool {
	if info, err := os.Lstat(path); err != nil || !info.Mode().IsRegular() || info.Size() != int64(len(text)) {
		return false
	}
	content, err := os.ReadFile(path)
	return err == nil && string(content) == text
}

func otherGoFiles(dir string) []string {
	names, _ := fs.Glob(os.DirFS(dir), "*.go") // only a bad pattern fails
	return slices.DeleteFunc(names, func(name string) bool { return name == "node.go" })
}
