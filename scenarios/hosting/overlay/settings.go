package overlay

import (
	"errors"
	"fmt"
	"io"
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
	s, err := prepare(env, cache, false)
	if err != nil {
		return err
	}
	flags := slices.DeleteFunc(splitFlags(env.GOFLAGS), func(word string) bool {
		name, _, _ := cutFlag(word)
		return name == "tags" || name == "overlay" || word == assemblerFlag
	})
	flags = append(flags, line.overlayFlags(s.index)...)
	for i, flag := range flags {
		if strings.ContainsAny(flag, " \t") {
			flags[i] = `"` + flag + `"`
		}
	}
	settings := append([]string{"GOFLAGS=" + strings.Join(flags, " ")}, s.environ...)
	var text strings.Builder
	for _, setting := range settings {
		name, value, _ := strings.Cut(setting, "=")
		fmt.Fprintf(&text, "export %s=%s\n", name, shellQuote(value))
	}
	if s.program != "go" {
		fmt.Fprintf(&text, "export PATH=%s:\"$PATH\"\n", shellQuote(filepath.Dir(s.program)))
	}
	_, err = io.WriteString(w, text.String())
	return err
}

func shellQuote(s string) string { return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'" }
