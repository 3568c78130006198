package scenariotest

import (
	"testing/fstest"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// Parse reads a scenario of ten seconds. The text begins with its topology, in line 3 of
// x.toml; files are names and contents in turn.
func Parse(text string, files ...string) (*schema.Scenario, error) {
	fsys := Files(files...)
	fsys["x.toml"] = &fstest.MapFile{Data: []byte("version = 5\nduration = \"10s\"\n" + text)}
	return load.File(fsys, "x.toml")
}

// MustParse is Parse of a valid scenario.
func MustParse(t TestingT, text string, files ...string) *schema.Scenario {
	s, err := Parse(text, files...)
	return must(t, s, err)
}

// Mesh is the mesh of a scenario that Parse reads.
func Mesh(t TestingT, text string, files ...string) *scenarios.Mesh {
	m, err := topology.New(MustParse(t, text, files...))
	return must(t, m, err)
}
