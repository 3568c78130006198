package overlay

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// printEnv prints the shell commands after which a plain go command uses the overlay.
func printEnv(w io.Writer, args []string, env goEnv, cache string) error {
	if len(args) > 0 {
		return errors.New("go env takes no arguments with the overlay")
	}
	var line commandLine
	if err := line.inherit(env.GOFLAGS); err != nil {
		return err
	}
	s, err := prepare(env, cache)
	if err != nil {
		return err
	}
	flags := slices.DeleteFunc(splitFlags(env.GOFLAGS), func(word string) bool {
		name, _, _ := cutFlag(word)
		return name == "tags" || name == "overlay"
	})
	flags = append(flags, line.overlayFlags(s.index)...)
	for i, flag := range flags {
		if strings.ContainsAny(flag, " \t") {
			flags[i] = `"` + flag + `"`
		}
	}
	settings := append([]string{"GOFLAGS=" + strings.Join(flags, " ")}, s.environ...)
	if s.program != "go" {
		settings = append(settings, "PATH="+filepath.Dir(s.program)+string(os.PathListSeparator)+os.Getenv("PATH"))
	}
	for _, setting := range settings {
		name, value, _ := strings.Cut(setting, "=")
		if _, err := fmt.Fprintf(w, "export %s='%s'\n", name, strings.ReplaceAll(value, "'", `'\''`)); err != nil {
			return err
		}
	}
	return nil
}
