package scenariotest

import (
	"testing/fstest"

	"meshsim/scenarios"
)

// Parse reads a scenario of ten seconds. The text begins with its topology, in line 3 of
// x.toml; files are names and contents in turn.
func Parse(text string, files ...string) (*scenarios.Scenario, error) {
	fsys := Files(files...)
	fsys["x.toml"] = &fstest.MapFile{Data: []byte("version = 5\nduration = \"10s\"\n" + text)}
	return scenarios.Load(fsys, "x.toml")
}

// MustParse is Parse of a valid scenario.
func MustParse(t TestingT, text string, files ...string) *scenarios.Scenario {
	s, err := Parse(text, files...)
	return must(t, s, err)
}

// Mesh is the mesh of a scenario that Parse reads.
func Mesh(t TestingT, text string, files ...string) *scenarios.Mesh {
	m, err := MustParse(t, text, files...).Mesh()
	return must(t, m, err)
}
