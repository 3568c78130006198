package overlay

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

const indexName = "meshsim-overlay.json"

// store writes the files of an overlay for goroot below cache, unless they are there
// already, and returns the path of the index that -overlay takes. The directory is named
// after its content and appears atomically, so concurrent commands can share it.
func store(cache, goroot string, files map[string]string) (string, error) {
	dir := filepath.Join(cache, fmt.Sprintf("%.12x", sha256.Sum256(fmt.Appendf(nil, "%q %q", goroot, files))))
	contents, replace := map[string]string{}, map[string]string{}
	for path, text := range files {
		name := strings.ReplaceAll(path, "/", "-") + ".txt"
		contents[name] = text
		replace[filepath.Join(goroot, "src", path)] = filepath.Join(dir, name)
	}
	index, err := json.MarshalIndent(map[string]any{"Replace": replace}, "", "\t")
	if err != nil {
		return "", err
	}
	contents[indexName] = string(index)
	if !holds(dir, contents) {
		// The rename fails if another command was faster, which is fine.
		if err := writeDir(dir, contents); err != nil && !holds(dir, contents) {
			if errors.Is(err, fs.ErrExist) {
				return "", fmt.Errorf("the cached overlay is damaged; remove %s", dir)
			}
			return "", err
		}
	}
	return filepath.Join(dir, indexName), nil
}

// holds reports whether dir has the given files with the given contents.
func holds(dir string, contents map[string]string) bool {
	for name, text := range contents {
		if data, err := os.ReadFile(filepath.Join(dir, name)); err != nil || string(data) != text {
			return false
		}
	}
	return true
}

// writeDir creates dir with all its files in one step.
func writeDir(dir string, contents map[string]string) error {
	if err := os.MkdirAll(filepath.Dir(dir), 0o755); err != nil {
		return err
	}
	tmp, err := os.MkdirTemp(filepath.Dir(dir), "tmp-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(tmp)
	for name, text := range contents {
		if err := os.WriteFile(filepath.Join(tmp, name), []byte(text), 0o644); err != nil {
			return err
		}
	}
	return os.Rename(tmp, dir)
}

// linkRoot returns a symbolic link to goroot in cache. The go command refuses to overlay
// files in the module cache, where it keeps downloaded toolchains, but accepts the same
// files under another name.
func linkRoot(cache, goroot string) (string, error) {
	if err := os.MkdirAll(cache, 0o755); err != nil {
		return "", err
	}
	link := filepath.Join(cache, fmt.Sprintf("goroot-%.12x", sha256.Sum256([]byte(goroot))))
	if err := os.Symlink(goroot, link); err != nil && !errors.Is(err, fs.ErrExist) {
		return "", err
	}
	return link, nil
}
