package cli

import (
	"embed"
	"fmt"
	"io/fs"
	"path"
	"strings"

	"meshsim/scenarios/load"
)

// starters holds one file for each value of "scenario new --example".
//
//go:embed starters/*.toml
var starters embed.FS

// starterNames lists the examples, for help and errors.
func starterNames() string {
	names, _ := fs.Glob(starters, "starters/*.toml") // only a malformed pattern is an error
	for i, file := range names {
		names[i] = strings.TrimSuffix(path.Base(file), ".toml")
	}
	return strings.Join(append(names, failoverExample), " ")
}

// starterText returns the named example, or the plain starter if the name is empty.
func starterText(example string) ([]byte, error) {
	if example == "" {
		return load.Starter(), nil
	}
	text, err := starters.ReadFile("starters/" + example + ".toml")
	if err != nil {
		return nil, fmt.Errorf("--example %s: unknown example; allowed: %s", example, starterNames())
	}
	return text, nil
}
