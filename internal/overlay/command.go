package overlay

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
)

// Command returns the go command with the overlay.
func Command(args []string) (*exec.Cmd, error) {
	p, err := patchFor(runtime.Version())
	if err != nil {
		return nil, err
	}
	out, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		return nil, err
	}
	root := string(out[:len(out)-1])
	files, err := p.apply(os.DirFS(filepath.Join(root, "src")))
	if err != nil {
		return nil, err
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return nil, err
	}
	index, err := store(filepath.Join(cache, "meshsim", "overlay"), root, files)
	if err != nil {
		return nil, err
	}
	return exec.Command("go", append([]string{args[0], "-overlay=" + index, "-tags=meshsim_host"}, args[1:]...)...), nil
}
