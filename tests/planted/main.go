// Command planted runs the go command on a version of meshsim that contains the bugs of tests/planted/bugs.
// Run it in the root of the repository:
//
//	go run ./tests/planted test ./scenarios/campaign -run Planted
//	PLANTED_BUG=hop_limit go run ./tests/planted run ./cmd/meshsim fuzz
//
// It applies edits.toml to copies of the source files, and passes those to go with -overlay. Each
// edit takes effect only if its bug is selected, so one build serves all bugs.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) == 0 {
		return errors.New("usage: go run ./tests/planted build|run|test|vet [ARGUMENTS]")
	}
	files, err := plant(os.DirFS("."), editsTOML)
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "meshsim-planted-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	overlay, err := writeOverlay(dir, files)
	if err != nil {
		return err
	}
	cmd := exec.Command("go", append([]string{args[0], "-overlay", overlay, "-tags", "planted"}, args[1:]...)...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	return cmd.Run()
}

// writeOverlay stores the files below dir, and returns the argument for go's -overlay flag.
func writeOverlay(dir string, files map[string]string) (string, error) {
	replace := map[string]string{}
	for name, text := range files {
		stored := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(stored), 0o755); err != nil {
			return "", err
		}
		if err := os.WriteFile(stored, []byte(text), 0o644); err != nil {
			return "", err
		}
		replace[name] = stored
	}
	data, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return "", err
	}
	overlay := filepath.Join(dir, "overlay.json")
	return overlay, os.WriteFile(overlay, data, 0o644)
}
