package main

import (
	"testing"

	"meshsim/meshtest"
	"meshsim/scenarios"
)

// TestProgram needs the folder notes, which TestChangedModuleIsNeverCached writes.
func TestProgram(t *testing.T) { meshtest.Fuzz(t, "notes/node.toml", 1, scenarios.Options{}) }
