package host

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/mesh"
)

func noSleep(time.Duration) {}

// anyFile is a *File or an *os.File.
type anyFile interface {
	io.ReadWriteSeeker
	io.ReaderAt
	io.WriterAt
	io.Closer
	Truncate(int64) error
}

// diskModel is the reference. A real directory gives the behaviour between crashes, and copies
// of whole files give the durable state.
type diskModel struct {
	dir     string
	names   map[string]*[]byte // the synced content of the file that has each name
	durable map[string]*[]byte
	open    []modelFile

	store mesh.Store
	disk  *Disk
}

type modelFile struct {
	got    *File
	want   *os.File
	synced *[]byte
}

func (m *diskModel) path(name string) string { return filepath.Join(m.dir, name) }

func (m *diskModel) closeAll() {
	for _, f := range m.open {
		f.want.Close()
	}
	m.open = nil
}

func sameError(t *rapid.T, want, got error) {
	require.Equal(t, want == nil, got == nil, "want %v, got %v", want, got)
	for _, kind := range []error{io.EOF, fs.ErrNotExist, fs.ErrExist, fs.ErrClosed} {
		require.Equal(t, errors.Is(want, kind), errors.Is(got, kind), "want %v, got %v", want, got)
	}
	if got != nil && got != io.EOF {
		require.IsType(t, &fs.PathError{}, got)
	}
}

var (
	fileNames   = rapid.SampledFrom([]string{"a", "b", "c"})
	fileOffsets = rapid.SampledFrom([]int64{0, 1, 7, blockSize - 1, blockSize, blockSize + 1, 2 * blockSize, 3*blockSize + 5})
	openFlags   = rapid.SampledFrom([]int{
		os.O_RDWR | os.O_CREATE, os.O_RDWR | os.O_CREATE | os.O_APPEND, os.O_RDWR | os.O_CREATE | os.O_TRUNC,
		os.O_WRONLY | os.O_CREATE | os.O_EXCL, os.O_RDWR, os.O_RDONLY,
	})
)

func (m *diskModel) openFile(t *rapid.T) {
	name, flag := fileNames.Draw(t, "name"), openFlags.Draw(t, "flag")
	want, wantErr := os.OpenFile(m.path(name), flag, 0o666)
	got, err := m.disk.OpenFile("./"+name, flag, 0o666)
	sameError(t, wantErr, err)
	if err == nil {
		if m.names[name] == nil {
			m.names[name] = new([]byte)
		}
		m.open = append(m.open, modelFile{got, want, m.names[name]})
	}
}

func (m *diskModel) pick(t *rapid.T) modelFile {
	if len(m.open) == 0 {
		t.Skip("no file is open")
	}
	return m.open[rapid.IntRange(0, len(m.open)-1).Draw(t, "file")]
}

func (m *diskModel) useFile(t *rapid.T) {
	f, offset := m.pick(t), fileOffsets.Draw(t, "offset")
	data := bytes.Repeat([]byte{rapid.ByteMin(1).Draw(t, "byte")}, 1+int(fileOffsets.Draw(t, "length")))
	op := rapid.SampledFrom([]string{"write", "writeAt", "truncate", "read", "readAt", "seek", "close"}).Draw(t, "op")
	whence := rapid.IntRange(0, 2).Draw(t, "whence")
	apply := func(f anyFile) (p []byte, n int, err error) {
		switch p = slices.Clone(data); op {
		case "write":
			n, err = f.Write(p)
		case "writeAt":
			n, err = f.WriteAt(p, offset)
		case "truncate":
			err = f.Truncate(offset)
		case "read":
			n, err = f.Read(p)
		case "readAt":
			n, err = f.ReadAt(p, offset)
		case "seek":
			position, err := f.Seek(offset-7, whence)
			return nil, int(position), err
		case "close":
			err = f.Close()
		}
		return p, n, err
	}
	want, wantN, wantErr := apply(f.want)
	got, n, err := apply(f.got)
	if op == "writeAt" && f.got.file.(*storedFile).flag&os.O_APPEND != 0 { // os reports this misuse even for a closed file
		require.Error(t, err)
		return
	}
	sameError(t, wantErr, err)
	require.Equal(t, wantN, n)
	require.True(t, bytes.Equal(want, got))
}

func (m *diskModel) syncFile(t *rapid.T) {
	f := m.pick(t)
	_, closed := f.want.Stat()
	if sameError(t, closed, f.got.Sync()); closed != nil {
		return
	}
	m.durable = maps.Clone(m.names)
	for name, synced := range m.names {
		if synced == f.synced {
			*synced, _ = os.ReadFile(m.path(name))
		}
	}
}

func (m *diskModel) syncDir(*rapid.T) {
	m.disk.SyncDir()
	m.durable = maps.Clone(m.names)
}

func (m *diskModel) rename(t *rapid.T) {
	from, to := fileNames.Draw(t, "from"), fileNames.Draw(t, "to")
	sameError(t, os.Rename(m.path(from), m.path(to)), m.disk.Rename(from, to))
	if file := m.names[from]; file != nil {
		delete(m.names, from)
		m.names[to] = file
	}
}

