package host

import (
	"io/fs"
	"os"
	"path"
	"slices"

	"meshsim/host/internal/kernel"
)

// privateFiles implements a Disk with package os, for a host whose files are private.
type privateFiles struct{}

func privatePath(name string) string { return path.Join(kernel.DataDir, path.Clean("/"+name)) }

// withDirectory returns the path for a new name. A Disk's names may contain slashes, although it has no
// way to create directories.
func withDirectory(name string) string {
	_ = os.MkdirAll(path.Dir(privatePath(name)), 0o777) // the call that needs it reports the failure
	return privatePath(name)
}

func (privateFiles) OpenFile(name string, flag int, perm fs.FileMode) (*File, error) {
	locate := privatePath
	if flag&os.O_CREATE != 0 {
		locate = withDirectory
	}
	f, err := os.OpenFile(locate(name), flag, perm)
	if err != nil {
		return nil, err
	}
	return &File{name, f}, nil
}

func (privateFiles) ReadFile(name string) ([]byte, error) { return os.ReadFile(privatePath(name)) }
func (privateFiles) Remove(name string) error             { return os.Remove(privatePath(name)) }

func (privateFiles) Rename(oldName, newName string) error {
	if err, failed := os.Rename(privatePath(oldName), withDirectory(newName)).(*os.LinkError); failed {
		return pathError("rename", oldName, err.Err)
	}
	return nil
}

func (privateFiles) List() (names []string) {
	_ = fs.WalkDir(os.DirFS(kernel.DataDir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			names = append(names, name)
		}
		return nil
	})
	slices.Sort(names)
	return names
}

func (privateFiles) SyncDir() {
	if dir, err := os.Open(kernel.DataDir); err == nil {
		dir.Sync()
		dir.Close()
	}
}
