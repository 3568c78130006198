package main

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestFindsErrorsOfOtherPlatforms(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"go.mod":    "module m\ngo 1.22",
		"m.go":      "package m\nfunc f() int { return 1 << 40 }",
		"m_test.go": "package m\nimport \"syscall\"\nfunc g() { _ = syscall.Kill }",
	} {
		require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
	}
	assert.NoError(t, check("linux/amd64", []string{"."}))
	assert.ErrorContains(t, check("linux/386", []string{"."}), "overflows")
	assert.ErrorContains(t, check("windows/amd64", []string{"."}), "syscall.Kill")
}