func (m *diskModel) remove(t *rapid.T) {
	name := fileNames.Draw(t, "name")
	sameError(t, os.Remove(m.path(name)), m.disk.Remove(name))
	delete(m.names, name)
}

func (m *diskModel) crash(t *rapid.T) {
	m.closeAll()
	for name := range m.names {
		require.NoError(t, os.Remove(m.path(name)))
	}
	m.names = maps.Clone(m.durable)
	for name, synced := range m.names {
		require.NoError(t, os.WriteFile(m.path(name), *synced, 0o666))
	}
	m.disk = diskIn(&m.store, noSleep)
}

func (m *diskModel) check(t *rapid.T) {
	require.Equal(t, slices.Sorted(maps.Keys(m.names)), m.disk.List())
	for name := range m.names {
		want, _ := os.ReadFile(m.path(name))
		got, err := m.disk.ReadFile(name)
		require.NoError(t, err)
		require.True(t, bytes.Equal(want, got), "%s: want %d bytes, got %d", name, len(want), len(got))
	}
	// A crash at this moment would leave exactly the durable state.
	after := diskIn(&m.store, noSleep)
	require.Len(t, after.List(), len(m.durable))
	for name, want := range m.durable {
		got, err := after.ReadFile(name)
		require.NoError(t, err)
		require.True(t, bytes.Equal(*want, got), "durable %s: want %d bytes, got %d", name, len(*want), len(got))
	}
}

func TestDiskMatchesTheModel(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the model renames and removes open files")
	}
	rapid.Check(t, func(rt *rapid.T) {
		m := &diskModel{dir: t.TempDir(), names: map[string]*[]byte{}, durable: map[string]*[]byte{}}
		defer m.closeAll()
		m.crash(rt)
		for range 4 { // longer sequences than rapid's default
			rt.Repeat(map[string]func(*rapid.T){
				"": m.check, "open": m.openFile, "use": m.useFile, "use again": m.useFile, "use once more": m.useFile,
				"sync": m.syncFile, "sync again": m.syncFile, "sync dir": m.syncDir, "rename": m.rename, "remove": m.remove, "crash": m.crash,
			})
		}
		for _, f := range m.open {
			f.got.Close()
		}
		for _, name := range m.disk.List() {
			require.NoError(rt, m.disk.Remove(name))
		}
		m.disk.SyncDir()
		require.Zero(rt, m.disk.files.(*storedFiles).used, "space leaked")
		require.Zero(rt, m.store.Size(), "keys leaked")
	})
}

func TestDiskSyncIsDurableOnlyAtItsEnd(t *testing.T) {
	var store mesh.Store
	var slept time.Duration
	d := diskIn(&store, func(d time.Duration) {
		slept += d
		require.Zero(t, store.Size())
	})
	f, err := d.OpenFile("log", os.O_WRONLY|os.O_CREATE|os.O_SYNC, 0o666)
	require.NoError(t, err)
	_, err = f.Write([]byte("entry"))
	require.NoError(t, err)
	require.Equal(t, time.Millisecond, slept)
	got, err := diskIn(&store, noSleep).ReadFile("log")
	require.NoError(t, err)
	require.Equal(t, "entry", string(got))
}

func TestDiskLimits(t *testing.T) {
	d := diskIn(new(mesh.Store), noSleep)
	f, err := d.Create("large")
	require.NoError(t, err)
	_, err = f.WriteAt([]byte("x"), math.MaxInt64)
	require.ErrorIs(t, err, syscall.ENOSPC)
	require.ErrorIs(t, f.Truncate(maxDiskBytes+1), syscall.ENOSPC)
	require.NoError(t, f.Truncate(maxDiskBytes))
	for i := 1; i < maxDiskFiles; i++ {
		require.NoError(t, d.WriteFile(fmt.Sprintf("%0*d", maxNameBytes, i), nil, 0o666))
	}
	require.ErrorIs(t, d.WriteFile("one more", nil, 0o666), syscall.ENOSPC)
	require.NoError(t, f.Sync(), "a full disk fits into the store")

	small := d.List()[0]
	require.NoError(t, f.Truncate(0))
	require.ErrorIs(t, d.WriteFile(small, []byte("x"), 0o666), syscall.ENOSPC, "the old content is still durable")
	require.NoError(t, f.Sync())
	require.NoError(t, d.WriteFile(small, []byte("x"), 0o666))

	for _, name := range []string{"", ".", "/", strings.Repeat("x", maxNameBytes+1)} {
		_, err := d.Create(name)
		require.ErrorIs(t, err, fs.ErrInvalid)
		require.ErrorIs(t, d.Rename(small, name), fs.ErrInvalid)
	}
	for _, flag := range []int{os.O_WRONLY | os.O_RDWR, os.O_RDONLY | os.O_TRUNC, 1 << 30} {
		_, err := d.OpenFile(small, flag, 0)
		require.ErrorIs(t, err, fs.ErrInvalid)
	}
}

func diskIn(store *mesh.Store, sleep func(time.Duration)) *Disk {
	return &Disk{mountDisk(store, sleep)}
}
