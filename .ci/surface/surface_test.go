package main

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	samplePage = "Import `sample/link`, and call `link.Open`."
	sampleCode = `package link

type Config struct{ Limit int }

func Open(c Config) {}
func Unshown()      {}
`
)

// sampleSurface returns the surface of the sample module, after replacing some text in its page and its code.
func sampleSurface(t *testing.T, oldAndNew ...string) *surface {
	t.Helper()
	edit := strings.NewReplacer(oldAndNew...)
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, fstest.MapFS{
		"go.mod":       {Data: []byte("module sample\n\ngo 1.27.0\n")},
		"README.md":    {Data: []byte(edit.Replace(samplePage))},
		"link/link.go": {Data: []byte(edit.Replace(sampleCode))},
	}))
	m := load(dir)
	return closure(m, readDocs(m))
}

func TestBrokenPromises(t *testing.T) {
	released := strings.Join(slices.Sorted(maps.Keys(sampleSurface(t).lines())), "\n")
	const (
		config = "link.Config type"
		limit  = "link.Config.Limit int"
		open   = "link.Open func(link.Config)"
	)
	for _, c := range []struct {
		name, old, new string
		broken         []string
	}{
		{"an undocumented name is renamed", "Unshown", "Other", nil},
		{"a parameter is renamed", "c Config", "config Config", nil},
		{"a field is added", "Limit int", "Limit, Size int", nil},
		{"a field changes its type", "Limit int", "Limit int64", []string{limit}},
		{"a parameter is added", "c Config", "c Config, n int", []string{open}},
		{"a function is renamed, in the docs too", "Open", "Dial", []string{open}},
		{"the docs drop a function", "`link.Open`", "it", []string{config, limit, open}},
	} {
		assert.Equal(t, c.broken, brokenPromises(sampleSurface(t, c.old, c.new), released), c.name)
	}
}
