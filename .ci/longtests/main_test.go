package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLongTests(t *testing.T) {
	const testsize = `package x; import "meshsim/tests/testsize"; `
	for _, c := range []struct{ name, code, want string }{
		{"skipped", testsize + `func TestA() { testsize.FullOnly(t) }`, "TestA"},
		{"helpers", testsize + `func TestA() { f() }; func f() { g() }; func g() { f(); testsize.Pick(1, 2) }`, "TestA"},
		{"variable", testsize + `var n = testsize.Pick(1, 2); func FuzzA() { _ = n }`, "FuzzA"},
		{"method", testsize + `type r struct{}; func (*r) Emit() { _ = testsize.Full }; func TestA() { use(&r{}) }`, "TestA"},
		{"renamed import", `package x; import prop "pgregory.net/rapid"; func TestA() { prop.Check() }`, "TestA"},
		{"dot import", `package x; import . "pgregory.net/rapid"; func TestA() { Check() }`, "TestA"},
		{"build tag", "//go:build unix && full\n\npackage x; func TestA() {}", "TestA"},
		{"usual TestMain", testsize + `func TestMain() { testsize.Main() }`, ""},
		{"sized TestMain", testsize + `func TestMain() { n = testsize.Pick(1, 2) }`, "TestPlain"},
		{"sized init", testsize + `func init() { n = testsize.Pick(1, 2) }`, "TestPlain"},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			require.NoError(t, os.WriteFile(filepath.Join(dir, "a_test.go"), []byte(c.code), 0o644))
			require.NoError(t, os.WriteFile(filepath.Join(dir, "b_test.go"), []byte("package x; func TestPlain() {}"), 0o644))
			got, err := longTests(dir, sizedTests)
			require.NoError(t, err)
			assert.Equal(t, c.want, strings.Join(got, " "))
		})
	}
}

func TestPropertiesOmitOtherLongTests(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "a_test.go"), []byte(`//go:build full

package x
import ("meshsim/tests/testsize"; "pgregory.net/rapid")
func TestLong() { testsize.FullOnly(t) }
func TestProperty() { check() }
func check() { rapid.Check() }`), 0o644))
	got, err := longTests(dir, properties)
	require.NoError(t, err)
	assert.Equal(t, []string{"TestProperty"}, got)
}

// A shared test helper that is missing from sizedTests would hide the long tests that call it.
func TestSizedImportsAreComplete(t *testing.T) {
	out, err := exec.Command("go", "list", "-C", "../..", "-tags", "full", "-f", `{{.ImportPath}} {{join .Imports " "}}`, "./...").Output()
	require.NoError(t, err)
	isSized := func(pkg string) bool { return slices.Contains(sizedTests.imports, pkg) }
	for line := range strings.Lines(string(out)) {
		if names := strings.Fields(line); slices.ContainsFunc(names[1:], isSized) {
			assert.Contains(t, sizedTests.imports, names[0])
		}
	}
}
