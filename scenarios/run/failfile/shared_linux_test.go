package failfile

import (
	"os"
	"runtime"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

// overtaken returns a failure whose Save is interrupted between the choice of a name and the write. The
// lock doesn't keep the rival out, as if that ran on another machine.
func overtaken(t *testing.T, v Failure, rival func()) Failure {
	overtake := sync.OnceFunc(func() {
		require.NoError(t, os.Remove(".meshsim.lock"))
		rival()
	})
	v.NextStep = func(name string) string {
		overtake()
		return "replay " + name
	}
	return v
}

func TestTheLoserOfANameTakesAnother(t *testing.T) {
	inNewFolder(t)
	path := save(t, overtaken(t, failureOf("x", "late"), func() { save(t, failureOf("y", "late")) }))
	assert.Equal(t, "y", read(usual).Original)
	assert.Equal(t, "x", read(path).Original)
	assert.Contains(t, read(path).text, "replay "+path)
}

func TestTwoCommandsMoveTheSameFailureAside(t *testing.T) {
	inNewFolder(t)
	write(t, "z", "")
	save(t, failureOf("x", "late"))
	save(t, overtaken(t, failureOf("y", "late"), func() { save(t, failureOf("z", "late")) }))
	assert.ElementsMatch(t, []string{"x", "y", "z"}, originals(t))
}

func TestAFailureThatIsBeingMovedIsLeftAlone(t *testing.T) {
	inNewFolder(t)
	write(t, "z", "")
	save(t, failureOf("x", "late"))
	require.NoError(t, os.Link(usual, asidePath(usual, Ending, read(usual).Record)))
	save(t, overtaken(t, failureOf("y", "late"), func() {
		require.NoError(t, os.Remove(usual))
		save(t, failureOf("z", "late"))
	}))
	assert.ElementsMatch(t, []string{"x", "y", "z"}, originals(t))
}

func TestAnotherUsersFailureInAStickyFolder(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("only root can create the files of two users")
	}
	for _, original := range []string{"x", "y"} { // would replace the file, and would move it
		inNewFolder(t)
		require.NoError(t, os.Chmod(".", 0o777|os.ModeSticky))
		require.NoError(t, os.Chmod(save(t, failureOf("x", "late")), 0o644))

		const nobody = 65534
		runtime.LockOSThread()
		require.NoError(t, unix.Setfsuid(nobody))
		_, err := failureOf(original, "late").Save()
		require.NoError(t, unix.Setfsuid(0))
		runtime.UnlockOSThread()

		require.NoError(t, err)
		assert.ElementsMatch(t, []string{"x", original}, originals(t))
	}
}
