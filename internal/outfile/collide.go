package outfile

import (
	"os"
	"path/filepath"
)

// Collide reports whether outputs at the two paths would overwrite each other. Any number of
// outputs may share standard output, a pipe or a device.
func Collide(a, b string) bool {
	if isStream(a) || isStream(b) {
		return false
	}
	return resolveFolder(a) == resolveFolder(b)
}

func isStream(path string) bool {
	info, err := os.Stat(path)
	return path == "-" || isDescriptor(path) || err == nil && !info.Mode().IsRegular()
}

// resolveFolder returns the absolute path, with the links in its existing folders resolved.
// The last element stays, because an output replaces a link.
func resolveFolder(path string) string {
	if abs, err := filepath.Abs(path); err == nil {
		path = abs
	}
	folder := filepath.Dir(path)
	if resolved, err := filepath.EvalSymlinks(folder); err == nil {
		folder = resolved
	} else if folder != path {
		folder = resolveFolder(folder)
	}
	return filepath.Join(folder, filepath.Base(path))
}
