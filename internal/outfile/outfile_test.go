package outfile

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/klauspost/compress/zstd"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// fileNames returns the names of the files in a folder.
func fileNames(t *testing.T, dir string) []string {
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	all := []string{}
	for _, e := range entries {
		all = append(all, e.Name())
	}
	return all
}

func TestFileAppearsWhole(t *testing.T) {
	path := filepath.Join(t.TempDir(), "a.jsonl")
	require.NoError(t, os.WriteFile(path, []byte("old"), 0o600))
	f, err := Create(path)
	require.NoError(t, err)
	_, err = f.Write([]byte("new"))
	require.NoError(t, err)
	assert.Len(t, Unfinished(path), 1)
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	assert.Equal(t, "old", string(text), "until it is complete")

	require.NoError(t, f.Commit())
	text, err = os.ReadFile(path)
	require.NoError(t, err)
	assert.Equal(t, "new", string(text))
	assert.Equal(t, []string{"a.jsonl"}, fileNames(t, filepath.Dir(path)))
}

func TestAbortLeavesNothing(t *testing.T) {
	path := filepath.Join(t.TempDir(), "a")
	require.NoError(t, os.WriteFile(path, []byte("old"), 0o600))
	f, err := Create(path)
	require.NoError(t, err)
	_, err = f.Write(bytes.Repeat([]byte("x"), 1<<20))
	require.NoError(t, err)
	f.Abort()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	assert.Equal(t, "old", string(text))
	assert.Equal(t, []string{"a"}, fileNames(t, filepath.Dir(path)))
}

func TestZstd(t *testing.T) {
	path := filepath.Join(t.TempDir(), "a.jsonl.zst")
	want := bytes.Repeat([]byte("some line\n"), 1000)
	f, err := Create(path)
	require.NoError(t, err)
	_, err = f.Write(want)
	require.NoError(t, err)
	require.NoError(t, f.Commit())

	data, err := os.ReadFile(path)
	require.NoError(t, err)
	assert.Less(t, len(data), len(want)/10)
	z, err := zstd.NewReader(bytes.NewReader(data))
	require.NoError(t, err)
	defer z.Close()
	got, err := io.ReadAll(z)
	require.NoError(t, err)
	assert.Equal(t, want, got)
}

func TestCreateFailsForUnusablePaths(t *testing.T) {
	dir := t.TempDir()
	_, err := Create(dir)
	assert.EqualError(t, err, "create "+dir+": is a directory")
	_, err = Create(filepath.Join(os.DevNull, "not", "a", "folder"))
	assert.Error(t, err)
	_, err = Create(filepath.Join(dir, "a\x00b"))
	assert.Error(t, err)
	assert.Empty(t, fileNames(t, dir))
}

func TestMissingFoldersAreCreated(t *testing.T) {
	path := filepath.Join(t.TempDir(), "no", "such", "folder", "a")
	require.NoError(t, Write(path, []byte("text")))
	assert.FileExists(t, path)
}

func TestDeviceIsWrittenInPlace(t *testing.T) {
	before, err := os.Stat(os.DevNull)
	require.NoError(t, err)
	f, err := Create(os.DevNull)
	require.NoError(t, err)
	_, err = f.Write([]byte("text"))
	require.NoError(t, err)
	require.NoError(t, f.Commit())
	after, err := os.Stat(os.DevNull)
	require.NoError(t, err)
	assert.True(t, os.SameFile(before, after), "it is not replaced by a file")
}

func TestStandardOutput(t *testing.T) {
	for _, end := range []func(*File) error{(*File).Commit, func(f *File) error { require.NoError(t, f.buf.Flush()); f.Abort(); return nil }} {
		r, w, err := os.Pipe()
		require.NoError(t, err)
		stdout := os.Stdout
		os.Stdout = w
		f, err := Create("-")
		os.Stdout = stdout
		require.NoError(t, err)
		_, err = f.Write([]byte("text"))
		require.NoError(t, err)
		require.NoError(t, end(f))
		_, err = w.Write([]byte(" and more"))
		require.NoError(t, err, "it stays open")
		require.NoError(t, w.Close())
		got, err := io.ReadAll(r)
		require.NoError(t, err)
		assert.Equal(t, "text and more", string(got))
	}
}

// If the disk fails only when the buffered rest is written, Commit returns the error and
// does not rename the file.
func TestCommitReportsLateErrors(t *testing.T) {
	path := filepath.Join(t.TempDir(), "a.zst")
	f, err := Create(path)
	require.NoError(t, err)
	_, err = f.Write([]byte("text"))
	require.NoError(t, err)
	require.NoError(t, f.file.Close()) // as if the file had gone away
	assert.Error(t, f.Commit())
	assert.NoFileExists(t, path)
	assert.Len(t, Unfinished(path), 1)
}

func TestOneWriterAtATime(t *testing.T) {
	path := filepath.Join(t.TempDir(), "a.jsonl")
	first, err := Create(path)
	require.NoError(t, err)
	_, err = first.Write([]byte("first"))
	require.NoError(t, err)
	_, err = Create(path)
	assert.ErrorIs(t, err, ErrBusy)

	done := make(chan error)
	go func() { done <- Write(path, []byte("second")) }()
	require.NoError(t, first.Commit())
	require.NoError(t, <-done, "short files wait for each other")
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	assert.Equal(t, "second", string(text))
	assert.Equal(t, []string{"a.jsonl"}, fileNames(t, filepath.Dir(path)))
}
