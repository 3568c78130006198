package main

import (
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"testing"

	"github.com/BurntSushi/toml"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

var repository = os.DirFS("../..")

func TestNoEditIsStale(t *testing.T) {
	files, err := plant(repository, editsTOML)
	require.NoError(t, err)
	for name, text := range files {
		_, err := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
		assert.NoError(t, err)
	}
}

// An unconditional edit would be active together with every other bug, and be found in its place.
func TestEveryEditIsConditional(t *testing.T) {
	var edits map[string]edit
	require.NoError(t, toml.Unmarshal([]byte(editsTOML), &edits))
	for name, e := range edits {
		assert.Contains(t, e.New, "$active", name)
	}
}

func TestBadEditsAreReported(t *testing.T) {
	for table, want := range map[string]string{
		`mtu = {file = "link.go", old = "no such code"}`: "mtu is stale: netmodel/link.go has 0 occurrences",
		`mtu = {file = "link.go", old = "func "}`:        `occurrences of "func ", expected 1`,
		`mtu = {file = "gone.go", old = "func "}`:        "mtu is stale: open netmodel/gone.go",
		`mtus = {}`: "mtus has no row",
		``:          "mtu has no edit",
	} {
		_, err := plant(repository, table)
		assert.ErrorContains(t, err, want)
	}
}

func TestTagAloneFailsWithAdvice(t *testing.T) {
	testsize.FullOnly(t)
	out, err := exec.Command("go", "test", "-vet=off", "-tags=planted", "meshsim/tests/planted/bugs").CombinedOutput()
	require.Error(t, err)
	assert.Contains(t, string(out), "go run ./tests/planted")
}
