package outfile

import (
	"os"
	"path/filepath"
	"strings"
)

// Beside is the inverse of NameFrom: it returns the path of an input that an output names, and whether it is a file.
func Beside(output, name string) (path string, exists bool) {
	path = filepath.Join(filepath.Dir(resolveFolder(output)), filepath.FromSlash(name))
	info, err := os.Stat(path)
	return path, err == nil && info.Mode().IsRegular()
}

// NameFrom returns the name by which an output in a folder refers to an input. It is the relative path, so it doesn't
// depend on the working directory, and stays if a project moves. A name that is no file, such as <stdin>, is kept.
func NameFrom(folder, name string) string {
	if info, err := os.Stat(name); err == nil && info.Mode().IsRegular() {
		from := filepath.Dir(resolveFolder(filepath.Join(folder, "output")))
		if relative, err := filepath.Rel(from, resolveFolder(name)); err == nil {
			name = filepath.ToSlash(relative)
		}
	}
	return strings.ToValidUTF8(name, "\uFFFD")
}
