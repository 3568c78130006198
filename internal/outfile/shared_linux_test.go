package outfile

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

const folderLock = ".meshsim.lock"

// inSharedFolder changes to an empty folder that all users may write.
func inSharedFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.Chmod(".", 0o777))
}

// asAnotherUser calls do, which may read the files that exist, but not write them. Root ignores permissions,
// so it changes the user of this thread.
func asAnotherUser(t *testing.T, do func()) {
	for _, name := range fileNames(t, ".") {
		require.NoError(t, os.Chmod(name, 0o444))
	}
	if os.Geteuid() == 0 {
		const nobody = 65534
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		require.NoError(t, unix.Setfsuid(nobody))
		defer unix.Setfsuid(0)
	}
	do()
}

func content(t *testing.T, path string) string {
	data, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(data)
}

func lockFolder(t *testing.T) *Folder {
	folder, err := Lock(".")
	require.NoError(t, err)
	t.Cleanup(folder.Unlock)
	return folder
}

// lockAgain returns the lock of a second command, as on a machine that the first one's lock doesn't reach.
func lockAgain(t *testing.T) *Folder {
	require.NoError(t, os.Remove(folderLock))
	return lockFolder(t)
}

// leaveStaged creates a staging file as if a process had been killed, and returns its name.
func leaveStaged(t *testing.T, machine, label string) string {
	ended := exec.Command("true")
	require.NoError(t, ended.Run())
	name := fmt.Sprintf("meshsim-%s-%d-00000000-%s.partial", machine, ended.Process.Pid, label)
	require.NoError(t, os.WriteFile(name, []byte("half"), 0o644))
	return name
}

func TestAnotherUserWaitsForTheLock(t *testing.T) {
	inSharedFolder(t)
	first := lockFolder(t)
	asAnotherUser(t, func() {
		_, err := lock(folderLock, 0)
		assert.ErrorIs(t, err, ErrBusy)
	})
	require.NoError(t, first.Write("a", []byte("first"), nil))
	asAnotherUser(t, func() { require.NoError(t, lockFolder(t).Write("b", []byte("second"), nil)) })
	assert.Equal(t, []string{"a", "b"}, fileNames(t, "."))
}

func TestAllUsersMayOpenALockWhateverTheUmask(t *testing.T) {
	inSharedFolder(t)
	defer syscall.Umask(syscall.Umask(0o077))
	lockFolder(t)
	info, err := os.Stat(folderLock)
	require.NoError(t, err)
	assert.Equal(t, os.FileMode(0o666), info.Mode())
}

func TestLeftoversOfAnotherUserAreRemoved(t *testing.T) {
	inSharedFolder(t)
	leaveStaged(t, machine(), "output")
	leaveStaged(t, machine(), "b")
	for _, name := range []string{folderLock, ".meshsim-b.lock", "shared.lock"} {
		require.NoError(t, os.WriteFile(name, nil, 0o644))
	}
	asAnotherUser(t, func() {
		require.NoError(t, lockFolder(t).Write("a", []byte("a"), nil))
		require.NoError(t, Write("b", []byte("b")))
		release, err := Share("shared.lock", func() error { return Write("c", []byte("c")) })
		require.NoError(t, err)
		release()
	})
	assert.Equal(t, []string{"a", "b", "c"}, fileNames(t, "."))
}

func TestOnlyCertainLeftoversAreRemoved(t *testing.T) {
	inSharedFolder(t)
	defer Guard()()
	input := leaveStaged(t, machine(), "a")
	Protect(input)
	kept := []string{"a", input, leaveStaged(t, "0123456789ab", "a"), leaveStaged(t, machine(), "b")}
	live, err := Create("a")
	require.NoError(t, err)
	_, err = live.Write([]byte("slow"))
	require.NoError(t, err)

	require.NoError(t, os.Remove(".meshsim-a.lock")) // so the lock keeps nobody out
	require.NoError(t, Write("a", []byte("quick")))
	assert.Equal(t, "quick", content(t, "a"))
	require.NoError(t, live.Commit())
	assert.Equal(t, "slow", content(t, "a"))
	assert.ElementsMatch(t, kept, fileNames(t, "."))
}

func TestAnotherUsersProcessIsAlive(t *testing.T) {
	const initProcess = 1 // only root may signal it
	assert.False(t, hasEnded(initProcess))
}

func TestFilesDoNotMixIfTheLockKeepsNobodyOut(t *testing.T) {
	inSharedFolder(t)
	require.NoError(t, lockFolder(t).Write("a", []byte("first"), func() error {
		return lockAgain(t).Write("b", []byte("second"), nil)
	}))
	assert.Equal(t, "first", content(t, "a"))
	assert.Equal(t, "second", content(t, "b"))
	assert.Equal(t, []string{"a", "b"}, fileNames(t, "."))
}

func TestANewNameIsClaimedWithoutTheLock(t *testing.T) {
	inSharedFolder(t)
	err := lockFolder(t).WriteNew("a", []byte("slow"), func() error {
		return lockAgain(t).WriteNew("a", []byte("quick"), nil)
	})
	assert.ErrorIs(t, err, ErrTaken)
	assert.Equal(t, "quick", content(t, "a"))
	assert.Equal(t, []string{"a"}, fileNames(t, "."))
}

func TestAMissingLockStopsNoOutput(t *testing.T) {
	inSharedFolder(t)
	for _, name := range []string{folderLock, ".meshsim-b.lock", "shared.lock"} {
		require.NoError(t, os.Symlink("target", name))
	}
	require.NoError(t, lockFolder(t).Write("a", nil, nil))
	require.NoError(t, Write("b", nil))
	release, err := Share("shared.lock", func() error { return Write("c", nil) })
	require.NoError(t, err)
	release()
	assert.Subset(t, fileNames(t, "."), []string{"a", "b", "c"})
	assert.NoFileExists(t, "target")
}

// Where locks are mandatory, as on SMB, a locked file can't be read or written through another descriptor.
func TestALockHoldsNoData(t *testing.T) {
	inSharedFolder(t)
	file, err := Create("a")
	require.NoError(t, err)
	defer file.Abort()
	_, err = file.Write(make([]byte, 1<<17)) // more than the buffer
	require.NoError(t, err)

	isEmpty := map[bool][]bool{} // of the locked files, and of the others
	require.NoError(t, lockFolder(t).Write("b", []byte("text"), func() error {
		for _, name := range fileNames(t, ".") {
			f, err := os.Open(name)
			require.NoError(t, err)
			locked := isLocked(f)
			f.Close()
			isEmpty[locked] = append(isEmpty[locked], content(t, name) == "")
		}
		return nil
	}))
	assert.Equal(t, map[bool][]bool{true: {true, true}, false: {false, false}}, isEmpty)
}

func TestTheLastHolderRemovesASharedLock(t *testing.T) {
	inSharedFolder(t)
	timesAlone := 0
	share := func() func() {
		release, err := Share("lock", func() error {
			timesAlone++
			return nil
		})
		require.NoError(t, err)
		return release
	}
	first := share()
	second := share()
	first()
	share()()
	assert.Equal(t, 1, timesAlone)
	second()
	assert.Empty(t, fileNames(t, "."))
}

func TestTheLongestNameCanBeWritten(t *testing.T) {
	path := filepath.Join(t.TempDir(), strings.Repeat("é", 127)+"x")
	require.NoError(t, Write(path, []byte("text")))
	assert.Equal(t, "text", content(t, path))
}
